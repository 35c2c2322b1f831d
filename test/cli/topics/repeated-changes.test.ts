/** A script can see what a change would do, and can repeat it. */
import { beforeEach, expect, test } from 'vitest';
import { KafkaWorld } from '../kafka-world.ts';
import { createTopic } from '../world-admin.ts';

let cluster: KafkaWorld;
beforeEach(() => {
  cluster = new KafkaWorld();
  createTopic(cluster.world, 'orders', [[1], [2]]);
});

test('a dry run shows the old and the new value of each config that changes', async () => {
  await cluster.run('configs alter --topic orders --add-config segment.ms=600000,flush.ms=5,compression.type=lz4');
  const line =
    'configs alter --topic orders --add-config segment.ms=900000,flush.ms=5,preallocate=true --delete-config compression.type,segment.bytes --dry-run';
  expect((await cluster.run(line)).out.split('\n')).toEqual([
    'segment.ms: 600000 -> 900000',
    'preallocate: (not set) -> true',
    'compression.type: lz4 -> (not set)',
    'The config for topic orders can be updated.',
    '',
  ]);
  expect(JSON.parse((await cluster.run(`${line} --json`)).out).differences).toEqual([
    { name: 'segment.ms', before: '600000', after: '900000' },
    { name: 'preallocate', before: null, after: 'true' },
    { name: 'compression.type', before: 'lz4', after: null },
  ]);
  const same = await cluster.run('configs alter --topic orders --add-config flush.ms=5 --dry-run');
  expect(same.out).toContain('Nothing would change.');
});

test('a dry run shows no secret, and does not claim that one stays the same', async () => {
  const line = 'configs alter --broker 1 --skip-broker-check --add-config listener.name.a.ssl.key.password=hunter2';
  expect((await cluster.run(line)).exitCode).toBe(0);
  const { out } = await cluster.run(`${line} --dry-run`);
  expect(out).toContain('listener.name.a.ssl.key.password: (hidden) -> (hidden)');
  expect((await cluster.run(`${line} --dry-run --json`)).out).not.toContain('hunter2');
});

test('a dry run compares quotas with those of exactly that entity', async () => {
  await cluster.run('quotas alter --user alice --add-config producer_byte_rate=1000');
  await cluster.run('quotas alter --user alice --client app --add-config consumer_byte_rate=7');
  const line = 'quotas alter --user alice --add-config producer_byte_rate=1000,consumer_byte_rate=7 --dry-run --json';
  expect(JSON.parse((await cluster.run(line)).out).differences).toEqual([
    { name: 'consumer_byte_rate', before: null, after: 7 },
  ]);
});

test('the present number of partitions is no error, unless it comes with an assignment', async () => {
  const alter = (rest: string) => cluster.run(`topics alter --topic orders --partitions ${rest}`);
  expect(await alter('2')).toMatchObject({ exitCode: 0, err: 'Topic orders has 2 partitions already.\n' });
  expect(JSON.parse((await alter('3 --dry-run --json')).out)).toEqual([
    { topic: 'orders', partitionsBefore: 2, partitions: 3, dryRun: true },
  ]);
  for (const rest of ['1', '2 --replica-assignment 3,3'])
    expect((await alter(rest)).err).toContain('INVALID_PARTITIONS');
});

test('a user without a password can be removed only with --if-exists', async () => {
  expect((await cluster.run('users remove nobody')).err).toContain('nobody has no password');
  expect(await cluster.run('users remove nobody --if-exists')).toEqual({ exitCode: 0, out: '', err: '' });
});
