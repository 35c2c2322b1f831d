/**
 * Answers Quorate's clients from the metadata of Kafka's controllers, with the query code of a controller.
 *
 * Invariants:
 * 1. It changes nothing, and hands out no records: only the replies to queries, which hide secrets.
 * 2. A read that is not `local` is answered only while Kafka has a leader, and shows all that this leader had committed
 *    when the read arrived. If the right to ask the leader is missing, it shows what the last fetch reported.
 * 3. Without such a leader, a stand-in answers NOT_CONTROLLER to every command, also to a change. The others may have
 *    taken over, and this sends a client on to them. It never names a leader to go to.
 */

import { setTimeout as pause } from 'node:timers/promises';
import { type Failure, failure, isFailure } from '../../base/error.ts';
import { offset } from '../../base/ids.ts';
import { inTurns } from '../../base/io/in-turns.ts';
import { SeededRandom } from '../../base/random.ts';
import type { HealthAdmin } from '../../client/health/health-admin.ts';
import { authorizeCommand } from '../../controller/access/authorize-command.ts';
import type { Client } from '../../controller/access/client.ts';
import { GuardedController } from '../../controller/access/guarded-controller.ts';
import { topicDefaultsIn } from '../../controller/configs/file-defaults.ts';
import type { FileMinimums } from '../../controller/configs/file-minimums.ts';
import { ControllerCore } from '../../controller/controller.ts';
import { resolveControllerOptions } from '../../controller/options.ts';
import type { Now } from '../../controller/outcome.ts';
import type { ReadReply } from '../../controller/query-steps.ts';
import type {
  ControllerService,
  DescribeQuorumDone,
  FollowHandle,
  FollowSink,
  LeadershipTransferDone,
  QuorumChangeDone,
  ReplyParts,
  Sender,
} from '../../engine/driver/ports.ts';
import { type Query, RunningQuery, runShortQuery } from '../../engine/driver/reads/running-query.ts';
import { STEP_SCAN_ROWS } from '../../engine/driver/recover-node.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import { tokenSigner } from '../../net/sasl/token-signer.ts';
import { type Command, type Consistency, isRead, type Reply } from '../../schema/commands/commands.ts';
import type { CommandResult, FinalizedFeatures, NodeStatus, QuorumDescription } from '../../schema/descriptions.ts';
import { failureOf } from '../../schema/refuse.ts';
import { replyOf, resultOf } from '../../server/console/console-client.ts';
import { PartitionSurvey } from '../../server/metrics/partition-survey.ts';
import { systemClock } from '../../server/runtime/start-controller.ts';
import type { KafkaLink } from '../kafka-link.ts';
import type { FollowedView } from './followed-view.ts';
import { KafkaLeader } from './kafka-leader.ts';

/** How long a request waits for records that the leader has. */
const CATCH_UP_MS = 3_000;
const CATCH_UP_POLL_MS = 10;

export class ShadowService implements ControllerService {
  readonly survey: PartitionSurvey;
  readonly #view: FollowedView;
  readonly #leader: KafkaLeader;
  readonly #fileMinimums: FileMinimums | null;
  /** Long responses are made one at a time, because each holds a frozen state. */
  #lastLongQuery: Promise<unknown> = Promise.resolve();

  /** It needs no closing. Without `fileMinimums`, its clients ask the brokers themselves. */
  constructor(view: FollowedView, link: KafkaLink, fileMinimums: FileMinimums | null = null) {
    const { defaults } = view.config;
    this.survey = new PartitionSurvey({
      state: () => view.state(),
      defaults,
      fileMinimums,
      clock: systemClock,
      defer: setImmediate,
    });
    this.#view = view;
    this.#fileMinimums = fileMinimums;
    this.#leader = new KafkaLeader(view, link);
  }

  submit(command: Command, done: (result: CommandResult) => void, sender?: Sender, parts?: ReplyParts): void {
    void this.#run(command, sender?.client ?? null, parts ?? null)
      .catch(failureOf)
      .then((result) =>
        done(isFailure(result) ? { kind: 'failed', failure: result, leader: null } : { kind: 'reply', reply: result }),
      );
  }

  describeQuorum(done: DescribeQuorumDone, consistency?: Consistency): void {
    const leader = this.#leader;
    const described = consistency === 'local' ? Promise.resolve(leader.describeLocally()) : leader.describe();
    void described.then((result) => done(isFailure(result) ? { ...result, leader: null } : result));
  }

  changeVoters(_change: unknown, _dryRun: boolean, done: QuorumChangeDone): void {
    void this.#refuseChange().then((why) => done({ ...why, leader: null }));
  }

  transferLeadership(_to: unknown, _dryRun: boolean, done: LeadershipTransferDone): void {
    void this.#refuseChange().then((why) => done({ ...why, leader: null }));
  }

  follow(_request: unknown, sink: FollowSink): FollowHandle {
    let isCancelled = false;
    void this.#refuse(lacking(this.#view, 'log or snapshots to read')).then((why) => {
      if (!isCancelled) sink.failed(why);
    });
    return {
      resume: () => {},
      cancel: () => {
        isCancelled = true;
      },
    };
  }

  /** Only Kafka's leader fences brokers. */
  noteEvidence(): void {}

  status(): NodeStatus {
    return this.#view.status();
  }

  finalizedFeatures(): FinalizedFeatures {
    const state = this.#view.state();
    return { levels: state.features.all(), endOffset: offset(state.appliedEndOffset) };
  }

  async #run(command: Command, client: Client | null, parts: ReplyParts | null): Promise<Reply | Failure> {
    const view = this.#view;
    if (!isRead(command)) {
      const part = client && authorizeCommand(client, this.#core(view.state()).accessState(), command);
      if (part !== null && isFailure(part)) return part;
      return command.kind === 'CheckHealth' ? this.#checkHealth() : this.#refuseChange();
    }
    const problem = command.consistency === 'local' ? null : await this.#catchUp();
    if (problem !== null) return problem;
    if (view.quorum.committed() === null)
      return failure('NOT_CONTROLLER', `${view.name} has not received Kafka's metadata yet`);
    const state = view.state();
    const query = { command, client, parts };
    const short = runShortQuery(this.#core(state), query, now());
    if (short !== null) return this.#withPosition(short, state.appliedEndOffset);
    const long = this.#lastLongQuery.then(() => inTurns(this.#longQuery(query)));
    // The caller of the query gets its error.
    this.#lastLongQuery = Promise.allSettled([long]);
    return long;
  }

  *#longQuery(wanted: Query): Generator<void, ReadReply | Failure> {
    const state = this.#view.state();
    const query = new RunningQuery(this.#core(state), state, wanted, now());
    try {
      for (;;) {
        const result = query.step();
        if (result !== null) return this.#withPosition(result, query.stateEndOffset);
        yield;
      }
    } finally {
      query.end();
    }
  }

  #withPosition(result: ReadReply | Failure, endOffset: number): ReadReply | Failure {
    const view = this.#view;
    const readFrom = { nodeId: view.config.nodeId, endOffset, msSinceLeader: view.inspect().msSinceLeader };
    return isFailure(result) ? result : { ...result, readFrom };
  }

  /** It has no state of its own that a query reads, so each query gets a new one. */
  #core(state: MetadataState): GuardedController {
    const { quorum, config } = this.#view;
    const { clusterId, voters } = quorum.status();
    const options = resolveControllerOptions({
      clusterId: clusterId ?? 'unknown',
      followsKafka: true,
      kraftVersion: quorum.committed()?.voters === null ? 0 : 1,
      maxScanRowsPerStep: STEP_SCAN_ROWS,
      minInsyncReplicas: config.defaults.minInsyncReplicas,
      uncleanLeaderElection: config.defaults.uncleanLeaderElection,
      topicDefaults: topicDefaultsIn(config.kafkaValue ?? (() => null)),
      signToken: tokenSigner(config.security.tokenSecretKey),
    });
    const isVoter = (id: number): boolean => voters.some((voter) => voter.id === id);
    const random = new SeededRandom(0, 0);
    const core = new ControllerCore(state, options, random, () => [], isVoter, undefined, this.#fileMinimums);
    return new GuardedController(core, state, () => this.#view.lag());
  }

  /** Nothing can be proposed here. The check passes once all records that the leader has now are committed. */
  async #checkHealth(): Promise<Reply | Failure> {
    const quorum = await this.#leader.describe();
    if (isFailure(quorum)) return quorum;
    const end = quorum.voters.find(({ id }) => id === quorum.leaderId)?.logEndOffset ?? Number.POSITIVE_INFINITY;
    if (await this.#reach(end)) return this.survey.health();
    const { highWatermark } = this.#view.quorum.status();
    if (highWatermark !== null && highWatermark >= end) return this.#behind(end);
    return failure('REQUEST_TIMED_OUT', `Kafka's leader has not committed its records within ${CATCH_UP_MS} ms`);
  }

  /** Waits as invariant 2 demands; null: the read may be answered. */
  async #catchUp(): Promise<Failure | null> {
    const view = this.#view;
    const quorum = await this.#leader.describe();
    if (isFailure(quorum) && quorum.code !== 'CLUSTER_AUTHORIZATION_FAILED') return quorum;
    const { highWatermark } = isFailure(quorum) ? view.quorum.status() : quorum;
    if (highWatermark === null) return failure('NOT_CONTROLLER', "Kafka's new leader has not committed anything yet");
    return (await this.#reach(highWatermark)) ? null : this.#behind(highWatermark);
  }

  #behind(end: number): Failure {
    const view = this.#view;
    const what = `${view.name} has read Kafka's log up to offset ${view.appliedOffset()}, but ${end} is committed`;
    return failure('NOT_CONTROLLER', what);
  }

  /** Whether the committed records below `end` arrive in time. */
  async #reach(end: number): Promise<boolean> {
    const deadlineMs = performance.now() + CATCH_UP_MS;
    while (this.#view.appliedOffset() < end) {
      if (performance.now() >= deadlineMs) return false;
      await pause(CATCH_UP_POLL_MS);
    }
    return true;
  }

  #refuseChange(): Promise<Failure> {
    return this.#refuse(readOnly(this.#view));
  }

  /** Invariant 3. */
  async #refuse(why: Failure): Promise<Failure> {
    if (this.#view.kind === 'shadow') return why;
    const quorum = await this.#leader.describe();
    return isFailure(quorum) && quorum.code === 'NOT_CONTROLLER' ? quorum : why;
  }
}

/** The service as a client in the same process sees it. The functions throw QuorateError. */
export function adminOf(service: ControllerService): Pick<HealthAdmin, 'execute' | 'describeQuorum'> {
  return {
    execute: (command) => replyOf({ service }, command),
    describeQuorum: () => resultOf<QuorumDescription>((done) => service.describeQuorum(done)),
  };
}

/** The error for every change. */
export function readOnly({ name }: FollowedView): Failure {
  return failure('READ_ONLY', `Kafka's controllers lead this cluster, and ${name} changes nothing: use Kafka's tools`);
}

/** The error for something that only Quorate's controllers keep. */
export function lacking({ name }: FollowedView, what: string): Failure {
  return failure('READ_ONLY', `${name} shows only the current metadata of Kafka's controllers, and has no ${what}`);
}

function now(): Now {
  return { monotonicMs: systemClock.monotonicMs(), wallMs: systemClock.wallMs() };
}
