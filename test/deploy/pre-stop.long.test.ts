/** Runs the preStop hook of deploy/kubernetes/nodes.yaml with the variables of its pod, against real controllers. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Cluster } from '../e2e/cluster.ts';
import { plainObject } from '../kubernetes/objects.ts';
import { LocalContainer } from '../kubernetes/pod.ts';

const [container] = plainObject('nodes', 'StatefulSet').spec.template.spec.containers;

/** Only addresses and directories differ from those in the pod. */
function podOf({ clusterId, dir, bootstrap, ports }: Cluster, ordinal: number): LocalContainer {
  const pod = `quorate-node-${ordinal}`;
  const addresses = (text: string): string =>
    text
      .replace(/quorate-node-(\d)\.\S+?:9093/g, (_, other) => `${bootstrap[Number(other)]}`)
      .replace('//:9093', `//:${ports[ordinal]}`);
  return new LocalContainer(container, { pod, namespace: 'n', clusterId, root: join(dir, pod), addresses });
}

test('holds a pod back while the quorum needs it, unless the operator ends the wait', async () => {
  const cluster = await Cluster.create({ controllers: 3 });
  onTestFinished(() => cluster.destroy());
  for (const id of [1, 2]) cluster.start(id);
  await cluster.activeController(cluster.admin());

  const [ended, hook] = [podOf(cluster, 0).runPreStop(), podOf(cluster, 1).runPreStop()];
  for (const each of [ended, hook]) await each.prints(/waiting: 1 of 3 voters would be left/);
  writeFileSync(join(cluster.dir, 'quorate-node-0/tmp/stop-now'), '');
  expect((await ended.ended).code, ended.stderr).toBe(0);
  expect(hook.hasEnded).toBe(false);
  cluster.start(3);
  expect((await hook.ended).code, hook.stderr).toBe(0);
});
