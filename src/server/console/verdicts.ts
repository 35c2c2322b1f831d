/**
 * Checks the cluster's health as `quorate cluster health` does. While somebody watches, it does so every few seconds, and at once when
 * leader or epoch change.
 */
import { setTimeout } from 'node:timers/promises';
import { messageOf, QuorateError } from '../../base/error.ts';
import { findHealth, proposed } from '../../client/health/find-health.ts';
import { judgeHealth, type Proposal } from '../../client/health/health-verdict.ts';
import { refusedCaller, surveyControllers } from '../../client/health/survey.ts';
import { logFault } from '../http/json-answer.ts';
import type { Verdict } from './api.ts';
import type { Asker } from './asker.ts';
import { asOf } from './console-node.ts';

const INTERVAL_MS = 5_000;
/** Checks continue for this long after the last request. */
const INTEREST_MS = 10_000;
/** A leader has a problem if it commits nothing for this long beyond the interval of no-op records. */
const COMMIT_PATIENCE_MS = 3_000;
const COMMIT_LOOK_MS = 100;
const MANY_PARTITIONS = 50_000;

export class Verdicts {
  readonly #asker: Asker;
  readonly #made: () => void;
  #last: Verdict | null = null;
  /** Leader and epoch at the time of the last verdict. */
  #lastReign = '';
  #startedMs = Number.NEGATIVE_INFINITY;
  #askedMs = Number.NEGATIVE_INFINITY;
  #isBeingMade = false;

  /** `made` is called after each new verdict. */
  constructor(asker: Asker, made: () => void) {
    this.#asker = asker;
    this.#made = made;
    asker.node.history.watch(() => void setImmediate(() => this.#renew()));
  }

  /** The last verdict; null: none yet, or one that the present leader contradicts. */
  get(): Verdict | null {
    const nowMs = performance.now();
    if (nowMs - this.#askedMs > INTEREST_MS) this.#last = null;
    this.#askedMs = nowMs;
    this.#renew();
    if (this.#last === null || this.#lastReign === this.#reign()) return this.#last;
    const { healthy, problems } = this.#last;
    return healthy || problems.some(({ code }) => code === 'no-leader') ? null : this.#last;
  }

  #renew(): void {
    const nowMs = performance.now();
    const isDue = nowMs - this.#startedMs >= INTERVAL_MS || this.#lastReign !== this.#reign();
    if (this.#isBeingMade || !isDue || nowMs - this.#askedMs > INTEREST_MS) return;
    this.#isBeingMade = true;
    this.#startedMs = nowMs;
    void this.#make().finally(() => {
      this.#isBeingMade = false;
      this.#made();
      // Leader or epoch may have changed in the meantime.
      if (this.#lastReign !== this.#reign()) this.#renew();
    });
  }

  async #make(): Promise<void> {
    const reign = this.#reign();
    const judgedMs = Date.now();
    this.#last = { ...(await this.#judge()), judgedMs };
    this.#lastReign = reign;
  }

  async #judge(): Promise<Omit<Verdict, 'judgedMs'>> {
    try {
      const survey = await surveyControllers(this.#asker, this.#asker.client.addresses());
      const { healthy, problems, remarks, canLose } = judgeHealth(
        await findHealth(this.#asker, survey, () => this.#propose()),
      );
      return { healthy, problems, remarks, canLose };
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) logFault(this.#asker.node.log, 'verdict', thrown);
      const message = `the cluster cannot be checked from here: ${messageOf(thrown)}`;
      return { healthy: false, problems: [{ code: 'not-judged', message }], remarks: [], canLose: null };
    }
  }

  /**
   * The command counts all partitions within one transaction. With very many partitions, other clients would wait for that every few
   * seconds. With mtls, other controllers may reject the command from this one. In both cases, watch whether the leader commits its own
   * records.
   */
  async #propose(): Promise<NonNullable<Proposal>> {
    if (this.#asker.node.driver.inspect().state.partitions.liveRows > MANY_PARTITIONS) return this.#watchCommit();
    try {
      return await proposed(this.#asker, () => performance.now());
    } catch (thrown) {
      if (!(thrown instanceof QuorateError) || !refusedCaller(thrown)) throw thrown;
      return this.#watchCommit();
    }
  }

  async #watchCommit(): Promise<NonNullable<Proposal>> {
    const { noOpIntervalMs } = this.#asker.node.config.timers;
    const committed = (): number => this.#asker.node.driver.inspect().raft.highWatermark ?? 0;
    const before = committed();
    const endMs = performance.now() + noOpIntervalMs + COMMIT_PATIENCE_MS;
    while (noOpIntervalMs > 0 && committed() === before) {
      if (performance.now() >= endMs)
        return { failed: `nothing was committed for ${noOpIntervalMs + COMMIT_PATIENCE_MS} ms` };
      await setTimeout(COMMIT_LOOK_MS);
    }
    const { survey } = this.#asker.node.metrics;
    await survey.counted();
    const { total, offline, underReplicated, underMinIsr } = survey.counts();
    const partitions = { partitions: total, offlinePartitions: offline };
    const behind = { underReplicatedPartitions: underReplicated, underMinIsrPartitions: underMinIsr };
    return {
      tookMs: null,
      counts: { kind: 'CheckHealth', ...partitions, ...behind, failedDirectories: survey.failedDirectories() },
    };
  }

  #reign(): string {
    const { leaderId, epoch } = asOf(this.#asker.node);
    return `${leaderId ?? 'none'} ${epoch}`;
  }
}
