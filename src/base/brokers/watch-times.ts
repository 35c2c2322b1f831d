/** The times of the watch for sick brokers that several files use, or that depend on each other. */

// The base times and factors.

/** The period of the timer for the routine checks of a process. A node probes and reports at these ticks. */
export const TICK_MS = 200;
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

// The probes of a node.

/** The gap between two probes. It ends between two ticks, so that a probe begins at every second one. */
export const PROBE_GAP_MS = 1.5 * TICK_MS;
/** A request or an append that takes longer is slow. */
export const SLOW_PROBE_MS = 250;
/** No gap between two ticks counts for more. A probe must take longer to be slow, so a pause makes none slow. */
export const MAX_CLOCK_STEP_MS = 240;
/** The probes see neither the start nor the end of a failure at once, so it may seem this much longer. */
export const PROBE_ERROR_MS = 600;
/** After a pause, probes succeed within this time. */
export const WAKE_UP_MS = 1_500;

// What a wait means, from the shortest to the longest.

/** A report at any moment may catch a probe that has only just begun. */
export const JUST_BEGUN_MS = 100;
/** From this wait on, the controller counts a probe as delayed. */
export const DELAYED_AFTER_MS = 150;
/** A shorter wait is not worth a report. */
export const WORTH_REPORT_AFTER_MS = 400;
/** From this wait on, a node suspects a fault. That is well before the active controller acts. */
export const SUSPECT_AFTER_MS = 1_000;
/** Nodes that are overloaded together must not all turn unready, or their clients could reach none of them. */
export const UNREADY_AFTER_MS = { usual: 3_000, overloaded: 15_000 };
/** For so long from the start of a symptom, nodes expect orders. */
export const ORDERS_FOR_MS = 5_000;
/**
 * For this long from the start of a symptom, nodes report it often and read their logs for it. By then the controller
 * has acted, and a broker that is stopped for days must not keep its neighbours busy.
 */
export const URGENT_FOR_MS = 60_000;

// Reports, and their examination by the active controller.

/** The time between the reports of a node that sees no delay. It is longer in a large cluster. */
export const MIN_REPORT_INTERVAL_MS = 1_000;
/** Until a node's next report, a new active controller does not know that this node reaches a broker. */
export const FIRST_REPORTS_MS = 1_000;
/** A new active controller waits this long for the reports of all nodes, so that it does not hear only one side. */
export const SETTLE_MS = 300;
/** After this time without a reply, the connection is replaced. A slow link needs this long. */
export const REPORT_TIMEOUT_MS = 4_000;
/** The reporter gives up sooner. */
export const REPORT_CONNECT_TIMEOUT_MS = 60_000;
/** The shortest time between two examinations, and the longest while a broker is sick. */
export const MIN_EXAMINATION_GAP_MS = 25;
export const MAX_EXAMINATION_GAP_MS = 250;
/** A symptom counts as gone when it has not shown for this long. One that no probe shows must also last this long. */
export const QUIET_MS = 1_000;
/**
 * When a fault ends, the nodes notice that one after the other, within this time. Meanwhile it may look like another
 * fault, or like a fault of fewer brokers.
 */
export const RECOVERY_SPREAD_MS = 2_000;

// Lock-outs.

/** For this long after a report, the controller relies on a lock-out. A change must be committed before the lease ends. */
export const LOCK_OUT_CONFIRMED_MS = LOCK_OUT_LEASE_MS - 1_000;
/** When the connections at a blocked port are reset, counted from the change (invariant 6 of `next-step.ts`). */
export const LATE_LOCK_OUT_MS = { from: 250, to: 600 };
/** A node that is cut off sends its clients away for this long. By then, those that can have moved to the other side. */
export const CUT_OFF_LOCK_OUT_MS = 10_000;
/** For this long, a broker that closes connections may be in a lock-out, whose end must be seen at once. */
export const MAY_BE_LOCKED_OUT_MS = 120_000;
