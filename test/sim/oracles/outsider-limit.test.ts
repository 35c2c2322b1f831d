import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { Driver } from '../../../src/engine/driver/driver.ts';
import type { ReplyTo } from '../../../src/raft/events.ts';
import { voteRequest } from '../../fixtures/raft-messages.ts';
import { type RunOutcome, run } from '../run.ts';
import { scenarioSchema } from '../scenario.ts';

/** Runs a cluster without faults. `spoil` is called once for each controller that has become active. */
function runCalm(activeMs: number, spoil: (driver: Driver) => void = () => {}): RunOutcome {
  const scenario = scenarioSchema.parse({
    profile: 'lite',
    seed: 1,
    config: { brokers: 1, activeMs, outsiders: true },
  });
  const spoiled = new Set<Driver>();
  return run(scenario, {
    untilMs: activeMs,
    onEvent: ({ nodes }) => {
      for (const { driver } of nodes.values()) {
        if (driver === null || spoiled.has(driver) || !driver.inspect().active) continue;
        spoiled.add(driver);
        spoil(driver);
      }
    },
  });
}

/** Lets each Follow of an outsider do this too. */
function onFollow(driver: Driver, effect: () => void): void {
  const follow = driver.follow.bind(driver);
  driver.follow = (request, sink) => {
    if (request.followerName === 'outsider') effect();
    return follow(request, sink);
  };
}

test('a cluster without faults keeps its first leader through half a minute of outsiders', () => {
  const { violation, world } = runCalm(30_000);
  expect(violation).toBeNull();
  expect([...world.nodes.values()].map(({ driver }) => driver?.status().epoch)).toEqual([1, 1, 1]);
  for (const way of ['kafkaFetch', 'follow', 'raftFetch'])
    expect(world.counters.get(`outsider.${way}`), way).toBeGreaterThan(50);
});

test('reports a read that brings a controller into a newer epoch', () => {
  const { violation } = runCalm(5_000, (driver) =>
    onFollow(driver, () => {
      const { clusterId, nodeId } = driver.status();
      const { id, directoryId } = driver.inspect().raft.voters.filter((voter) => voter.id !== nodeId)[0] ?? {};
      if (id === undefined || !directoryId) return;
      const voter = { id: nodeId, directoryId: driver.status().directoryId };
      const fields = { clusterId, replica: { id, directoryId }, voter, epoch: epoch(9), lastOffset: offset(0) };
      driver.inbox.request(-1 as ReplyTo, voteRequest(fields));
    }),
  );
  expect(violation).toMatchObject({ oracle: 'R32', message: expect.stringContaining('only an outsider has named') });
});

test('reports a read that makes a controller write a record', () => {
  const { violation } = runCalm(5_000, (driver) =>
    onFollow(driver, () => driver.submit({ kind: 'UnregisterBroker', brokerId: 101 }, () => {})),
  );
  expect(violation).toMatchObject({ oracle: 'R32', message: expect.stringContaining('a follow of outsider') });
});
