/** The production controller without a quorum and without disks: what it decides is committed at once. */
import { deepStrictEqual } from 'node:assert';
import { offset } from '../../../src/base/ids.ts';
import { searchLogEnds } from '../../../src/brokers/core/log-end-search.ts';
import type { LogEndFailure, LogEndRequest, LogEndResult } from '../../../src/controller/partitions/log-end-reports.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import { World } from '../../controller/world.ts';
import type { Broker } from './broker.ts';
import { type Controllers, copyState, partitionsOf, SAVED_EPOCH } from './controllers.ts';

const OPTIONS = { requestsLogEnds: true, brokerSessionTimeoutMs: 2_000, brokerHeartbeatIntervalMs: 500 };

export const TIMEOUT: LogEndFailure = { reason: 'timeout', isPermanent: false };

export class SingleController implements Controllers {
  #world: World;
  #responses: { readonly request: LogEndRequest; readonly results: readonly LogEndResult[] }[] = [];
  #written: (readonly MetadataRecord[])[] = [];

  /** `endOffset`: where the log goes on. */
  constructor(state = new MetadataState(), endOffset: number = state.appliedEndOffset) {
    this.#world = this.#activate(state, endOffset, 0);
  }

  get state(): MetadataState {
    return this.#world.state;
  }

  get endOffset(): number {
    return this.#world.endOffset;
  }

  protected get nowMs(): number {
    return this.#world.nowMs;
  }

  run(command: Command): void {
    this.#written.push(...this.#world.run(command).batches);
  }

  passTime(ms: number): void {
    this.#world.nowMs += ms;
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
      const result = results[index] ?? {};
      if (!('reason' in result)) deepStrictEqual(result, broker.logEnd(partition));
    }
    return results;
  }

  failOver(): void {
    this.#responses = [];
    this.#world = this.#activate(this.state, this.endOffset, this.#world.nowMs);
  }

  /** The records that were written since the last call. */
  takeRecords(): readonly MetadataRecord[] {
    return this.#written.splice(0).flat();
  }

  #activate(state: MetadataState, endOffset: number, nowMs: number): World {
    const world = new World(OPTIONS);
    world.state.disableUndo();
    copyState(state, endOffset, world.state);
    world.state.enableUndo();
    // The checks of epochs start from the loaded partitions.
    world.watch.afterBatch(partitionsOf(world), world.state);
    world.endOffset = endOffset;
    world.nowMs = nowMs;
    this.#written.push(...world.activate());
    return world;
  }
}
