import { expect, test } from 'vitest';
import type { OtherController } from '../../../../src/controller/context.ts';
import {
  type BetterLeader,
  findBetterLeader,
  HandOverLimit,
} from '../../../../src/controller/operations/sickness/better-leader.ts';
import { report, sighting, unreachable } from './evidence.ts';
import { SickScene, type SickSceneOptions } from './scene.ts';

function voter(id: number, msSinceLastFetch: number | null, isVoter = true): OtherController {
  return { id, isVoter, msSinceLastFetch, directoryId: null, newestMetadataVersion: null, newestQuorateVersion: null };
}

/** The link between zone a and the active controller 12 in zone b is cut. Controller 13 reaches both zones. */
const CUT = {
  options: { size: 4, racks: 'abca' } as SickSceneOptions,
  others: [voter(11, 1_000), voter(13, 999)],
  silentForMs: 1_000,
  seenByOwn: [unreachable(1, 900), sighting(2), sighting(3), unreachable(4, 900)],
  seenByThird: [1, 2, 3, 4].map((id) => sighting(id)),
  /** The age of that report. */
  ageMs: 0,
  seenByBroker: [unreachable(1, 900), unreachable(4, 900)],
  supervised: [1, 4],
};

function betterLeaderWith(changes: Partial<typeof CUT>): BetterLeader | null {
  const { options, others, silentForMs, seenByOwn, seenByThird, ageMs, seenByBroker, supervised } = {
    ...CUT,
    ...changes,
  };
  const scene = new SickScene([], options);
  for (const id of supervised) scene.context.machines.note(scene.broker(id), 0, {});
  scene.silent.add(1).add(4);
  scene.pass(silentForMs - ageMs);
  scene.store(report(13, { hasBroker: false, brokers: seenByThird }));
  scene.pass(ageMs);
  scene.store(report(12, { hasBroker: false, brokers: seenByOwn }), report(2, { brokers: seenByBroker }));
  const isController = (id: number): boolean => id === 12 || others.some((other) => other.id === id);
  return findBetterLeader({ ...scene.context, isController, otherControllers: () => others }, scene.nowMs);
}

test.each<[string, Partial<typeof CUT>]>([
  ['a whole rack is cut off', {}],
  ['too many are cut off, but all other brokers reach them', { options: { size: 4 }, seenByBroker: [sighting(1)] }],
])('hands over to a voter that reaches more brokers, if %s', (_, changes) => {
  expect(betterLeaderWith(changes)).toEqual({ nodeId: 13, cutOffIds: [1, 4] });
});

const REPORT_ONLY = { enabled: true, reportOnly: true, stallMs: 2_000, endAfterMs: 0 };

test.each<[string, Partial<typeof CUT>]>([
  ['it still hears the brokers', { silentForMs: 999 }],
  ['their sessions are about to end', { silentForMs: 6_000 }],
  ['they accept its connections', { seenByOwn: [1, 4].map((id) => sighting(id, { waitingMs: 5_000 })) }],
  ['the report of that voter is too old to show a lost machine', { ageMs: 1 }],
  ['that voter is out of contact', { others: [voter(13, 1_000)] }],
  ['that voter has never fetched', { others: [voter(13, null)] }],
  ['that controller is no voter', { others: [voter(13, 0, false)] }],
  ['that voter waits for the brokers too', { seenByThird: [1, 4].map((id) => sighting(id, { waitingMs: 400 })) }],
  ['that voter has never reached them', { seenByThird: [1, 4].map((id) => sighting(id, { hasResponded: false })) }],
  ['that voter misses another broker', { seenByThird: [sighting(1), unreachable(2), sighting(4)] }],
  ['that voter misses one of them too', { seenByThird: [sighting(1), unreachable(4)] }],
  ["one of them runs under Kafka's script", { supervised: [1] }],
  ['the next controller could not sideline them all', { options: { size: 4, racks: 'abba' } }],
  ['it only reports', { options: { ...CUT.options, sickBrokers: REPORT_ONLY } }],
])('stays active if %s', (_, changes) => {
  expect(betterLeaderWith(changes)).toBeNull();
});

test('hands over again after one that has helped', () => {
  const limit = new HandOverLimit();
  limit.noteHandOver(0);
  limit.noteNeed(999);
  expect(limit.permits(999), 'while the first is under way').toBe(false);
  limit.noteNeed(30_000);
  expect(limit.permits(30_000)).toBe(true);
});

test('waits five minutes after a hand-over that has not helped', () => {
  const limit = new HandOverLimit();
  limit.noteHandOver(0);
  limit.noteNeed(29_999);
  expect(limit.permits(299_999)).toBe(false);
  expect(limit.permits(300_000)).toBe(true);
});
