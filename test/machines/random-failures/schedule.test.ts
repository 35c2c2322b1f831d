import { describe, expect, test } from 'vitest';
import { conflictOf } from '../failure.ts';
import { failuresOf, nodesByRole, victimsOf } from './faults.ts';
import {
  BLIP_MS,
  endOf,
  FAULT_KINDS,
  harmlessSchedule,
  isOfCluster,
  randomIncidents,
  randomSchedule,
  SESSION_MS,
} from './schedule.ts';

const MINUTE_MS = 60_000;
const HOUR = randomSchedule(1, 60 * MINUTE_MS);
const FAULTS = HOUR.flatMap(({ faults }) => faults);

describe('a random schedule', () => {
  test('depends only on its seed, and a shorter one is the beginning of a longer one', () => {
    const short = randomSchedule(1, 5 * MINUTE_MS);
    expect(short).toEqual(HOUR.slice(0, short.length));
    expect(short).not.toEqual(randomSchedule(2, 5 * MINUTE_MS));
  });

  test('has every kind of fault within five minutes', () => {
    const kinds = randomSchedule(1, 5 * MINUTE_MS).flatMap(({ faults }) => faults.map(({ kind }) => kind));
    expect(new Set(kinds)).toEqual(new Set(FAULT_KINDS));
  });

  test.each(FAULT_KINDS)('has short and long faults of the kind %s, on both roles', (kind) => {
    const faults = FAULTS.filter((fault) => fault.kind === kind);
    expect(new Set(faults.map(({ role }) => role === 'active')).size).toBe(2);
    expect(new Set(faults.map(({ lengthMs }) => lengthMs > SESSION_MS)).size).toBe(2);
  });

  test('overlaps only faults that the machines can have at once', () => {
    const pairs = randomSchedule(1, 240 * MINUTE_MS).filter(({ faults }) => faults.length === 2);
    const conflicts = pairs.flatMap(({ faults }) => {
      const [first = [], second = []] = faults.map((fault) => failuresOf(fault, nodesByRole(2)));
      return second.map((failure) => conflictOf(failure, first));
    });
    expect(new Set(conflicts)).toEqual(new Set([null]));
  });

  test('ends each episode before the next one, and the last one in time', () => {
    expect(HOUR.filter((episode, i) => endOf(episode) > (HOUR[i + 1]?.atMs ?? 60 * MINUTE_MS))).toEqual([]);
  });
});

test('a harmless schedule has its pauses after all stalls of half a second', () => {
  const faults = harmlessSchedule(1, MINUTE_MS).flatMap((episode) => episode.faults);
  const firstPause = faults.findIndex(({ kind }) => kind === 'frozen-jvm');
  const texts = faults.map(({ kind, lengthMs }) => `${kind} ${lengthMs}`);
  expect(new Set(texts.slice(0, firstPause))).toEqual(new Set([`hung-disk ${BLIP_MS}`, `blackout ${BLIP_MS}`]));
  expect(new Set(texts.slice(firstPause))).toEqual(new Set(['frozen-jvm 5000']));
});

describe('random incidents', () => {
  test('depend only on their seed, and have as many faults as were asked for', () => {
    expect(randomIncidents(1, 25).flat()).toHaveLength(25);
    expect(randomIncidents(1, 25)).toEqual(randomIncidents(1, 25));
    expect(randomIncidents(1, 25)).not.toEqual(randomIncidents(2, 25));
  });

  test('have a restart of the cluster and each other kind among 20 faults', () => {
    const kinds = randomIncidents(1, 20)
      .flat()
      .map(({ kind }) => kind);
    expect(kinds.filter(isOfCluster)).toHaveLength(1);
    expect(new Set(kinds).size).toBe(11);
  });

  test.each([nodesByRole(2), nodesByRole(8, 'six-brokers')])(
    'overlap only faults that the machines of the layout $layout can have at once',
    (nodes) => {
      const conflicts = randomIncidents(1, 2_000, nodes.layout !== 'combined').flatMap((faults) => {
        const [first = [], second = []] = faults.map((fault) => failuresOf(fault, nodes));
        return second.map((failure) => conflictOf(failure, first));
      });
      expect(new Set(conflicts)).toEqual(new Set([null]));
    },
  );

  test.each([
    ['zone-lost', [2, 5, 8]],
    ['zone-cut-off', [2, 5, 8]],
    ['zone-link', [2, 3, 5, 6, 8, 9]],
    ['controller-link', [2]],
  ] as const)("with %s in the active controller's zone hit the nodes %j", (kind, victims) => {
    const fault = { kind, role: 'active', peer: 'follower', afterMs: 0, lengthMs: 1 } as const;
    expect(victimsOf(fault, nodesByRole(8, 'six-brokers')).toSorted()).toEqual(victims);
  });
});
