/** Changes an installation. The tests play the kubelet: they set the status of pods, and end those that stop. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { unpackRelease } from '../../e2e/last-release.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';
import { CLUSTER_ID, MACHINE } from '../pod.ts';
import { ApiServer, CHART, eventually, type Namespace } from './api-server.ts';

const server = new ApiServer();
beforeAll(() => server.start());
afterAll(() => server.stop());

const CHANGED = { config: { 'num.partitions': 2 } };

function setReady(namespace: Namespace, pod: string, isReady: boolean): Promise<string> {
  const conditions = [
    { type: 'Ready', status: isReady ? 'True' : 'False', lastTransitionTime: '2020-01-01T00:00:00Z' },
  ];
  return namespace.setStatus('pod', pod, { phase: 'Running', conditions });
}

/** A pod on a machine gets time to stop. One without is deleted at once. */
async function start(namespace: Namespace, name: string, isReady = true): Promise<void> {
  const binding = { apiVersion: 'v1', kind: 'Binding', metadata: { name }, target: { kind: 'Node', name: MACHINE } };
  await namespace.kubectl('wait', '--for=create', `pod/${name}`, '--timeout=120s');
  await server.run(['kubectl', '-n', namespace.name, 'create', '-f', '-'], JSON.stringify(binding));
  await setReady(namespace, name, isReady);
}

async function running(values: object = {}, podCount = 3): Promise<Namespace> {
  const namespace = await server.namespace();
  await namespace.deploy(values);
  for (const { metadata } of await namespace.untilPods(podCount)) await start(namespace, metadata.name);
  return namespace;
}

async function stopping(namespace: Namespace): Promise<readonly string[]> {
  const pods = await namespace.list('Pod');
  return pods.flatMap(({ metadata }) => (metadata.deletionTimestamp === undefined ? [] : [metadata.name]));
}

async function untilStopping(namespace: Namespace, ...pods: readonly string[]): Promise<void> {
  await eventually(async () => (await stopping(namespace)).length >= pods.length, `${pods} to stop`);
  expect(await stopping(namespace)).toEqual(pods);
}

/** Waits until the controller has acted on a state with this status. */
async function untilStatus(namespace: Namespace, set: string, field: string, value: number): Promise<void> {
  await namespace.kubectl('wait', `--for=jsonpath={.status.${field}}=${value}`, `sts/${set}`, '--timeout=120s');
}

/** Checks that the pods are replaced one by one, each after its predecessor is ready. */
async function expectUpdateInTurn(namespace: Namespace, set: string): Promise<void> {
  for (const ordinal of [2, 1, 0]) {
    const pod = `${set}-${ordinal}`;
    await untilStopping(namespace, pod);
    await namespace.kubectl('delete', 'pod', pod, '--force');
    await start(namespace, pod, false);
    await untilStatus(namespace, set, 'updatedReplicas', 3 - ordinal);
    expect(await stopping(namespace)).toEqual([]);
    await setReady(namespace, pod, true);
  }
}

async function claims(namespace: Namespace): Promise<readonly unknown[]> {
  const all = await namespace.list('PersistentVolumeClaim');
  return all.map(({ metadata: { name, uid, deletionTimestamp } }) => [name, uid, deletionTimestamp]);
}

describe('an update', () => {
  test('replaces one pod after the other', async () => {
    const namespace = await running();
    await namespace.deploy(CHANGED);
    await expectUpdateInTurn(namespace, 'quorate-node');
  });

  test('stops the last pod although the first is down, so only the preStop hook protects the quorum', async () => {
    const namespace = await running();
    await setReady(namespace, 'quorate-node-0', false);
    await untilStatus(namespace, 'quorate-node', 'readyReplicas', 2);
    await namespace.deploy(CHANGED);
    await untilStopping(namespace, 'quorate-node-2');
    expect((await namespace.list('Pod'))[2]?.metadata).toMatchObject({ deletionGracePeriodSeconds: 4230 });
  });

  test('stops a pod of each StatefulSet at once, so their hooks must take turns', async () => {
    const values = { brokers: { replicas: 1 } };
    const namespace = await running(values, 4);
    await namespace.deploy({ ...values, ...CHANGED });
    await untilStopping(namespace, 'quorate-broker-0', 'quorate-node-2');
  });

  test('is refused if it would take the cluster down, and then changes nothing', async () => {
    const namespace = await running({ nodes: { disks: 2 } });
    const before = await namespace.helm('get', 'manifest', 'quorate');
    for (const [values, message] of [
      [{ clusterId: 'b7gbKZSXTFmVmFBUUbJl0g' }, `clusterId: must stay ${CLUSTER_ID}`],
      [{ tls: { secret: 'certificate' } }, 'pods with SSL cannot talk to those with PLAINTEXT'],
      [{ nodes: { disks: 2, replicas: 7 } }, 'nodes.replicas: the new, empty voters'],
      [{ nodes: { replicas: 0 }, controllers: { replicas: 3 } }, 'nodes.replicas: cannot become 0'],
      [{ nodes: { disks: 3 } }, 'nodes.disks, nodes.storageClass: Kubernetes cannot change them'],
      [{ nodes: { disks: 1 } }, 'nodes.disks: leaves out the volume data-1-quorate-node-0'],
      [{ existing: { statefulSet: 'other' } }, 'existing.statefulSet: must stay quorate-node'],
    ] as const)
      await expect(namespace.deploy({ nodes: { disks: 2 }, ...values })).rejects.toThrow(message);
    expect(await namespace.helm('get', 'manifest', 'quorate')).toBe(before);
  });

  test('leaves the pods to the operator while they change between Kafka and Quorate', async () => {
    const namespace = await running({ existing: { configSecret: 'file' } });
    await namespace.deploy({ existing: { configSecret: 'file', adopt: 'back' } });
    await untilStatus(namespace, 'quorate-node', 'observedGeneration', 2);
    expect(await stopping(namespace)).toEqual([]);
  });

  test('adds a disk if the operator deletes the pods from the first to the last', async () => {
    const namespace = await running();
    await namespace.kubectl('delete', 'statefulset', 'quorate-node', '--cascade=orphan');
    await namespace.deploy({ nodes: { disks: 2 } });
    for (const pod of await namespace.names('Pod')) {
      expect(await stopping(namespace)).toEqual([]);
      await namespace.kubectl('delete', 'pod', pod, '--force');
      await start(namespace, pod);
    }
    for (const { spec } of await namespace.list('Pod'))
      expect(spec.containers[0].volumeMounts).toContainEqual({ name: 'data-1', mountPath: '/var/lib/quorate-1' });
    expect(await claims(namespace)).toHaveLength(6);
  });
});

test.each([
  ['nodes', 'quorate-node'],
  ['quorate', 'quorate'],
])('%s.yaml can be applied over the released file, and keeps the volumes', async (file, set) => {
  const namespace = await server.namespace();
  const apply = (folder: string): Promise<string> =>
    namespace.kubectl('apply', '--validate=strict', '-f', `${folder}/${file}.yaml`);
  await apply('test/kubernetes/released');
  for (const { metadata } of await namespace.untilPods(3)) await start(namespace, metadata.name);
  const before = await claims(namespace);
  await apply('deploy/kubernetes');
  await expectUpdateInTurn(namespace, set);
  expect(await claims(namespace)).toEqual(before);
  const fresh = await server.namespace();
  await fresh.kubectl('apply', '-f', `deploy/kubernetes/${file}.yaml`);
  const templateIn = async (at: Namespace): Promise<unknown> => (await at.list('StatefulSet'))[0]?.spec.template;
  expect(await templateIn(namespace)).toEqual(await templateIn(fresh));
});

describe('an upgrade from the chart of the last release', () => {
  const APART = { nodes: { replicas: 0 }, controllers: { replicas: 1 }, brokers: { replicas: 1 } };
  const ACCEPTED = { acceptedRisks: ['lock-out'] };
  const released = scratchForAllTests();
  beforeAll(() => unpackRelease(released));

  async function installReleased(values: object): Promise<Namespace> {
    const namespace = await server.namespace();
    const line = ['helm', '-n', namespace.name, 'install', 'quorate', join(released, CHART), '-f', '-'];
    await server.run(line, JSON.stringify({ clusterId: CLUSTER_ID, ...values }));
    return namespace;
  }

  test('turns the network policy on only if the operator accepts that', async () => {
    const namespace = await installReleased({});
    await expect(namespace.deploy()).rejects.toThrow('networkPolicy: would lock out');
    await expect(namespace.deploy(ACCEPTED, '--reuse-values')).rejects.toThrow('allowedClients');
    await namespace.deploy(ACCEPTED);
    await namespace.deploy();
    expect(await namespace.names('NetworkPolicy')).toEqual(['quorate-node']);
  });

  test('enforces ACLs at once only where they were enforced before', async () => {
    const sasl = { secret: 'passwords' };
    await expect((await installReleased({ sasl })).deploy({ sasl, ...ACCEPTED })).rejects.toThrow('sasl.acls: ');
    const config = { 'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer' };
    await (await installReleased({ sasl, config })).deploy({ sasl, ...ACCEPTED });
  });

  test('gives the brokers their own user only after all pods and the ACLs know it', async () => {
    const last = { ...APART, sasl: { secret: 'passwords' } };
    const first = { ...APART, ...ACCEPTED, sasl: { secret: 'passwords', acls: false, sharedUser: true } };
    const namespace = await installReleased(last);
    const pods = (await namespace.untilPods(2)).map(({ metadata }) => metadata.name);
    for (const pod of pods) await start(namespace, pod);
    await namespace.kubectl('create', 'secret', 'generic', 'passwords', '--from-literal=node=a');
    await expect(namespace.deploy(last)).rejects.toThrow('Upgrade with sasl.sharedUser=true first');
    await expect(namespace.deploy(first)).rejects.toThrow('sasl.secret: passwords lacks the key broker');
    await namespace.kubectl('patch', 'secret', 'passwords', '-p', JSON.stringify({ stringData: { broker: 'b' } }));
    await namespace.deploy(first);
    await untilStopping(namespace, ...pods);
    await expect(namespace.deploy(last)).rejects.toThrow('Wait for statefulset/quorate, statefulset/quorate-broker');

    await namespace.kubectl('delete', 'pod', ...pods, '--force');
    for (const set of ['quorate', 'quorate-broker']) await untilStatus(namespace, set, 'updatedReplicas', 1);
    await expect(namespace.deploy(last)).rejects.toThrow('Wait for job/quorate-grants-');
    const job = (await namespace.names('Pod')).find((name) => name.includes('grants'));
    await namespace.setStatus('pod', `${job}`, { phase: 'Succeeded' });
    await namespace.kubectl('wait', '--for=condition=Complete', 'jobs', '--all', '--timeout=120s');
    await namespace.deploy(last);
  });
});

test('a new installation uses the volumes that the last one has left, and none fewer', async () => {
  const namespace = await server.namespace();
  await namespace.deploy();
  await namespace.untilPods(3);
  const before = await claims(namespace);
  await namespace.helm('uninstall', 'quorate');
  await namespace.untilPods(0);
  await expect(namespace.deploy({ nodes: { replicas: 1 } })).rejects.toThrow(
    'nodes.replicas: leaves out the volume data-quorate-node-2. Set it to 3',
  );
  await namespace.deploy({ tls: { secret: 'certificate' } });
  await namespace.untilPods(3);
  expect(await claims(namespace)).toEqual(before);
});

describe('scaling down', () => {
  const REFUSAL = 'fewer pods could drop replicas or voters';

  /** Ends the job's pod with this result, and returns its arguments. */
  async function finishCheck(namespace: Namespace, phase: 'Succeeded' | 'Failed'): Promise<unknown> {
    const find = async () => (await namespace.list('Pod')).find(({ metadata }) => metadata.name.includes('scale-down'));
    await eventually(async () => (await find()) !== undefined, 'the pod of the job');
    const pod = await find();
    await namespace.setStatus('pod', `${pod?.metadata.name}`, { phase });
    return pod?.spec.containers[0].args;
  }

  test('happens only after the job has found the nodes empty', async () => {
    const secure = { sasl: { secret: 'passwords' }, tls: { secret: 'certificate' } };
    const namespace = await running({ ...secure, nodes: { replicas: 5 }, brokers: { replicas: 1 } }, 6);
    const refused = expect(namespace.deploy(secure)).rejects.toThrow('quorate-scale-down');
    expect(await finishCheck(namespace, 'Failed')).toEqual(['kubernetes', 'check-scale-down', '101', '4', '5']);
    await refused;
    expect(await stopping(namespace)).toEqual([]);

    await namespace.kubectl('delete', 'job', 'quorate-scale-down', '--cascade=foreground');
    await Promise.all([namespace.deploy(secure), finishCheck(namespace, 'Succeeded')]);
    const dropped = ['quorate-broker-0', 'quorate-node-3', 'quorate-node-4'];
    await eventually(async () => {
      const pods = await stopping(namespace);
      return dropped.every((pod) => pods.includes(pod));
    }, 'the pods to stop');
    expect(await claims(namespace)).toHaveLength(6);
  });

  test('is refused for kubectl and for a rollback, unless the operator confirms the check', async () => {
    const namespace = await server.namespace();
    await namespace.deploy();
    await namespace.deploy({ nodes: { replicas: 5 } });
    const scale = (replicas: number, ...flags: string[]): Promise<string> =>
      namespace.kubectl('scale', 'sts/quorate-node', `--replicas=${replicas}`, ...flags);
    const patch = (replicas: number, ...flags: string[]): Promise<string> =>
      namespace.kubectl('patch', 'sts/quorate-node', '-p', JSON.stringify({ spec: { replicas } }), ...flags);
    await eventually(() => patch(4, '--dry-run=server').then(() => false, Boolean), 'the policy');
    await expect(scale(4)).rejects.toThrow(REFUSAL);
    await expect(patch(4)).rejects.toThrow(REFUSAL);
    await scale(0);
    await expect(scale(3)).rejects.toThrow(REFUSAL);
    await expect(patch(3)).rejects.toThrow(REFUSAL);
    await scale(5);
    await expect(namespace.helm('rollback', 'quorate', '1')).rejects.toThrow(REFUSAL);

    const generation = (await namespace.list('StatefulSet'))[0]?.metadata.generation;
    await namespace.kubectl('annotate', '--overwrite', 'sts/quorate-node', `quorate/scale-down-checked=${generation}`);
    await patch(4);
    await expect(patch(3)).rejects.toThrow(REFUSAL);
  });
});
