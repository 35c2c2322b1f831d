/** Runs `brokers demote` and `promote` against the real controller logic. */
import { expect, test } from 'vitest';
import { QUORATE_VERSION } from '../../src/metadata/features.ts';
import type { Command, Replies } from '../../src/schema/commands/commands.ts';
import { heartbeat, newIsr, registration, startBroker } from '../controller/requests.ts';
import { activeWorld } from '../controller/world.ts';
import { type Outcome, type RunEnvironment, run } from './run-in-process.ts';
import { createTopic, WorldAdmin } from './world-admin.ts';

class Cluster extends WorldAdmin {
  /** Brokers 1 and 2 are in rack a, 3 and 4 in rack b. */
  constructor() {
    super(activeWorld());
    const features = [...registration(1).features, { name: QUORATE_VERSION, minVersion: 0, maxVersion: 2 }];
    for (const id of [1, 2, 3, 4]) startBroker(this.world, id, { rack: id < 3 ? 'a' : 'b', features });
    createTopic(this.world, 'orders', [
      [1, 3],
      [2, 4],
      [3, 1],
    ]);
  }

  run(line: string, environment: RunEnvironment = {}): Promise<Outcome> {
    const args = [...line.split(' '), '--bootstrap-server', 'controller:1'];
    const clock = { isSlow: true, onPause: () => this.#advance(), monotonicMs: () => this.world.nowMs } as const;
    return run(args, { openAdmin: async () => this, ...clock, ...environment });
  }

  #advance(): void {
    const { world } = this;
    world.nowMs += 1_000;
    for (const { brokerId } of world.state.brokers.active()) world.run(heartbeat(world, brokerId));
    while (world.tick() !== null);
  }
}

test('demotes a broker, waits for its leaders, shows the mark, and promotes it', async () => {
  const cluster = new Cluster();
  const demoted = await cluster.run('brokers demote 1 --reason kernel', { inputs: 'y' });
  expect(demoted).toMatchObject({ exitCode: 0, out: 'Broker 1 is demoted. All leaders have moved.\n' });
  expect(demoted.err).toContain('earlier releases can no longer run this cluster. Go on?');
  expect(cluster.world.state.partitions.leadsOf(1)).toBe(0);
  expect((await cluster.run('brokers list')).out).toMatch(/^1 .* unfenced,demoted .*\n2 .* unfenced {2}/m);
  const mark = /^Demotion: +demoted by an operator at 2023-11-14T\S+Z \(kernel\)$/m;
  expect((await cluster.run('brokers describe 1')).out).toMatch(mark);
  expect((await cluster.run('brokers explain 1')).out).toContain('quorate brokers promote 1');
  const promoted = await cluster.run('brokers promote 1');
  expect(promoted).toMatchObject({ exitCode: 0, out: 'Broker 1 is promoted. All leaders have moved back.\n' });
  expect(cluster.world.state.partitions.leadsOf(1)).toBe(1);
});

test('says in a dry run which partitions a rack must keep and why, and changes nothing', async () => {
  const cluster = new Cluster();
  createTopic(cluster.world, 'alone', [[1], [2]]);
  createTopic(cluster.world, 'local', [[1, 2]]);
  cluster.world.run(newIsr(cluster.world, 2, 'orders', 1, { isr: [{ brokerId: 2, brokerEpoch: -1 }] }));
  const before = cluster.world.endOffset;
  expect((await cluster.run('brokers demote --rack a --dry-run')).out.split('\n')).toEqual([
    'Brokers 1, 2 can be demoted. 1 partition would get another leader.',
    'No other broker can lead 4 partitions now:',
    '  topic alone, partitions 0, 1: there is no other replica',
    '  topic local, partition 0: the other in-sync replicas are demoted or sidelined',
    '  topic orders, partition 1: no other replica is in sync',
    'The first demotion raises quorate.version, so earlier releases can no longer run this cluster.',
    '',
  ]);
  expect((await cluster.run('brokers demote 1', { inputs: 'n' })).exitCode).toBe(2);
  expect(cluster.world.endOffset).toBe(before);
});

test.each([
  ['demote', 'give the ids of brokers, or --rack'],
  ['promote --rack c', "no broker is in rack 'c'; the racks are a, b"],
  ['demote 3 --rack a', '3 of 4 brokers would be demoted, which may overload the others; demote fewer, or force'],
])('rejects brokers %s', async (line, message) => {
  const { exitCode, err } = await new Cluster().run(`brokers ${line}`);
  expect(err).toContain(message);
  expect(exitCode).not.toBe(0);
});

test('fails if the leaders have not moved in time, unless it is not to wait', async () => {
  const cluster = new Cluster();
  const onlyTimePasses = (): void => {
    cluster.world.nowMs += 1_000;
  };
  const late = await cluster.run('brokers demote 1 --yes --wait 3', { onPause: onlyTimePasses });
  expect(late.err).toContain('the change is made, but 1 leader must still move');
  expect(late.exitCode).not.toBe(0);
  expect((await cluster.run('brokers demote 1 --wait 0', { onPause: onlyTimePasses })).out).toContain(
    '1 partition will get another leader.',
  );
});

test('names the way out if the active controller is of an earlier release', async () => {
  class Earlier extends Cluster {
    override async execute<C extends Command>(command: C): Promise<Replies[C['kind']]> {
      const reply = await super.execute(command);
      const features = [{ name: QUORATE_VERSION, minVersion: 0, maxVersion: 1, level: 1 }];
      return command.kind === 'DescribeFeatures' ? { ...reply, features } : reply;
    }
  }
  expect((await new Earlier().run('brokers demote 1')).err).toContain('upgrade all controllers first');
});
