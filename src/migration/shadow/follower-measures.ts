/** Measures a shadow or a stand-in for the metrics of Kafka's controller. Neither processes commands. */
import type { Clock } from '../../base/clock.ts';
import { hasStaticVoters } from '../../config/node-config.ts';
import type { PartitionCounts } from '../../server/console/api.ts';
import type { KafkaScrape } from '../../server/metrics/kafka-metric.ts';
import { Measures } from '../../server/metrics/measures.ts';
import { RecentAverages } from '../../server/metrics/recent-averages.ts';
import { brokerCounts } from '../../server/metrics/scrape.ts';
import { busyMs } from '../../server/runtime/loop/loop-monitor.ts';
import type { FollowedView } from './followed-view.ts';

const CLOCK: Clock = { monotonicMs: () => performance.now(), wallMs: () => Date.now() };

export class FollowerMeasures {
  readonly #view: FollowedView;
  readonly #measures = new Measures(CLOCK);
  readonly #recent = new RecentAverages([this.#measures.leaderless]);
  #fetchedRecords = 0;
  #endOffset: number;

  constructor(view: FollowedView) {
    this.#view = view;
    this.#endOffset = view.status().logEndOffset;
    view.watch(() => this.#measures.roleChanged(view.status().role, view.leader()?.id ?? null));
  }

  /** Call this every few seconds. */
  sample(): void {
    this.countElections();
    const { logEndOffset } = this.#view.status();
    this.#fetchedRecords += Math.max(0, logEndOffset - this.#endOffset);
    this.#endOffset = logEndOffset;
    this.#recent.take(CLOCK.monotonicMs(), {
      fetchedRecords: this.#fetchedRecords,
      appendedRecords: 0,
      busyMs: busyMs(),
    });
  }

  /** Call this when records have been applied. */
  countElections(): void {
    this.#measures.appliedElections.update(this.#view.state(), this.#view.status());
  }

  scrape(partitions: PartitionCounts): KafkaScrape {
    const view = this.#view;
    const { voters, isVoter, vote = null, end } = view.quorum.status();
    const committed = view.quorum.committed();
    this.#measures.metadataErrors = committed?.unusable ? 1 : 0;
    return {
      status: view.status(),
      state: view.state(),
      partitions,
      brokers: brokerCounts(view.state()),
      voterCount: voters.length,
      measures: this.#measures,
      recent: this.#recent,
      wallMs: CLOCK.wallMs(),
      isVoter,
      vote,
      logEndEpoch: end.epoch,
      votersWithoutAddress: committed?.voters?.filter(({ endpoints }) => endpoints.length === 0).length ?? 0,
      ignoresStaticVoters: Boolean(committed?.voters) && hasStaticVoters(view.config),
      lastAppliedMs: committed?.lastAppendMs || null,
      leading: null,
    };
  }
}
