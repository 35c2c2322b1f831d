/**
 * What follows when a broker has been silent for a time. A running Kafka broker fetches the metadata twice a second,
 * and by default sends a heartbeat every two seconds.
 */

/** After this long, its next fetch is overdue. If it responds to no probe either, it may be paused and not busy. */
export const FETCH_OVERDUE_MS = 700;
/** Without a fetch or a heartbeat for this long, it is out of contact. That only supports other evidence. */
export const OUT_OF_CONTACT_MS = 1_000;
/** After this long, its next heartbeat is overdue too. */
export const HEARTBEAT_OVERDUE_MS = 2_000;
/** For this long, a fetch shows that the process of a fenced broker runs. */
export const STILL_FETCHING_MS = 3_000;
/** After this long it has missed two heartbeats, and the stop of another node may not count on it. */
export const HEARTBEATS_MISSED_MS = 4_500;
/** After this long without a heartbeat, a fenced broker that shows no other sign of life is taken to have stopped. */
export const PRESUMED_STOPPED_MS = 5_000;

/** The reason for a fencing has these words if the broker may run, but cannot log in. */
export const LOGIN_MAY_FAIL = 'its login may be the cause';
