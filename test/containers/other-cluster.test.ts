/** Both images format an empty volume at their start. They must never do that to a volume of another cluster. */
import { expect, test } from 'vitest';
import { EXIT_CODES } from '../../src/cli/exit-codes.ts';
import { runCommand } from '../machines/command.ts';
import { ComposeServices } from './compose.ts';
import { Hosts } from './hosts.ts';
import { CONTROLLER_IMAGE, SERVER_IMAGE } from './images.ts';
import { podman } from './podman.ts';

const [OWN, OTHER] = ['vPeOCWypqUOSepEvx0cbog', 'J8aAPcfLQt2bqs1JT_rMgQ'];
const VARIABLES = { QUORATE_IMAGE: CONTROLLER_IMAGE, QUORATE_SERVER_IMAGE: SERVER_IMAGE };

/** Every name, owner, mode, time of change and content. */
function contentOf(dir: string): string {
  return runCommand(['find', dir, '-printf', '%p %U:%G %m %T@\n', '-type', 'f', '-exec', 'sha256sum', '{}', ';']);
}

test.for([
  ['compose.yaml', 'controller'],
  ['nodes.yaml', 'node'],
] as const)('a container of %s refuses a volume of another cluster, and leaves it as it is', async ([file, prefix]) => {
  const hosts = new Hosts();
  const services = new ComposeServices(hosts, file, prefix);
  const format = `--entrypoint=${JSON.stringify(['quorate', 'storage', 'format', '-t', OTHER])}`;
  expect(services.start(1, { ...VARIABLES, QUORATE_CLUSTER_ID: OTHER }, [format]).exitCode()).toBe(0);
  const dir = podman('volume', 'inspect', '--format={{.Mountpoint}}', hosts.volume(`${prefix}-1`));
  const before = contentOf(dir);
  expect(before).toContain('meta.properties');

  const container = services.start(1, { ...VARIABLES, QUORATE_CLUSTER_ID: OWN });
  await container.until(() => !container.isRunning(), 'its end');
  expect(container.exitCode()).toBe(EXIT_CODES.refused);
  for (const id of [OWN, OTHER]) expect(container.log()).toContain(id);
  expect(contentOf(dir)).toBe(before);
});
