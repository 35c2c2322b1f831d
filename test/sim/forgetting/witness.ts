/**
 * A broker that follows the metadata, by Kafka's protocol or by a native stream. After each response it checks that its
 * changes are still those of one history.
 */
import { epoch, type OffsetAndEpoch, offset } from '../../../src/base/ids.ts';
import type { Random } from '../../../src/base/random.ts';
import type { Driver } from '../../../src/engine/driver/driver.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { decodeBatch } from '../../../src/schema/bytes/batch.ts';
import { SnapshotDecoder } from '../../../src/schema/bytes/snapshot.ts';
import { BrokerDeath } from '../kafka/broker-death.ts';
import { LogClient } from '../kafka/log-client.ts';
import type { SimNode } from '../world/node.ts';
import type { SimProcess } from '../world/process.ts';
import { pick, uniform } from '../world/random-streams.ts';
import { kafkaConnection } from '../world/rpc.ts';
import type { ForgettingWorld } from './forgetting-world.ts';
import { violation } from './invariants.ts';

/** A broker connects again after this time, perhaps to another controller. */
const CONNECTION_MS = 700;

/** What a controller could tell from the position with which a broker came to it. */
type Sight = 'differs' | 'samePosition' | 'beforeTheLog';

export abstract class Witness {
  readonly id: number;
  /** It has ended, or has got another history that nobody could tell from its own. */
  isRetired = false;
  protected readonly world: ForgettingWorld;
  protected readonly random: Random;
  #changes: readonly number[] = [];
  #awayUntilMs = 0;
  #connection = 0;
  #close: () => void = () => {};
  #sight: Sight = 'samePosition';
  /** The leaders that have seen that they lack its present position. */
  #exposedAt = new WeakSet<Driver>();

  constructor(world: ForgettingWorld, id: number, random: Random) {
    this.world = world;
    this.id = id;
    this.random = random;
  }

  get changes(): readonly number[] {
    return this.#changes;
  }

  protected abstract get position(): OffsetAndEpoch;
  protected abstract chooseController(): SimNode;
  /** Returns the function that closes the connection. */
  protected abstract open(node: SimNode, process: SimProcess, driver: Driver, isOpen: () => boolean): () => void;

  stayAway(forMs: number): void {
    this.#awayUntilMs = this.world.timeline.nowMs + forMs;
    this.reconnect();
  }

  reconnect(): void {
    const { timeline } = this.world;
    const connection = ++this.#connection;
    const isOpen = (): boolean => connection === this.#connection && !this.isRetired;
    const atMs = Math.max(this.#awayUntilMs, timeline.nowMs + uniform(this.random, 1, 100));
    timeline.after(0, 'broker.close', this.id, this.#close);
    this.#close = () => {};
    timeline.at(atMs, 'broker.connect', this.id, () => {
      if (!isOpen()) return;
      const node = this.chooseController();
      const { process, driver } = node;
      timeline.after(driver === null ? 0 : CONNECTION_MS, 'broker.leave', this.id, () => isOpen() && this.reconnect());
      if (process === null || driver === null) return;
      process.run(() => {
        if (!isOpen()) return;
        const close = this.open(node, process, driver, isOpen);
        this.#close = () => process.run(close);
      });
    });
  }

  /** A request arrives. `isUnserved`: this leader knows that no broker can have records of its epoch. */
  protected show(node: SimNode, driver: Driver, isUnserved = false): void {
    const { position } = this;
    const { logStartOffset, logEndOffset, role, epoch: ownEpoch } = driver.inspect().raft;
    const epochAt = (at: number): number => this.world.epochAt(node, at) ?? position.epoch;
    if (isUnserved && position.epoch === ownEpoch) this.#sight = 'differs';
    else if (position.offset <= logStartOffset || position.epoch < epochAt(logStartOffset))
      this.#sight = 'beforeTheLog';
    else if (position.offset > logEndOffset || epochAt(position.offset - 1) !== position.epoch) this.#sight = 'differs';
    else this.#sight = 'samePosition';
    if (this.#sight === 'differs' && role === 'leader' && position.epoch === ownEpoch) this.#exposedAt.add(driver);
    if (this.#exposedAt.has(driver)) this.#sight = 'differs';
  }

  protected applied(changes: readonly number[]): void {
    if (this.#changes.every((id, at) => changes[at] === id) && this.world.isOneHistory(changes)) {
      if (changes.length > this.#changes.length) this.#exposedAt = new WeakSet();
      this.#changes = changes;
    } else this.retire(`it had the changes ${this.#changes.slice(-3)}, and now has ${changes.slice(-8)}`);
  }

  protected retire(why: string): void {
    this.isRetired = true;
    if (this.#sight === 'differs' || !this.world.hasForgotten)
      this.world.fail(violation('G1', `broker ${this.id}: ${why}`));
    else this.world.counters.add(`undetectable.${this.#sight}`);
  }
}

export class KafkaWitness extends Witness {
  readonly #client = new LogClient({
    brokerId: this.id,
    clusterId: this.world.clusterId,
    fetchVersion: 18,
    maxBytes: 1 << 20,
  });

  protected get position(): OffsetAndEpoch {
    return { offset: offset(this.#client.logEnd), epoch: epoch(this.#client.lastEpoch) };
  }

  protected chooseController(): SimNode {
    const { leaderId } = this.#client;
    this.#client.disconnected();
    return leaderId === null ? pick(this.random, this.world.nodes) : this.world.node(leaderId);
  }

  protected open(node: SimNode, process: SimProcess, driver: Driver, isOpen: () => boolean): () => void {
    const { timeline, fetchedAt } = this.world;
    const connection = kafkaConnection(timeline, { process, service: driver }, '4.4.0');
    const ask = (): void => {
      if (!isOpen()) return;
      if (!this.#client.isReceiving) this.show(node, driver, driver.status().active && !fetchedAt.has(driver));
      fetchedAt.add(driver);
      connection.send(this.#client.nextRequest(), (frame) => {
        if (!isOpen() || !process.alive) return;
        if (frame !== null) this.#take(frame);
        if (frame === null || this.#client.leaderId !== node.id) this.reconnect();
        else timeline.after(uniform(this.random, 1, 60), 'broker.fetch', this.id, () => process.run(ask));
      });
    };
    ask();
    return () => connection.close();
  }

  #take(frame: Uint8Array): void {
    try {
      this.#client.handleResponse(frame);
      this.applied(this.#client.image.brokerIds);
    } catch (thrown) {
      if (!(thrown instanceof BrokerDeath)) throw thrown;
      this.retire(thrown.message);
    }
  }
}

export class NativeWitness extends Witness {
  #position: OffsetAndEpoch = { offset: offset(0), epoch: epoch(0) };

  protected get position(): OffsetAndEpoch {
    return this.#position;
  }

  protected chooseController(): SimNode {
    const active = this.world.nodes.filter(({ driver }) => driver?.status().active);
    return pick(this.random, active.length > 0 ? active : this.world.nodes);
  }

  protected open(node: SimNode, _process: SimProcess, driver: Driver, isOpen: () => boolean): () => void {
    // Like BrokerClient, it follows only the active controller.
    if (!driver.status().active) return () => {};
    this.show(node, driver);
    let snapshot = { id: this.#position, decoder: new SnapshotDecoder(0), changes: [] as number[] };
    const handle = driver.follow(
      { position: this.#position, followerName: 'witness', brokerId: this.id },
      {
        snapshotBegin: (id) => {
          snapshot = { id, decoder: new SnapshotDecoder(id.epoch), changes: [] };
          return true;
        },
        snapshotChunk: (bytes) => {
          for (const part of snapshot.decoder.push(bytes))
            if (part.kind === 'records') snapshot.changes.push(...changesIn(part.records));
          return true;
        },
        snapshotEnd: () => isOpen() && this.#advance(snapshot.id, snapshot.changes),
        batches: (batches) =>
          batches.every((bytes) => {
            const decoded = decodeBatch(bytes);
            const added = decoded.kind === 'records' ? changesIn(decoded.batch.records) : [];
            const position = { offset: decoded.header.endOffset, epoch: decoded.header.epoch };
            return isOpen() && this.#advance(position, [...this.changes, ...added]);
          }),
        // After this error, BrokerClient drops its position and loads all metadata again.
        failed: ({ message }) => {
          if (isOpen() && message.includes('not in this log') && this.world.hasForgotten) this.retire(message);
        },
      },
    );
    return () => handle.cancel();
  }

  #advance(position: OffsetAndEpoch, changes: readonly number[]): true {
    this.#position = position;
    this.applied(changes);
    return true;
  }
}

function changesIn(records: readonly MetadataRecord[]): number[] {
  return records.flatMap((record) => (record.kind === 'RegisterBroker' ? [record.brokerId] : []));
}
