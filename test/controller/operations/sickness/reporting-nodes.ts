/** An active controller with Kafka brokers, whose nodes report the faults that a test gives them. */
import { expect } from 'vitest';
import type { SicknessNotice } from '../../../../src/controller/operations/sickness/sickness-notices.ts';
import type { ControllerOptions } from '../../../../src/controller/options.ts';
import type { PartitionView } from '../../../../src/metadata/image-readers.ts';
import type {
  BrokerDescription,
  Delay,
  DescribeBrokersReply,
  DiskOperation,
  EndOrder,
  ReportNodeCommand,
  ReportNodeReply,
  Sickness,
} from '../../../../src/schema/commands/commands.ts';
import {
  brokerEpochOf,
  changeSettings,
  createTopics,
  heartbeat,
  kafkaFeatures,
  named,
  startBroker,
  topic,
} from '../../requests.ts';
import { activeWorld, type World } from '../../world.ts';
import { catchUp, partitionsNamed } from '../moves/move-world.ts';

const STEP_MS = 100;
export const SICK_BROKERS: ControllerOptions['sickBrokers'] = {
  enabled: true,
  reportOnly: false,
  stallMs: 1200,
  endAfterMs: 0,
};

/** What is wrong with a node. `cut` names the other end of the link. */
export type Fault =
  | {
      readonly kind: 'port' | 'frozen' | 'lost' | 'slow-link' | 'busy' | 'long-queue' | 'client-port';
      readonly node: number;
    }
  | {
      readonly kind: 'hung-disk' | 'slow-disk' | 'busy-disk';
      readonly node: number;
      readonly operation?: DiskOperation;
    }
  | { readonly kind: 'cut'; readonly node: number; readonly other: number };

interface NodesOptions extends Partial<ControllerOptions> {
  /** One letter for each broker. Left out: they have no racks. */
  readonly racks?: string;
}

export class ReportingNodes {
  world: World;
  readonly ids: readonly number[];
  /** Nodes that send no reports. */
  readonly mute = new Set<number>();
  /** Brokers that send heartbeats, but do not fetch. */
  readonly notFetching = new Set<number>();
  /** Brokers that fetch, but apply nothing. */
  readonly lagging = new Set<number>();
  /** Brokers that send nothing. */
  readonly silent = new Set<number>();
  /** Brokers that load their logs. */
  readonly starting = new Set<number>();
  /** Topics that have a producer without idempotence. */
  readonly plain = new Set<string>();
  /** Nodes that try to lock clients out, but cannot, as with an agent in a frozen JVM. */
  readonly leaky = new Set<number>();
  /** Nodes whose reads of logs fail. */
  readonly unreadable = new Set<number>();
  /** Nodes whose reads of logs do not end. */
  readonly late = new Set<number>();
  /** Nodes that run the last release. */
  readonly earlier = new Set<number>();
  /** The nodes that have locked clients out, once for each time. */
  readonly lockOuts: number[] = [];
  isOverloaded = false;
  /** The last reply to each node. */
  readonly replies = new Map<number, ReportNodeReply>();
  readonly endOrders: (EndOrder & { readonly node: number; readonly atMs: number })[] = [];
  readonly notices: SicknessNotice[] = [];
  readonly #topics: readonly string[];
  /** When each fault began. */
  readonly #faults = new Map<Fault, number>();

  /** `replicas`: of the topics t0, t1, …, which have one partition each. The minimum is 2. */
  constructor(replicas: readonly (readonly number[])[], { racks, ...options }: NodesOptions = {}, size = 3) {
    this.world = activeWorld({ minInsyncReplicas: 2, sickBrokers: SICK_BROKERS, ...options });
    this.ids = Array.from({ length: size }, (_, i) => i + 1);
    for (const id of this.ids)
      startBroker(this.world, id, {
        brokerKind: 'kafka',
        logDirs: [named(`directory of ${id}`)],
        features: kafkaFeatures(),
        rack: racks?.[id - 1] ?? null,
      });
    this.#topics = replicas.map((each, i) => {
      createTopics(this.world, [topic(`t${i}`, { assignments: [{ partition: 0, replicas: each }] })]);
      return `t${i}`;
    });
    this.pass(2_000);
  }

  get partitions(): readonly PartitionView[] {
    return this.#topics.map((name) => partitionsNamed(this.world, name)[0] ?? expect.unreachable(`${name} is missing`));
  }

  /** For example "2: 2,3": the leader and the ISR of each partition. */
  get layout(): readonly string[] {
    return this.partitions.map(({ leader, isr }) => `${leader}: ${isr.toSorted().join()}`);
  }

  get fenced(): readonly number[] {
    return this.ids.filter((id) => this.world.state.brokers.get(id)?.fenced);
  }

  /** For example "1 DISK_HUNG SIDELINED". */
  get sick(): readonly string[] {
    return this.ids.flatMap((id) => {
      const sickness = this.sicknessOf(id);
      return sickness === undefined ? [] : [`${id} ${sickness.symptom} ${sickness.stage}`];
    });
  }

  sicknessOf(brokerId: number): Sickness | undefined {
    const { brokers } = this.world.run({ kind: 'DescribeBrokers', brokerIds: [brokerId] })
      .reply as DescribeBrokersReply;
    return (brokers[0] as BrokerDescription).sickness;
  }

  setConfig(name: string, value: string): void {
    expect(changeSettings(this.world, { resourceType: 'BROKER', resourceName: '' }, { [name]: value })).toBeNull();
  }

  inject(...faults: readonly Fault[]): void {
    for (const fault of faults) this.#faults.set(fault, this.world.nowMs);
  }

  /** Without arguments, mends all faults. */
  mend(...faults: readonly Fault[]): void {
    for (const fault of faults.length > 0 ? faults : [...this.#faults.keys()]) this.#faults.delete(fault);
  }

  /** Each leader asks to add all unfenced replicas to its ISR. */
  catchUp(): void {
    for (const [i, view] of this.partitions.entries()) catchUp(this.world, `t${i}`, view);
  }

  pass(ms: number, afterStep: () => void = () => {}): void {
    for (const endMs = this.world.nowMs + ms; this.world.nowMs < endMs;) {
      this.world.nowMs += STEP_MS;
      for (const id of this.ids) this.#act(id);
      while (this.world.controller.nextDeadlineMs() <= this.world.nowMs) this.world.tick();
      this.notices.push(...this.world.take('logSickness').map(({ notice }) => notice));
      afterStep();
    }
  }

  reportOf(nodeId: number): ReportNodeCommand {
    const own = (fault: Fault): boolean => fault.node === nodeId;
    const disks = (['APPEND', 'FLUSH'] as const).map((operation) => {
      const ofKind = (kind: Fault['kind']): number =>
        this.#ageOf((f) => f.kind === kind && own(f) && ('operation' in f ? f.operation : operation) === operation);
      const waitingMs = Math.max(ofKind('hung-disk'), ofKind('busy-disk'));
      return { path: '/data', operation, waitingMs, slowForMs: ofKind('slow-disk'), isBusy: ofKind('busy-disk') > 0 };
    });
    const brokers = this.ids.map((brokerId) => ({
      ...{ brokerId, brokerEpoch: brokerEpochOf(this.world, brokerId), address: `broker${brokerId}:9092` },
      ...{ hasResponded: !this.starting.has(brokerId), ...this.#delay(nodeId, brokerId) },
    }));
    const clientPorts = brokers.map((each) => {
      const waitingMs = this.#ageOf(
        ({ kind, node }) => kind === 'client-port' && node === each.brokerId && node !== nodeId,
      );
      return { ...each, address: `broker${each.brokerId}:443`, waitingMs, slowForMs: 0, isUnreachable: waitingMs > 0 };
    });
    return {
      kind: 'ReportNode',
      nodeId,
      hasBroker: true,
      isOverloaded: this.isOverloaded,
      disks,
      brokers,
      clientPorts,
      ...this.#resultsOf(nodeId),
    };
  }

  isLockedOut(nodeId: number): boolean {
    return this.replies.get(nodeId)?.lockOutEpoch !== undefined && !this.leaky.has(nodeId);
  }

  /** A node has carried out the orders of a reply by its next report. */
  #resultsOf(nodeId: number): Partial<ReportNodeCommand> {
    const order = this.late.has(nodeId) ? undefined : this.replies.get(nodeId)?.readLogs;
    const isComplete = !this.unreadable.has(nodeId);
    const plainTopics = [...this.plain].filter((name) => isComplete && (order?.topics?.includes(name) ?? true));
    const lockOutId = this.isLockedOut(nodeId) ? this.lockOuts.lastIndexOf(nodeId) : undefined;
    if (this.earlier.has(nodeId)) return { lockOutId };
    return { canLockOut: true, lockOutId, logsRead: order && { orderId: order.orderId, plainTopics, isComplete } };
  }

  #act(id: number): void {
    const { world } = this;
    const has = (kind: Fault['kind']): boolean =>
      [...this.#faults.keys()].some((f) => f.kind === kind && f.node === id);
    if (has('lost')) return;
    if (!has('frozen') && !this.silent.has(id) && world.nowMs % 500 === 0) {
      world.run(
        heartbeat(world, id, {
          wantFence: this.starting.has(id),
          ...(this.lagging.has(id) && { metadataEndOffset: 0 }),
        }),
      );
      if (!this.notFetching.has(id)) world.controller.noteFetch(id, world.nowMs);
    }
    // The nodes do not report at the same moments.
    const isHurried = (this.replies.get(id)?.intervalMs ?? STEP_MS) < STEP_MS;
    if (this.mute.has(id) || (!isHurried && (world.nowMs / STEP_MS + id) % 2 === 0)) return;
    const [report, wasLockedOut] = [this.reportOf(id), this.isLockedOut(id)];
    const reply = world.run(report).reply as ReportNodeReply;
    const { end } = reply;
    this.replies.set(id, reply);
    if (this.isLockedOut(id) && !wasLockedOut) this.lockOuts.push(id);
    if (end !== null) this.endOrders.push({ ...end, node: id, atMs: world.nowMs });
  }

  #delay(from: number, to: number): Delay & { readonly isUnreachable: boolean } {
    const isLink = (a: number, b: number): boolean => (a === from && b === to) || (a === to && b === from);
    const unreachableMs = this.#ageOf((fault) => {
      if (fault.kind === 'cut') return isLink(fault.node, fault.other);
      return fault.node === to && from !== to && ['port', 'lost'].includes(fault.kind);
    });
    const queuedMs = this.#ageOf(({ kind, node }) => node === to && ['frozen', 'long-queue'].includes(kind));
    const slowForMs = this.#ageOf(
      ({ kind, node }) =>
        (kind === 'busy' && node === to) || (kind === 'slow-link' && from !== to && (node === from || node === to)),
    );
    return { waitingMs: Math.max(unreachableMs, queuedMs), slowForMs, isUnreachable: unreachableMs > 0 };
  }

  #ageOf(matches: (fault: Fault) => boolean): number {
    return Math.max(0, ...[...this.#faults].map(([fault, atMs]) => (matches(fault) ? this.world.nowMs - atMs : 0)));
  }
}

/** Each of three brokers leads one partition. */
export const SPREAD: readonly (readonly number[])[] = [
  [1, 2, 3],
  [2, 3, 1],
  [3, 1, 2],
];
export const ALL_IN_SYNC: readonly string[] = ['1: 1,2,3', '2: 1,2,3', '3: 1,2,3'];
export const WITHOUT_1: readonly string[] = ['2: 2,3', '2: 2,3', '3: 2,3'];
