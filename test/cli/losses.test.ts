/** Commands show what they would destroy, as the real controller logic says it. */
import { describe, expect, test } from 'vitest';
import { errorOf, failure } from '../../src/base/error.ts';
import { exitCodeOf } from '../../src/cli/exit-codes.ts';
import type { Command, Replies } from '../../src/schema/commands/commands.ts';
import { changeSettings } from '../controller/requests.ts';
import { FakeAdmin } from './fake-admin.ts';
import { type RunEnvironment, run } from './run-in-process.ts';
import { createTopic, WorldAdmin, worldWith } from './world-admin.ts';

type Controller = 'new' | 'of 0.5.0' | 'that denies a preview';

class Cluster extends WorldAdmin {
  controller: Controller = 'new';

  override async execute<C extends Command>(command: C): Promise<Replies[C['kind']]> {
    if (command.kind !== 'PreviewChange' || this.controller === 'new') return super.execute(command);
    if (this.controller === 'of 0.5.0') return new FakeAdmin().execute(command);
    throw errorOf(failure('CLUSTER_AUTHORIZATION_FAILED', 'no'));
  }
}

async function typed(line: string, environment: RunEnvironment = {}, controller: Controller = 'new') {
  const admin = new Cluster(worldWith(line.startsWith('features') ? [] : [null]));
  admin.controller = controller;
  const { world } = admin;
  for (const name of line.startsWith('features') ? [] : ['orders', 'other']) createTopic(world, name, [[1]]);
  changeSettings(
    world,
    { resourceType: 'TOPIC', resourceName: 'orders' },
    { 'retention.ms': '2592000000', 'remote.storage.enable': 'true' },
  );
  const before = world.endOffset;
  const args = [...line.split(' '), '--bootstrap-server', '127.0.0.1:19091'];
  const outcome = await run(args, { ...environment, openAdmin: async () => admin });
  return { ...outcome, isChanged: world.endOffset > before, asked: admin.asked.map(({ kind }) => kind) };
}

test('suggests a similar topic for a description, but not for a deletion', async () => {
  expect((await typed('topics describe --topic ordres')).err).toContain('(did you mean orders?)');
  expect((await typed('topics delete --topic ordres')).err).not.toContain('orders');
});

const ALWAYS = { mustConfirm: true } as const;

describe.each([
  [
    'configs alter --topic orders --add-config retention.ms=2592000',
    'retention of orders: 30 days to 43 minutes',
    true,
  ],
  ['configs alter --topic orders --delete-config retention.ms', 'retention of orders: 30 days to 7 days', true],
  ['configs alter --broker-defaults --add-config log.cleanup.policy=compact', 'applies to orders, other', true],
  [
    'configs alter --topic orders --add-config remote.storage.enable=false',
    'tiered storage of orders: on to off',
    true,
  ],
  ['configs alter --broker-defaults --add-config quorate.keep.deleted.topics.ms=0', 'cannot be restored', true],
  ['topics alter --topic o.* --partitions 4', 'partitions of other: 1 to 4', true],
  ['topics alter --topic orders --partitions 4', 'partitions of orders: 1 to 4', false],
  ['topics delete --topic o.*', 'Topics orders, other will be deleted', true],
  ['features upgrade --feature quorate.version=1', 'quorate.version: 0 to 1', true],
])('%s', (line, loss, asks) => {
  const err = expect.stringContaining(loss);

  test('shows the loss in a dry run, and in a script', async () => {
    expect(await typed(`${line} --dry-run`, ALWAYS)).toMatchObject({ exitCode: 0, err, isChanged: false });
    expect(await typed(line)).toMatchObject({ exitCode: 0, err, isChanged: true });
  });

  test('needs --yes with QUORATE_CONFIRM=always', async () => {
    expect(await typed(line, ALWAYS)).toMatchObject({ exitCode: 2, err, isChanged: false });
    expect(await typed(`${line} --yes`, ALWAYS)).toMatchObject({ exitCode: 0, isChanged: true });
  });

  test(`${asks ? 'asks' : 'does not ask'} at a terminal`, async () => {
    expect((await typed(line, { inputs: 'n' })).isChanged).toBe(!asks);
    expect((await typed(line, { inputs: 'y', ...ALWAYS })).isChanged).toBe(true);
  });

  test.each(['of 0.5.0', 'that denies a preview'] as const)(
    'works and is guarded with a controller %s',
    async (which) => {
      expect(await typed(line, {}, which)).toMatchObject({ exitCode: 0, isChanged: true });
      // The preview is all that checks a deletion.
      const isDenied = which === 'that denies a preview' && line.startsWith('topics delete');
      const { exitCode, isChanged } = await typed(`${line} --dry-run`, {}, which);
      expect([exitCode, isChanged]).toEqual([isDenied ? exitCodeOf('CLUSTER_AUTHORIZATION_FAILED') : 0, false]);
      expect(await typed(line, ALWAYS, which)).toMatchObject({ exitCode: 2, isChanged: false });
    },
  );
});

test('a longer retention needs no confirmation', async () => {
  const line = 'configs alter --topic orders --add-config retention.ms=-1';
  expect(await typed(line, ALWAYS)).toMatchObject({ exitCode: 0, err: '', isChanged: true });
});

test('a change that cannot destroy anything costs no preview', async () => {
  const { asked } = await typed('configs alter --topic orders --add-config segment.ms=60000', ALWAYS);
  expect(asked).toEqual(['IncrementalAlterConfigs']);
});

test("an application's value may look like a number with a unit", async () => {
  expect(await typed('configs alter --topic orders --add-config app.flush.ms=5s')).toMatchObject({ isChanged: true });
});
