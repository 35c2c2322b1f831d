/**
 * The times of the watch for sick brokers that several files use, or that depend on each other. Each group ends with
 * assertions of the relations that the watch relies on.
 *
 * The controller's limits follow the setting `stallMs`. These times do not, so the assertions cover only its default.
 */
import { assert } from '../assert.ts';
import { FETCH_OVERDUE_MS, HEARTBEAT_OVERDUE_MS } from './broker-silence.ts';

// The base times and factors.

/** The period of the timer for the routine checks of a process. A node probes and reports at these ticks. */
export const TICK_MS = 200;
/** The default of the setting `stallMs`: for how long a broker may be unreachable. */
export const DEFAULT_STALL_MS = 2_000;
/** The default request timeout of Kafka's clients. A shorter stall passes on Kafka without a failed request. */
export const LASTING_MS = 30_000;
/** A node without a controller lets the clients of a working broker in after this time. */
export const LOCK_OUT_LEASE_MS = 2_500;
/**
 * A process or a disk must hang this many times as long as `stallMs`. A change of leaders costs clients more than a
 * short pause.
 */
export const HANG_FACTOR = 1.5;
/** Slowness must last this many times as long as `stallMs`. */
export const SLOW_FACTOR = 2.5;
/** During an overload, the limits are so many times as long. */
export const OVERLOAD_FACTOR = 5;
/** By default, the controller acts on a hang after this time. */
export const DEFAULT_HANG_MS = HANG_FACTOR * DEFAULT_STALL_MS;

assert(FETCH_OVERDUE_MS < DEFAULT_STALL_MS, 'the fetch of a lost broker must be overdue before the controller acts');

// The probes of a node.

/** The gap between two probes. It ends between two ticks, so that a probe begins at every second one. */
export const PROBE_GAP_MS = 1.5 * TICK_MS;
/** A port for clients is probed at every third tick, because there may be several. */
export const CLIENT_PROBE_GAP_MS = PROBE_GAP_MS + TICK_MS;
/** A request or an append that takes longer is slow. */
export const SLOW_PROBE_MS = 250;
/** On the clock of the probes, no gap between two ticks counts for more. */
export const MAX_CLOCK_STEP_MS = 240;
/** The probes see neither the start nor the end of a failure at once, so it may seem this much longer. */
export const PROBE_ERROR_MS = 600;
/** After a pause, probes succeed within this time. */
export const WAKE_UP_MS = 1_500;

assert(TICK_MS < MAX_CLOCK_STEP_MS, 'the clock of the probes must count an ordinary tick in full');
assert(MAX_CLOCK_STEP_MS < SLOW_PROBE_MS, 'a pause of the node must make no probe slow');
assert(TICK_MS + PROBE_GAP_MS <= PROBE_ERROR_MS, 'a wait may begin a tick early, and end only with the next probe');
assert(
  HEARTBEAT_OVERDUE_MS < DEFAULT_STALL_MS + PROBE_ERROR_MS,
  'the controller must know that a broker is cut off before it acts on a broken link',
);
assert(PROBE_GAP_MS < WAKE_UP_MS, 'a broker that has woken up must be probed before its pause is forgotten');

// What a wait means, from the shortest to the longest.

/** A report at any moment may catch a probe that has only just begun. */
export const JUST_BEGUN_MS = 100;
/** From this wait on, the controller counts a probe as delayed. */
export const DELAYED_AFTER_MS = 150;
/** A shorter wait is not worth a report. */
export const WORTH_REPORT_AFTER_MS = 400;
/** From this wait on, a node suspects a fault. */
export const SUSPECT_AFTER_MS = 1_000;
/**
 * From this wait on, a node reports its broker as not ready. A higher `stallMs` does not change that. Nodes that are
 * overloaded together must not all turn unready, or their clients could reach none of them.
 */
export const UNREADY_AFTER_MS = { usual: DEFAULT_HANG_MS, overloaded: OVERLOAD_FACTOR * DEFAULT_HANG_MS };
/** For so long from the start of a symptom, nodes expect orders. */
export const ORDERS_FOR_MS = 5_000;
/**
 * For this long from the start of a symptom, nodes report it often. A broker that is
 * stopped for days must not keep its neighbours busy.
 */
export const URGENT_FOR_MS = 60_000;

assert(JUST_BEGUN_MS <= DELAYED_AFTER_MS, 'a node must report the end of each wait that the controller counts');
assert(DELAYED_AFTER_MS <= WORTH_REPORT_AFTER_MS, 'the controller must count each wait that causes a report');
assert(WORTH_REPORT_AFTER_MS <= SUSPECT_AFTER_MS, 'a node must report each wait that makes it suspect a fault');
assert(SUSPECT_AFTER_MS < DEFAULT_STALL_MS, 'a node must report often before the controller acts');
assert(DEFAULT_HANG_MS < ORDERS_FOR_MS, 'nodes must still expect orders when the controller acts on a hang');
assert(OVERLOAD_FACTOR * DEFAULT_HANG_MS < LASTING_MS, 'the controller must act before clients time out');
assert(LASTING_MS < URGENT_FOR_MS, 'nodes must still report often when the controller acts on a lasting hang');

// Reports, and their examination by the active controller.

/** The time between the reports of a node that sees no delay. It is longer in a large cluster. */
export const MIN_REPORT_INTERVAL_MS = 1_000;
/** The same for a node that sees a delay on which the controller does not act now. */
export const MODERATE_REPORT_INTERVAL_MS = 700;
/** Until a node's next report, a new active controller does not know that this node reaches a broker. */
export const FIRST_REPORTS_MS = MIN_REPORT_INTERVAL_MS;
/** A new active controller waits this long for the reports of all nodes, so that it does not hear only one side. */
export const SETTLE_MS = 300;
/** After this time without a reply to a report, the connection is replaced. A slow link needs this long. */
export const REPORT_TIMEOUT_MS = 4_000;
/** How long the connection for reports may take to open. */
export const REPORT_CONNECT_MS = 60_000;
/** The shortest time between two examinations, and the longest while a broker is sick. */
export const MIN_EXAMINATION_GAP_MS = 25;
export const MAX_EXAMINATION_GAP_MS = 250;
/** The gap between two steps of a pass over the partitions, so that commands can run. */
export const STEP_GAP_MS = 2;
/** A symptom counts as gone when it has not shown for this long. One that no probe shows must also last this long. */
export const QUIET_MS = 1_000;
/**
 * When a fault ends, the nodes notice that one after the other, within this time. Meanwhile it may look like another
 * fault, or like a fault of fewer brokers. A report of a delay is valid for as long.
 */
export const RECOVERY_SPREAD_MS = 2_000;

assert(TICK_MS < SETTLE_MS, 'each node must have had a tick to report to a new active controller');
assert(REPORT_TIMEOUT_MS < REPORT_CONNECT_MS, 'the reporter must give up before its connection does');
assert(MAX_EXAMINATION_GAP_MS < QUIET_MS, 'a symptom must not count as gone between two examinations');
assert(MODERATE_REPORT_INTERVAL_MS + TICK_MS < RECOVERY_SPREAD_MS, 'a report must not expire before the next one');

// Lock-outs.

/** How long the controller waits for a node to read logs, or to lock clients out. */
export const ORDER_TIMEOUT_MS = 1_500;
/** For this long after a report, the controller relies on a lock-out. The rest of the lease is for the commit. */
export const LOCK_OUT_CONFIRMED_MS = LOCK_OUT_LEASE_MS - 1_000;
/** When the connections at a blocked port are reset, counted from the change (invariant 5 of `next-step.ts`). */
export const LATE_LOCK_OUT_MS = { from: 250, to: 600 };
/**
 * A node that is cut off sends its clients away for this long. By then, the clients that reach the other side have
 * moved there.
 */
export const CUT_OFF_LOCK_OUT_MS = 10_000;
/** For this long, a broker that closes connections may be in a lock-out, whose end must be seen at once. */
export const MAY_BE_LOCKED_OUT_MS = 120_000;

assert(CUT_OFF_LOCK_OUT_MS < MAY_BE_LOCKED_OUT_MS, 'other nodes must see the end of a lock-out at once');
