/** The production controller without a quorum and without disks: what it decides is committed at once. */
import { deepStrictEqual } from 'node:assert';
import { must } from '../../../src/base/assert.ts';
import { offset } from '../../../src/base/ids.ts';
import { MAX_EARLIER_EPOCHS, searchLogEnds } from '../../../src/brokers/core/log-end-search.ts';
import { partitionAt } from '../../../src/controller/lookups.ts';
import type { LogEndRequest } from '../../../src/controller/partitions/log-end-reports.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { LogEndFailure, LogEndResult } from '../../../src/metadata/partitions/log-end.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import { World } from '../../controller/world.ts';
import { Counters } from '../counters.ts';
import { LeaderRemovals, WatchedController } from '../oracles/leader-removals.ts';
import { allPartitions, type Violation } from '../oracles/oracle.ts';
import type { Broker } from './broker.ts';
import { type Controllers, copyState, partitionsOf, SAVED_EPOCH } from './controllers.ts';

export const SESSION_MS = 2_000;
const OPTIONS = { requestsLogEnds: true, brokerSessionTimeoutMs: SESSION_MS, brokerHeartbeatIntervalMs: 500 };

export const TIMEOUT: LogEndFailure = { reason: 'timeout', isPermanent: false };

export class SingleController implements Controllers {
  violation: Violation | null = null;
  readonly #watched = new WatchedController(
    new LeaderRemovals(this, new Counters(), (violation) => {
      this.violation ??= violation;
    }),
    OPTIONS.brokerSessionTimeoutMs,
    () => true,
  );
  nowMs = 0;
  #world: World;
  #responses: { readonly request: LogEndRequest; readonly results: readonly LogEndResult[] }[] = [];
  #written: (readonly MetadataRecord[])[] = [];

  /** `endOffset`: where the log goes on. */
  constructor(state = new MetadataState(), endOffset: number = state.appliedEndOffset) {
    this.#world = this.#activate(state, endOffset);
  }

  get state(): MetadataState {
    return this.#world.state;
  }

  get endOffset(): number {
    return this.#world.endOffset;
  }

  run(command: Command): void {
    const complete = this.#watched.receive(command);
    const { outcome, batches } = this.#world.run(command);
    complete(outcome.kind === 'failed' ? outcome.failure.code : null);
    this.#written.push(...batches);
  }

  passTime(ms: number): void {
    this.nowMs += ms;
    this.#world.nowMs = this.nowMs;
  }

  /** A broker's response with its log ends arrives at the next call. */
  serve(brokers: readonly Broker[], mayReport: (broker: Broker) => boolean): void {
    const world = this.#world;
    for (const { request, results } of this.#responses) world.controller.noteLogEnds(request, results, world.nowMs);
    while (world.controller.nextDeadlineMs() <= world.nowMs) this.#written.push(...(world.tick()?.batches ?? []));
    for (const broker of brokers) this.sendMetadata(broker);
    this.#responses = world.take('requestLogEnds').map(({ request }) => {
      const broker = brokers.find((each) => each.id === request.broker.brokerId && mayReport(each));
      return { request, results: this.requestLogEnds(request, broker) };
    });
  }

  /** Responds to a Fetch of this broker. */
  sendMetadata(broker: Broker): void {
    broker.applyMetadata(partitionsOf(this));
    broker.metadataEnd = { offset: offset(this.endOffset), epoch: SAVED_EPOCH };
  }

  /** Runs the production search, and compares its results with the logs. `broker` undefined: it does not respond. */
  protected requestLogEnds({ partitions }: LogEndRequest, broker: Broker | undefined): readonly LogEndResult[] {
    if (broker === undefined) return partitions.map(() => TIMEOUT);
    const search = searchLogEnds(partitions);
    let step = search.next();
    while (!step.done) step = search.next(broker.respond(step.value));
    const results = step.value;
    for (const [index, { partition }] of partitions.entries()) {
      const result = must(results[index], 'each partition has a result');
      if ('reason' in result) continue;
      const log = broker.logEnd(partition);
      const found = Math.max(MAX_EARLIER_EPOCHS, result.epochEnds.length);
      deepStrictEqual(result, { ...log, epochEnds: log.epochEnds.slice(0, found) });
    }
    return results;
  }

  failOver(): void {
    this.#responses = [];
    this.#world = this.#activate(this.state, this.endOffset);
  }

  /** The records that were written since the last call. */
  takeRecords(): readonly MetadataRecord[] {
    return this.#written.splice(0).flat();
  }

  #activate(state: MetadataState, endOffset: number): World {
    const world = new World(OPTIONS);
    world.state.disableUndo();
    copyState(state, endOffset, world.state);
    world.state.enableUndo();
    // The checks of epochs start from the loaded partitions.
    const loaded = allPartitions(world.state).map(({ topic, row }) => partitionAt(world.state, topic, row));
    world.watch.afterBatch(loaded, world.state);
    world.endOffset = endOffset;
    world.nowMs = this.nowMs;
    this.#watched.activate(world.state);
    this.#written.push(...world.activate());
    return world;
  }
}
