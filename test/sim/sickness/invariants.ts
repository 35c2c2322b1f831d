/** Checks what the controllers do about sick brokers against the truth. */
import { LASTING_MS } from '../../../src/base/brokers/watch-times.ts';
import { isFailure } from '../../../src/base/error.ts';
import { isDemoted } from '../../../src/metadata/demotions.ts';
import type {
  AlterPartitionCommand,
  Command,
  DescribeBrokersReply,
  EndOrder,
  Reply,
} from '../../../src/schema/commands/commands.ts';
import { Violation } from '../oracles/oracle.ts';
import { isGuarded } from './clients.ts';
import { describePartition, type PartitionView, type View } from './committed.ts';
import type { KafkaBroker } from './kafka-broker.ts';
import { type Fault, FIRST_FAULT_MS, rackOf, SESSION_MS } from './plan.ts';
import { serviceOf } from './service.ts';
import type { SicknessWorld } from './sickness-world.ts';
import { CURE_MS, cureMsOf } from './time-limits.ts';
import { separates } from './truth.ts';

const INVARIANTS = {
  W1: 'no partition that works goes offline or below its minimum because a broker is sick',
  W2: 'at most a third of the brokers are sidelined, or one of at least three racks',
  W3: 'hiccups, and brokers, disks, links and followers that are busy or slow, sideline nobody',
  W4: 'only a broker that has hung for endAfterMs is ended, so a pause of 5 s ends none',
  W5: 'only a fenced broker is ended, and never the last complete replica',
  W6: 'a controller that only reports, or does not look, changes nothing',
  W7: 'with one sick broker, every partition that can work soon works again',
  W8: 'after the mend, every broker returns',
  W9: 'no controller ends',
  W10: 'a lossless topic, or one with producers without idempotence that is not named, keeps its leaders and clients as on Kafka',
  W11: 'the leader epoch increases only with another leader or other replicas, or to drop a follower that is cut off',
  W12: 'the watch leaves no partition with one replica in sync that acknowledges acks=all alone',
  W13: 'clients return only to a broker that knows which leaderships it has lost',
  W14: 'a working broker has its clients back within 3 s of the last reply to its node, or 10 s if that is cut off',
  W15: 'a fenced broker leads only until its session ends',
  W16: 'a single fault tears no transaction, unless it takes the only replica away for a session',
  W17: "no broker loses its session because the controllers' disks or their leader's link are slow, or that leader changes",
  W18: 'what the controllers and nodes have done to a broker ends by itself when the cause is gone',
  W19: 'a node ends no connection that works, unless the broker at its other end is fenced',
  W20: 'at a broken link, the watch changes only partitions that take no write, and no leadership crosses the link',
  W21: 'a broker that loses leaderships while its clients are locked out is fenced',
} as const;

/** What the controllers know of the truth may be this old. */
const STALE_MS = 2_000;
/** A probe may miss a gap between two stalls that is this short. */
const PROBE_MS = 1_000;
/** Clients wait for this long while leaders and followers learn of a change. */
const CHANGE_MS = 500;
const LET_IN_MS = 3_000;
/** A node that is cut off sends its clients away for this long. */
const SENT_AWAY_MS = 10_000;
/** The 30 s for which a broker must stay well, and the time in which the nodes notice that it is. */
const RELEASE_MS = 35_000;
/** For this long after its fault, a broker may still count as sick. */
const AFTERMATH_MS = 10_000;

export class Invariants {
  /** From the last description of the brokers. */
  sidelinedIds: readonly number[] = [];
  readonly #world: SicknessWorld;
  /** When a controller that replied has last got each broker's heartbeat. */
  readonly #heardMs = new Map<number, number>();
  /** When each broker was last heard again after a whole session. Its fencing may be committed only then. */
  readonly #returnedMs = new Map<number, number>();
  /** When each broker was last unfenced. An order may still be on its way then. */
  readonly #unfencedMs = new Map<number, number>();
  readonly #arrivedMs = new WeakMap<Command, number>();
  /** The ISRs that leaders have asked for, as "topic id, partition, partition epoch, members". */
  readonly #requestedIsrs = new Set<string>();
  /** For each partition: when it last gave no service, and when it last gave prompt service. */
  readonly #downMs = new Map<string, number>();
  readonly #promptMs = new Map<string, number>();
  /** When a lock-out last interrupted each partition that worked. */
  readonly #interruptedMs = new Map<string, number>();
  /** When the limit of sidelined brokers was last kept. */
  #fewSidelinedMs = 0;
  /** By node: the last reply to it, or the last moment at which its broker did not work. */
  readonly #mayLockOutMs = new Map<number, number>();
  /** By node: when it has last found itself cut off. */
  readonly #cutOffMs = new Map<number, number>();
  /** By broker: the last moment with a fault anywhere, or at which its process did not serve. */
  readonly #causeMs = new Map<number, number>();

  constructor(world: SicknessWorld) {
    this.#world = world;
  }

  fail(id: keyof typeof INVARIANTS, what: string): void {
    this.#world.violation ??= new Violation(id, INVARIANTS[id], `at ${Math.round(this.#nowMs)} ms: ${what}`);
  }

  noteCommand(command: Command): void {
    this.#arrivedMs.set(command, this.#nowMs);
    if (command.kind === 'AlterPartition') this.#noteIsrs(command);
  }

  noteReply(command: Command, reply: Reply): void {
    if (command.kind === 'BrokerHeartbeat') this.#noteHeard(command.brokerId, this.#arrivedMs.get(command) ?? 0);
    if (reply.kind === 'DescribeBrokers') this.#checkSidelined(reply);
    if (command.kind !== 'ReportNode' || reply.kind !== 'ReportNode') return;
    const { end } = reply;
    this.#mayLockOutMs.set(command.nodeId, this.#nowMs);
    // The controller sends what is committed to its followers later in the same turn.
    if (end !== null) this.#world.timeline.after(0.01, 'check', 0, () => this.#checkOrder(command.nodeId, end));
  }

  /** Call this ten times a second. */
  checkService(): void {
    const { committed, plan } = this.#world;
    const nowMs = this.#nowMs;
    for (const broker of this.#world.brokers.values()) {
      this.#checkLockOut(broker);
      this.#checkRelease(broker);
    }
    for (const partition of committed.view.partitions.values()) {
      const service = serviceOf(this.#world, partition);
      if (service === 'none') this.#downMs.set(partition.name, nowMs);
      if (service === 'prompt') this.#promptMs.set(partition.name, nowMs);
      if (plan.story === 'oneSick') this.#checkFencedLeader(partition);
      const [fault] = plan.faults;
      if (plan.story !== 'oneSick' || fault === undefined) continue;
      if (nowMs < fault.atMs + cureMsOf(this.#world, partition, fault) || nowMs > fault.atMs + fault.durationMs)
        continue;
      this.#world.counters.add('check.W7');
      if (nowMs - (this.#promptMs.get(partition.name) ?? 0) > CHANGE_MS)
        this.fail('W7', `${describePartition(partition)} is not prompt`);
    }
  }

  checkChange(before: View, after: View): void {
    const { trace } = this.#world;
    for (const [id, { fenced, brokerEpoch }] of after.brokers) {
      const old = before.brokers.get(id);
      if (!fenced && old?.fenced === true) this.#unfencedMs.set(id, this.#nowMs);
      if (fenced && old?.fenced === false && this.#world.plan.story === 'slowControllers') this.#checkSlowFencing(id);
      if (fenced && old?.fenced === false && old.brokerEpoch === brokerEpoch && !this.#isGone(id, before))
        this.#noteAction(`broker ${id} was fenced`);
    }
    for (const [name, next] of after.partitions) {
      const old = before.partitions.get(name);
      if (old === undefined || old.partitionEpoch === next.partitionEpoch) continue;
      const change = `${describePartition(old)} became ${describePartition(next)}`;
      trace(change);
      const isSame = old.leader === next.leader && old.replicas.every((id) => next.replicas.includes(id));
      if (isSame && old.leaderEpoch !== next.leaderEpoch && !this.#dropsCutOff(old, next)) this.fail('W11', change);
      this.#world.messages.noteChange(old, next);
      if (this.#hasOtherCause(old, next, before)) continue;
      this.#checkGate(old, next, change);
      const isFenced = after.brokers.get(old.leader)?.fenced === true;
      if (old.leader !== next.leader && !isFenced) this.#checkUnfencedMove(old.leader, change);
      if (this.#isAtBrokenLink(old)) this.#checkCure(old, next, change);
      this.#noteAction(change);
      const worked = this.#hasWorked(old) || this.#nowMs - (this.#interruptedMs.get(name) ?? 0) < STALE_MS;
      if (worked) this.#world.counters.add('check.W1');
      if (worked && (next.leader < 0 || next.isr.length < next.topic.minIsr)) this.fail('W1', change);
    }
  }

  /** `known`: the partition in the coordinator's copy of the metadata. */
  checkDroppedMarker(coordinatorId: number, known: PartitionView): void {
    const { plan, trace } = this.#world;
    const what = `coordinator ${coordinatorId} drops a marker for ${describePartition(known)}`;
    trace(what);
    const mayBeTorn = plan.story === 'chaos' || (plan.story === 'oneSick' && known.replicas.length === 1);
    if (!mayBeTorn) this.fail('W16', what);
  }

  /** Call this just before the lock-out begins. */
  noteLockOut({ id }: KafkaBroker): void {
    const { committed, plan } = this.#world;
    // With several faults, a lock-out may be left over from an earlier one. The comparison checks what that costs.
    const isEarly = plan.story !== 'chaos' && !this.#isGone(id, committed.view);
    for (const partition of committed.view.partitions.values()) {
      if (partition.leader !== id) continue;
      if (this.#hasWorked(partition)) this.#interruptedMs.set(partition.name, this.#nowMs);
      if (isEarly && isGuarded(plan, partition.topic))
        this.fail('W10', `node ${id} locks out the clients of ${describePartition(partition)}`);
    }
    this.#world.trace(`node ${id} locks clients out`);
    this.#world.counters.add('lockOut');
    this.#noteAction(`node ${id} locks clients out`);
  }

  /** The node is about to end its broker's connections to another broker. */
  checkReset(nodeId: number, brokerId: number): void {
    const { committed, counters } = this.#world;
    counters.add('check.W19');
    const wasFenced = this.#nowMs - (this.#unfencedMs.get(brokerId) ?? Number.NEGATIVE_INFINITY) < STALE_MS;
    if (committed.view.brokers.get(brokerId)?.fenced !== true && !wasFenced)
      this.fail('W19', `node ${nodeId} to broker ${brokerId}`);
  }

  noteCutOff(id: number): void {
    this.#cutOffMs.set(id, this.#nowMs);
    this.#world.trace(`node ${id} is cut off`);
    this.#world.counters.add('cutOff');
  }

  wasCutOff(id: number): boolean {
    return this.#cutOffMs.has(id);
  }

  checkLetIn({ id, view }: KafkaBroker): void {
    const { committed, plan, trace, truth, active } = this.#world;
    trace(`node ${id} lets clients in`);
    // With several faults, the node may have lost all controllers.
    if (plan.story === 'chaos') return;
    // A lock-out that the node has begun by itself lasts for a fixed time.
    if (this.wasCutOff(id) && !truth.areLinked(id, active?.id ?? id)) return;
    for (const partition of committed.view.partitions.values())
      if (view.partitions.get(partition.name)?.leader === id && partition.leader >= 0 && partition.leader !== id)
        this.fail('W13', `broker ${id} still leads ${describePartition(partition)}`);
  }

  /** If the leader has left a congested node, that node's broker really is cut off. */
  #checkSlowFencing(id: number): void {
    if (id !== this.#world.truth.congestedNode) this.fail('W17', `broker ${id} was fenced`);
  }

  #hasWorked(partition: PartitionView): boolean {
    const downMs = this.#downMs.get(partition.name) ?? 0;
    return this.#nowMs - downMs > STALE_MS && serviceOf(this.#world, partition) !== 'none';
  }

  #checkLockOut({ id, isLockedOut, canAppend }: KafkaBroker): void {
    const { truth, plan } = this.#world;
    // A slow link delays the last reply.
    const isSlow = isLockedOut && plan.nodes.some((other) => truth.isLinkSlow(id, other));
    const cutOffForMs = this.#nowMs - (this.#cutOffMs.get(id) ?? Number.NEGATIVE_INFINITY);
    const isSendingAway = cutOffForMs < SENT_AWAY_MS + CHANGE_MS - LET_IN_MS;
    if (!isLockedOut || !canAppend || isSlow || isSendingAway) this.#mayLockOutMs.set(id, this.#nowMs);
    else if (this.#nowMs - (this.#mayLockOutMs.get(id) ?? 0) > LET_IN_MS) this.fail('W14', `broker ${id}`);
  }

  /** The leaderships may return later, which W8 checks. */
  #checkRelease({ id, responds, isStopping, isLockedOut }: KafkaBroker): void {
    const { truth, committed, counters } = this.#world;
    if (!responds || isStopping || truth.recent(0).length > 0) this.#causeMs.set(id, this.#nowMs);
    const wellMs = this.#nowMs - (this.#causeMs.get(id) ?? 0);
    if (wellMs <= RELEASE_MS) return;
    if (this.sidelinedIds.includes(id)) counters.add('check.W18');
    if (isLockedOut || committed.view.brokers.get(id)?.fenced === true)
      this.fail('W18', `broker ${id} is ${isLockedOut ? 'locked out' : 'fenced'} after ${Math.round(wellMs)} ms`);
  }

  /** A fail-over begins the session again. */
  #checkFencedLeader(partition: PartitionView): void {
    if (this.#world.committed.view.brokers.get(partition.leader)?.fenced !== true) return;
    this.#world.counters.add('check.W15');
    const silentMs = this.#nowMs - (this.#heardMs.get(partition.leader) ?? 0);
    if (silentMs > SESSION_MS + CURE_MS + STALE_MS) this.fail('W15', describePartition(partition));
  }

  /** Call this for a change that Kafka's controller would not have made. */
  #checkGate(old: PartitionView, next: PartitionView, change: string): void {
    const { plan, counters } = this.#world;
    const movesLeader = old.leader !== next.leader;
    if (movesLeader) counters.add('check.W10');
    if (movesLeader && isGuarded(plan, old.topic)) this.fail('W10', change);
    if (old.topic.minIsr > 1 || next.isr.length >= old.isr.length) return;
    counters.add('check.W12');
    if (next.isr.length === 1) this.fail('W12', change);
  }

  #checkUnfencedMove(id: number, change: string): void {
    const { plan, brokers, counters } = this.#world;
    // With several faults, the lock-out may be left over from an earlier one.
    if (plan.story !== 'oneSick' || this.wasCutOff(id)) return;
    counters.add('check.W21');
    if (brokers.get(id)?.isLockedOut === true) this.fail('W21', change);
  }

  /** Whether links are the only fault, and all replicas in sync reach the active controller. */
  #isAtBrokenLink({ isr }: PartitionView): boolean {
    const { truth, active } = this.#world;
    const faults = truth.recent(AFTERMATH_MS);
    const isBetweenBrokers = (fault: Fault): boolean =>
      (fault.kind === 'cutLink' || fault.kind === 'cutSides') &&
      isr.every((id) => !separates(fault, id, active?.id ?? 0));
    return faults.length > 0 && faults.every(isBetweenBrokers) && new Set(faults.map(({ atMs }) => atMs)).size === 1;
  }

  #checkCure(old: PartitionView, next: PartitionView, change: string): void {
    const { truth, counters } = this.#world;
    counters.add('check.W20');
    if (this.#hasWorked(old) && truth.recent(0).length > 0) this.fail('W20', `${change}, although it has worked`);
    if (!truth.areLinked(old.leader, next.leader)) this.fail('W20', change);
  }

  /** With several faults, a blocked port or a lost machine can look like a cut link. */
  #dropsCutOff(old: PartitionView, next: PartitionView): boolean {
    const { plan, committed } = this.#world;
    const isCutOff = (id: number): boolean =>
      plan.story === 'chaos' ||
      plan.faults.some(
        ({ kind, node, peer }) => kind === 'cutLink' && [id, old.leader].every((end) => end === node || end === peer),
      );
    const dropped = old.isr.filter((id) => !next.isr.includes(id));
    // A leader waits for no fenced follower, so that needs no new epoch.
    return (
      dropped.length > 0 && dropped.every((id) => isCutOff(id) && committed.view.brokers.get(id)?.fenced === false)
    );
  }

  #noteHeard(id: number, arrivedMs: number): void {
    if (this.hasSessionEnded(id)) this.#returnedMs.set(id, this.#nowMs);
    this.#heardMs.set(id, arrivedMs);
  }

  #noteIsrs({ topics }: AlterPartitionCommand): void {
    for (const { topicId, partitions } of topics)
      for (const { partition, partitionEpoch, newIsr } of partitions)
        this.#requestedIsrs.add(
          `${topicId} ${partition} ${partitionEpoch} ${newIsr.map((one) => one.brokerId).sort()}`,
        );
  }

  /** Whether the controller would have made this change without its watch for sick brokers. */
  #hasOtherCause(old: PartitionView, next: PartitionView, before: View): boolean {
    // The election of the longest log may replace a whole ISR.
    if (old.leader < 0 && next.leader >= 0) return true;
    const isRequested = this.#requestedIsrs.has(
      `${old.topicId} ${old.partition} ${old.partitionEpoch} ${next.isr.toSorted()}`,
    );
    const left = old.isr.filter((id) => !next.isr.includes(id) && next.replicas.includes(id));
    if (!isRequested && !left.every((id) => this.#isGone(id, before))) return false;
    if (old.leader === next.leader || old.leader < 0 || this.#isGone(old.leader, before)) return true;
    // A demotion, a promotion, a move, or the return of the preferred leader.
    if (isDemoted(this.#world.committed.state, old.leader)) return true;
    const { faults } = this.#world.plan;
    return next.leader === next.replicas[0] || faults.some(({ kind }) => kind === 'demotion' || kind === 'moveJob');
  }

  /** Whether the registered process is stopping, has ended or has just looked so, or its session has ended. */
  #isGone(id: number, view: View): boolean {
    const broker = this.#world.brokers.get(id);
    if (broker?.isStopping === true || broker?.epoch !== view.brokers.get(id)?.brokerEpoch) return true;
    if (this.#nowMs - (broker?.lookedCrashedMs ?? 0) < SESSION_MS) return true;
    return this.hasSessionEnded(id) || this.#nowMs - (this.#returnedMs.get(id) ?? -CHANGE_MS) < CHANGE_MS;
  }

  hasSessionEnded(id: number): boolean {
    return this.#nowMs - (this.#heardMs.get(id) ?? 0) >= SESSION_MS - 1;
  }

  #noteAction(what: string): void {
    const { plan, counters } = this.#world;
    if (this.#nowMs < FIRST_FAULT_MS) return;
    counters.add('action');
    if (plan.mode !== 'on') this.fail('W6', what);
    const isOnlyBusy = plan.story === 'load' && plan.faults[0]?.kind !== 'longCollections';
    const isOnlySlow =
      plan.story === 'oneSick' && plan.faults.some(({ kind }) => kind === 'slowDisk' || kind === 'slowLink');
    if (plan.story === 'hiccups' || plan.story === 'overload' || isOnlyBusy || isOnlySlow) this.fail('W3', what);
  }

  #checkSidelined({ brokers }: DescribeBrokersReply): void {
    const { plan, counters, committed } = this.#world;
    const ids = brokers.flatMap((broker) =>
      isFailure(broker) || (broker.sickness?.stage ?? 'REPORTED') === 'REPORTED' ? [] : broker.brokerId,
    );
    this.sidelinedIds = ids;
    if (ids.length > 0) this.#noteAction(`broker ${ids} is sidelined`);
    // Those that are gone would not serve anyway.
    const kept = ids.filter((id) => !this.#isGone(id, committed.view));
    if (kept.length > 1) counters.add('sidelined.several');
    const racksOf = (brokerIds: readonly number[]): number => new Set(brokerIds.map((id) => rackOf(plan, id))).size;
    const isOneRack = racksOf(kept) === 1 && racksOf(plan.nodes) >= 3;
    if (kept.length <= plan.nodes.length / 3 || isOneRack) this.#fewSidelinedMs = this.#nowMs;
    else if (this.#nowMs - this.#fewSidelinedMs > STALE_MS) this.fail('W2', `brokers ${kept} of ${plan.nodes.length}`);
  }

  #checkOrder(id: number, { brokerEpoch, reason }: EndOrder): void {
    const { committed, truth, plan, counters, trace } = this.#world;
    const what = `broker ${id} is to be ended (${reason})`;
    trace(what);
    counters.add('order');
    this.#noteAction(what);
    const hungMs = truth.hungForMs(id, PROBE_MS, STALE_MS);
    const isRunning = this.#world.brokers.get(id)?.epoch === brokerEpoch;
    if (isRunning && hungMs < (plan.endAfterMs || LASTING_MS) - PROBE_MS)
      this.fail('W4', `${what} after ${Math.round(hungMs)} ms`);
    const broker = committed.view.brokers.get(id);
    // The next process has registered while the reply waited, so the order can end nothing.
    if (!isRunning && broker !== undefined && broker.brokerEpoch > brokerEpoch) return;
    if (broker?.brokerEpoch !== brokerEpoch || !broker.fenced) this.fail('W5', `${what}, but is not fenced`);
    for (const partition of committed.view.partitions.values()) {
      const complete = [...partition.isr, ...partition.elr];
      if (complete.length === 1 && complete[0] === id) this.fail('W5', `${what}: ${describePartition(partition)}`);
    }
  }

  get #nowMs(): number {
    return this.#world.timeline.nowMs;
  }
}
