/**
 * Checks the cluster's health as `quorate cluster health` does. While a page is open, it does so every few seconds, and
 * at once when leader or epoch change.
 */

import { setTimeout } from 'node:timers/promises';
import { messageOf, QuorateError } from '../../base/error.ts';
import { findHealth, proposed } from '../../client/health/find-health.ts';
import { evaluateHealth, type HealthFindings, type Proposal } from '../../client/health/health-verdict.ts';
import { warningsOn } from '../../client/health/remarks.ts';
import { refusedCaller, surveyControllers } from '../../client/health/survey.ts';
import { logFault } from '../http/json-response.ts';
import type { Verdict } from './api.ts';
import type { ConsoleReader } from './console-client.ts';
import { asOf } from './console-node.ts';
import { visibleFindings } from './rights/visible-findings.ts';
import { DESCRIBE_TOPIC, type Viewer } from './rights/visible-topics.ts';

const INTERVAL_MS = 5_000;
/** Checks continue for this long after the last request. */
const INTEREST_MS = 10_000;
/** A leader has a problem if it commits nothing for this long beyond the interval of no-op records. */
const COMMIT_TIMEOUT_MS = 3_000;
const COMMIT_POLL_MS = 100;
const MANY_PARTITIONS = 50_000;

export class HealthVerdicts {
  readonly #client: ConsoleReader;
  readonly #made: () => void;
  #last: Verdict | null = null;
  /** The facts behind that verdict, which include all topics; null: the check has failed. */
  #findings: HealthFindings | null = null;
  /** Leader and epoch at the time of the last verdict. */
  #lastLeadership = '';
  #startedMs = Number.NEGATIVE_INFINITY;
  #askedMs = Number.NEGATIVE_INFINITY;
  #isBeingMade = false;

  /** `made` is called after each new verdict. */
  constructor(client: ConsoleReader, made: () => void) {
    this.#client = client;
    this.#made = made;
    client.node.history.watch(() => void setImmediate(() => this.#renew()));
  }

  /** The last verdict. It is about all topics, but names only those that the user sees. */
  async get(viewer: Viewer): Promise<Verdict | null> {
    const [verdict, findings] = [this.#ofAllTopics(), this.#findings];
    if (verdict === null || findings === null || !viewer.rights.isLimited(DESCRIBE_TOPIC)) return verdict;
    return { ...verdict, ...verdictOn(await visibleFindings(viewer, findings)) };
  }

  /** null: there is none yet, or the present leader contradicts it. */
  #ofAllTopics(): Verdict | null {
    const nowMs = performance.now();
    if (nowMs - this.#askedMs > INTEREST_MS) this.#last = null;
    this.#askedMs = nowMs;
    this.#renew();
    if (this.#last === null || this.#lastLeadership === this.#leadership()) return this.#last;
    const { healthy, problems } = this.#last;
    return healthy || problems.some(({ code }) => code === 'no-leader') ? null : this.#last;
  }

  #renew(): void {
    const nowMs = performance.now();
    const isDue = nowMs - this.#startedMs >= INTERVAL_MS || this.#lastLeadership !== this.#leadership();
    if (this.#isBeingMade || !isDue || nowMs - this.#askedMs > INTEREST_MS) return;
    this.#isBeingMade = true;
    this.#startedMs = nowMs;
    void this.#make().finally(() => {
      this.#isBeingMade = false;
      this.#made();
      // Leader or epoch may have changed in the meantime.
      if (this.#lastLeadership !== this.#leadership()) this.#renew();
    });
  }

  async #make(): Promise<void> {
    const leadership = this.#leadership();
    const judgedMs = Date.now();
    const { verdict, findings } = await this.#evaluate();
    this.#last = { ...verdict, judgedMs };
    this.#findings = findings;
    this.#lastLeadership = leadership;
  }

  async #evaluate(): Promise<{ verdict: Omit<Verdict, 'judgedMs'>; findings: HealthFindings | null }> {
    try {
      const survey = await surveyControllers(this.#client, this.#client.addresses());
      const findings = await findHealth(this.#client, survey, () => this.#propose());
      return { verdict: verdictOn(findings), findings };
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) logFault(this.#client.node.log, 'verdict', thrown);
      const message = `the cluster cannot be checked from here: ${messageOf(thrown)}`;
      const problems = [{ code: 'not-judged', message }] as const;
      return { verdict: { healthy: false, problems, remarks: [], warnings: [], canLose: null }, findings: null };
    }
  }

  /**
   * The command counts all partitions within one transaction. With very many partitions, other clients would wait for
   * that every few seconds. With mtls, other controllers may reject the command from this one. In both cases, watch
   * whether the leader commits its own records.
   */
  async #propose(): Promise<NonNullable<Proposal>> {
    const { driver, followsKafkaAs } = this.#client.node;
    const isLarge = driver.inspect().state.partitions.liveRows > MANY_PARTITIONS;
    if (isLarge && followsKafkaAs === undefined) return this.#watchCommit();
    try {
      return await proposed(this.#client, () => performance.now());
    } catch (thrown) {
      if (!(thrown instanceof QuorateError) || !refusedCaller(thrown)) throw thrown;
      return this.#watchCommit();
    }
  }

  async #watchCommit(): Promise<NonNullable<Proposal>> {
    const { noOpIntervalMs } = this.#client.node.config.timers;
    const committed = (): number => this.#client.node.driver.inspect().raft.highWatermark ?? 0;
    const before = committed();
    const endMs = performance.now() + noOpIntervalMs + COMMIT_TIMEOUT_MS;
    while (noOpIntervalMs > 0 && committed() === before) {
      if (performance.now() >= endMs)
        return { failed: `nothing was committed for ${noOpIntervalMs + COMMIT_TIMEOUT_MS} ms` };
      await setTimeout(COMMIT_POLL_MS);
    }
    return { tookMs: null, counts: await this.#client.node.metrics.survey.health() };
  }

  #leadership(): string {
    const { leaderId, epoch } = asOf(this.#client.node);
    return `${leaderId ?? 'none'} ${epoch}`;
  }
}

function verdictOn(findings: HealthFindings): Omit<Verdict, 'judgedMs'> {
  const { healthy, problems, remarks, canLose } = evaluateHealth(findings);
  return { healthy, problems, remarks, warnings: warningsOn(findings), canLose };
}
