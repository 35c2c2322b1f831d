/** A single-voter controller on an in-memory disk, with a manual clock. */

import { type NodeId, offset } from '../../../src/base/ids.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { ONE_UUID, randomUuid } from '../../../src/base/uuid.ts';
import { Driver } from '../../../src/engine/driver/driver.ts';
import type { DriverOptions } from '../../../src/engine/driver/options.ts';
import type { Endpoint } from '../../../src/raft/membership/voters.ts';
import type { Command, CreateTopicsCommand, Replies } from '../../../src/schema/commands/commands.ts';
import type { CommandResult, RoleChange } from '../../../src/schema/descriptions.ts';
import { heartbeatCommand } from '../../fixtures/records.ts';
import { format } from '../../fixtures/stored.ts';
import { MemoryDisk } from '../storage/memory-disk.ts';

const NODE_ID: NodeId = 1;
const CLUSTER_ID = 'single-node-cluster';
export const ENDPOINTS: readonly Endpoint[] = [{ name: 'QUORATE', host: 'localhost', port: 1 }];
const MIB = 1024 * 1024;

export const OPTIONS: DriverOptions = {
  nodeId: NODE_ID,
  incarnationId: ONE_UUID,
  endpoints: ENDPOINTS,
  bootstrapVoters: [{ id: NODE_ID, endpoints: ENDPOINTS }],
  autoJoin: false,
  timers: {
    fetchTimeoutMs: 400,
    fetchMaxWaitMs: 100,
    electionTimeoutMs: 150,
    electionJitterMs: 150,
    flushBoundMs: 300,
    brokerSessionTimeoutMs: 9000,
    brokerHeartbeatIntervalMs: 2000,
    noOpIntervalMs: 0,
    leaderImbalanceCheckIntervalMs: 0,
    commandTimeoutMs: 30_000,
  },
  limits: {
    maxBatchBytes: 8 * MIB,
    maxFetchBytes: 8 * MIB,
    maxUncommittedBytes: 64 * MIB,
    maxWaitingCommands: 100,
    maxFollowStreams: 10,
  },
  log: {
    segmentBytes: 64 * MIB,
    preallocateBytes: 64 * 1024,
    tailCacheBytes: 32 * MIB,
    snapshotIntervalBytes: 20 * MIB,
    snapshotIntervalRecords: 1_000_000,
    snapshotIntervalMs: 3_600_000,
    retentionBytes: 100 * MIB,
  },
  defaults: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1 },
};

export class SingleNode {
  /** The defaults for topics that every Kafka broker has in its file. */
  readonly brokerFile: Map<string, string> = new Map();
  disk = new MemoryDisk();
  readonly random = new SeededRandom(1, 'single-node');
  readonly events: string[] = [];
  readonly roleChanges: RoleChange[] = [];
  fatal: Error | null = null;
  readonly timedOut: string[] = [];
  stopped = false;
  nowMs = 0;
  driver: Driver;
  #deferred: (() => void)[] = [];
  #wake: { readonly atMs: number; readonly callback: () => void } | null = null;
  readonly #options: DriverOptions;

  constructor(
    limits: Partial<DriverOptions['limits']> = {},
    timers: Partial<DriverOptions['timers']> = {},
    log: Partial<DriverOptions['log']> = {},
    defaults: Partial<DriverOptions['defaults']> = {},
  ) {
    this.#options = {
      ...OPTIONS,
      limits: { ...OPTIONS.limits, ...limits },
      timers: { ...OPTIONS.timers, ...timers },
      log: { ...OPTIONS.log, ...log },
      defaults: { ...OPTIONS.defaults, ...defaults },
    };
    format(this.disk, { clusterId: CLUSTER_ID, nodeId: NODE_ID, directoryId: randomUuid(this.random) }, [
      { id: NODE_ID, directoryId: null, endpoints: ENDPOINTS },
    ]);
    this.driver = this.#start();
    this.settle();
  }

  /** Kills the process, loses what was not flushed, and starts again. */
  crash(): void {
    this.disk = this.disk.crash(this.random);
    this.#deferred = [];
    this.#wake = null;
    this.driver = this.#start();
    this.settle();
  }

  /** Runs everything that can happen without time passing. */
  settle(): void {
    for (let rounds = 0; rounds < 100_000; rounds++) {
      const due = this.#wake;
      if (due !== null && due.atMs <= this.nowMs) {
        this.#wake = null;
        due.callback();
      }
      const deferred = this.#deferred.shift();
      if (deferred !== undefined) deferred();
      else if (!this.disk.pumpOne()) return;
    }
    throw new Error('the node never comes to rest');
  }

  /** Runs deferred work but no disk operation, so appended records do not become durable. */
  settleWithoutDisk(): void {
    for (let next = this.#deferred.shift(); next !== undefined; next = this.#deferred.shift()) next();
  }

  /** The disk is stalled meanwhile. */
  advanceWithoutDisk(ms: number): void {
    this.nowMs += ms;
    this.settleWithoutDisk();
    const due = this.#wake;
    if (due === null || due.atMs > this.nowMs) return;
    this.#wake = null;
    due.callback();
    this.settleWithoutDisk();
  }

  advance(ms: number): void {
    this.nowMs += ms;
    this.settle();
  }

  /** When the node has asked to be woken; null: not at all. */
  get wakeAtMs(): number | null {
    return this.#wake?.atMs ?? null;
  }

  submit(command: Command): CommandResult[] {
    const results: CommandResult[] = [];
    this.driver.submit(command, (result) => results.push(result));
    return results;
  }

  run<C extends Command>(command: C): Replies[C['kind']] {
    const results = this.submit(command);
    this.settle();
    const result = results[0];
    if (result?.kind !== 'reply') throw new Error(`${command.kind}: ${JSON.stringify(result)}`);
    return result.reply as Replies[C['kind']];
  }

  /** Registers and unfences a broker. */
  addBroker(brokerId: number): void {
    this.run(this.registerBroker(brokerId));
  }

  /** Registers a broker, and returns the heartbeat that unfences it. */
  registerBroker(brokerId: number, brokerKind: 'native' | 'kafka' = 'native'): Command {
    const { brokerEpoch } = this.run({
      kind: 'RegisterBroker',
      brokerKind,
      clusterId: CLUSTER_ID,
      brokerId,
      incarnationId: randomUuid(this.random),
      listeners: [{ name: 'PLAINTEXT', host: 'localhost', port: brokerId, securityProtocol: 'PLAINTEXT' }],
      features: [
        { name: 'metadata.version', minVersion: 1, maxVersion: 25 },
        { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
        ...(brokerKind === 'kafka' ? [] : [{ name: 'quorate.native', minVersion: 1, maxVersion: 1 }]),
      ],
      rack: null,
      logDirs: [randomUuid(this.random)],
      previousBrokerEpoch: null,
    });
    return heartbeatCommand({ brokerId, brokerEpoch, metadataEndOffset: offset(brokerEpoch + 100) });
  }

  #start(): Driver {
    return Driver.start(
      {
        disk: this.disk,
        fileDefaults: { get: () => this.brokerFile },
        transport: { request: () => {}, respond: () => {} },
        scheduler: {
          wakeAt: (atMs, callback) => {
            this.#wake = { atMs, callback };
          },
          defer: (callback) => {
            this.#deferred.push(callback);
          },
        },
        clock: { monotonicMs: () => this.nowMs, wallMs: () => this.nowMs },
        random: this.random,
        observer: {
          log: (_level, event) => this.events.push(event),
          roleChanged: (change) => this.roleChanges.push(change),
          timedOut: (lane) => this.timedOut.push(lane),
          fatal: (error) => {
            this.fatal = error;
          },
          shutdownComplete: () => {
            this.stopped = true;
          },
        },
      },
      this.#options,
    );
  }
}

/** With a broker, 101, on which topics can be placed. */
export function nodeWithBroker(...settings: ConstructorParameters<typeof SingleNode>): SingleNode {
  const node = new SingleNode(...settings);
  node.addBroker(101);
  return node;
}

export function create(name: string, partitions = 1): CreateTopicsCommand {
  const topic = { name, partitions, replicationFactor: 1, assignments: null, configs: [] };
  return { kind: 'CreateTopics', topics: [topic], validateOnly: false };
}

/** How a command ended. */
export function codeOf(result: CommandResult | undefined): string {
  return result?.kind === 'failed' ? result.failure.code : (result?.kind ?? 'nothing yet');
}
