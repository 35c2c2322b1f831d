/** A cluster of combined nodes for commands that repair it: the real controller logic, and a mock quorum. */
import { QuorateError } from '../../../src/base/error.ts';
import type { ControllerOptions } from '../../../src/controller/options.ts';
import type { VoterChange } from '../../../src/raft/membership/voter-changes.ts';
import type { Command, PartitionDescription, Replies } from '../../../src/schema/commands/commands.ts';
import { heartbeat, newIsr, startBroker } from '../../controller/requests.ts';
import { activeWorld } from '../../controller/world.ts';
import { QUORUM } from '../fake-admin.ts';
import { type Outcome, type RunEnvironment, run } from '../run-in-process.ts';
import { createTopic, WorldAdmin } from '../world-admin.ts';

const NOW_MS = 1_700_000_000_000;
const FEATURES = [
  { name: 'metadata.version', minVersion: 1, maxVersion: 30 },
  { name: 'quorate.native', minVersion: 1, maxVersion: 1 },
  { name: 'quorate.version', minVersion: 0, maxVersion: 3 },
  { name: 'eligible.leader.replicas.version', minVersion: 0, maxVersion: 1 },
  { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
];

export class RepairCluster extends WorldAdmin {
  /** The command's process ends before the change with this number, counted from 0; null: it does not. */
  killAt: number | null = null;
  readonly #running = new Set<number>();
  readonly #removedVoterIds: number[] = [];
  #voterIds: readonly number[];

  /** Nodes 1, 2, …, of which the first `voters` vote. Node 2 leads. */
  constructor(nodes: number, voters: number, options: Partial<ControllerOptions> = {}) {
    super(activeWorld(options));
    this.#voterIds = Array.from({ length: voters }, (_, index) => index + 1);
    for (let id = 1; id <= nodes; id++) this.start(id);
  }

  get voterIds(): readonly number[] {
    return this.#voterIds;
  }

  get brokerIds(): readonly number[] {
    return this.world.state.brokers.all().map(({ brokerId }) => brokerId);
  }

  start(id: number, rack: string | null = null): void {
    startBroker(this.world, id, { features: FEATURES, rack });
    this.#running.add(id);
    this.#describe();
  }

  /** Returns when the broker is fenced. */
  kill(id: number): void {
    this.#running.delete(id);
    this.#describe();
    this.pass(10);
  }

  create(name: string, ...replicas: readonly (readonly number[])[]): void {
    createTopic(this.world, name, replicas);
  }

  partitions(name: string): readonly PartitionDescription[] {
    const { topics } = this.world.run({ kind: 'DescribeTopics', topics: [{ name }] })
      .reply as Replies['DescribeTopics'];
    return topics.flatMap((topic) => ('partitions' in topic ? topic.partitions : []));
  }

  replicas(name: string): readonly (readonly number[])[] {
    return this.partitions(name).map(({ replicas }) => replicas.toSorted());
  }

  /** Followers catch up. Like Kafka's brokers, a leader reports its ISR only if that changes. */
  pass(seconds: number): void {
    const { world } = this;
    for (let step = 0; step < 4 * seconds; step++) {
      world.nowMs += 250;
      for (const id of this.brokerIds) if (this.#running.has(id)) world.run(heartbeat(world, id));
      for (const { name } of world.state.topics.all()) {
        for (const { partition, leader, replicas, isr } of this.partitions(name)) {
          const members = replicas.filter((id) => world.state.brokers.isActive(id));
          if (leader < 0 || members.length === isr.length) continue;
          const all = members.map((brokerId) => ({ brokerId, brokerEpoch: -1 }));
          world.run(newIsr(world, leader, name, partition, { isr: all }));
        }
      }
      while (world.tick() !== null);
    }
  }

  run(line: string, environment: RunEnvironment = {}): Promise<Outcome> {
    const startMs = this.world.nowMs;
    const asked = this.asked.length;
    const onPause = (): void => {
      // The first pause only delays the notice of a slow cluster.
      if (this.asked.length === asked) return;
      if (this.world.nowMs - startMs > 60_000) throw new Error('the command does not end');
      if (environment.onPause === undefined) this.pass(1);
      else environment.onPause();
    };
    const args = [...line.split(' '), '--bootstrap-server', '127.0.0.1:19092'];
    const monotonicMs = (): number => this.world.nowMs;
    return run(args, { openAdmin: async () => this, monotonicMs, isSlow: true, ...environment, onPause });
  }

  override execute<C extends Command>(command: C): Promise<Replies[C['kind']]> {
    const isChange = !/^(Describe|List)/.test(command.kind) && !('validateOnly' in command && command.validateOnly);
    if (isChange) this.#countChange();
    return super.execute(command);
  }

  override async changeVoters(change: VoterChange, { dryRun }: { readonly dryRun: boolean }): Promise<void> {
    if (change.kind === 'add') throw new Error('the mock adds no voters');
    const left = this.#voterIds.filter((id) => id !== change.id);
    if (2 * left.filter((id) => this.#running.has(id)).length <= left.length)
      throw new QuorateError('UNSAFE_VOTER_CHANGE', 'too few voters are reachable');
    if (dryRun) return;
    this.#countChange();
    this.#voterIds = left;
    this.#removedVoterIds.push(change.id);
    this.#describe();
  }

  #countChange(): void {
    if (this.killAt === null || this.killAt-- > 0) return;
    this.killAt = null;
    throw new QuorateError('UNREACHABLE', 'the command was killed');
  }

  #describe(): void {
    const voters = this.#voterIds.map((id) => {
      const atMs = this.#running.has(id) ? NOW_MS : NOW_MS - 60_000;
      const endpoints = [{ name: 'QUORATE', host: '127.0.0.1', port: 19_090 + id }];
      const logEndOffset = QUORUM.highWatermark;
      return {
        id,
        directoryId: null,
        endpoints,
        logEndOffset,
        lastFetchTimestampMs: atMs,
        lastCaughtUpTimestampMs: atMs,
      };
    });
    this.quorum = { ...QUORUM, voters, observers: [], removedVoterIds: this.#removedVoterIds };
    this.nodes = new Map([...this.#running].map((id) => [`127.0.0.1:${19_090 + id}`, { id, leader: 2, changes: [] }]));
  }
}
