/** The image `quorate`, as deploy/compose/compose.yaml runs it. */
import { expect, test } from 'vitest';
import { NODE_IDS } from '../machines/addresses.ts';
import { ComposeServices } from './compose.ts';
import { Hosts } from './hosts.ts';
import { CONTROLLER_IMAGE } from './images.ts';

const VARIABLES = { QUORATE_IMAGE: CONTROLLER_IMAGE, QUORATE_CLUSTER_ID: 'vPeOCWypqUOSepEvx0cbog' };

test('controllers are healthy only with a quorum, stop in time, and keep their metadata in their volumes', async () => {
  const services = new ComposeServices(new Hosts(), 'compose.yaml', 'controller');
  const first = services.start(1, VARIABLES);
  await first.until(() => first.log().includes('Formatted'), 'the format');
  expect(first.isHealthy()).toBe(false);

  const controllers = [first, services.start(2, VARIABLES), services.start(3, VARIABLES)];
  for (const controller of controllers) await controller.untilHealthy();
  expect(first.tryExec('touch', '/tmp/file').error).toContain('Read-only file system');
  first.exec('quorate', 'configs', 'alter', '--broker-defaults', '--add-config', 'log.retention.ms=123456');

  expect(controllers.map((controller) => controller.stop())).toEqual([0, 0, 0]);
  for (const controller of controllers) controller.remove();
  for (const controller of NODE_IDS.map((id) => services.start(id, VARIABLES))) {
    await controller.untilHealthy();
    expect(controller.exec('quorate', 'configs', 'describe', '--broker-defaults')).toContain('123456');
  }
});

test('controllers run as any user id on new volumes', async () => {
  const services = new ComposeServices(new Hosts(), 'compose.yaml', 'controller');
  for (const controller of NODE_IDS.map((id) => services.start(id, VARIABLES, ['--user=54321']))) {
    await controller.untilHealthy();
    expect(controller.exec('stat', '--format=%u', '/var/lib/quorate/meta.properties')).toBe('54321');
  }
});
