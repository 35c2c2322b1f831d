/** Dry runs that move replicas or remove brokers reject what the real run rejects, and warn of the consequences. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { changeSettings, heartbeat, named } from '../../controller/requests.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { KafkaWorld } from '../kafka-world.ts';
import type { Outcome } from '../run-in-process.ts';
import { createTopic } from '../world-admin.ts';

const dir = scratchForEachTest();
let cluster: KafkaWorld;
beforeEach(() => {
  cluster = new KafkaWorld();
  cluster.settingsOf = () => ({ 'min.insync.replicas': '2' });
  createTopic(cluster.world, 'orders', [[1, 2]]);
  createTopic(cluster.world, 'lone', [[2]]);
});

function execute(topic: string, replicas: readonly number[], flag: '--dry-run' | '--yes'): Promise<Outcome> {
  const file = join(dir, 'plan.json');
  writeFileSync(file, JSON.stringify({ version: 1, partitions: [{ topic, partition: 0, replicas }] }));
  return cluster.run(`partitions reassign execute --reassignment-json-file ${file} ${flag}`);
}

function cordon(id: number): void {
  const { world } = cluster;
  const updates = [{ feature: 'metadata.version', maxVersionLevel: 30, upgradeType: 'UPGRADE' }] as const;
  world.run({ kind: 'UpdateFeatures', updates, validateOnly: false });
  world.run(heartbeat(world, id, { cordonedLogDirs: [named(`${id}a`), named(`${id}b`)] }));
}

test('rejects a move to a cordoned broker as the real run does', async () => {
  cordon(3);
  const dry = await execute('orders', [1, 3], '--dry-run');
  expect(dry).toMatchObject({
    exitCode: 1,
    err: expect.stringContaining('all log directories of broker 3 are cordoned'),
  });
  expect(await execute('orders', [1, 3], '--yes')).toEqual(dry);
});

test('generates no plan with a cordoned broker', async () => {
  cordon(2);
  const { out, err } = await cluster.run('partitions reassign generate --topic orders --json');
  expect(JSON.parse(out).proposed.partitions[0].replicas.toSorted()).toEqual([1, 3]);
  expect(err).toContain('all log directories of broker 2 are cordoned');
  expect((await cluster.run('partitions reassign generate --topic orders --broker-list 1,2')).exitCode).toBe(2);
});

test.each(['--dry-run', '--yes'] as const)('warns of fewer replicas than min.insync.replicas with %s', async (flag) => {
  const { exitCode, err } = await execute('orders', [1], flag);
  expect(exitCode).toBe(0);
  expect(err).toContain('warning: partition orders-0 gets 1 replica(s), fewer than min.insync.replicas (2)');
});

test('warns of a move to a fenced broker', async () => {
  cluster.world.run(heartbeat(cluster.world, 3, { wantFence: true }));
  expect((await execute('orders', [1, 3], '--dry-run')).err).toContain('broker 3 is fenced: moves to it do not finish');
});

test('rejects a cancellation that loses records, unless the topic allows that', async () => {
  await execute('lone', [1, 3], '--yes');
  cluster.setIsr('lone', 0, [2, 1]);
  cluster.world.run(heartbeat(cluster.world, 2, { wantFence: true }));
  cluster.world.run(heartbeat(cluster.world, 2));
  const dry = await cluster.run('partitions reassign cancel --all --dry-run');
  expect(dry).toMatchObject({ exitCode: 1, out: '', err: expect.stringContaining('cancelling could lose records') });
  expect(await cluster.run('partitions reassign cancel --all --yes')).toEqual(dry);
  const topic = { resourceType: 'TOPIC', resourceName: 'lone' } as const;
  changeSettings(cluster.world, topic, { 'unclean.leader.election.enable': 'true' });
  const allowed = await cluster.run('partitions reassign cancel --all --dry-run');
  expect(allowed).toMatchObject({
    exitCode: 0,
    err: expect.stringContaining('records that the old ones lack are lost'),
  });
});

test('does not overwrite a saved plan, and says so plainly', async () => {
  const line = `partitions reassign generate --topic orders --save ${join(dir, 'saved.json')}`;
  await cluster.run(line);
  expect((await cluster.run(line)).err).toBe(`error: ${join(dir, 'saved.json')} already exists: choose another name\n`);
});

test.each(['--dry-run', '--yes'])('names the replicas of a broker that is unregistered with %s', async (flag) => {
  const { out, err } = await cluster.run(`brokers unregister 2 ${flag}`);
  expect(out + err).toContain('broker 2 still has 2 replica(s): lone-0, orders-0');
  expect(out + err).toContain('1 partition(s) have no other replica in sync, and are offline without it: lone-0');
});

test('says nothing about replicas of a broker that has none', async () => {
  expect(await cluster.run('brokers unregister 3 --yes')).toMatchObject({
    exitCode: 0,
    err: expect.stringMatching(/^warning: node 3 is also a voter.*\n$/),
  });
});
