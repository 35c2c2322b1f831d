/**
 * One more test after the first healing. Either a voter is disconnected and reconnected: a follower, or the leader,
 * possibly together with followers that are too few for a majority. Or the leader is stopped normally, and restarted.
 */
import { CLOCK_MARGIN, TURN_SLACK_MS } from './oracles/oracle.ts';
import { brokerIds } from './scenario.ts';
import type { SimNode } from './world/node.ts';
import type { World } from './world/world.ts';

/** The healing that the trial is part of. */
export interface TrialHost {
  readonly world: World;
  readonly core: readonly SimNode[];
  /** When everything was last healed. */
  readonly healedMs: number;
  expectProgress(): void;
  fail(invariant: 'L7' | 'L8' | 'L9' | 'L10' | 'L15', what: string): void;
}

/** How long a voter is disconnected, in fetch timeouts. Long enough for several election attempts. */
const CUT_TIMEOUTS = 6;

/**
 * The most epochs that one fail-over may take. Candidates collide in at most every second round, and from the third
 * round on the timeouts double. So chance exceeds this less than once in a million trials.
 */
const MAX_FAILOVER_EPOCHS = 8;

/** Links of a follower to cut: all, incoming, outgoing, or only those to the leader. */
const FOLLOWER_CUTS = ['isolate', 'deafen', 'mute', 'leader'] as const;

type Kind = 'none' | 'cutFollower' | 'cutLeader' | 'stopLeader';

interface UnderWay {
  readonly kind: Kind;
  readonly victim: SimNode;
  readonly epoch: number;
  readonly beganMs: number;
  readonly links: readonly (readonly [from: number, to: number])[];
  isHealed: boolean;
}

export class HealingTrial {
  readonly #host: TrialHost;
  #kind: Kind;
  #underWay: UnderWay | null = null;

  constructor(host: TrialHost) {
    this.#host = host;
    const { seed, config } = host.world.scenario;
    const rest = Math.floor(seed / 3) % 2 === 0 ? 'none' : 'stopLeader';
    // To disconnect a minority or a majority, the voters must be known. With observers, they are not.
    const kinds = config.joiners > 0 ? ([rest] as const) : ([rest, 'cutFollower', 'cutLeader'] as const);
    this.#kind = kinds[seed % kinds.length] ?? 'none';
  }

  get isUnderWay(): boolean {
    return this.#underWay !== null && !this.#underWay.isHealed;
  }

  /** Called when everything is healed. Returns true if a trial has begun or will begin. */
  beginNext(): boolean {
    this.#checkEpochs();
    const kind = this.#kind;
    if (kind === 'cutFollower' && this.#isLeaderInDoubt()) return true;
    this.#kind = 'none';
    const leader = this.#host.core.find((node) => node.driver?.status().active === true);
    const { voters } = this.#host.world.scenario.config;
    if (kind === 'none' || leader === undefined || (this.#host.core.length - 1) * 2 <= voters) return false;
    const victim = kind === 'cutFollower' ? this.#host.core.find((node) => node !== leader) : leader;
    if (victim === undefined) return false;
    const { links, timeline, counters } = this.#host.world;
    if (kind === 'stopLeader') victim.shutdown();
    const cut = this.#linksToCut(kind, victim.id, leader);
    for (const [from, to] of cut) links.cut(from, to);
    const epoch = leader.driver?.status().epoch ?? 0;
    this.#underWay = { kind, victim, epoch, beganMs: timeline.nowMs, links: cut, isHealed: false };
    counters.add(`trial.${kind}`);
    // An event, so that the simulation continues until then.
    timeline.after(this.#cutMs(), 'trial.over', victim.id, () => {});
    return true;
  }

  /** Checks the disconnected node, and reconnects it after the time limit. */
  look(): void {
    const trial = this.#underWay;
    if (trial === null) return;
    const { timeline, links } = this.#host.world;
    const elapsedMs = timeline.nowMs - trial.beganMs;
    const factor = trial.victim.view()?.raft.timeoutFactor ?? 1;
    const fetchTimeoutMs = factor * this.#host.world.scenario.config.timers.fetchTimeoutMs;
    const isLeading = trial.victim.view()?.raft.role === 'leader' && trial.victim.view()?.raft.epoch === trial.epoch;
    if (trial.kind === 'cutLeader' && isLeading && elapsedMs > 2 * fetchTimeoutMs * CLOCK_MARGIN + TURN_SLACK_MS) {
      this.#host.fail('L8', `node ${trial.victim.id} still leads, ${elapsedMs.toFixed(0)} ms after it was cut off`);
    }
    if (trial.kind === 'stopLeader') {
      this.#lookAtStop(trial, elapsedMs);
      return;
    }
    if (elapsedMs < this.#cutMs()) return;
    for (const [from, to] of trial.links) links.heal(from, to);
    trial.isHealed = true;
    this.#host.expectProgress();
  }

  #lookAtStop(trial: UnderWay, elapsedMs: number): void {
    const { victim } = trial;
    if (victim.isUp) {
      if (elapsedMs > this.#stopTimeoutMs())
        this.#host.fail('L10', `node ${victim.id} has been stopping for ${elapsedMs.toFixed(0)} ms`);
      return;
    }
    victim.start();
    trial.isHealed = true;
    this.#host.expectProgress();
  }

  /** Time limit for a stop: a few messages and flushes, or on slow networks the leader's whole timeout. */
  #stopTimeoutMs(): number {
    const { timers, network } = this.#host.world.scenario.config;
    const timeoutMs = 2 * timers.fetchTimeoutMs * CLOCK_MARGIN;
    return this.#isCalmNetwork() ? 8 * network.longestDelayMs + timers.fetchTimeoutMs / 4 + 100 : timeoutMs + 500;
  }

  /** Called when everything is healed again. */
  #checkEpochs(): void {
    const trial = this.#underWay;
    this.#underWay = null;
    if (trial === null || !this.#isCalmNetwork()) return;
    const epoch = Math.max(...this.#host.core.map((node) => node.driver?.status().epoch ?? 0));
    if (trial.kind !== 'cutFollower') {
      const epochs = epoch - trial.epoch;
      this.#host.world.counters.add(`trial.failover.epochs.${epochs}`);
      if (epochs > MAX_FAILOVER_EPOCHS)
        this.#host.fail('L15', `replacing leader ${trial.victim.id} took the epochs ${trial.epoch + 1} to ${epoch}`);
    } else if (epoch > trial.epoch) {
      this.#host.fail('L7', `the epoch went from ${trial.epoch} to ${epoch} while node ${trial.victim.id} was cut off`);
    }
  }

  /**
   * The leader may not have heard from its followers for long before the healing, and may still resign because of that.
   */
  #isLeaderInDoubt(): boolean {
    const { world, healedMs } = this.#host;
    return world.timeline.nowMs - healedMs < 2 * world.scenario.config.timers.fetchTimeoutMs * CLOCK_MARGIN;
  }

  /** If messages can take longer than followers wait, epochs rise without a fault. */
  #isCalmNetwork(): boolean {
    const { timers, network } = this.#host.world.scenario.config;
    return 4 * network.longestDelayMs + timers.fetchTimeoutMs / 4 + 100 < timers.fetchTimeoutMs * 0.9;
  }

  #cutMs(): number {
    return CUT_TIMEOUTS * this.#host.world.scenario.config.timers.fetchTimeoutMs;
  }

  #linksToCut(kind: Kind, victim: number, leader: SimNode): (readonly [from: number, to: number])[] {
    if (kind === 'stopLeader') return [];
    return kind === 'cutLeader' ? this.#linksOfLeader(leader) : this.#linksOfFollower(victim, leader.id);
  }

  /** Cuts off the leader, alone or with followers that do not form a majority with it. */
  #linksOfLeader(leader: SimNode): (readonly [from: number, to: number])[] {
    const { scenario, nodes } = this.#host.world;
    const { voters } = scenario.config;
    const majority = Math.floor(voters / 2) + 1;
    const followers = this.#host.core.filter((node) => node !== leader);
    const companions = Math.max(0, Math.min(voters - majority - 1, followers.length - majority));
    const inside = [leader, ...followers.slice(0, companions)].map(({ id }) => id);
    const outside = [...nodes.keys()].filter((id) => !inside.includes(id));
    return inside.flatMap((a) => outside.flatMap((b) => [[a, b] as const, [b, a] as const]));
  }

  /** A follower that has lost only the leader can still ask the others for their votes. */
  #linksOfFollower(victim: number, leader: number): (readonly [from: number, to: number])[] {
    const { scenario, nodes } = this.#host.world;
    const shape = FOLLOWER_CUTS[Math.floor(scenario.seed / 3) % FOLLOWER_CUTS.length];
    const others =
      shape === 'leader' ? [leader] : [...nodes.keys(), ...brokerIds(scenario.config)].filter((id) => id !== victim);
    const incoming = others.map((id) => [id, victim] as const);
    const outgoing = others.map((id) => [victim, id] as const);
    if (shape === 'deafen') return incoming;
    return shape === 'mute' ? outgoing : [...incoming, ...outgoing];
  }
}
