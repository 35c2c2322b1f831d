/**
 * Decides whether a Kafka broker's session has ended only because the active controller is slow. The reply to a
 * heartbeat waits for a commit. A broker waits 2 s for it, and then needs a new connection. Behind a congested link, no
 * further heartbeat may arrive, although the controller still leads, because the quorum's timeouts grow.
 *
 * Invariants:
 * 1. A broker gets more time only within a session of a slow commit.
 * 2. Slow commits alone are no reason. The broker must have shown life well after its heartbeats stopped, or most
 *    brokers must be late too. So a single broker that has failed is fenced as soon as ever.
 * 3. When most brokers are no longer late, the others get half a session, because each retries at its own time.
 * 4. No wait lasts beyond the third session after the broker's last heartbeat.
 */
import type { ControllerContext } from '../context.ts';
import { areMostAway } from './common-faults.ts';

/** A commit is slow from this part of a session on. With a new connection, a heartbeat takes four round trips. */
export const SLOW_COMMIT_SHARE: number = 1 / 18;
/** A sign of life counts for this part of a session. A broker that fails shows its last one before that. */
const LIFE_SHARE = 1 / 3;
/** A broker is late after this part of a session. One whose heartbeats arrive, but time out, sends them more often. */
const LATE_SHARE = 1 / 2;
const STEP_SHARE = 1 / 9;
const MAX_SESSIONS = 3;

type Context = Pick<ControllerContext, 'state' | 'options' | 'sessions' | 'sickness'>;

export class SlowController {
  readonly #context: Context;
  /** When most brokers were last seen to be late. */
  #majorityLateMs = Number.NEGATIVE_INFINITY;

  constructor(context: Context) {
    this.#context = context;
  }

  /** Extends a session that has expired, if there is a reason. Returns false if there is none. */
  tryExtend(brokerId: number, nowMs: number): boolean {
    const { state, options, sessions, sickness } = this.#context;
    const sessionMs = options.brokerSessionTimeoutMs;
    if (state.brokers.clusterKind() !== 'kafka' || nowMs - sessions.slowCommitMs >= sessionMs) return false;
    const silentMs = (id: number): number => nowMs - (sessions.get(id)?.lastContactMs ?? nowMs);
    // `failover-grace.ts` decides about a broker that this controller has never heard.
    if (sessions.get(brokerId)?.heard !== true || silentMs(brokerId) >= MAX_SESSIONS * sessionMs) return false;
    const unfenced = state.brokers.all().filter(({ fenced }) => !fenced);
    const late = unfenced.filter((broker) => silentMs(broker.brokerId) > LATE_SHARE * sessionMs);
    if (areMostAway(late.length, unfenced.length)) this.#majorityLateMs = nowMs;
    const lifeMs = LIFE_SHARE * sessionMs;
    const isFetching = nowMs - (sessions.fetchedMs(brokerId) ?? Number.NEGATIVE_INFINITY) < lifeMs;
    const showsLife = isFetching || sickness.reports.hasResponded(brokerId, lifeMs, nowMs);
    if (!showsLife && nowMs - this.#majorityLateMs >= LATE_SHARE * sessionMs) return false;
    sessions.extend(brokerId, nowMs + STEP_SHARE * sessionMs);
    return true;
  }
}
