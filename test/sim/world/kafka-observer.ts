import { BrokerDeath } from '../kafka/broker-death.ts';
import { LogClient } from '../kafka/log-client.ts';
import { Client } from './actor.ts';
import { KafkaBoundaries } from './kafka-boundaries.ts';
import { chance, pick, uniform } from './random-streams.ts';
import type { RpcConnection } from './rpc.ts';

/** How long a broker waits for an answer. */
const TIMEOUT_MS = 2_000;
/** Probability that it gives up earlier, while the controller may still hold its fetch or read its snapshot. */
const GIVES_UP_EARLY = 0.1;
const RETRY_MS = 50;
/** Probability that the connection breaks after an answer. */
const BREAKS = 0.05;
/** The longest time between two of its failures. */
const QUIET_MS = 1_000;
/** The longest time between two restarts at a boundary of the log. */
const BOUNDARY_MS = 200;

export class KafkaObserver extends Client {
  #client = this.#newClient();
  #connection: { readonly to: number; readonly rpc: RpcConnection } | null = null;
  /** The number of the present request. Answers to others are ignored. */
  #query = 0;
  #isCalm = false;
  readonly #boundaries = this.world.scenario.config.kafkaAtBoundaries ? new KafkaBoundaries(this.world) : null;

  get logEnd(): number {
    return this.#client.logEnd;
  }

  /** The last check, when everything is quiet. */
  checkFully(): void {
    this.world.oracles.kafkaBrokers.checkFully(this.#client);
  }

  start(): void {
    this.#ask();
    this.#scheduleFault();
    if (this.#boundaries !== null) this.#restartAtBoundaryLater(this.#boundaries);
  }

  /** From now on it has no more failures. A broker of 3.9 may be rejected for good, so it is replaced by one of 4.4. */
  calmDown(): void {
    this.#isCalm = true;
    if (this.#client.release === '4.4.0') return;
    this.#leave();
    this.#client = this.#newClient([18]);
    this.process.run(() => this.#ask());
  }

  #newClient(versions: readonly (17 | 18)[] = [17, 18]): LogClient {
    const { clusterId } = this.world;
    return new LogClient({
      brokerId: this.process.nodeId,
      clusterId,
      fetchVersion: pick(this.random, versions),
      maxBytes: pick(this.random, [500, 5_000, 1 << 20]),
    });
  }

  #scheduleFault(): void {
    const { timeline } = this.world;
    timeline.after(uniform(this.random, 0, QUIET_MS), 'kafka.trouble', this.process.nodeId, () => {
      if (this.#isCalm) return;
      this.process.run(() => this.#injectFault());
      this.#scheduleFault();
    });
  }

  #restartAtBoundaryLater(boundaries: KafkaBoundaries): void {
    const { timeline } = this.world;
    timeline.after(uniform(this.random, 0, BOUNDARY_MS), 'kafka.boundary', this.process.nodeId, () => {
      if (this.#isCalm) return;
      this.process.run(() => {
        // A transfer of a snapshot is left to the other faults.
        const client = this.#client.isReceiving ? null : boundaries.pickClient(this.#client, this.random);
        if (client === null) return;
        this.#leave();
        this.#client = client;
        this.#ask();
      });
      this.#restartAtBoundaryLater(boundaries);
    });
  }

  #injectFault(): void {
    const { counters } = this.world;
    this.#leave();
    if (chance(this.random, 0.3)) {
      counters.add('kafka.beganAgain');
      this.#client = this.#newClient();
    } else if (chance(this.random, 0.4)) {
      counters.add(this.#client.image.isInTransaction ? 'kafka.restarted.inTransaction' : 'kafka.restarted');
      this.#guarded(() => this.#client.restart());
    } else {
      counters.add(this.#client.isReceiving ? 'kafka.reconnected.inSnapshot' : 'kafka.reconnected');
    }
    this.#ask();
  }

  #leave(): void {
    this.#query++;
    this.#connection?.rpc.close();
    this.#connection = null;
  }

  /** No controller answers at this address. */
  #lookElsewhere(query: number): void {
    if (query !== this.#query) return;
    const { timeline } = this.world;
    this.#leave();
    this.#client.disconnected();
    const waiting = this.#query;
    timeline.after(RETRY_MS, 'kafka.retry', this.process.nodeId, () =>
      this.process.run(() => waiting === this.#query && this.#ask()),
    );
  }

  #ask(): void {
    const { timeline, rpc, controllers } = this.world;
    const query = ++this.#query;
    const to = this.#client.leaderId ?? pick(this.random, controllers);
    if (this.#connection?.to !== to) {
      this.#connection?.rpc.close();
      this.#connection = { to, rpc: rpc.connect(this.process, to, () => this.#lookElsewhere(this.#query)) };
    }
    const isEarly = !this.#isCalm && chance(this.random, GIVES_UP_EARLY);
    const timeoutMs = isEarly ? pick(this.random, [1, 20, 200]) : TIMEOUT_MS;
    const timer = timeline.after(timeoutMs, 'kafka.patience', this.process.nodeId, () => {
      if (isEarly && query === this.#query) this.world.counters.add('kafka.gaveUpEarly');
      this.process.run(() => this.#lookElsewhere(query));
    });
    this.#connection.rpc.askKafka(this.#client.release, this.#client.nextRequest(), (frame) => {
      timer.cancelled = true;
      if (query !== this.#query) return;
      if (frame === null) this.#lookElsewhere(query);
      else this.#take(frame);
    });
  }

  #take(frame: Uint8Array): void {
    const { counters } = this.world;
    const { snapshots, pieces } = this.#client.counts;
    const { receivingId, leaderId } = this.#client;
    this.#guarded(() => this.#client.handleResponse(frame));
    if (receivingId !== null) this.#countTransfer(receivingId.endOffset, leaderId);
    counters.add('kafka.answers');
    counters.add('kafka.snapshots', this.#client.counts.snapshots - snapshots);
    counters.add('kafka.pieces', this.#client.counts.pieces - pieces);
    if (!this.#isCalm && chance(this.random, BREAKS)) {
      // Reconnect anywhere in the stream, even within a transaction.
      counters.add('kafka.reconnected.atOnce');
      this.#leave();
    }
    this.#ask();
  }

  /** Counts what has happened around a snapshot in transfer. `leaderId`: the leader before the last response. */
  #countTransfer(endOffset: number, leaderId: number | null): void {
    const { counters, nodes } = this.world;
    const client = this.#client;
    if (client.leaderId === null) return;
    if (leaderId !== null && leaderId !== client.leaderId) counters.add('kafka.transfer.newLeader');
    if (client.isReceiving) {
      counters.add('kafka.transfer.partial');
      return;
    }
    const newest = nodes.get(client.leaderId)?.driver?.inspect().snapshot?.id.offset ?? 0;
    const outcome = client.logEnd === endOffset ? 'finished' : 'abandoned';
    counters.add(`kafka.transfer.${outcome}${newest > endOffset ? '.newerSnapshot' : ''}`);
  }

  #guarded(work: () => void): void {
    try {
      work();
    } catch (thrown) {
      if (thrown instanceof BrokerDeath) this.world.oracles.kafkaBrokers.ended(thrown.message);
      throw thrown;
    }
    this.world.oracles.kafkaBrokers.shows(this.#client);
  }
}
