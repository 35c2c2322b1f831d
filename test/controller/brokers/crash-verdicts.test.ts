/** When exactly the detector gives its verdicts, and how long it remembers evidence. */
import { expect, test } from 'vitest';
import type { ConnectionEvidence, ListenerEvidence } from '../../../src/base/brokers/broker-evidence.ts';
import { fenceCrashed } from '../../../src/controller/brokers/broker-fencing.ts';
import type { CrashDetector } from '../../../src/controller/brokers/crash-detector.ts';
import { named } from '../requests.ts';
import { BareTerm } from './bare-term.ts';

const NEVER = Number.POSITIVE_INFINITY;

class Watch extends BareTerm {
  readonly crashes: CrashDetector = this.context.crashes;

  connection(kind: ConnectionEvidence['kind'], brokerId = 1): void {
    this.note({ kind, brokerId });
  }

  listener(kind: ListenerEvidence['kind'], brokerId = 1, address = 'broker:9092'): void {
    this.note({ kind, brokerId, brokerEpoch: this.broker(brokerId).brokerEpoch, address });
  }

  refuse(brokerId = 1): void {
    this.listener('listenerClosed', brokerId);
    this.listener('listenerRefused', brokerId);
  }

  crash(brokerId = 1): void {
    this.connection('disconnected', brokerId);
    this.refuse(brokerId);
  }

  activate(): void {
    this.crashes.activate(this.state.brokers, this.nowMs);
  }

  /** Lets this time pass, and calls the detector whenever it is due. Nobody is fenced. */
  verdictsIn(ms: number): readonly string[] {
    const startMs = this.nowMs;
    const verdicts: string[] = [];
    while (this.crashes.dueMs <= startMs + ms && verdicts.length < 100) {
      this.nowMs = Math.max(this.nowMs, this.crashes.dueMs);
      const crash = this.crashes.takeCrash(this.nowMs);
      if (crash !== null) verdicts.push(`${crash.brokerId} ${crash.cause} at ${this.nowMs - startMs}`);
    }
    this.nowMs = startMs + ms;
    return verdicts;
  }
}

/** Five native brokers that have been connected for a second. `watched`: those whose listeners hold a connection. */
function watching(watched: readonly number[] = [1, 2, 3]): Watch {
  const watch = new Watch([]);
  for (const brokerId of [1, 2, 3, 4, 5]) {
    watch.registerNative(brokerId);
    watch.change(brokerId, { logDirs: [named(`disk of ${brokerId}`)] });
    watch.connection('connected', brokerId);
    watch.crashes.noteHeartbeat(brokerId, watch.nowMs);
  }
  for (const brokerId of watched) watch.listener('listenerAccepted', brokerId);
  watch.nowMs += 1_000;
  return watch;
}

test('repeats a verdict each second while its fencing is not written, until the session has ended', () => {
  const watch = watching();
  watch.endProcess(1);
  expect(watch.verdictsIn(12_000)).toEqual(
    Array.from({ length: 10 }, (_, second) => `1 process-ended at ${second * 1_000}`),
  );
  expect(watch.crashes.dueMs).toBe(NEVER);
});

test('reports two crashes at once, and rests when both brokers are fenced', () => {
  const watch = watching();
  for (const brokerId of [1, 2]) watch.crash(brokerId);
  expect(watch.verdictsIn(0)).toEqual(['1 listener-closed at 0', '2 listener-closed at 0']);
  for (const brokerId of [1, 2]) watch.fence(brokerId);
  expect([watch.verdictsIn(20), watch.crashes.dueMs]).toEqual([[], NEVER]);
});

test('waits for the disconnect timeout if most brokers refuse together', () => {
  const watch = watching();
  for (const brokerId of [1, 2, 3]) watch.crash(brokerId);
  expect(watch.verdictsIn(3_000)).toEqual([1, 2, 3].map((id) => `${id} listener-closed at 3000`));
});

test('counts the disconnect timeout from the lost connection, whatever it observes meanwhile', () => {
  const watch = watching([]);
  watch.connection('disconnected');
  expect(watch.crashes.dueMs).toBeGreaterThan(watch.nowMs);
  watch.verdictsIn(1_010);
  watch.listener('listenerRefused');
  expect(watch.verdictsIn(2_000)).toEqual(['1 disconnected at 1990']);
});

test.each<[string, (watch: Watch) => void]>([
  [
    'the broker has been connected for a moment',
    (watch) => {
      watch.connection('connected');
      watch.connection('disconnected');
    },
  ],
  [
    'the controller has begun a new term',
    (watch) => {
      watch.crashes.deactivate();
      watch.crashes.noteLeaderLost(0);
      watch.activate();
    },
  ],
])('starts the disconnect timeout again if %s', (_, interrupt) => {
  const watch = watching();
  watch.connection('disconnected');
  watch.listener('listenerClosed');
  watch.verdictsIn(2_000);
  interrupt(watch);
  expect(watch.verdictsIn(3_000)).toEqual(['1 disconnected at 3000']);
});

test('takes a fenced broker for gone after the disconnect timeout, so that its successor may register', () => {
  const watch = watching([]);
  watch.fence(1);
  watch.connection('disconnected');
  expect(watch.verdictsIn(3_000)).toEqual([]);
  expect(watch.crashes.crashOf(watch.broker(1))).toMatchObject({ cause: 'disconnected' });
});

test('does not hold the lost connection of a process against its successor', () => {
  const watch = watching([]);
  watch.connection('disconnected');
  watch.crashes.noteRegistration(1);
  watch.register(1);
  watch.listener('listenerRefused');
  expect(watch.verdictsIn(4_000)).toEqual([]);
});

test('drops the suspicion of a broker that is unregistered', () => {
  const watch = watching();
  watch.crash();
  watch.unregister(1);
  expect(fenceCrashed(watch.decision)).toBeNull();
  expect(watch.crashes.dueMs).toBe(NEVER);
});

test('has no verdict and no deadline while the controller is not active', () => {
  const watch = watching();
  watch.crash(1);
  watch.verdictsIn(0);
  watch.crashes.deactivate();
  watch.crash(2);
  expect([watch.crashes.dueMs, watch.crashes.crashOf(watch.broker(1)), watch.crashes.takeCrash(watch.nowMs)]).toEqual([
    NEVER,
    null,
    null,
  ]);
});

test('ignores all evidence if fast fencing is off', () => {
  const watch = new Watch([1], { fastFencing: false });
  watch.listener('listenerAccepted');
  watch.endProcess(1);
  expect([watch.verdictsIn(100), watch.crashes.watchesListenerOf(watch.broker(1))]).toEqual([[], false]);
});

test.each([
  [false, ['1 listener-closed at 40']],
  [true, []],
])(
  'after a crash together with the leader, and a term between that is %s, has the verdicts %j',
  (hasTermBetween, verdicts) => {
    const watch = watching();
    watch.crashes.deactivate();
    watch.crash();
    watch.crashes.noteLeaderLost(watch.nowMs);
    watch.nowMs += 2_000;
    if (hasTermBetween) {
      watch.activate();
      watch.crashes.deactivate();
    }
    watch.activate();
    expect(watch.verdictsIn(100)).toEqual(verdicts);
  },
);

test('does not count connected brokers as missing when it becomes active', () => {
  const watch = watching();
  watch.crashes.deactivate();
  watch.refuse();
  watch.activate();
  expect(watch.verdictsIn(4_000)).toEqual([]);
});

test('does not assume that a broker goes on with the unary calls of an earlier term', () => {
  const watch = watching();
  watch.connection('callsEnded');
  watch.crashes.deactivate();
  watch.activate();
  watch.listener('listenerClosed');
  expect(watch.verdictsIn(3_000)).toEqual(['1 disconnected at 3000']);
});

test.each([
  [500, true],
  [501, false],
])('after a heartbeat %i ms later than a crash, it is %s that the verdict holds', (delayMs, holds) => {
  for (const kind of ['disconnected', 'callsEnded'] as const) {
    const watch = watching();
    watch.connection(kind);
    watch.refuse();
    watch.verdictsIn(delayMs);
    watch.beat(1);
    expect(watch.crashes.crashOf(watch.broker(1)) !== null).toBe(holds);
  }
});

test.each([
  [500, ['1 listener-closed at 0']],
  [501, []],
])('with a listener that refused %i ms before the connection closed, has the verdicts %j', (earlierMs, verdicts) => {
  const watch = watching();
  watch.refuse();
  watch.nowMs += earlierMs;
  watch.connection('disconnected');
  expect(watch.verdictsIn(100)).toEqual(verdicts);
  watch.beat(1);
  expect(watch.crashes.crashOf(watch.broker(1)) === null).toBe(verdicts.length === 0);
});

test("treats the first moments of the controller's clock like any others", () => {
  const watch = new Watch();
  watch.nowMs = 0;
  for (const brokerId of [1, 2]) watch.connection('connected', brokerId);
  watch.crash(1);
  watch.endProcess(2);
  watch.beat(2);
  expect(watch.verdictsIn(100)).toEqual([]);
});

test.each([
  [100, ['1 listener-closed at 0']],
  [99, []],
])('with a listener that had held its connection for %i ms, has the verdicts %j', (heldMs, verdicts) => {
  const watch = watching([]);
  watch.listener('listenerAccepted');
  watch.nowMs += heldMs;
  watch.crash();
  expect(watch.verdictsIn(100)).toEqual(verdicts);
});

test('takes three dropped connections for a refusal, and counts again after one that was held', () => {
  const watch = watching([]);
  for (const heldMs of [0, 0, 0, 1_000, 0, 0]) {
    watch.listener('listenerAccepted');
    watch.nowMs += heldMs;
    watch.listener('listenerClosed');
  }
  watch.connection('disconnected');
  watch.listener('listenerAccepted');
  expect(watch.verdictsIn(20)).toEqual([]);
  watch.listener('listenerClosed');
  expect(watch.verdictsIn(0)).toEqual(['1 listener-closed at 0']);
});

test.each([
  ['disconnected', 'this', 0],
  ['callsEnded', 'this', 200],
  ['disconnected', 'an earlier', 200],
] as const)(
  'after the evidence %s in %s term, and a refusal 200 ms later, dates the crash at %i',
  (kind, term, sinceMs) => {
    const watch = watching();
    const startMs = watch.nowMs;
    watch.connection(kind);
    if (term !== 'this') {
      watch.crashes.deactivate();
      watch.activate();
    }
    watch.nowMs += 200;
    watch.refuse();
    watch.verdictsIn(0);
    expect(watch.crashes.crashOf(watch.broker(1))?.sinceMs).toBe(startMs + sinceMs);
  },
);

test('watches a broker for as long as one of its listeners holds a connection', () => {
  const watch = watching();
  watch.listener('listenerRefused', 1, 'broker:9093');
  expect(watch.crashes.watchesListenerOf(watch.broker(1))).toBe(true);
  watch.listener('listenerClosed');
  expect(watch.crashes.watchesListenerOf(watch.broker(1))).toBe(false);
});

test.each([
  [1, ['6 process-ended at 0']],
  [0, []],
])(
  'if a process ended when the log had %i registrations of it left to apply, has the verdicts %j',
  (unapplied, verdicts) => {
    const watch = watching();
    watch.crashes.deactivate();
    watch.connection('connected', 6);
    const ended = {
      kind: 'processEnded',
      brokerId: 6,
      directories: [named('failed disk'), named('disk of 6')],
    } as const;
    watch.crashes.note(ended, watch.state.brokers, watch.endOffset + unapplied, watch.nowMs);
    watch.connection('disconnected', 6);
    watch.connection('connected', 7);
    watch.register(6);
    watch.activate();
    expect(watch.verdictsIn(0)).toEqual(verdicts);
  },
);

test('forgets an unregistered broker once it has no connection, and keeps all others', () => {
  const watch = watching([1, 2, 3, 4]);
  const brokers = [...watch.state.brokers.all()];
  const watched = () => brokers.filter((each) => watch.crashes.watchesListenerOf(each)).map(({ brokerId }) => brokerId);
  for (const brokerId of [1, 2]) watch.connection('disconnected', brokerId);
  for (const brokerId of [2, 3, 4]) watch.unregister(brokerId);
  watch.connection('connected', 6);
  expect(watched()).toEqual([1, 3, 4]);
  watch.connection('disconnected', 3);
  expect(watched()).toEqual([1, 4]);
});
