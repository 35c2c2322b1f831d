/** A controller with a Kafka broker whose file has min.insync.replicas=2. */
import { afterEach, expect, test, vi } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import { epoch } from '../../../src/base/ids.ts';
import type { LogDetail } from '../../../src/base/log.ts';
import { FileMinimums } from '../../../src/controller/configs/file-minimums.ts';
import type { RaftStatus } from '../../../src/raft/status.ts';
import { MinimumLearner } from '../../../src/server/runtime/minimum-learner.ts';
import { WorldAdmin } from '../../cli/world-admin.ts';
import { changeSettings, startKafkaBroker } from '../../controller/requests.ts';
import { activeWorld, type World } from '../../controller/world.ts';

const LEADER = { id: 9 } as RaftStatus['leader'];

class Node {
  readonly minimums = new FileMinimums();
  readonly world = withBroker(activeWorld({}, this.minimums));
  readonly logged: (readonly [string, LogDetail | undefined])[] = [];
  readonly requestFromBroker = vi.fn(async () => 2);
  readonly #learner: MinimumLearner;

  /** `leader`: whom it asks while it is not active. */
  constructor(leader: World | null = null) {
    const { minimums, requestFromBroker } = this;
    const client = leader && { get: () => new WorldAdmin(leader) };
    const log = (_level: string, event: string, detail?: LogDetail): void => void this.logged.push([event, detail]);
    this.#learner = new MinimumLearner({ minimums, requestFromBroker, client, log });
  }

  /** Returns the broker's value, or why it is not known. */
  async update(role: 'leader' | 'follower', inEpoch = 1): Promise<number | string | undefined> {
    const { state } = this.world;
    this.#learner.update({ active: role === 'leader', state, raft: { role, epoch: epoch(inEpoch), leader: LEADER } });
    await new Promise(setImmediate);
    return state.brokers.all().map((broker) => this.minimums.get(broker))[0];
  }
}

function withBroker(world: World): World {
  startKafkaBroker(world, 1);
  return world;
}

afterEach(() => void vi.useRealTimers());

test('only the active controller asks the broker, and a follower keeps its value when it becomes active', async () => {
  const leader = new Node();
  const follower = new Node(leader.world);
  expect([await leader.update('leader'), await follower.update('follower')]).toEqual([2, 2]);
  expect(await follower.update('leader', 2)).toBe(2);
  expect(leader.requestFromBroker).toHaveBeenCalledOnce();
  expect(follower.requestFromBroker).not.toHaveBeenCalled();
});

test('a follower without a client asks nobody until it is active', async () => {
  const node = new Node();
  expect([await node.update('follower'), await node.update('leader')]).toEqual([expect.any(String), 2]);
});

test('a follower of an earlier release says so, and asks the broker at once when it becomes active', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  const follower = new Node(withBroker(activeWorld()));
  expect(await follower.update('follower')).toContain('earlier release');
  expect(await follower.update('leader', 2)).toBe(2);
});

test('a follower that lags does not take a value from the log for the one in the file', async () => {
  const leader = new Node();
  changeSettings(leader.world, { resourceType: 'BROKER', resourceName: '' }, { 'min.insync.replicas': '3' });
  expect(await new Node(leader.world).update('follower')).toContain('overrides it');
});

test('a follower that lags does not take the value of a later registration', async () => {
  const leader = new Node();
  leader.world.run({ kind: 'UnregisterBroker', brokerId: 1 });
  withBroker(leader.world);
  expect([await leader.update('leader'), await new Node(leader.world).update('follower')]).toEqual([
    2,
    'it has registered again',
  ]);
});

test('logs once that a broker cannot be asked, and not at the first failure', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  const node = new Node();
  node.requestFromBroker.mockRejectedValue(new QuorateError('INVALID_ARGUMENT', 'no login'));
  expect([await node.update('leader'), node.logged]).toEqual(['no login', []]);
  for (let minute = 0; minute < 10; minute++) {
    vi.advanceTimersByTime(60_000);
    await node.update('leader');
  }
  expect(node.logged).toEqual([['min-isr-unknown', { brokerId: 1, reason: 'no login' }]]);
});
