/**
 * A node's part in a rolling restart. It reports what has changed on its machine, and carries out the orders.
 *
 * Invariants:
 * 1. It stops only for an order that names this run, and that has not been under way for long.
 * 2. It stops only if the check has passed with the file and the installation that it has at that moment.
 * 3. The check of a plan always runs. That of a turn does not, if a recent one has passed with the same files.
 * 4. A check starts no process unless there is memory for it. Otherwise the kernel could kill the broker.
 */
import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { messageOf } from '../../../base/error.ts';
import type { Log } from '../../../base/log.ts';
import type { Environment } from '../../../config/environment/placeholders.ts';
import { findMetadataVersion } from '../../../metadata/metadata-versions.ts';
import type { ReportNodeReply } from '../../../schema/commands/node-reports.ts';
import { type CheckTerms, limitedCheck, type NodeRun, type StartCheck } from '../../../schema/commands/node-run.ts';
import { CHECK_BYTES, type MeasureMemory, memoryShortage } from '../../checks/check-memory.ts';
import { hideSecrets } from '../description/hide-secrets.ts';
import { differencesOf } from './comparison/compare-setups.ts';
import type { NodeSetup } from './comparison/node-setup.ts';
import { withStoresInUse } from './comparison/read-setup.ts';
import { ADDED, changedEnvironment } from './environment-file.ts';
import {
  changesOf,
  type Installation,
  type InstalledPaths,
  kafkaHomeOf,
  readInstallation,
  readKafka,
} from './installation.ts';
import type { CheckOutput, OwnProgram } from './own-program.ts';

const LOOK_INTERVAL_MS = 5_000;
/** The check also reads what the node does not watch, such as its certificates. So a result gets old. */
const CHECK_VALID_MS = 300_000;
export const MAX_ORDER_AGE_MS = 2_000;

type Orders = Pick<ReportNodeReply, 'checkId' | 'checkTerms' | 'restartRunId'>;

export interface OwnRunOptions {
  readonly program: Pick<OwnProgram, 'check' | 'directory'>;
  readonly paths: InstalledPaths;
  readonly started: Installation;
  readonly setup: NodeSetup;
  /** Those of the broker's file, which its log may quote. */
  readonly secrets: readonly string[];
  readonly env: Environment;
  readonly hasBroker: boolean;
  /** Left out: it is measured. For tests. */
  readonly freeMemory?: MeasureMemory;
}

/** The running node. */
export interface RunningNode {
  condition(): Pick<NodeRun, 'problem' | 'isStopping' | 'hasFailedStart' | 'peerError'>;
  /** host:port of the voters. Left out: the node has no controller. */
  voters?(): readonly string[];
  stopForRestart(): void;
  readonly log: Log;
}

/** For the node's watch. */
export interface ReportedRun {
  report(): NodeRun;
  /** `sentMs`: when the report left, by `performance.now`. Never rejects. */
  follow(orders: Orders, sentMs: number): Promise<void>;
}

export class OwnRun {
  readonly #options: OwnRunOptions;
  readonly #runId = randomUUID();
  #installed: Installation;
  #changes: readonly string[] = [];
  #lookedMs = performance.now();
  #check: StartCheck | null = null;
  #checkedMs = 0;
  #terms: CheckTerms = { acceptedKeys: [], brokerCount: 0 };
  #isBusy = false;
  #next: Environment | null = null;

  constructor(options: OwnRunOptions) {
    this.#options = options;
    this.#installed = options.started;
  }

  /** The variables of the next run; null: no restart was ordered. */
  get next(): Environment | null {
    return this.#next;
  }

  /** A rolling restart has begun this run. */
  get isRestarted(): boolean {
    return this.#options.env.QUORATE_RESTARTED !== undefined;
  }

  of(node: RunningNode): ReportedRun {
    return {
      report: () => this.#report(node),
      follow: async (orders, sentMs) => {
        if (this.#isBusy || node.condition().isStopping) return;
        this.#isBusy = true;
        await this.#follow(node, orders, sentMs).catch((thrown: unknown) =>
          node.log('warn', 'restart-check-failed', { problem: messageOf(thrown) }),
        );
        this.#isBusy = false;
      },
    };
  }

  #report(node: RunningNode): NodeRun {
    const { problem, peerError, isStopping, hasFailedStart } = node.condition();
    const { secrets } = this.#options;
    return {
      runId: this.#runId,
      changes: this.#changes,
      check: this.#check,
      problem: problem && hideSecrets(problem, secrets),
      peerError: peerError && hideSecrets(peerError, secrets),
      isStopping,
      hasFailedStart,
    };
  }

  async #follow(node: RunningNode, { checkId, checkTerms, restartRunId }: Orders, sentMs: number): Promise<void> {
    const needsCheck = checkId !== undefined && checkId !== this.#check?.checkId;
    const isOrdered = restartRunId === this.#runId;
    if (!needsCheck && !isOrdered && sentMs - this.#lookedMs < LOOK_INTERVAL_MS) return;
    await this.#look();
    const env = changedEnvironment(this.#options.env, this.#options.started.variables, this.#installed.variables);
    if (needsCheck) {
      // Invariant 3. Only the request of a plan has terms.
      if (checkTerms === undefined && this.#check?.problem === null && sentMs - this.#checkedMs < CHECK_VALID_MS) {
        this.#check = { ...this.#check, checkId };
        return;
      }
      this.#checkedMs = sentMs;
      this.#terms = checkTerms ?? this.#terms;
      this.#check = limitedCheck(await this.#runCheck(checkId, env, node.voters?.() ?? []));
      if (this.#check.problem !== null) node.log('warn', 'restart-check-failed', { problem: this.#check.problem });
      return;
    }
    if (!isOrdered || this.#check?.problem !== null || typeof env === 'string') return;
    if (performance.now() - sentMs > MAX_ORDER_AGE_MS || node.condition().isStopping) return;
    this.#next = env;
    node.log('info', 'node-restarting', { changes: this.#changes });
    node.stopForRestart();
  }

  async #look(): Promise<void> {
    const { paths, started } = this.#options;
    const installed = await readInstallation(paths);
    this.#lookedMs = performance.now();
    if (isDeepStrictEqual(installed, this.#installed)) return;
    this.#installed = installed;
    this.#changes = changesOf(paths, started, installed);
    this.#check = null; // invariant 2
  }

  async #runCheck(checkId: number, env: Environment | string, voters: readonly string[]): Promise<StartCheck> {
    const { program, paths, hasBroker, setup, freeMemory } = this.#options;
    if (typeof env === 'string') {
      const what = `only systemd can apply the change of ${paths.environmentFile}, which is unreadable or in which ${env}`;
      return { checkId, problem: `${what}: restart this node with systemctl`, maxMetadataVersion: 0 };
    }
    // Invariant 4. The check itself looks again before it starts Java, also for a controller's plug-ins.
    const shortage = await memoryShortage(CHECK_BYTES.program + (hasBroker ? CHECK_BYTES.java : 0), freeMemory);
    if (shortage !== null) {
      const problem = `its check ${shortage}: give the node more memory, or restart it by hand (docs/restart.md#by-hand)`;
      return { checkId, problem, maxMetadataVersion: 0, isRefused: true };
    }
    const kafka = await readKafka(kafkaHomeOf(env, hasBroker, program.directory));
    const maxMetadataVersion = findMetadataVersion(kafka?.version ?? '')?.level ?? 0;
    const output = await program
      .check(env, { ...this.#terms, voters, running: withStoresInUse(setup) })
      .catch((thrown: unknown): CheckOutput => ({ problem: messageOf(thrown) }));
    const variables = differencesOf({ ...this.#options.env, [ADDED]: '' }, { ...env, [ADDED]: '' });
    return { ...output, checkId, maxMetadataVersion, differences: output.differences?.concat(variables) };
  }
}
