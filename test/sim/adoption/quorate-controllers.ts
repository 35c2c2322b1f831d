/**
 * Quorate's controllers on the nodes' files, with simulated disks and network. Brokers fetch the metadata with Kafka's
 * protocol, and act on each response.
 */

import { must } from '../../../src/base/assert.ts';
import type { Random } from '../../../src/base/random.ts';
import type { Driver } from '../../../src/engine/driver/driver.ts';
import type { Disk } from '../../../src/engine/storage/disk.ts';
import { LOG_DIRECTORY } from '../../../src/engine/storage/layout.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import { CLUSTER_ID } from '../../controller/world.ts';
import { writableState } from '../../engine/driver/writable-state.ts';
import { FormationWorld } from '../formation/formation-world.ts';
import { drawPlan } from '../formation/plan.ts';
import { LogClient } from '../kafka/log-client.ts';
import type { Violation } from '../oracles/oracle.ts';
import type { Broker } from '../restore/broker.ts';
import { type Controllers, TOPIC } from '../restore/controllers.ts';
import { SimDiskPort } from '../world/disk.ts';
import { SimProcess } from '../world/process.ts';
import { pick } from '../world/random-streams.ts';
import { kafkaConnection } from '../world/rpc.ts';
import { copyFiles, type Node, pickMajority } from './nodes.ts';

/** No election, command or fetch takes this long. */
const TIMEOUT_MS = 20_000;

export class QuorateControllers implements Controllers {
  readonly #nodes: readonly Node[];
  readonly #random: Random;
  readonly #world: FormationWorld;
  /** Each broker's copy of the metadata, which is empty after an adoption. */
  readonly #clients = new Map<Broker, LogClient>();

  constructor(nodes: readonly Node[], random: Random, isDamaged: boolean) {
    this.#nodes = nodes;
    this.#random = random;
    this.#world = new FormationWorld({ ...drawPlan(random.nextUint32()), voters: 3, firstStartsMs: [0, 0, 0] });
    this.#world.isDamaged = isDamaged;
    for (const { id, quorate } of nodes) copyDirectory(quorate, this.#diskOf(id));
    this.#startMajority();
  }

  get state(): MetadataState {
    return writableState(this.#active().inspect());
  }

  get endOffset(): number {
    return this.#active().status().logEndOffset;
  }

  get violation(): Violation | null {
    return this.#world.violation;
  }

  run(command: Command): void {
    let hasReplied = false;
    this.#active().submit(command, () => {
      hasReplied = true;
    });
    this.#playUntil(`the response to ${command.kind}`, () => hasReplied);
  }

  passTime(ms: number): void {
    const { timeline } = this.#world;
    const endMs = timeline.nowMs + ms;
    this.#playUntil('the end of a step', () => timeline.nowMs >= endMs);
  }

  serve(brokers: readonly Broker[]): void {
    for (const broker of brokers) this.#catchUp(broker);
  }

  /** All nodes lose power, and another majority may come back. */
  failOver(): void {
    for (const node of this.#world.nodes.values()) node.kill('lost', false);
    this.#startMajority();
  }

  /** Kills all controllers, and leaves their files on the nodes. */
  stop(): void {
    for (const { id, quorate } of this.#nodes) {
      this.#world.node(id).kill(null, false);
      copyDirectory(this.#diskOf(id), quorate);
    }
  }

  #startMajority(): void {
    for (const { id } of pickMajority(this.#nodes, this.#random)) this.#world.node(id).start();
    this.#playUntil('an active controller', () => {
      const status = this.#findActive()?.status();
      return status !== undefined && status.stableOffset === status.logEndOffset;
    });
  }

  #catchUp(broker: Broker): void {
    const maxBytes = pick(this.#random, [500, 1 << 20]);
    const client =
      this.#clients.get(broker) ??
      new LogClient({ brokerId: broker.id, clusterId: CLUSTER_ID, fetchVersion: 18, maxBytes });
    this.#clients.set(broker, client);
    const apply = (): void => {
      if (client.logEnd === 0 || client.image.isInTransaction) return;
      broker.applyMetadata(client.image.describe().topics.find(({ name }) => name === TOPIC)?.partitions ?? []);
    };
    const service = this.#active();
    const { nodeId, stableOffset } = service.status();
    const process = must(this.#world.node(nodeId).process, 'the active controller runs');
    const connection = kafkaConnection(this.#world.timeline, { process, service }, client.release);
    const fetch = (): void =>
      connection.send(client.nextRequest(), (frame) => {
        client.handleResponse(must(frame, 'the controller keeps the connection open'));
        apply();
        if (client.logEnd < stableOffset) this.#world.timeline.after(1, 'kafka.fetch', nodeId, fetch);
      });
    if (client.logEnd < stableOffset) fetch();
    else apply();
    this.#playUntil(`the metadata of broker ${broker.id}`, () => client.logEnd >= stableOffset);
    connection.close();
  }

  #playUntil(what: string, isDone: () => boolean): void {
    const world = this.#world;
    for (const endMs = world.timeline.nowMs + TIMEOUT_MS; !isDone();) {
      if (world.timeline.step() === null || world.timeline.nowMs > endMs) throw new Error(`timeout for ${what}`);
      if (world.violation !== null) throw world.violation;
    }
  }

  #findActive(): Driver | undefined {
    return [...this.#world.nodes.values()].flatMap(({ driver }) => driver ?? []).find((each) => each.status().active);
  }

  #active(): Driver {
    return must(this.#findActive(), 'without a fault, the active controller stays');
  }

  #diskOf(id: number): Disk {
    const { timeline } = this.#world;
    return new SimDiskPort(timeline, new SimProcess(timeline, id, 0), this.#world.node(id).disk);
  }
}

function copyDirectory(from: Disk, to: Disk): void {
  for (const folder of ['', LOG_DIRECTORY]) copyFiles(from, to, folder);
}
