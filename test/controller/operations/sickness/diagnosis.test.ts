/** From the reports of one moment to findings. A stall counts from 1.2 s, a hang from 1.8 s and slowness from 3 s. */

import { describe, expect, test } from 'vitest';
import { diagnose } from '../../../../src/controller/operations/sickness/diagnosis.ts';
import type { Finding } from '../../../../src/controller/operations/sickness/symptoms.ts';
import type { Circumstances } from '../../../../src/controller/operations/sickness/views.ts';
import type { WatchReport } from '../../../../src/controller/operations/sickness/watch-report.ts';
import type { BrokerSighting, DiskSighting } from '../../../../src/schema/commands/commands.ts';
import { append, report, sighting, unreachable } from './evidence.ts';

type Around = Partial<Circumstances>;
type Row = [name: string, reports: WatchReport[], around: Around, findings: Partial<Finding>[]];

const USUAL: Circumstances = {
  stallMs: 1_200,
  unreachableMs: () => 1_200,
  blockedPortMs: 1_200,
  ownStallMs: () => 1_200,
  weigh: (each) => each,
  checksDisks: () => true,
  isRunning: () => true,
  isFetchOverdue: () => false,
  missedForMs: () => 0,
  lifelessMs: () => 0,
  hasMissedSession: () => false,
  hasStayedPrompt: () => true,
  wasFetchOverdue: () => false,
  mayHavePaused: () => false,
  isSidelined: () => false,
  leadsOf: () => 0,
  rackOf: () => null,
};
/** The controller hears nothing of broker 1. */
const SILENT: Around = {
  isFetchOverdue: (id) => id === 1,
  wasFetchOverdue: (id) => id === 1,
  missedForMs: (id) => (id === 1 ? 60_000 : 0),
  lifelessMs: (id) => (id === 1 ? 60_000 : 0),
};
const OVERLOAD: Around = { stallMs: 6_000, unreachableMs: () => 6_000 };

const waiting = (brokerId: number, waitingMs: number): BrokerSighting => sighting(brokerId, { waitingMs });
const slow = (brokerId: number, slowForMs = 3_000): BrokerSighting => sighting(brokerId, { slowForMs });
const sees = (nodeId: number, ...brokers: BrokerSighting[]): WatchReport => report(nodeId, { brokers });
const controllerSees = (nodeId: number, ...brokers: BrokerSighting[]): WatchReport =>
  report(nodeId, { brokers, hasBroker: false });
const bothSee = (seen: BrokerSighting): WatchReport[] => [sees(3, seen), sees(2, seen)];

function expectFindings(...[, reports, around, findings]: Row): void {
  expect(diagnose(reports, { ...USUAL, ...around })).toMatchObject(findings);
}

describe('on its own node', () => {
  const flush = (waitingMs: number, fields: Partial<DiskSighting> = {}): DiskSighting =>
    append(waitingMs, { operation: 'FLUSH', ...fields });
  const slowAppend = (slowForMs: number, path = '/data'): DiskSighting => append(0, { slowForMs, path });
  /** Node 1 has waited this long for its broker. */
  const own = (waitingMs: number, ...disks: DiskSighting[]): WatchReport[] => [
    report(1, { disks, brokers: [waiting(1, waitingMs)] }),
  ];
  const HUNG = { symptom: 'DISK_HUNG', isCertain: true, mandate: 'AFTER_LOCK_OUT' } as const;
  const SLOW = { symptom: 'DISK_SLOW', mandate: 'NOTHING', isDown: false } as const;
  const FROZEN = { symptom: 'FROZEN', isCertain: true, mandate: 'AFTER_LOCK_OUT', isDown: true } as const;

  test.each<Row>([
    ['a short wait is nothing', own(599, append(599)), SILENT, []],
    [
      'a third of a hang is a hint at the disk',
      own(0, append(600)),
      {},
      [{ ...HUNG, isCertain: false, isDown: false }],
    ],
    ['a third of a pause is a hint at the JVM', own(600), SILENT, [{ ...FROZEN, isCertain: false }]],
    [
      'a broker is down if its only disk hangs',
      own(0, append(1_800)),
      {},
      [{ ...HUNG, isDown: true, hungMs: 1_800, seen: ['Writes of node 1 to /data have been stuck for 1.8 s.'] }],
    ],
    [
      'a broker still serves from its other disk',
      own(1_199, append(0, { path: '/b' }), append(1_800)),
      {},
      [{ ...HUNG, isDown: false }],
    ],
    [
      'one hung disk can stop the whole broker',
      own(1_200, append(1_800), append(0, { path: '/b' })),
      {},
      [{ ...HUNG, isDown: true }],
    ],
    [
      'the disk that has hung longest counts',
      own(0, append(2_000), append(4_000), append(3_000)),
      {},
      [{ forMs: 4_000 }],
    ],
    [
      'a slow disk permits nothing',
      own(1_200, slowAppend(3_000)),
      {},
      [{ ...SLOW, seen: ['Writes of node 1 to /data have been slow for 3.0 s.'] }],
    ],
    [
      'a slow disk does not hide another that hangs',
      own(0, slowAppend(9_000, '/b'), append(1_800), slowAppend(9_000, '/c')),
      {},
      [HUNG],
    ],
    ['a disk that has long been slow can hang', own(0, append(1_800, { slowForMs: 9_000 })), {}, [HUNG]],
    ['a short stall does not hide that a disk is slow', own(0, append(1_799, { slowForMs: 9_000 })), {}, [SLOW]],
    ['a slow disk does not hide a frozen JVM', own(1_800, slowAppend(9_000)), SILENT, [{ ...FROZEN, hungMs: 1_800 }]],
    ['a hung disk explains a frozen JVM', own(5_000, append(1_800)), SILENT, [HUNG]],
    ['the stronger of two hints counts', own(1_000, append(900)), SILENT, [{ symptom: 'FROZEN' }]],
    ['a broker that shows life is not frozen', own(29_999), {}, []],
    ['a broker that responds to others is not frozen', [...own(30_000), sees(2, sighting(1))], SILENT, []],
    [
      'a response of an earlier process defends nobody',
      [...own(1_800), sees(2, sighting(1, { hasResponded: false }))],
      SILENT,
      [FROZEN],
    ],
    ['an append to one busy disk excuses a pause', own(5_000, append(5_000, { isBusy: true }), append(0)), SILENT, []],
    ['a flush to a busy disk does not', own(5_000, append(0), flush(5_000, { isBusy: true })), SILENT, [FROZEN]],
    ['a flush alone is nothing', own(0, append(0), flush(29_999, { slowForMs: 9_000 })), {}, []],
    [
      'a flush counts for as long as the broker is stuck too',
      own(2_000, flush(5_000)),
      {},
      [{ ...HUNG, seen: ['Flushes of node 1 to /data have been stuck for 2.0 s.'] }],
    ],
    [
      'a flush counts fully after a missed session',
      own(0, flush(5_000)),
      { hasMissedSession: () => true },
      [{ ...HUNG, forMs: 5_000 }],
    ],
    [
      'slow appends are stuck while a flush waits',
      own(0, slowAppend(3_000), flush(2_000)),
      {},
      [{ ...HUNG, forMs: 2_000 }],
    ],
    ['they are only slow if the device is busy', own(0, slowAppend(3_000), flush(2_000, { isBusy: true })), {}, [SLOW]],
    ['they are only slow if the flush is for another disk', own(0, slowAppend(3_000, '/b'), flush(2_000)), {}, [SLOW]],
    ['a flush of half a minute is reported', own(0, flush(30_000)), {}, [{ ...SLOW, forMs: 30_000 }]],
    ['a queue of half a minute is reported', own(30_000), {}, [{ symptom: 'FROZEN', mandate: 'NOTHING' }]],
    ['a long hang stays a hang', own(0, append(30_000)), {}, [HUNG]],
    ['the disks of a starting broker do not count', own(0, append(30_000)), { checksDisks: () => false }, []],
    ['the disks of a mere controller do not count', [report(1, { hasBroker: false, disks: [append(30_000)] })], {}, []],
    [
      'a hang explains the delays on all its links',
      [report(1, { disks: [append(1_800)], brokers: [unreachable(2)] }), sees(2, unreachable(1))],
      {},
      [{ ...HUNG, seen: [expect.stringContaining('Writes'), expect.stringContaining('Node 2')] }],
    ],
  ])('%s', expectFindings);
});

describe('between nodes', () => {
  const BLOCKED = {
    brokerId: 1,
    symptom: 'UNREACHABLE',
    isCertain: true,
    mandate: 'MOVES',
    blocked: 'REPLICAS',
    isDown: false,
    mayServeBrokers: false,
  } as const;
  const MAY_PASS = { ...BLOCKED, mandate: 'AFTER_LOCK_OUT' } as const;
  const UNCERTAIN = { isCertain: false };
  const CUT = [sees(2, unreachable(1)), sees(3, sighting(1))];
  const SLOW_PAIR = [sees(1, sighting(1), slow(2)), sees(2, sighting(2), slow(1))];
  const missedBy = (id: number): string => `Node ${id} has had no response from broker 1 at broker1:9092 for 2.6 s.`;

  test.each<Row>([
    [
      'a port that nobody reaches is blocked',
      bothSee(unreachable(1)),
      {},
      [{ ...BLOCKED, peers: [2, 3], seen: [missedBy(3), missedBy(2)] }],
    ],
    ['a failed connection is a hint at once', bothSee(unreachable(1, 1)), {}, [UNCERTAIN]],
    ['one witness is enough after a stall', [sees(2, unreachable(1, 1_200))], {}, [BLOCKED]],
    [
      'the longest delay counts',
      [sees(2, waiting(1, 500)), sees(3, unreachable(1)), sees(4, waiting(1, 500))],
      {},
      [{ ...BLOCKED, forMs: 2_600 }],
    ],
    ['a short wait in a queue is nothing', bothSee(waiting(1, 399)), {}, []],
    ['a broker that need not respond is not missed', bothSee(unreachable(1)), { weigh: () => null }, []],
    [
      'a long wait in a queue is only a hint',
      bothSee(waiting(1, 9_000)),
      {},
      [{ ...MAY_PASS, isCertain: false, blocked: null }],
    ],
    [
      'a wait that the own node shares is not about links',
      [sees(1, waiting(1, 400)), ...bothSee(waiting(1, 9_000))],
      {},
      [],
    ],
    [
      'a silent broker that accepts no connection is down',
      [sees(2, unreachable(1))],
      SILENT,
      [
        {
          ...BLOCKED,
          symptom: 'LOST',
          isDown: true,
          seen: [missedBy(2), 'The active controller gets no requests from it.'],
        },
      ],
    ],
    [
      'a silent broker that accepts connections may wake up',
      bothSee(waiting(1, 1_800)),
      SILENT,
      [{ ...MAY_PASS, symptom: 'LOST', blocked: null }],
    ],
    ['such a broker gets as long as a hang', bothSee(waiting(1, 1_799)), SILENT, [UNCERTAIN]],
    [
      'a wait proves nothing if another node gets responses',
      [sees(2, waiting(1, 9_000)), sees(3, sighting(1))],
      SILENT,
      [UNCERTAIN],
    ],
    [
      'connections may fail because the broker is busy',
      [sees(1, waiting(1, 400)), ...bothSee(unreachable(1))],
      {},
      [MAY_PASS],
    ],
    [
      'connections may fail because it has just woken up',
      bothSee(unreachable(1)),
      { wasFetchOverdue: () => true },
      [MAY_PASS],
    ],
    [
      'connections may fail because a witness has paused',
      bothSee(unreachable(1)),
      { mayHavePaused: (id) => id === 2 },
      [MAY_PASS],
    ],
    [
      'only a link is broken if another node gets responses',
      CUT,
      { ...SILENT, lifelessMs: () => 1_999 },
      [{ ...BLOCKED, symptom: 'LINK_BROKEN', peers: [2], seen: [missedBy(2), 'It responds promptly to node 3.'] }],
    ],
    [
      'a broker that cannot reach the controller keeps its leaderships at a broken link',
      CUT,
      SILENT,
      [{ brokerId: 1, symptom: 'LINK_BROKEN', isCertain: true, mandate: 'NOTHING' }],
    ],
    [
      'a node that reaches nobody has broken links',
      [sees(1, unreachable(2), unreachable(3))],
      {},
      [{ ...BLOCKED, symptom: 'LINK_BROKEN', peers: [2, 3] }],
    ],
    ['an overload does not excuse a blocked port', bothSee(unreachable(1, 1_200)), OVERLOAD, [BLOCKED]],
    [
      'an overload excuses what only one node cannot connect to',
      [sees(2, unreachable(1)), sees(3, waiting(1, 2_000))],
      OVERLOAD,
      [UNCERTAIN],
    ],
    [
      'an overload does not excuse a link that fails both ways',
      [sees(1, unreachable(2)), sees(2, unreachable(1)), sees(3, sighting(1), sighting(2))],
      OVERLOAD,
      [{ symptom: 'LINK_BROKEN', isCertain: true }],
    ],
    [
      'an overload excuses links that fail one way',
      [...bothSee(unreachable(1)), sees(4, sighting(1))],
      OVERLOAD,
      [UNCERTAIN],
    ],
    [
      'an overload excuses a broker that has just woken up',
      bothSee(unreachable(1)),
      { ...OVERLOAD, wasFetchOverdue: () => true },
      [UNCERTAIN],
    ],
    ['one mere controller is not believed', [controllerSees(8, unreachable(1))], {}, []],
    ['one node with a stopped broker is not believed', [sees(2, unreachable(1))], { isRunning: (id) => id === 1 }, []],
    [
      'a mere controller is believed about a silent broker, even one with its id',
      [controllerSees(1, unreachable(1))],
      SILENT,
      [{ symptom: 'LOST', mayServeBrokers: false }],
    ],
    [
      'two mere controllers are believed, but brokers may still get through',
      [8, 9].map((id) => controllerSees(id, unreachable(1))),
      {},
      [{ ...BLOCKED, mayServeBrokers: true }],
    ],
    [
      'one broker among the witnesses shows that they do not',
      [controllerSees(8, unreachable(1)), sees(2, unreachable(1))],
      {},
      [BLOCKED],
    ],
    [
      'mere controllers are not believed against a response',
      [...[8, 9].map((id) => controllerSees(id, unreachable(1))), sees(2, sighting(1))],
      {},
      [],
    ],
    [
      'a link is slow if both ends see that and a third node is left',
      [...SLOW_PAIR, sees(3, sighting(2))],
      {},
      [
        {
          symptom: 'LINK_SLOW',
          isCertain: true,
          mandate: 'NOTHING',
          seen: expect.arrayContaining([expect.stringContaining('only slow responses')]),
        },
      ],
    ],
    ['two nodes alone cannot say which end is slow', SLOW_PAIR, {}, [UNCERTAIN]],
    ['a link to a busy broker is not slow', SLOW_PAIR, { hasStayedPrompt: (id) => id === 1 }, []],
    ['a link is not slow without a report of the other end', bothSee(slow(1)), {}, []],
    ['slowness towards one node is only a hint', [sees(1, sighting(1)), ...bothSee(slow(1))], {}, [UNCERTAIN]],
    [
      'slowness from one node is only a hint',
      [sees(1, slow(2), slow(3)), sees(2, sighting(2)), sees(3, sighting(3))],
      {},
      [UNCERTAIN],
    ],
    [
      'a slow link is not blocked when a connection fails',
      [sees(1, sighting(1)), sees(2, { ...unreachable(1, 1_199), slowForMs: 3_000 })],
      {},
      [{ symptom: 'LINK_SLOW', blocked: null }],
    ],
    [
      'it is blocked when the stall weighs as much',
      [sees(2, { ...unreachable(1, 1_200), slowForMs: 3_000 })],
      {},
      [BLOCKED],
    ],
  ])('%s', expectFindings);

  test('a story names at most eight witnesses on each side', () => {
    const tenSee = (from: number, seen: BrokerSighting): WatchReport[] =>
      Array.from({ length: 10 }, (_, i) => sees(from + i, seen));
    const reports = [...tenSee(10, unreachable(1)), ...tenSee(20, sighting(1))];
    expect(diagnose(reports, USUAL)[0]?.seen.slice(7)).toEqual([missedBy(17), expect.stringMatching(/26, 27\.$/)]);
    expect(diagnose([...reports, report(1, { disks: [append(1_800)] })], USUAL)[0]?.seen.at(-1)).toBe(missedBy(17));
  });
});

describe('the blame', () => {
  const CUT = [sees(1, unreachable(2)), sees(2, unreachable(1))];
  const BOTH = [unreachable(1), unreachable(2)];
  /** Each node probes only some brokers of the other rack. */
  const CHAIN = [
    sees(1, unreachable(2), unreachable(4)),
    sees(3, unreachable(4)),
    sees(6, unreachable(3), unreachable(5)),
  ];
  const RACKS: Around = { rackOf: (id) => (id % 2 === 0 ? 'even' : 'odd') };
  test.each<[string, WatchReport[], Around, number[]]>([
    ['goes to the fewest brokers without racks', CHAIN, {}, [4, 6, 2]],
    ['stays in the rack with a sidelined broker', CHAIN, { ...RACKS, isSidelined: (id) => id === 5 }, [3, 1, 5]],
    ['stays in the rack that is blamed first', CHAIN, { ...RACKS, leadsOf: (id) => Number(id === 2) }, [4, 6, 2]],
    [
      'leaves a rack that does not explain all links',
      [sees(2, unreachable(1), unreachable(4))],
      { ...RACKS, isSidelined: (id) => id === 1 },
      [2],
    ],
    ['goes to one end of a link', CUT, {}, [2]],
    ['goes to the end with fewer leaderships', CUT, { leadsOf: (id) => id }, [1]],
    ['stays with the end that is sidelined', CUT, { isSidelined: (id) => id === 1 }, [1]],
    ['goes to a lost broker first', CUT, SILENT, [1]],
    [
      'does not take a broker for lost that responds to a node',
      [...CUT, sees(3, sighting(1))],
      { ...SILENT, lifelessMs: () => 1_999 },
      [2],
    ],
    ['goes to the end that is cut off from the controller', [...CUT, sees(3, sighting(1))], SILENT, [1]],
    [
      'does not take a broker for lost that accepts connections',
      [sees(1, unreachable(2)), sees(2, waiting(1, 2_000))],
      SILENT,
      [2],
    ],
    [
      'takes it for lost if one node cannot connect',
      [sees(2, unreachable(1), unreachable(4), unreachable(5)), sees(3, waiting(1, 2_000))],
      SILENT,
      [1, 2],
    ],
    [
      'goes to all lost brokers, although they vouch for each other',
      [sees(1, sighting(2)), sees(2, sighting(1)), sees(3, ...BOTH)],
      { isFetchOverdue: (id) => id < 3 },
      [2, 1],
    ],
    [
      'never goes to a mere controller',
      [controllerSees(8, ...BOTH), controllerSees(9, ...BOTH)],
      { isSidelined: (id) => id > 2 },
      [2, 1],
    ],
    [
      'never goes to a stopped broker',
      [sees(8, ...BOTH), sees(9, ...BOTH)],
      { isSidelined: (id) => id > 2, isRunning: (id) => id < 3 },
      [2, 1],
    ],
    [
      'on a broker does not explain what a controller with its id sees',
      [report(2, { disks: [append(1_800)] }), controllerSees(2, unreachable(1))],
      SILENT,
      [2, 1],
    ],
  ])('%s', (_, reports, around, blamed) => {
    expect(diagnose(reports, { ...USUAL, ...around }).map(({ brokerId }) => brokerId)).toEqual(blamed);
  });
});

describe('a port for clients', () => {
  /** What nodes 1, 2, … see there. */
  const atPort = (...seen: BrokerSighting[]): WatchReport[] =>
    seen.map((each, i) => report(i + 1, { clientPorts: [each] }));
  const [OPEN, CLOSED] = [sighting(1), unreachable(1)];
  const SLOW = { ...slow(1), waitingMs: 400 };
  test.each<Row>([
    [
      'is blocked if two nodes cannot connect',
      atPort(OPEN, CLOSED, CLOSED),
      {},
      [{ symptom: 'UNREACHABLE', isCertain: true, blocked: 'CLIENTS', peers: [] }],
    ],
    ['is not blocked after a moment', atPort(OPEN, unreachable(1, 399), unreachable(1, 399)), {}, []],
    ['is not blocked for one witness', atPort(OPEN, CLOSED), {}, []],
    ['is not blocked if another node gets through', atPort(OPEN, CLOSED, CLOSED, OPEN), {}, []],
    ['is not blocked if its own node waits too', atPort(CLOSED, CLOSED, CLOSED), {}, []],
    ['is not blocked if its broker is silent', atPort(OPEN, CLOSED, CLOSED), SILENT, []],
    ['is not blocked if it is slow', atPort(OPEN, SLOW, SLOW), {}, []],
  ])('%s', expectFindings);
});

test.each([
  [1_199, false],
  [1_200, true],
])('an old failure of one link shows a lost broker after a silence of %i ms: %s', (missedForMs, isCertain) => {
  const old = sighting(1, { waitingMs: 60_000, isUnreachable: true });
  expectFindings('', [controllerSees(9, old)], { ...SILENT, missedForMs: () => missedForMs }, [
    { symptom: 'LOST', isCertain },
  ]);
});
