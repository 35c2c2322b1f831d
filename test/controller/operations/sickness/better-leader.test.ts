import { expect, test } from 'vitest';
import type { OtherController } from '../../../../src/controller/context.ts';
import { type BetterLeader, findBetterLeader } from '../../../../src/controller/operations/sickness/better-leader.ts';
import { dependents, finding, report, sighting, unreachable } from './evidence.ts';
import { Scene } from './scene.ts';

function voter(id: number, msSinceLastFetch: number | null, isVoter = true): OtherController {
  return { id, isVoter, msSinceLastFetch, directoryId: null, newestMetadataVersion: null, newestQuorateVersion: null };
}

/** The link between node 1 and the active controller's node 2 is cut. Node 3 reaches both. */
const CUT = {
  found: finding('LINK_BROKEN'),
  stage: 'SIDELINED' as 'SIDELINED' | 'RECOVERING',
  isSurveyed: true,
  ownId: 2,
  silentForMs: 1_000,
  others: [voter(1, 1_000), voter(3, 999), voter(4, 0)],
  seen: sighting(1),
};

function betterLeaderWith(changes: Partial<typeof CUT>): BetterLeader | null {
  const { found, stage, isSurveyed, ownId, silentForMs, others, seen } = { ...CUT, ...changes };
  const scene = new Scene();
  const sick = scene.sideline(found);
  sick.treat({ stage, stayWellMs: 5_000 });
  if (isSurveyed) sick.noteSurvey(dependents(), true);
  scene.nowMs += silentForMs;
  scene.store(report(3, { brokers: [sighting(2), seen] }));
  const isController = (id: number): boolean => id === ownId || others.some((other) => other.id === id);
  return findBetterLeader({ ...scene.context, isController, otherControllers: () => others }, scene.nowMs);
}

test.each<[string, Partial<typeof CUT>]>([
  ['that node is sidelined', {}],
  ['its own node is sidelined', { found: finding('LINK_BROKEN', { brokerId: 2, peers: [1] }) }],
  ['that node has no controller', { others: [voter(3, 0)] }],
  ['the controller there has never fetched', { others: [voter(1, null), voter(3, 0)] }],
])('hands over to a voter that reaches the node which is cut off, if %s', (_, changes) => {
  expect(betterLeaderWith(changes)).toEqual({ nodeId: 3, cutOffId: 1 });
});

test.each<[string, Partial<typeof CUT>]>([
  ['the symptom is another one', { found: finding('UNREACHABLE', { peers: [2] }) }],
  ['the link is mended', { stage: 'RECOVERING' }],
  ['it has not looked at the partitions yet', { isSurveyed: false }],
  ['it is at neither end', { ownId: 5 }],
  ['it still hears the broker', { silentForMs: 999 }],
  ['it still hears the controller there', { others: [voter(1, 999), voter(3, 0)] }],
  ['the third node is out of contact', { others: [voter(3, 1_000), voter(4, 0)] }],
  ['the third node is no voter', { others: [voter(3, 0, false), voter(4, 0)] }],
  ['the third node is at a broken link too', { found: finding('LINK_BROKEN', { peers: [2, 3] }) }],
  ['the third node waits for the broker', { seen: unreachable(1) }],
  ['the third node has never reached the broker', { seen: sighting(1, { hasResponded: false }) }],
])('stays active if %s', (_, changes) => {
  expect(betterLeaderWith(changes)).toBeNull();
});
