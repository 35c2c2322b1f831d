/** Kafka's quorum and a separate broker on simulated machines, with a client that creates topics all the time. */

import { decodeRequest, decodeResponse } from '../../../src/net/kafka/wire/frames.ts';
import { topic } from '../../controller/requests.ts';
import { Counters } from '../counters.ts';
import { BrokerDeath } from '../kafka/broker-death.ts';
import { LeaderRemovals } from '../oracles/leader-removals.ts';
import { Violation } from '../oracles/oracle.ts';
import { type Scenario, scenarioSchema } from '../scenario.ts';
import { RAFT_CODEC, UNWATCHED } from '../world/connection.ts';
import { Links } from '../world/links.ts';
import { SimNetwork } from '../world/network.ts';
import { hasOutsidersInSeparateWorld, OutsideReaders } from '../world/outside-readers.ts';
import { RandomStreams } from '../world/random-streams.ts';
import { Timeline } from '../world/timeline.ts';
import { formatForKafka } from './kafka-process.ts';
import { Ledger, violation } from './ledger.ts';
import { Machine } from './machine.ts';
import { KafkaNetwork, type Tap } from './network.ts';
import { BROKER, type Plan } from './plan.ts';

export interface Tracing {
  readonly write: (line: string) => void;
  /** Kafka's requests and responses are written too. */
  readonly messages: boolean;
}

export class MigrationWorld {
  readonly plan: Plan;
  readonly timeline = new Timeline();
  readonly counters = new Counters();
  readonly removals: LeaderRemovals = new LeaderRemovals(this.timeline, this.counters, (violation) => {
    this.violation ??= violation;
  });
  readonly ledger = new Ledger();
  readonly streams: RandomStreams;
  readonly outsiders: OutsideReaders;
  /** The settings of Quorate's controllers. */
  readonly scenario: Scenario;
  readonly links: Links;
  readonly network: KafkaNetwork;
  /** The connections between Quorate's controllers. */
  readonly peers: SimNetwork;
  readonly controllers: readonly Machine[];
  readonly machines: readonly Machine[];
  violation: Violation | null = null;
  readonly #tracing: Tracing | null;
  #topics = 0;

  constructor(plan: Plan, tracing: Tracing | null) {
    const { seed, voters, kafka } = plan;
    this.plan = plan;
    this.#tracing = tracing;
    this.streams = new RandomStreams(seed);
    this.outsiders = new OutsideReaders(this, hasOutsidersInSeparateWorld(seed), (found) => {
      this.violation ??= found;
    });
    const timers = { fetchTimeoutMs: 2_000, electionTimeoutMs: 500, noOpIntervalMs: 0, brokerSessionTimeoutMs: 1e6 };
    const limits = { snapshotRecords: kafka.snapshotChance > 0.1 ? 30 : 1e6, preallocateBytes: 1024 };
    this.scenario = scenarioSchema.parse({ profile: 'lite', seed, config: { voters, timers, limits } });
    this.links = new Links(this.scenario.config.network, this.streams, this.counters);
    this.network = new KafkaNetwork(this.timeline, this.links, kafka.release, (...sent) => this.#watch(...sent));
    this.peers = new SimNetwork(this.timeline, this.links, RAFT_CODEC, UNWATCHED);
    this.controllers = Array.from({ length: voters }, (_, index) => new Machine(this, index + 1));
    this.machines = [...this.controllers, new Machine(this, BROKER)];
    for (const machine of this.machines) formatForKafka(this, machine);
  }

  machine(id: number): Machine {
    const found = this.machines.find((machine) => machine.id === id);
    if (found === undefined) throw new Error(`no machine ${id}`);
    return found;
  }

  /** The machines whose controllers believe that they lead. */
  get leaders(): readonly Machine[] {
    return this.controllers.filter(({ kafka, server }) => kafka?.leading || server?.driver?.status().active);
  }

  /** Asks each of them for a new topic. */
  write(): void {
    for (const { process, kafka, server } of this.leaders) {
      const name = `t${++this.#topics}`;
      process?.run(() => {
        kafka?.leading?.createTopic(name);
        const driver = server?.driver;
        const epoch = driver?.status().epoch ?? 0;
        const topics = [topic(name, { partitions: 1, replicationFactor: 1 })];
        driver?.submit({ kind: 'CreateTopics', topics, validateOnly: false }, (result) => {
          if (result.kind === 'reply' && driver.inspect().state.topics.byName(name) !== undefined)
            this.ledger.commit(name, epoch);
        });
      });
    }
  }

  cut(wires: readonly (readonly [from: number, to: number])[], forMs: number): void {
    for (const wire of wires) this.links.cut(...wire);
    this.timeline.after(forMs, 'heal', 0, () => {
      this.note(0, `the cut of ${wires.map((wire) => wire.join('>')).join(' ')} ends`);
      for (const wire of wires) this.links.heal(...wire);
    });
  }

  /** Runs until the condition holds, or the time is over. Returns whether it holds. */
  play(forMs: number, isDone: () => boolean = () => false): boolean {
    let isOver = false;
    const end = this.timeline.after(forMs, 'end', 0, () => {
      isOver = true;
    });
    for (let checkedMs = -1; this.violation === null && !isOver; this.timeline.step()) {
      if (this.timeline.nowMs < checkedMs + 50) continue;
      checkedMs = this.timeline.nowMs;
      if (isDone()) break;
    }
    end.cancelled = true;
    return this.violation === null && !isOver;
  }

  note(node: number, text: string): void {
    this.#tracing?.write(`${this.timeline.nowMs.toFixed(1).padStart(9)} ${String(node).padStart(3)}  ${text}`);
  }

  /** Takes what a process has thrown. */
  fail(node: number, error: unknown): void {
    if (error instanceof Violation) this.violation ??= error;
    else if (error instanceof BrokerDeath) this.violation ??= violation('J5', `Kafka on ${node}: ${error.message}`);
    else this.violation ??= violation('J8', `on ${node}: ${error instanceof Error ? error.stack : String(error)}`);
  }

  #watch(client: number, server: number, frame: Uint8Array): ReturnType<Tap> {
    const request = decodeRequest(frame);
    const { api, apiVersion, body } = request;
    const [from, to] = [this.machine(client), this.machine(server)];
    this.#noteMessage(from.id, `${api} to ${to.id}`, () => body);
    const fetched = api === 'Fetch' ? body.topics[0]?.partitions[0] : undefined;
    const voted = api === 'Vote' ? body.topics[0]?.partitions[0] : undefined;
    if (api === 'Fetch' && fetched !== undefined && body.replicaState.replicaId === from.id && from.id !== BROKER) {
      // Only a leader of this epoch counts a fetch, and in a dynamic quorum only that of the voter's directory.
      const mayCount = this.ledger.kafkaLeaderOf(fetched.currentLeaderEpoch) === to.id;
      if (mayCount && (!this.plan.isDynamic || fetched.replicaDirectoryId === from.directoryId)) {
        this.ledger.fetches(from.speaker, fetched);
        if (fetched.fetchOffset > (to.kafka?.leading?.highWatermark ?? Number.POSITIVE_INFINITY))
          from.notePromise('acknowledgement', to.id);
      }
    }
    return (program, response) => {
      this.#noteMessage(to.id, `${api} response to ${from.id}`, () => decodeResponse(api, apiVersion, response).body);
      const knownEpoch = fetched?.currentLeaderEpoch ?? voted?.replicaEpoch;
      if (program === 'quorate' && !this.ledger.isTakenOver && knownEpoch !== undefined)
        this.ledger.quorateResponds(to.id, knownEpoch, decodeResponse(api as 'Fetch', apiVersion, response).body);
      if (voted === undefined || voted.preVote) return;
      if (decodeResponse('Vote', apiVersion, response).body.topics[0]?.partitions[0]?.voteGranted !== true) return;
      this.note(to.id, `votes for ${from.id} in epoch ${voted.replicaEpoch}`);
      this.ledger.grants(to.speaker, voted);
      if (program === 'standIn') this.counters.add('standIn.vote');
      to.notePromise('vote', from.id);
    };
  }

  #noteMessage(node: number, what: string, body: () => object): void {
    if (this.#tracing?.messages === true) this.note(node, `    ${what}: ${fieldsOf(body()).join(' ')}`);
  }
}

const SHOWN = /epoch|offset|leaderId|replicaId|errorCode|highWatermark|vote(Granted)?$|position|records/i;

/** The fields of a message that differ from their usual values. */
function fieldsOf(value: object): string[] {
  return Object.entries(value).flatMap(([key, field]: [string, unknown]) => {
    if (field instanceof Uint8Array) return field.length === 0 ? [] : `${field.length} bytes`;
    if (typeof field === 'object' && field !== null) {
      const inner = fieldsOf(field);
      return inner.length > 0 && /^(diverging|snapshotId)/.test(key) ? `${key}(${inner.join(' ')})` : inner;
    }
    return SHOWN.test(key) && field !== -1 && !(key === 'errorCode' && field === 0) ? `${key}=${field}` : [];
  });
}
