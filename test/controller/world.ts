/** A controller with its state, a clock, and a log that only counts offsets. It takes the place of the driver. */

import { SeededRandom } from '../../src/base/random.ts';
import type { Client } from '../../src/controller/access/client.ts';
import { CrashDetector } from '../../src/controller/brokers/crash-detector.ts';
import type { ConfigChecks } from '../../src/controller/configs/config-checks.ts';
import type { FileDefaults } from '../../src/controller/configs/file-defaults.ts';
import type { FileMinimums } from '../../src/controller/configs/file-minimums.ts';
import type { OtherController } from '../../src/controller/context.ts';
import { ControllerCore } from '../../src/controller/controller.ts';
import type { ControllerEffect } from '../../src/controller/effects.ts';
import { type ControllerOptions, resolveControllerOptions } from '../../src/controller/options.ts';
import type { Now, Outcome, TickOutcome } from '../../src/controller/outcome.ts';
import { MetadataState } from '../../src/metadata/metadata-state.ts';
import { type MetadataRecord, totalOffsetSpan } from '../../src/metadata/records.ts';
import type { Command } from '../../src/schema/commands/commands.ts';
import { HistoryWatch } from '../metadata/history-watch.ts';
import { violations } from '../metadata/invariants.ts';

export const CLUSTER_ID = 'test-cluster';

/** The applied result of one decision. */
export interface Done {
  readonly outcome: Outcome | TickOutcome;
  /** The batches written, markers included. */
  readonly batches: readonly (readonly MetadataRecord[])[];
  readonly reply: unknown;
}

export class World {
  readonly state = new MetadataState({ undo: true, chunkBits: 4 });
  readonly options: ControllerOptions;
  readonly controller: ControllerCore;
  readonly crashes: CrashDetector;
  watch = new HistoryWatch();
  /** null: nobody asks the brokers whether they use their stored configs. */
  configChecks: ConfigChecks | null = null;
  /** null: nobody asks the brokers for the defaults in their files. */
  fileDefaults: FileDefaults | null = null;
  nowMs = 0;
  wallErrorMs = 0;
  endOffset = 0;
  /** For how long a broker that is not active may keep partitions. */
  maxDepartureMs = 0;
  #departingSinceMs: number | null = null;
  #effects: readonly ControllerEffect[] = [];
  readonly #random: SeededRandom;

  /** The id of this controller; null: no broker has it. */
  nodeId: number | null = null;
  /** The other controllers, as consensus knows them. */
  otherControllers: readonly OtherController[] = [];

  constructor(options: Partial<ControllerOptions> = {}, seed = 1, fileMinimums: FileMinimums | null = null) {
    this.options = resolveControllerOptions({ clusterId: CLUSTER_ID, noOpIntervalMs: 0, ...options });
    this.#random = new SeededRandom(seed, 'controller');
    this.crashes = new CrashDetector(this.options);
    this.controller = new ControllerCore(
      this.state,
      this.options,
      this.#random,
      () => this.otherControllers,
      (id) => id === this.nodeId || this.otherControllers.some((other) => other.id === id),
      this.crashes,
      fileMinimums,
      { get: (broker) => this.fileDefaults?.get(broker) ?? 'nobody has asked it' },
      { of: (configs, broker) => this.configChecks?.of(configs, broker) ?? null },
    );
  }

  get now(): Now {
    return { monotonicMs: this.nowMs, wallMs: 1_700_000_000_000 + this.nowMs + this.wallErrorMs };
  }

  activate(): readonly (readonly MetadataRecord[])[] {
    this.#effects = [];
    const batches = this.controller.activate(this.now, this.state.openTransactionOffset !== null);
    for (const batch of batches) this.write(batch);
    this.#check();
    return batches;
  }

  run(command: Command, author: Client | null = null): Done {
    const outcome = this.controller.execute(command, this.now, this.endOffset, author);
    if (outcome.kind === 'failed') return { outcome, batches: [], reply: outcome.failure };
    return this.#perform(outcome);
  }

  /** One unit of periodic work, or null when none is due. */
  tick(): Done | null {
    if (this.controller.nextDeadlineMs() > this.nowMs) return null;
    const outcome = this.controller.tick(this.now, this.endOffset);
    return outcome === null ? null : this.#perform(outcome);
  }

  /** Takes the controller's effects of one kind. The others wait for their own call. */
  take<K extends ControllerEffect['kind']>(kind: K): Extract<ControllerEffect, { kind: K }>[] {
    const all = [...this.#effects, ...this.controller.takeEffects(this.nowMs)];
    this.#effects = all.filter((effect) => effect.kind !== kind);
    return all.filter((effect): effect is Extract<ControllerEffect, { kind: K }> => effect.kind === kind);
  }

  #perform(outcome: Exclude<Outcome | TickOutcome, { kind: 'failed' }>): Done {
    if (outcome.kind === 'records') {
      const batches = outcome.records.length === 0 ? [] : [outcome.records];
      for (const batch of batches) this.write(batch);
      // Most heartbeats write and change nothing.
      if (batches.length > 0) this.#check();
      return { outcome, batches, reply: outcome.reply };
    }
    const batches: (readonly MetadataRecord[])[] = [];
    const write = (batch: readonly MetadataRecord[]): void => {
      batches.push(batch);
      this.write(batch);
    };
    if (outcome.before !== undefined) write(outcome.before);
    write([{ kind: 'BeginTransaction', name: outcome.name }]);
    for (const step of outcome.steps) if (step.length > 0) write(step);
    write([{ kind: 'EndTransaction' }]);
    this.#check();
    return { outcome, batches, reply: outcome.reply() };
  }

  write(batch: readonly MetadataRecord[]): void {
    if (totalOffsetSpan(batch) > this.options.maxBatchOffsets) throw new Error('a batch is too large');
    for (const record of batch) {
      this.controller.beforeApplying(record, this.endOffset, this.now);
      this.state.apply(record, this.endOffset);
      this.endOffset += totalOffsetSpan([record]);
    }
    const wrong = this.watch.afterBatch(batch, this.state);
    if (wrong.length > 0) throw new Error(wrong.join('; '));
    this.controller.noteAppend(this.now);
  }

  #check(): void {
    const all = violations(this.state);
    const others = all.filter((violation) => !violation.startsWith('M2:'));
    this.#departingSinceMs = others.length === all.length ? null : (this.#departingSinceMs ?? this.nowMs);
    const wrong = this.nowMs - (this.#departingSinceMs ?? this.nowMs) < this.maxDepartureMs ? others : all;
    if (wrong.length > 0) throw new Error(wrong.join('; '));
  }
}

export function activeWorld(options: Partial<ControllerOptions> = {}, fileMinimums: FileMinimums | null = null): World {
  const world = new World(options, 1, fileMinimums);
  world.activate();
  return world;
}
