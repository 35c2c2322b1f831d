/** Health says no while a restored topic has not passed its check, and `topics kept` has the ways out. */
import { expect, test } from 'vitest';
import { withoutHidden } from '../../src/controller/access/hidden-topics.ts';
import { KeptCluster, restoreCommand } from '../controller/operations/kept/kept-cluster.ts';
import { runOn } from './fake-admin.ts';
import { run } from './run-in-process.ts';
import { WorldAdmin } from './world-admin.ts';

const PROBLEM = 'restore-unchecked';

function uncheckedCluster(): KeptCluster {
  const cluster = new KeptCluster();
  expect(cluster.restore(restoreCommand('copy'))).toMatchObject({ stage: 'CREATED' });
  cluster.pass(1_000);
  return cluster;
}

async function problemsOf({ world }: KeptCluster): Promise<readonly string[]> {
  const admin = new WorldAdmin(world);
  admin.nodes = new Map([['controller:1', { id: 2, leader: 2, changes: [] }]]);
  const args = ['cluster', 'health', '--json', '--bootstrap-server', 'controller:1'];
  const { problems } = JSON.parse((await run(args, { openAdmin: async () => admin })).out);
  return problems.map(({ code }: { readonly code: string }) => code);
}

test('health reports a restored topic that has not passed its check, also after a fail-over', async () => {
  expect(await problemsOf(new KeptCluster())).not.toContain(PROBLEM);
  const cluster = uncheckedCluster();
  expect(await problemsOf(cluster)).toContain(PROBLEM);
  cluster.failOver();
  cluster.pass(1_000);
  expect(await problemsOf(cluster)).toContain(PROBLEM);
});

test('the list of kept topics names that topic and the ways out', async () => {
  const { world, nodes } = uncheckedCluster();
  const [topicId] = nodes[0].copies.keys();
  const { out } = await runOn(new WorldAdmin(world), 'topics kept');
  expect(out).toContain('The restored topic copy has not passed its check');
  expect(out).toContain(`quorate topics restore --topic orders --topic-id=${topicId} --as copy\n`);
  expect(out).toContain('quorate topics delete --topic copy,');
  expect(out).toContain(`quorate topics purge --topic orders --topic-id=${topicId}\n`);
});

test.each<[string, (cluster: KeptCluster) => unknown]>([
  ['a check', (cluster) => cluster.restoreAndCheck(restoreCommand('copy'))],
  ['a deletion', ({ world }) => world.run({ kind: 'DeleteTopics', topics: [{ name: 'copy' }] })],
  ['a purge', ({ world }) => world.run({ kind: 'PurgeTopic', name: 'orders', topicId: null, validateOnly: false })],
])('%s ends the problem', async (_name, takeWayOut) => {
  const cluster = uncheckedCluster();
  takeWayOut(cluster);
  expect(await problemsOf(cluster)).not.toContain(PROBLEM);
});

test('a node that was down during the check does not bring the problem back', async () => {
  const cluster = uncheckedCluster();
  cluster.stop(cluster.nodes[2]);
  cluster.restoreAndCheck(restoreCommand('copy'));
  cluster.failOver();
  cluster.resume(cluster.nodes[2]);
  cluster.pass(2_000);
  expect([...cluster.nodes[2].copies.values()]).toMatchObject([{ partitions: [0] }]);
  expect(await problemsOf(cluster)).not.toContain(PROBLEM);
});

test('a client that may not describe the restored topic does not learn its name', async () => {
  const { world } = uncheckedCluster();
  const reply = await new WorldAdmin(world).execute({ kind: 'ListKeptTopics' });
  const namesFor = (visible: readonly string[]): unknown =>
    withoutHidden(reply, { maySee: (name) => visible.includes(name), topics: world.state.topics }).topics.map(
      ({ name, uncheckedAs }) => [name, uncheckedAs],
    );
  expect(namesFor(['orders'])).toEqual([['orders', undefined]]);
  // A Java authorizer is asked for these names.
  expect(namesFor(world.controller.keptNames())).toEqual([['orders', 'copy']]);
});
