/** ElectLeaders: elects the preferred leaders, or any available leader at the risk of losing records. */

import { eachInSteps, HEAVY_ITEMS_PER_STEP, PAUSE } from '../../base/collections/steps.ts';
import { type Failure, failure } from '../../base/error.ts';
import { fencedLeaderIds, servingLeaderAt } from '../../metadata/partitions/offline-partitions.ts';
import { REASON_TEXTS, whyOffline } from '../../metadata/partitions/replica-availability.ts';
import { isRestored } from '../../metadata/partitions/restored-partitions.ts';
import { partitionOf, rowOf, type Topic } from '../../metadata/topics.ts';
import type { ElectionType, ElectLeadersCommand, ElectLeadersReply } from '../../schema/commands/commands.ts';
import { sicknessText } from '../../schema/sickness-text.ts';
import { BatchBuilder } from '../batch-builder.ts';
import { canRequestLogEnds } from '../configs/replication-rules.ts';
import type { Decision } from '../context.ts';
import { partitionAt } from '../lookups.ts';
import { failed, type Outcome, type Steps, unit } from '../outcome.ts';
import { AcceptableReplicas } from './acceptable-replicas.ts';
import { designateLeader, replicaLogs, uncleanLeader, undeferredElection } from './log-end-choice.ts';
import { RowElections } from './row-elections.ts';
import { lastBatch, leaderlessOrLedBy, ledByOthers, visitRows } from './row-scan.ts';

type NamedElection = NonNullable<ElectLeadersCommand['partitions']>[number];
type Election = ElectLeadersReply['partitions'][number];

/** The cost of an election and its line in the reply, in units of rows scanned. */
const VISIT_COST = 400;

/** Further ones get a short message, so that the reply for 100,000 partitions can be sent. */
const MAX_EXPLAINED_UNNEEDED = 1_000;
const NOT_NEEDED = failure('ELECTION_NOT_NEEDED', 'no election is needed');

/** Decides elections. */
export function electLeaders(decision: Decision, command: ElectLeadersCommand): Outcome {
  if (command.electionType === 'DESIGNATED' && command.partitions === null) {
    const problem = failure('INVALID_REQUEST', 'a designated election must name its partitions and a leader for each');
    return failed(problem);
  }
  const run = new LeaderElections(decision, command.electionType);
  const steps = command.partitions === null ? run.all() : run.named(command.partitions);
  return unit('leader elections', steps, () => ({ kind: 'ElectLeaders', partitions: run.results }));
}

class LeaderElections {
  readonly results: Election[] = [];
  readonly #decision: Decision;
  readonly #type: ElectionType;
  readonly #builder: BatchBuilder;
  readonly #elections: RowElections;
  readonly #acceptable: AcceptableReplicas;
  #unneeded = 0;

  constructor(decision: Decision, type: ElectionType) {
    this.#decision = decision;
    this.#type = type;
    this.#builder = new BatchBuilder(decision.options);
    const election = type === 'PREFERRED' ? type : 'UNCLEAN';
    const plan = { changed: null, leaving: -1, unclean: false, election, isRequested: true } as const;
    this.#elections = new RowElections(decision, plan, this.#builder);
    this.#acceptable = new AcceptableReplicas(decision.state, null, decision.sickness.sidelinedIds);
  }

  *named(partitions: readonly NamedElection[]): Steps {
    // The changes fit into one bulk record if those of a topic are together, and ascending.
    const byTopic = new Map<string, number[]>();
    yield* eachInSteps(partitions, ({ topic }, at) => byTopic.getOrInsert(topic, []).push(at));
    const requestAt = (at: number): NamedElection => partitions[at] as NamedElection;
    const problems = new Array<Failure | null>(partitions.length).fill(null);
    let worked = 0;
    for (const places of byTopic.values()) {
      let previous: number | null = null;
      for (const at of places.sort((a, b) => requestAt(a).partition - requestAt(b).partition)) {
        if (++worked % HEAVY_ITEMS_PER_STEP === 0) yield PAUSE;
        if (this.#builder.isFull) yield this.#builder.take();
        const { topic, partition, leader } = requestAt(at);
        problems[at] =
          partition === previous
            ? failure('INVALID_REQUEST', `the request names partition ${topic}-${partition} twice`)
            : this.#electNamed(topic, partition, leader);
        previous = partition;
      }
    }
    yield* eachInSteps(partitions, ({ topic, partition }, at) =>
      this.results.push({ topic, partition, failure: problems[at] ?? null }),
    );
    yield* lastBatch(this.#builder);
  }

  /** Partitions that need no election are not in the reply. */
  *all(): Steps {
    const { partitions, topics } = this.#decision.state;
    const visit = (rows: Int32Array, count: number): void => {
      this.#elections.group(rows, count);
      for (let i = 0; i < count; i++) {
        const row = rows[i] as number;
        const topic = topics.byNumber(partitions.topicNumberOf(row));
        if (topic === undefined) continue;
        const partition = partitionOf(topic, row);
        this.results.push({
          topic: topic.name,
          partition,
          failure: this.#elect(topic, row, `${topic.name}-${partition}`),
        });
      }
    };
    const search =
      this.#type === 'UNCLEAN'
        ? leaderlessOrLedBy(partitions, fencedLeaderIds(this.#decision.state), VISIT_COST)
        : ledByOthers(partitions, VISIT_COST);
    yield* visitRows(this.#decision, this.#builder, search, visit);
    yield* lastBatch(this.#builder);
  }

  #electNamed(topicName: string, partition: number, leader: number | undefined): Failure | null {
    const topic = this.#decision.state.topics.byName(topicName);
    if (topic === undefined) return failure('UNKNOWN_TOPIC_OR_PARTITION', `there is no topic '${topicName}'`);
    const row = rowOf(topic, partition);
    if (row < 0) return failure('UNKNOWN_TOPIC_OR_PARTITION', `topic '${topicName}' has no partition ${partition}`);
    const name = `${topicName}-${partition}`;
    if (this.#isNeeded(row)) {
      return this.#type === 'DESIGNATED' ? this.#designate(topic, row, name, leader) : this.#elect(topic, row, name);
    }
    if (++this.#unneeded > MAX_EXPLAINED_UNNEEDED) return NOT_NEEDED;
    const leads = this.#decision.state.partitions.leaderOf(row);
    const why = this.#type === 'PREFERRED' ? 'the preferred replica is already the leader' : `broker ${leads} leads`;
    return failure('ELECTION_NOT_NEEDED', `partition ${name} needs no election: ${why}`);
  }

  /** An unclean election in which only the designated broker can lead. */
  #designate(topic: Topic, row: number, name: string, leader: number | undefined): Failure | null {
    const { state } = this.#decision;
    const partition = partitionAt(state, topic, row);
    const directory = partition.directories[partition.replicas.indexOf(leader ?? -1)];
    if (leader === undefined || directory === undefined) {
      const replicas = partition.replicas.join(', ');
      const message = `partition ${name}: ${leader === undefined ? 'no leader is designated' : `broker ${leader} has no replica`}; name one of ${replicas}`;
      return failure('INVALID_REQUEST', message);
    }
    const reason = whyOffline(state.brokers.get(leader), directory);
    if (reason !== null)
      return failure('ELIGIBLE_LEADERS_NOT_AVAILABLE', `partition ${name}: broker ${leader} ${REASON_TEXTS[reason]}`);
    const logs = replicaLogs(this.#decision, partition, this.#acceptable.accepts);
    const change = designateLeader(this.#decision, topic.name, partition, leader, logs);
    if (change !== null) this.#builder.addChange(change);
    return null;
  }

  #isNeeded(row: number): boolean {
    const { partitions } = this.#decision.state;
    const leader = servingLeaderAt(this.#decision.state, row);
    return this.#type === 'PREFERRED' ? leader !== partitions.replicaAt(row, 0) : leader < 0;
  }

  #elect(topic: Topic, row: number, name: string): Failure | null {
    const partition = this.#type === 'UNCLEAN' ? partitionAt(this.#decision.state, topic, row) : null;
    if (partition !== null && (partition.leader >= 0 || isRestored(partition) || canRequestLogEnds(this.#decision))) {
      const { accepts } = this.#acceptable;
      const leader =
        undeferredElection(this.#decision, topic.name, partition, accepts)?.leader ??
        uncleanLeader(this.#decision, topic.name, partition, replicaLogs(this.#decision, partition, accepts));
      return leader === null ? this.#unavailable(row, name) : this.#designate(topic, row, name, leader);
    }
    // A change without a new leader may complete a reassignment.
    const before = this.#builder.elected;
    this.#elections.decideRow(row);
    if (this.#builder.elected > before) return null;
    return this.#unavailable(row, name);
  }

  #whyNotPreferred(row: number, brokerId: number): string {
    const { state, sickness } = this.#decision;
    const story = sickness.isSidelined(brokerId) ? sickness.of(brokerId) : null;
    if (story !== null) return `${sicknessText(story)}; see: quorate brokers explain ${brokerId}`;
    if (this.#acceptable.isDemoted(brokerId))
      return `is demoted; to let it lead, run: quorate brokers promote ${brokerId}`;
    if (this.#acceptable.canLead(row, 0)) return 'must wait until the logs of the replicas have been compared';
    return `is not active or not in the ISR (${state.partitions.isrOf(row).join(', ')})`;
  }

  #unavailable(row: number, name: string): Failure {
    const { partitions } = this.#decision.state;
    if (this.#type === 'PREFERRED') {
      const preferred = partitions.replicaAt(row, 0);
      const why = this.#whyNotPreferred(row, preferred);
      return failure(
        'PREFERRED_LEADER_NOT_AVAILABLE',
        `partition ${name}: the preferred replica, broker ${preferred}, ${why}`,
      );
    }
    const replicas = partitions.replicasOf(row).join(', ');
    return failure(
      'ELIGIBLE_LEADERS_NOT_AVAILABLE',
      `partition ${name}: none of its replicas (${replicas}) is on an unfenced broker with its directory online`,
    );
  }
}
