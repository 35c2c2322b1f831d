/** The production controller without a quorum and without disks: what it decides is committed at once. */
import type { LogEndRequest, LogEndResult } from '../../../src/controller/partitions/log-end-reports.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import { World } from '../../controller/world.ts';
import type { Broker } from './broker.ts';
import { type Controllers, copyState, partitionsOf } from './controllers.ts';

const OPTIONS = { requestsLogEnds: true, brokerSessionTimeoutMs: 2_000, brokerHeartbeatIntervalMs: 500 };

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
    const partitions = partitionsOf(world);
    for (const broker of brokers) broker.applyMetadata(partitions);
    this.#responses = world.controller.takeLogEndRequests().map((request) => {
      const broker = brokers.find(({ id }) => id === request.broker.brokerId);
      const results = request.partitions.map(({ partition }) =>
        broker && mayReport(broker) ? broker.logEnd(partition) : { reason: 'timeout', isPermanent: false },
      );
      return { request, results };
    });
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
