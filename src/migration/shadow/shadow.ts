/** A running shadow: follows Kafka's quorum without a vote or files, and says whether the cluster can migrate. */
import { setTimeout as pause } from 'node:timers/promises';
import { type Failure, failure, isFailure, type QuorateError } from '../../base/error.ts';
import { voterStates } from '../../client/health/voter-states.ts';
import type { Address } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import type { ChannelTls } from '../../net/channel/channel-tls.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { NodeLogger } from '../../server/runtime/logger.ts';
import { NodeScheduler } from '../../server/runtime/node-scheduler.ts';
import { systemClock } from '../../server/runtime/start-controller.ts';
import { KafkaFollower } from '../follower/kafka-follower.ts';
import type { PeerProgram } from '../follower/ports.ts';
import { KafkaConnections } from '../kafka-link.ts';
import { type MigrationVerdict, migrationVerdict } from '../verdict.ts';
import { type ComparedConfigs, VoterConfigs } from '../voter-configs.ts';
import { FollowedView } from './followed-view.ts';
import { KafkaLeader } from './kafka-leader.ts';
import { type ServedShadow, serveShadow } from './shadow-ports.ts';

const PROBE_TIMEOUT_MS = 2_000;

export interface ShadowOptions {
  /** The shadow's own ports and their protection, and the expected cluster id. */
  readonly config: NodeConfig;
  readonly controllers: readonly Address[];
  /** Certificates and login for Kafka's controllers. */
  readonly tls: ChannelTls;
}

export class Shadow {
  readonly view: FollowedView;
  readonly #options: ShadowOptions;
  readonly #link: KafkaConnections;
  readonly #follower: KafkaFollower;
  readonly #leader: KafkaLeader;
  readonly #voterConfigs: VoterConfigs;
  #served: ServedShadow | null = null;
  #failure: QuorateError | null = null;

  /** Begins to follow at once. */
  constructor(options: ShadowOptions) {
    const { config, controllers, tls } = options;
    const scheduler = new NodeScheduler();
    this.#options = options;
    this.#link = new KafkaConnections(tls, 'quorate-shadow');
    this.#follower = KafkaFollower.shadow({
      link: this.#link,
      scheduler,
      clock: systemClock,
      observer: {
        changed: () => {
          this.view.update();
          this.#served?.changed();
        },
        failed: (error) => {
          this.#failure = error;
        },
      },
      clusterId: config.clusterId,
      bootstrapServers: controllers,
      voters: [],
      listenerName: null,
    });
    this.view = new FollowedView(this.#follower, config, 'shadow');
    this.#leader = new KafkaLeader(this.view, this.#link);
    this.#voterConfigs = new VoterConfigs(this.#follower, this.#link, { monotonicMs: () => performance.now(), pause });
    scheduler.start();
    this.#follower.start();
  }

  /** It no longer follows, and never will again. The verdict names the cause. */
  get hasFailed(): boolean {
    return this.#failure !== null;
  }

  /** Opens its ports. Call this once it has the metadata, because that has the users and ACLs for its own readers. */
  async serve(logger: NodeLogger, token: string | null): Promise<void> {
    this.#served = await serveShadow(this.#follower, this.#link, this.#options.config, logger, token);
  }

  /** It asks the voters only about topics that are new or differ, so it may be called often. */
  async verdict(): Promise<MigrationVerdict> {
    const quorum = this.#failure ?? (await this.#leader.describe());
    const states = isFailure(quorum) ? [] : voterStates(quorum);
    const lateVoterIds = states.flatMap(({ id, state }) => (state === 'silent' || state === 'behind' ? [id] : []));
    return migrationVerdict({
      configs: isFailure(quorum) || !this.view.hasMetadata() ? null : await this.#compareVoters(lateVoterIds),
      log: this.view.hasMetadata() ? this.#follower.committed() : null,
      voterIds: (isFailure(quorum) ? this.#follower.status().voters : quorum.voters).map(({ id }) => id),
      haveVotersChanged: false,
      failure: isFailure(quorum) ? failure(quorum.code, quorum.message) : this.#loading(),
      lateVoterIds,
    });
  }

  /** Whether a majority of the voters run Quorate's controller, so that Kafka's quorum has ended. */
  async hasQuorateTakenOver(): Promise<boolean> {
    if (this.view.leader() !== null) return false;
    const { voters } = this.#follower.status();
    const addresses = voters.length > 0 ? voters.map(({ address }) => address) : this.#options.controllers;
    const programs = await Promise.all(addresses.map((address) => this.#programAt(address)));
    return programs.filter((program) => program === 'quorate').length >= majorityOf(addresses.length);
  }

  async stop(): Promise<void> {
    this.#follower.stop();
    this.#link.close();
    await this.#served?.close();
  }

  /** A voter whose probe fails is asked too, so that the verdict names it. */
  async #compareVoters(lateVoterIds: readonly number[]): Promise<ComparedConfigs> {
    const voters = this.#follower.status().voters.filter(({ id }) => !lateVoterIds.includes(id));
    const programs = await Promise.all(voters.map(({ address }) => this.#programAt(address)));
    return this.#voterConfigs.compare(voters.filter((_, index) => (programs[index] ?? 'kafka') === 'kafka'));
  }

  /** null: nothing responds. */
  #programAt(address: Address): Promise<PeerProgram | null> {
    return new Promise((resolve) =>
      this.#link.probe(address, PROBE_TIMEOUT_MS, (found) => resolve('program' in found ? found.program : null)),
    );
  }

  #loading(): Failure | null {
    if (this.view.hasMetadata()) return null;
    return failure('UNREACHABLE', `this shadow has read Kafka's log only up to offset ${this.view.appliedOffset()}`);
  }
}
