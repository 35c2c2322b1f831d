/**
 * The second phase of a run. Faults have stopped, a majority is healed, and the other nodes stay as they are. Now
 * progress is required: L1 a leader, L2 an answer to every request, L3 equal high watermarks and images everywhere, L5
 * no node that waits forever, L6 living brokers unfenced, dead ones fenced, leaders and full ISRs wherever possible.
 * Then comes one more trial, with the same checks. Then L9: preferred leaders after a request. At last, if there are
 * observers, the same checks once more without the leader.
 */

import { isDemoted } from '../../src/metadata/demotions.ts';
import { hasExpired } from '../../src/metadata/entity-tables.ts';
import { formatImageHash, imageHash } from '../../src/metadata/image-hash.ts';
import type { MetadataState } from '../../src/metadata/metadata-state.ts';
import { HealingTrial, type TrialHost } from './healing-trial.ts';
import { needlessDemotedLeader } from './oracles/demotion-invariants.ts';
import { allPartitions, CLOCK_MARGIN, Violation } from './oracles/oracle.ts';
import { brokerIds, CLIENT_ID } from './scenario.ts';
import { unfinishedJob, unhealedPartition } from './unfinished-moves.ts';
import type { SimNode } from './world/node.ts';
import type { World } from './world/world.ts';

/** Generous, because every part of a slow node may be slow. After this time, the cluster is stuck. */
const LIVENESS_MS = 60_000;
/** How long to check safety if progress is not required. */
const SAFETY_MS = 3_000;
/** How often to check whether everything is done. */
const LOOK_MS = 20;

type Requirement = keyof typeof INVARIANTS;

export class Healing implements TrialHost {
  readonly world: World;
  #core: readonly SimNode[];
  /** Why only safety is required; null: progress is required, too. */
  readonly #excuse: string | null;
  /** A broker that stays dead; null: none. */
  readonly #deadBroker: number | null;
  readonly #trial: HealingTrial;
  #elections = 0;
  #isElectionDue = false;
  #mayLoseLeader: boolean;
  healedMs = 0;
  #deadlineMs = 0;
  #leaderDueMs = 0;
  #nextLookMs = 0;

  constructor(world: World) {
    this.world = world;
    const { tolerance, scenario } = world;
    const { config, seed } = scenario;
    const voters = world.oracles.voterChanges.committed;
    this.#excuse =
      config.joiners === 0
        ? tolerance.whyNoProgress(config.core, voters)
        : tolerance.whyNoProgressInChange(config.core, voters);
    this.#core = [...world.nodes.values()].filter(
      (node) => config.core.includes(node.id) && !tolerance.isDamaged(node.id),
    );
    const brokers = brokerIds(config);
    this.#deadBroker = brokers.length > 1 && seed % 2 === 0 ? (brokers.at(-1) ?? null) : null;
    this.#trial = new HealingTrial(this);
    this.#mayLoseLeader = config.joiners > 0 && seed % 3 > 0;
  }

  get core(): readonly SimNode[] {
    return this.#core;
  }

  begin(): void {
    const { timeline, links, nodes } = this.world;
    links.healAll();
    this.world.copies.endAll();
    for (const node of nodes.values()) {
      if (!this.core.includes(node)) {
        this.#leave(node);
        continue;
      }
      links.hangingNames.delete(node.id);
      node.disk.healFaults();
      node.slowTurns(null);
      // The node may have stopped partially. Restart it, as an operator would.
      if (node.isStopping) node.kill(null, false);
      // The end of the process may be scheduled already, so check after that event.
      timeline.after(0, 'start', node.id, () => node.isUp || node.start());
    }
    for (const id of brokerIds(this.world.scenario.config)) {
      // A broker with a lost directory gets a replacement.
      if (this.world.brokers.get(id)?.hasLostDirectory === true) this.world.brokers.kill(id, false);
      if (id === this.#deadBroker) this.world.brokers.retire(id);
      else this.world.brokers.start(id);
    }
    timeline.after(0, 'op', CLIENT_ID, () =>
      this.world.admin.start({ kind: 'listTopics', atMs: timeline.nowMs, anywhere: false, local: false }),
    );
    this.world.kafkaObserver?.calmDown();
    this.expectProgress();
  }

  /** Leaves the node as it is. But a node with a damaged disk is started once more, and must notice the damage. */
  #leave(node: SimNode): void {
    if (!this.world.tolerance.isDamaged(node.id)) {
      node.freeze();
      return;
    }
    if (node.isUp) node.kill(null, false);
    node.start();
    this.world.timeline.after(0, 'freeze', node.id, () => node.freeze());
  }

  /** Restarts the time limit for progress. */
  expectProgress(): void {
    const { nowMs } = this.world.timeline;
    this.healedMs = nowMs;
    this.#deadlineMs = nowMs + LIVENESS_MS;
    this.#leaderDueMs = nowMs + leaderTimeoutMs(this.world);
    this.#nextLookMs = 0;
  }

  /** Whether everything required has happened. Reports a violation after the time limit. */
  isDone(): boolean {
    const { nowMs } = this.world.timeline;
    if (nowMs < this.#nextLookMs) return false;
    this.#nextLookMs = nowMs + LOOK_MS;
    for (const broker of this.world.brokers.values()) broker.calmDown();
    if (this.#trial.isUnderWay) {
      this.#trial.look();
      return false;
    }
    if (this.#excuse !== null) return nowMs > this.healedMs + SAFETY_MS;
    const missing = this.#missing();
    // On a network that is slower than followers wait, a leader may be lost without a fault. Then another one is
    // required.
    if (missing?.[0] !== 'L1') this.#leaderDueMs = nowMs + leaderTimeoutMs(this.world);
    if (missing === null) return !this.#trial.beginNext() && this.#havePreferredLeaders() && !this.#loseLeader();
    const [invariant, what] = missing;
    if (invariant === 'L1' && nowMs > this.#leaderDueMs) this.fail(invariant, what);
    else if (nowMs > this.#deadlineMs) this.fail(invariant, what);
    return false;
  }

  /** Whether all partitions have their preferred leaders. If not, requests an election. */
  #havePreferredLeaders(): boolean {
    if (this.#isElectionDue) return false;
    const passedOver = preferredButNotLeading(this.core[0]?.view()?.state);
    if (passedOver === null) return true;
    if (this.#elections++ === MAX_TRIES) this.fail('L9', passedOver);
    else this.#requestElection();
    return false;
  }

  #requestElection(): void {
    const { timeline, admin } = this.world;
    this.#isElectionDue = true;
    timeline.after(0, 'op', CLIENT_ID, () => {
      this.#isElectionDue = false;
      // Ask the active controller: a frozen one would not answer, and the attempts would be used up.
      const leader = this.core.find((node) => node.view()?.active === true);
      if (leader !== undefined) admin.turnTo(leader.id);
      admin.start({ kind: 'electLeaders', atMs: timeline.nowMs, unclean: false, place: null });
    });
    this.expectProgress();
  }

  /**
   * Stops the leader for good, if there are observers: nobody notifies them, but they must find the next one. Returns
   * whether it did.
   */
  #loseLeader(): boolean {
    if (!this.#mayLoseLeader) return false;
    this.#mayLoseLeader = false;
    const voters = this.world.oracles.voterChanges.committed;
    const living = this.core.filter(({ id }) => voters.includes(id));
    const victim = this.core.find((node) => node.view()?.active === true);
    const isObserved = living.length < this.core.length;
    if (victim === undefined || !isObserved || (living.length - 1) * 2 <= voters.length) return false;
    this.world.counters.add('trial.loseLeader');
    this.#core = this.#core.filter((node) => node !== victim);
    this.world.timeline.after(0, 'crash', victim.id, () => {
      victim.kill(null, this.world.scenario.seed % 2 === 0);
      victim.freeze();
    });
    this.expectProgress();
    return true;
  }

  /** The last check: the complete state of every healed node. */
  checkEnd(): void {
    const { oracles, network } = this.world;
    for (const node of this.core) {
      const view = node.view();
      if (view === null) continue;
      oracles.guard(() => {
        oracles.equalImages.check(view);
        // A controller without a majority knows only what it had applied before.
        if (this.#excuse === null) oracles.clientLedger.checkState(node.id, view.state);
        oracles.checkFully(view);
      });
    }
    const ids = this.core.map((node) => node.id);
    const pendingMs = network.longestPendingMs(ids);
    if (pendingMs > 4 * this.world.scenario.config.timers.fetchTimeoutMs + 1000) {
      this.fail('L2', `a request between controllers has had no answer for ${pendingMs.toFixed(0)} ms`);
    }
    if (this.#excuse === null) oracles.guard(() => this.world.kafkaObserver?.checkFully());
    this.world.counters.add('kafka.compared', oracles.kafkaBrokers.compared);
    oracles.notify('atEnd');
    this.world.counters.add('history.operations', oracles.clientHistories.operations);
    this.world.counters.add('history.undecided', oracles.clientHistories.undecided);
  }

  fail(invariant: Requirement, what: string): void {
    if (this.#excuse !== null) return;
    const { timeline } = this.world;
    this.world.oracles.report(
      new Violation(
        invariant,
        INVARIANTS[invariant],
        `${what}, ${timeline.nowMs.toFixed(0)} ms into the run, all healed`,
      ),
    );
  }

  #missing(): [Requirement, string] | null {
    const statuses = this.core.map((node) => node.driver?.status() ?? null);
    const leader = statuses.find((status) => status?.active === true) ?? null;
    if (leader === null) return ['L1', 'there is no active controller'];
    const { running } = this.world.admin;
    if (running > 0) return ['L2', `${running} operations of the client have no outcome`];
    // A paused node's state is old: a leader that was replaced in the meantime still considers itself active.
    const paused = this.core.find((node) => node.isPaused);
    if (paused !== undefined) return ['L5', `node ${paused.id} is paused`];
    const end = leader.logEndOffset;
    for (const [index, status] of statuses.entries()) {
      const id = this.core[index]?.id;
      if (status?.highWatermark !== end || status.logEndOffset !== end || status.appliedOffset !== end) {
        return [
          'L3',
          `node ${id} is at ${status?.appliedOffset}/${status?.highWatermark}/${status?.logEndOffset} ` +
            `(applied/high watermark/end), the leader ${leader.nodeId} at ${end}`,
        ];
      }
      // Other nodes may have committed this alone. A leader whose own disk still hangs may yet resign.
      const durable = this.core[index]?.view()?.raft.durableEndOffset;
      if (durable !== end) return ['L3', `node ${id} has flushed up to ${durable} of ${end}`];
      if (status.leader?.id !== leader.nodeId || status.epoch !== leader.epoch) {
        return ['L5', `node ${id} is ${status.role} in epoch ${status.epoch}; ${leader.nodeId} leads ${leader.epoch}`];
      }
    }
    const lost = this.#notWhereLogged(leader.nodeId);
    if (lost !== null) return ['L11', lost];
    const states = this.core.flatMap((node) => node.view()?.state ?? []);
    const missing = states[0] === undefined ? 'nothing is known' : this.#missingForBrokers(states[0]);
    if (missing !== null) return ['L6', missing];
    const unmoved = states[0] === undefined ? null : this.#missingMoves(states[0]);
    if (unmoved !== null) return unmoved;
    const expired = this.#expiredToken(leader.nodeId);
    if (expired !== null) return ['L13', expired];
    const hashes = new Set(states.map((state) => formatImageHash(imageHash(state))));
    if (hashes.size > 1) return ['L3', `the images at ${end} differ: ${[...hashes].join()}`];
    const kafkaEnd = this.world.kafkaObserver?.logEnd ?? end;
    return kafkaEnd === end ? null : ['L12', `the Kafka broker has ${kafkaEnd} of ${end}`];
  }

  /** Nodes that follow the log use the voters' addresses in it. */
  #notWhereLogged(leader: number): string | null {
    const { addresses, nodes } = this.world;
    const voters = nodes.get(leader)?.view()?.raft.voters ?? [];
    for (const { id, endpoints } of voters) {
      const { port } = addresses.of(id);
      const isHere = this.core.some((node) => node.id === id);
      if (isHere && endpoints[0]?.port !== port)
        return `voter ${id} is at port ${port}; the log has ${endpoints[0]?.port}`;
    }
    return null;
  }

  #expiredToken(leader: number): string | null {
    const node = this.world.nodes.get(leader);
    const nowMs = node?.clock.wallMs() ?? 0;
    const tokens = [...(node?.view()?.state.delegationTokens.values() ?? [])];
    const expired = tokens.find((token) => hasExpired(token, nowMs));
    return expired === undefined ? null : `token ${expired.tokenId} has expired, and is there`;
  }

  #missingMoves(state: MetadataState): [Requirement, string] | null {
    const job = unfinishedJob(state);
    if (job !== null) return ['L16', job];
    const demoted = needlessDemotedLeader(state);
    if (demoted !== null) return ['L18', demoted];
    if (this.#deadBroker === null || this.world.scenario.config.moveJobs.healingDelayMs === null) return null;
    const partition = unhealedPartition(state, this.#deadBroker);
    return partition === null ? null : ['L17', partition];
  }

  #missingForBrokers(state: MetadataState): string | null {
    for (const id of brokerIds(this.world.scenario.config)) {
      const registration = state.brokers.get(id);
      if (id === this.#deadBroker ? registration?.fenced === false : !state.brokers.isActive(id)) {
        return `broker ${id} is ${id === this.#deadBroker ? 'dead and not fenced' : 'alive and not unfenced'}`;
      }
    }
    const { partitions } = state;
    for (const { topic, partition, row } of allPartitions(state)) {
      const isr = partitions.isrOf(row);
      const leader = partitions.leaderOf(row);
      const able = isr.filter((broker) => state.brokers.isActive(broker));
      if (leader < 0 && able.length > 0) return `${topic.name}-${partition} has no leader; [${able.join()}] could`;
      const missing = partitions.replicasOf(row).filter((id) => state.brokers.isActive(id) && !isr.includes(id));
      if (leader >= 0 && missing.length > 0)
        return `[${missing.join()}] are not in the ISR of ${topic.name}-${partition}`;
    }
    return null;
  }
}

/** A leader must exist within ten election timeouts after lost nodes have been noticed. */
function leaderTimeoutMs({ scenario }: World): number {
  const { timers, network } = scenario.config;
  const noticedMs = timers.fetchTimeoutMs + network.keepAliveMs + network.connectTimeoutMs;
  const roundMs = 2 * timers.electionTimeoutMs + 4 * network.longestDelayMs;
  return CLOCK_MARGIN * (noticedMs + 10 * roundMs) + RECOVERY_MS;
}

/** Time to read a log, and to become the active controller. */
const RECOVERY_MS = 2000;

const INVARIANTS = {
  L1: 'a healed majority without a leader elects one within ten election timeouts',
  L2: 'each request is answered',
  L3: 'healed nodes come to the same high watermark and image',
  L5: 'nobody is left standing for election beside a leader',
  L6: 'living brokers are unfenced, dead ones fenced, leaders are elected and ISRs filled wherever they can be',
  L7: 'a voter that is cut off does not raise the epoch of a healthy majority',
  L8: 'a leader that is cut off resigns within two fetch timeouts',
  L10: 'a leader that is told to stop hands over at once, and ends',
  L11: 'the log has each voter where it is to be found',
  L12: 'a Kafka broker that follows the log has all of it',
  L13: 'a delegation token that has expired is removed',
  L15: 'on a calm network, a fail-over takes only a few epochs',
  L16: 'every move job ends',
  L17: 'with healing on, the replicas of a dead broker are replaced wherever they can be',
  L18: 'a demoted broker gives up every partition that another can lead',
  L9: 'when preferred leaders are asked for, each that is active, not demoted and in the ISR leads',
} as const;

/** A broker may briefly be considered lost just during the election. */
const MAX_TRIES = 3;

function preferredButNotLeading(state: MetadataState | undefined): string | null {
  if (state === undefined) return null;
  const { partitions, brokers } = state;
  for (const { topic, partition, row } of allPartitions(state)) {
    const [preferred] = partitions.replicasOf(row);
    const leader = partitions.leaderOf(row);
    if (preferred === undefined || leader === preferred || !brokers.isActive(preferred)) continue;
    const isr = partitions.isrOf(row);
    if (isr.includes(preferred) && !isDemoted(state, preferred))
      return `${leader} leads ${topic.name}-${partition}, and ${preferred}, the first of its replicas, is in the ISR [${isr.join()}]`;
  }
  return null;
}
