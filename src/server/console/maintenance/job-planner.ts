/**
 * The changes that start a move job. They are planned here by the code of the command line.
 *
 * Invariants:
 * 1. A change with the id of a plan starts the moves that its dry run has shown, or nothing.
 * 2. One plan is made at a time, and only the newest is kept, because a large one takes tens of megabytes.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { QuorateError, succeeded } from '../../../base/error.ts';
import { counted } from '../../../base/text/sentences.ts';
import { type FoundDefaults, findDefaults } from '../../../client/minimums/find-minimums.ts';
import type { JobRequest } from '../../../client/moves/plan-job.ts';
import {
  changedPartitions,
  type JobSources,
  nothingToDoText,
  type PreparedJob,
  prepareJob,
  startJob,
} from '../../../client/moves/prepare-job.ts';
import { worstTopicLines } from '../../../client/moves/worst-topic-text.ts';
import { DEFAULT_MEASURE_SECONDS, type WriteMeter } from '../../../client/moves/write-rates.ts';
import { brokerKindOf } from '../../../metadata/brokers.ts';
import type { Command } from '../../../schema/commands/commands.ts';
import type { ChangeResult } from '../api.ts';
import type { Change, ChangeContext } from '../change-context.ts';
import type { KafkaViews } from '../kafka/kafka-views.ts';
import { asController } from '../rights/user-readers.ts';

const KEPT_MS = 10 * 60_000;
/** A plan needs configs that it does not show, so these run with the rights of the controller. */
const OWN_QUERIES: readonly Command['kind'][] = [
  'ListTopics',
  'DescribeTopics',
  'DescribeConfigs',
  'ListConfigResources',
];

const METER: WriteMeter = {
  windowMs: 1_000 * DEFAULT_MEASURE_SECONDS,
  monotonicMs: () => performance.now(),
  // It must not keep a controller from ending.
  pause: (ms) => sleep(ms, undefined, { ref: false }),
};

type JobChange = Change<'decommission' | 'rebalance' | 'set-replication-factor'>;

interface KeptPlan {
  readonly id: string;
  /** Who has asked for what. Another user may not see the same topics. */
  readonly asked: string;
  readonly prepared: PreparedJob;
  readonly expiry: NodeJS.Timeout;
}

export class JobPlanner {
  readonly #kafka: Pick<KafkaViews, 'configs' | 'sizesOf' | 'disksOf'>;
  #kept: KeptPlan | null = null;
  #isPlanning = false;

  constructor(kafka: Pick<KafkaViews, 'configs' | 'sizesOf' | 'disksOf'>) {
    this.#kafka = kafka;
  }

  async carryOut(change: JobChange, context: ChangeContext): Promise<ChangeResult> {
    const command = context.line(...wordsOf(change));
    const asked = `${context.session.principal} ${command}`;
    const prepared =
      change.dryRun || change.planId === undefined
        ? await this.#prepare(change, context)
        : this.#keptPlan(change.planId, asked);
    if (prepared.command === null) {
      const notes = prepared.plan.notes.map((note) => ` Note: ${note}.`).join('');
      return { command, message: `${nothingToDoText(requestOf(change))}${notes}`, isNeedless: true };
    }
    if (change.dryRun) {
      const { copiedReplicas, copiedBytes, brokers, disks, worstTopic, notes } = prepared.plan;
      const id = this.#keep(asked, prepared);
      const plan = {
        id,
        partitions: changedPartitions(prepared.plan),
        copiedReplicas,
        copiedBytes,
        brokers,
        ...(disks && { disks }),
        notes,
      };
      return { command, message: purposeOf(change), plan: { ...plan, worstTopicLines: worstTopicLines(worstTopic) } };
    }
    const jobId = await startJob(context, prepared.command, prepared.lastJobId);
    this.#forget();
    return { command, message: `Job ${jobId} has started. It continues if you close this page.`, jobId };
  }

  async #prepare(change: JobChange, context: ChangeContext): Promise<PreparedJob> {
    if (this.#isPlanning) throw new QuorateError('OVERLOADED', 'another plan is being made; try again in a moment');
    this.#isPlanning = true;
    try {
      const { client, execute, session } = context;
      const local = asController(client, session);
      const sources: JobSources = {
        admin: { execute: (each) => (OWN_QUERIES.includes(each.kind) ? local.execute(each) : execute(each)) },
        sizesOf: this.#kafka.sizesOf(session),
        disksOf: this.#kafka.disksOf(session),
        configsOf: async (_, { resources: [resource] }) =>
          (resource && (await this.#kafka.configs(resource, session))) ?? [],
        meter: METER,
        findDefaults: (topic) => this.#findDefaults(topic, context),
      };
      const { topics } = client.node.driver.inspect().state;
      if (change.kind === 'set-replication-factor' && topics.byName(change.topic) === undefined)
        throw new QuorateError('UNKNOWN_TOPIC_OR_PARTITION', `there is no topic '${change.topic}'`);
      return await prepareJob(sources, requestOf(change), change.throttle);
    } finally {
      this.#isPlanning = false;
    }
  }

  async #findDefaults(topic: string, { client, session }: ChangeContext): Promise<FoundDefaults> {
    const { brokers } = await client.execute({ kind: 'DescribeBrokers', brokerIds: null });
    const kafka = brokers.map(succeeded).filter((broker) => brokerKindOf(broker) === 'kafka');
    return findDefaults(client, topic, kafka, async (resource) => (await this.#kafka.configs(resource, session)) ?? []);
  }

  /** Returns the id of the plan. */
  #keep(asked: string, prepared: PreparedJob): string {
    this.#forget();
    this.#kept = { id: randomUUID(), asked, prepared, expiry: setTimeout(() => this.#forget(), KEPT_MS).unref() };
    return this.#kept.id;
  }

  #keptPlan(id: string, asked: string): PreparedJob {
    if (this.#kept?.id === id && this.#kept.asked === asked) return this.#kept.prepared;
    const message = 'this controller no longer has that plan: it has expired, or a newer one was made; plan again';
    throw new QuorateError('RESOURCE_NOT_FOUND', message);
  }

  #forget(): void {
    clearTimeout(this.#kept?.expiry);
    this.#kept = null;
  }
}

function requestOf(change: JobChange): JobRequest {
  const { ignoresRacks } = change;
  if (change.kind === 'rebalance') return { type: 'REBALANCE', ignoresRacks };
  if (change.kind === 'decommission') return { type: 'DECOMMISSION', brokerIds: [change.brokerId], ignoresRacks };
  return { type: 'REPLICATION_FACTOR', topics: [change.topic], factor: change.factor, ignoresRacks };
}

function wordsOf(change: JobChange): readonly string[] {
  const flags = [
    ...(change.throttle === 0 ? [] : ['--throttle', String(change.throttle)]),
    ...(change.ignoresRacks ? ['--disable-rack-aware'] : []),
  ];
  if (change.kind === 'rebalance') return ['partitions', 'rebalance', ...flags];
  if (change.kind === 'decommission') return ['brokers', 'decommission', String(change.brokerId), ...flags];
  // The option takes a regular expression.
  const pattern = change.topic.replaceAll('.', '\\.');
  return ['topics', 'alter', '--topic', pattern, '--replication-factor', String(change.factor), ...flags];
}

function purposeOf(change: JobChange): string {
  if (change.kind === 'rebalance') return 'Each topic and the writes will be spread evenly over the brokers.';
  if (change.kind === 'decommission')
    return `Broker ${change.brokerId} will get no new replicas, and those that it has will move to other brokers.`;
  return `Each partition of topic ${change.topic} will have ${counted(change.factor, 'replica')}.`;
}
