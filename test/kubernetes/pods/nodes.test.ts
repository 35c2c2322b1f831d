/** The life of a release with three combined nodes. */
import { beforeAll, expect, test } from 'vitest';
import { ClientPod } from './client-pod.ts';
import { followManual } from './follow-manual.ts';
import { CONFIG, POOL, RESOURCES, VALUES } from './small-values.ts';

const operator = followManual('docs/kubernetes.md');
const INSTALL = ['helm install quorate', 'helm test quorate'] as const;
let clients: ClientPod;
let nodes: object = POOL;
let config: object = CONFIG;

const quorate = (args: string): Promise<string> => operator.run(`kubectl exec quorate-node-0 -- quorate ${args}`);
const untilHealthy = (): Promise<string> => quorate('cluster health --wait 180');

/** Also waits until the new pod counts as available. It then leads again. */
async function untilReplaced(pod: string): Promise<void> {
  await operator.untilReady(pod);
  await operator.run("kubectl wait --for=jsonpath='{.status.availableReplicas}'=3 sts/quorate-node --timeout=4m");
  await untilHealthy();
}

async function describeQuorum(): Promise<{ leaderId: number; voters: { id: number; directoryId: string }[] }> {
  return JSON.parse(await quorate('quorum describe --status -o json'));
}

async function rollOut(changedNodes: object): Promise<void> {
  operator.write('values.yaml', { ...VALUES, config, nodes: { ...nodes, ...changedNodes } });
  await operator.follow('helm upgrade quorate', 'kubectl rollout status statefulset quorate-node');
  nodes = { ...nodes, ...changedNodes };
}

async function upgrade(changedNodes: object): Promise<void> {
  await rollOut(changedNodes);
  await untilHealthy();
}

function evict(pod: string): Promise<string> {
  operator.write('eviction.json', { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: pod } });
  return operator.run(
    `kubectl create --raw /api/v1/namespaces/${operator.namespace}/pods/${pod}/eviction -f eviction.json`,
  );
}

const fieldOf = (pod: string, path: string): Promise<string> =>
  operator.run(`kubectl get pod ${pod} -o jsonpath='{${path}}'`);

beforeAll(async () => {
  operator.write('values.yaml', { ...VALUES, nodes });
  await operator.follow(...INSTALL);
  clients = await ClientPod.start(operator, `quorate-node.${operator.namespace}.svc:9092`);
});

test('runs without root, and without needless warnings', async () => {
  expect(await operator.run('kubectl exec quorate-node-0 -- id -u 2>&1')).toBe('1000\n');
  expect(await operator.run('kubectl logs quorate-node-0')).not.toMatch(/WARN.*default\.replication\.factor/);
  expect(await operator.follow('kubectl exec -it quorate-node-0 -- quorate topics list')).toContain('orders');
});

test('replaces a frozen JVM inside its pod', async () => {
  const inPod = (script: string): string => `kubectl exec quorate-node-1 -- sh -c '${script}'`;
  const pid = (await operator.run(inPod('grep -lsx java /proc/[0-9]*/comm | cut -d/ -f3'))).trim();
  await clients.during('frozen JVM', async () => {
    await operator.run(inPod(`kill -STOP ${pid}`));
    await operator.until(inPod(`test ! -e /proc/${pid}`));
    await untilHealthy();
  });
  expect(await fieldOf('quorate-node-1', '.status.containerStatuses[0].restartCount')).toBe('0');
});

test('allows one eviction at a time, and the new pod finds itself without DNS', async () => {
  const { leaderId } = await describeQuorum();
  const pod = `quorate-node-${leaderId - 1}`;
  await clients.during('eviction', async () => {
    const uid = await fieldOf(pod, '.metadata.uid');
    await evict(pod);
    await expect(evict(`quorate-node-${leaderId % 3}`)).rejects.toThrow('disruption budget');
    await operator.until(`kubectl get pod ${pod} -o jsonpath='{.metadata.uid}' | grep -v ${uid}`);
    await untilReplaced(pod);
  });
  const name = `${pod}.quorate-node.${operator.namespace}.svc`;
  const found = await operator.run(`kubectl exec ${pod} -- getent -s files hosts ${name}`);
  expect(found.split(' ')[0]).toBe(await fieldOf(pod, '.status.podIP'));
  const ready = await fieldOf(pod, '.status.conditions[?(@.type=="Ready")].lastTransitionTime');
  const created = await fieldOf(pod, '.metadata.creationTimestamp');
  console.log(`the new pod was ready after ${Date.parse(ready) - Date.parse(created)} ms`);
});

test('gives a pod its vote and its replicas back after the loss of its volume', async () => {
  const before = (await describeQuorum()).voters;
  await clients.during('lost volume', async () => {
    await operator.follow('kubectl delete pvc data-quorate-node-2', 'kubectl delete pod quorate-node-2');
    await untilReplaced('quorate-node-2');
  });
  const { voters } = await describeQuorum();
  expect(voters.map(({ directoryId }, index) => directoryId === before[index]?.directoryId)).toEqual([
    true,
    true,
    false,
  ]);
});

test('updates a setting, and mounts a further volume', async () => {
  config = { ...config, 'log.retention.hours': 900, 'log.flush.interval.messages': '9223372036854775807' };
  await operator.run('kubectl create configmap extra --from-literal=file=content');
  const volumes = [{ name: 'extra', configMap: { name: 'extra' } }];
  await clients.during('update', () =>
    upgrade({ volumes, volumeMounts: [{ name: 'extra', mountPath: '/mnt/extra' }] }),
  );
  expect(await quorate('configs describe --topic orders --all')).toContain(`retention.ms=${900 * 3_600_000} `);
  expect(await operator.run('kubectl exec quorate-node-0 -- cat /mnt/extra/file')).toBe('content');
});

test('grows to four nodes, and shrinks to three only after the removal of the fourth', async () => {
  await clients.during('3 to 4 nodes', async () => {
    await upgrade({ replicas: 4 });
    expect((await describeQuorum()).voters).toHaveLength(4);
    // Earlier releases needed this step.
    await quorate('quorum add-controller --controller-id 4');
    await quorate('partitions rebalance --yes');
  });
  await expect(upgrade({ replicas: 3 })).rejects.toThrow('Node 4 is a voter and has');
  await clients.during('4 to 3 nodes', async () => {
    await expect(quorate(`${operator.quote('cluster remove-node 4 --wait 0')} --yes`)).rejects.toThrow('exit code 10');
    await rollOut({ replicas: 3 });
    await quorate('cluster remove-node 4 --yes');
    await operator.run('kubectl delete pvc data-quorate-node-3');
    await untilHealthy();
  });
  expect((await describeQuorum()).voters).toHaveLength(3);
});

test('comes back on its volumes after a new installation', async () => {
  await clients.during('new installation', async () => {
    await operator.follow('helm uninstall quorate');
    await operator.run('kubectl wait --for=delete pod -l app.kubernetes.io/name=quorate-node --timeout=3m');
    await operator.follow(...INSTALL);
  });
});

test('starts and serves under a CPU limit, and sidelines no broker for it', async () => {
  await clients.during('CPU limit', () => upgrade({ resources: { ...RESOURCES, limits: { cpu: '400m' } } }));
  const stat = await operator.run(
    "kubectl exec quorate-node-0 -- sh -c 'cat /sys/fs/cgroup/cpu.stat || cat /sys/fs/cgroup/cpu/cpu.stat'",
  );
  expect(stat).toMatch(/nr_throttled [1-9]/);
  const logs = await operator.run('kubectl logs -l app.kubernetes.io/name=quorate-node --tail=-1');
  expect(logs.split('\n').filter((line) => line.includes('"broker-sick"'))).toEqual([]);
});

test('has lost no message', () => clients.expectUnharmed());
