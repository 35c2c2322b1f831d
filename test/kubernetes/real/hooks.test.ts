/**
 * Runs the chart's controllers as processes, with SASL and TLS, and the hooks of its pods with their own service
 * account. The brokers are only registrations.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { AdminClient } from '../../../src/client/admin-client.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { createTopic, registerPaperBrokers } from '../../e2e/paper-broker.ts';
import type { Program } from '../../e2e/program.ts';
import { type Container, objectsIn } from '../objects.ts';
import { CLUSTER_ID, LocalContainer } from '../pod.ts';
import { ApiServer, type Namespace } from './api-server.ts';
import { createSecrets } from './secrets.ts';

const server = new ApiServer();
beforeAll(() => server.start());
afterAll(() => server.stop());

const VALUES = {
  nodes: { replicas: 0 },
  controllers: { replicas: 3 },
  brokers: { replicas: 1 },
  sasl: { secret: 'passwords' },
  tls: { secret: 'certificate' },
  config: { 'broker.session.timeout.ms': 3_600_000, 'quorate.timers.fetchTimeoutMs': 3000 },
};
const START = ['controller', '--format-if-empty'];

interface Release {
  readonly namespace: Namespace;
  readonly admin: AdminClient;
  rootOf(pod: string): string;
  /** The container of a pod, or another one at its place. */
  open(pod: string, container?: Container, clusterId?: string): Promise<LocalContainer>;
}

async function install(): Promise<Release> {
  const namespace = await server.namespace();
  await namespace.deploy(VALUES);
  const pods = await namespace.untilPods(4);
  const [ports, mountSecrets] = [await freePorts(6), await createSecrets(['127.0.0.1'])];
  const rootOf = (pod: string): string => join(server.dir, namespace.name, pod);
  const open: Release['open'] = async (pod, other, clusterId) => {
    const ordinal = Number(pod.at(-1));
    const addresses = (text: string): string =>
      text
        .replace(/quorate-(\d)\.\S+?:9093/g, (_, voter) => `127.0.0.1:${ports[Number(voter)]}`)
        .replace('//:9093', `//127.0.0.1:${ports[ordinal]}`)
        .replace(/^:9190$/, `127.0.0.1:${ports[3 + ordinal]}`)
        // The first registration has this id.
        .replace(/^101$/, '1001')
        .replace(CLUSTER_ID, clusterId ?? CLUSTER_ID);
    const root = rootOf(pod);
    mountSecrets(root);
    await namespace.mountAccount('quorate', root);
    const container =
      other ??
      must(
        pods.find(({ metadata }) => metadata.name === pod),
        pod,
      ).spec.containers[0];
    return new LocalContainer(container, { pod, namespace: namespace.name, root, addresses, apiPort: server.port });
  };
  mountSecrets(rootOf('client'));
  const admin = AdminClient.connect({
    bootstrap: ports.slice(0, 3).map((port) => `127.0.0.1:${port}`),
    timeoutMs: 90_000,
    unreachableAfterMs: 90_000,
    tls: { caFile: join(rootOf('client'), 'etc/quorate/tls/ca.crt') },
    sasl: { mechanism: 'PLAIN', name: 'node', password: 'password-of-node' },
  });
  onTestFinished(() => admin.close());
  return { namespace, admin, rootOf, open };
}

async function startControllers({ open, admin }: Release): Promise<readonly Program[]> {
  const programs: Program[] = [];
  for (const ordinal of [0, 1, 2]) programs.push((await open(`quorate-${ordinal}`)).run(START));
  await admin.describeQuorum();
  const health = (await open('quorate-0')).run(['cluster', 'health', '--wait']);
  expect((await health.ended).code, health.stdout + health.stderr).toBe(0);
  return programs;
}

test('of two pods that stop at once, the second waits until the first is back', async () => {
  const release = await install();
  const controllers = await startControllers(release);
  const pods = [await release.open('quorate-0'), await release.open('quorate-1')];
  const hooks = pods.map((pod) => pod.runPreStop());
  const first = await Promise.race(hooks.map((hook, at) => hook.ended.then(() => at)));
  const second = must(hooks[1 - first], 'the other hook');
  expect(hooks[first]?.stdout).toBe('The pod may stop.\n');
  await second.prints(new RegExp(`waiting: it is the turn of quorate-${first}`));
  await controllers[first]?.stop();
  await second.prints(/waiting: 1 of 3 voters would be left/);
  pods[first]?.run(START);
  expect((await second.ended).code, second.stderr).toBe(0);
  expect(second.stderr).not.toContain('without the lease');
});

test('a pod that waits stops when the release is uninstalled', async () => {
  const release = await install();
  const hook = (await release.open('quorate-0')).runPreStop();
  await hook.prints(/waiting: /);
  await release.namespace.helm('uninstall', 'quorate');
  expect((await hook.ended).code, hook.stderr).toBe(0);
});

test('a broker is held back, and is not dropped, while its replicas are needed', async () => {
  const release = await install();
  const { admin, namespace, open } = release;
  await startControllers(release);
  const grant = (await open('quorate-0')).run(['acls', 'add', '--broker', '--allow-principal', 'User:broker']);
  expect((await grant.ended).code, grant.stderr).toBe(0);
  await registerPaperBrokers(admin, CLUSTER_ID, 2);
  await createTopic(admin, 'orders', 1, 2);
  const plan = await namespace.deploy({ ...VALUES, brokers: { replicas: 0 } }, '--dry-run=server');
  const [job] = objectsIn(plan.slice(plan.indexOf('---'), plan.indexOf('MANIFEST:')), 'Job');
  const [container] = must(job, 'a job').spec.template.spec.containers;
  const check = async (...ids: readonly string[]): Promise<readonly unknown[]> => {
    const program = (await open('job-0', container)).run([...(container.args ?? []).slice(0, 2), ...ids]);
    return [(await program.ended).code, program.stdout + program.stderr];
  };
  expect(await check('1001')).toEqual([10, expect.stringContaining('Node 1001 has 1 replica. First run: ')]);
  expect(await check('3')).toEqual([10, expect.stringContaining('Node 3 is a voter.')]);

  // This leaves one replica in sync.
  await admin.execute({ kind: 'UnregisterBroker', brokerId: 1002 });
  const hook = (await open('quorate-broker-0')).runPreStop();
  await hook.prints(/waiting: 1 partition would be offline/);
  await admin.deleteTopics([{ name: 'orders' }]);
  expect((await hook.ended).code, hook.stderr).toBe(0);

  expect(await check('1001')).toEqual([10, expect.stringContaining('Node 1001 can get replicas.')]);
  const removal = (await open('quorate-0')).run(['cluster', 'remove-node', '1001', '--wait', '0', '--yes']);
  await removal.ended;
  expect(await check('1001', '1002'), removal.stdout + removal.stderr).toEqual([0, expect.any(String)]);
});

test('a volume of another cluster is refused, and stays as it is', async () => {
  const { open, rootOf } = await install();
  const own = (await open('quorate-0')).run(START);
  await own.prints(/role-changed/);
  await own.stop();
  const volume = join(rootOf('quorate-0'), 'var/lib/quorate');
  const content = (): unknown =>
    readdirSync(volume, { recursive: true, withFileTypes: true }).map((entry) => [
      entry.name,
      entry.isFile() ? readFileSync(join(entry.parentPath, entry.name), 'base64') : null,
    ]);
  const before = content();
  const other = (await open('quorate-0', undefined, 'b7gbKZSXTFmVmFBUUbJl0g')).run(START);
  expect((await other.ended).code).not.toBe(0);
  expect(other.stderr).toContain(CLUSTER_ID);
  expect(content()).toEqual(before);
});
