/** Brings a cluster back after a failure, as a service manager and an operator would. */

import { pause } from '../../e2e/until.ts';
import type { NodeId } from '../addresses.ts';
import type { KafkaNodes } from '../kafka-nodes.ts';
import { brokersOf } from '../node-properties.ts';
import { forgive, readinessProblem, restartIfRelapsed, sicknessProblem } from '../operator-commands.ts';
import { sidelinedIn } from './blame.ts';
import type { Clients } from './clients.ts';
import type { ClusterOptions } from './cluster.ts';

const TIMEOUT_MS = 180_000;
/** The longest probation of a broker that nobody promotes. */
const MAX_PROBATION_MS = 1_800_000;
/** A new active controller may leave a broker that still catches up to the regular balancing, for minutes. */
const OWN_RETURN_MS = 60_000;
const POLL_MS = 300;
/** A shorter wait is not reported. */
const USUAL_MS = 20_000;

export class Recovery {
  activeController = -1;
  /** The wall time from which all replicas have been in sync during the last {@link untilWhole}. */
  inSyncSinceMs = Number.NaN;
  /** Whether the test had to elect in place of Quorate during the last {@link untilWhole}. */
  hasElectedForQuorate = false;
  readonly #options: ClusterOptions;
  readonly #nodes: KafkaNodes;
  readonly #clients: Clients;
  /** The lengths of the controllers' logs at the last promotion. */
  #roundStarts: readonly number[] = [];

  constructor(options: ClusterOptions, nodes: KafkaNodes, clients: Clients) {
    this.#options = options;
    this.#nodes = nodes;
    this.#clients = clients;
  }

  /** Begins a new round if one of these brokers would relapse. It would then stay out for minutes. */
  async beforeFailureOf(victims: readonly NodeId[]): Promise<void> {
    if (this.#options.promotion === 'never') return;
    const logs = this.#nodes.voters.map((node) => this.#nodes.machines.log(node));
    const sidelined = logs.flatMap((log, at) => sidelinedIn(log.slice(this.#roundStarts[at])));
    if (!victims.some((node) => sidelined.includes(node))) return;
    this.#options.report('a new round begins: all brokers are promoted');
    await forgive(this.#nodes, ...brokersOf(this.#nodes.layout));
    this.#roundStarts = logs.map(({ length }) => length);
  }

  /**
   * Waits until all replicas are in sync, the preferred ones lead, and all applications are prompt.
   * `byItself`: Quorate returns the leaderships. Otherwise the test elects them, which can lose messages with acks=1.
   * It does so only from the wall time `electFromMs` on, so that such a loss does not count as the failure's.
   */
  async untilWhole(byItself = false, electFromMs = 0): Promise<void> {
    const { controllers, promotion } = this.#options;
    this.inSyncSinceMs = Number.NaN;
    this.hasElectedForQuorate = false;
    if (controllers === 'quorate' && promotion === 'always')
      await this.#until(() => sicknessProblem(this.#nodes, true));
    // A broker that has just woken up may describe the past, so the cluster must be whole twice in a row.
    await this.#until(async () => {
      const problem = await this.#repair(byItself, electFromMs);
      if (problem !== null) return problem;
      const [sickness] = await Promise.all([
        controllers === 'quorate' ? sicknessProblem(this.#nodes, false) : null,
        pause(POLL_MS),
      ]);
      return sickness ?? this.#repair(byItself, electFromMs);
    });
  }

  /** After a JVM has started. */
  async warmUp(): Promise<void> {
    const { controllers, layout, warmUpMs } = this.#options;
    if (controllers === 'quorate' && layout === 'combined')
      for (const node of this.#nodes.ids) if (await restartIfRelapsed(this.#nodes, node)) await this.untilWhole();
    const readiness = controllers === 'quorate' ? this.#until(() => readinessProblem(this.#nodes)) : null;
    await Promise.all([readiness, pause(warmUpMs)]);
    await this.untilWhole();
  }

  async #until(attempt: () => Promise<string | null>): Promise<void> {
    const { idlePartitions, promotion, report } = this.#options;
    const startMs = performance.now();
    const timeoutMs = TIMEOUT_MS + (promotion === 'never' ? MAX_PROBATION_MS : 0);
    // Describing thousands of partitions is a load itself.
    for (let reports = 0; ; await pause(POLL_MS + idlePartitions / 2)) {
      this.#nodes.machines.startEnded();
      const problem = await attempt();
      if (problem === null) return;
      const waitedMs = performance.now() - startMs;
      if (waitedMs > timeoutMs) throw new Error(`the cluster has not recovered: ${problem}`);
      if (waitedMs < (reports + 1) * USUAL_MS) continue;
      reports++;
      report(`waiting: ${problem}`);
    }
  }

  /** Returns what is still wrong; null: nothing. */
  async #repair(byItself: boolean, electFromMs: number): Promise<string | null> {
    const { controllers, idlePartitions } = this.#options;
    // With many partitions, the way in which Quorate returns them matters. Kafka would wait for five minutes.
    const isOverdue = Date.now() - this.inSyncSinceMs > OWN_RETURN_MS;
    const isLeftToQuorate = controllers === 'quorate' && (idlePartitions > 0 || (byItself && !isOverdue));
    const mode = isLeftToQuorate || Date.now() < electFromMs ? 'wait' : 'elect';
    const { isInSync, isBalanced, activeController } = await this.#clients.java.execute('balance', mode);
    this.activeController = activeController;
    this.inSyncSinceMs = isInSync ? this.inSyncSinceMs || Date.now() : Number.NaN;
    if (controllers === 'quorate' && byItself && mode === 'elect' && isInSync && !isBalanced) {
      this.hasElectedForQuorate = true;
      this.#options.report(`Quorate has not returned the leaderships in ${OWN_RETURN_MS} ms, so the test elects them`);
    }
    if (!isBalanced) return 'a replica lags, or a preferred one does not lead';
    const late = await this.#clients.late();
    return late.length === 0 ? null : `these applications are late: ${late.join(', ')}`;
  }
}
