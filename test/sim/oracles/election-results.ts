import { isDirectoryOnline } from '../../../src/metadata/partitions/directory-table.ts';
import type { ElectionType, ElectLeadersCommand, ElectLeadersReply } from '../../../src/schema/commands/commands.ts';
import {
  type BrokerContents,
  type BrokersContent,
  during,
  type PartitionContent,
  type PartitionContents,
  type TopicLife,
} from './contents.ts';
import { type CompletedCommand, RecordOracle } from './oracle.ts';

type Brokers = BrokersContent['brokers'];
type Verdict = ElectLeadersReply['partitions'][number];

/** The period in which an election may have been decided. */
interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/**
 * Compares each result of ElectLeaders, and each missing result, with the state of partitions and brokers at that time.
 */
export class ElectionResults extends RecordOracle<{
  readonly contents: PartitionContents;
  readonly brokers: BrokerContents;
  readonly maxStalenessMs: number;
}> {
  readonly id = 'M30';
  readonly invariant = 'what is said of an election is what became of the partition, and what it called for';

  override completed({ command, result, receivedMs, completedMs }: CompletedCommand): void {
    if (result.kind !== 'reply' || result.reply.kind !== 'ElectLeaders' || command.kind !== 'ElectLeaders') return;
    const { reply } = result;
    // A controller that wrote something was the leader then. A reply without changes may come from a former leader.
    const hasWritten = reply.partitions.some(({ failure }) => failure === null);
    const span = { fromMs: hasWritten ? receivedMs : receivedMs - this.given.maxStalenessMs, toMs: completedMs };
    if (command.partitions === null) this.#checkLeftOut(command.electionType, reply, span);
    else this.#checkNamed(command.partitions, reply);
    for (const verdict of reply.partitions) this.#check(command, verdict, span);
  }

  #checkNamed(named: NonNullable<ElectLeadersCommand['partitions']>, { partitions }: ElectLeadersReply): void {
    const listed = (list: readonly { topic: string; partition: number }[]): string =>
      list.map(({ topic, partition }) => `${topic}-${partition}`).join();
    if (listed(named) !== listed(partitions))
      this.fail(`[${listed(named)}] were to be elected; the results are of [${listed(partitions)}]`);
  }

  #checkLeftOut(type: ElectionType, { partitions }: ElectLeadersReply, span: Span): void {
    const named = new Set(partitions.map(({ topic, partition }) => `${topic}-${partition}`));
    if (named.size < partitions.length) this.fail('a partition has two results');
    for (const topic of this.given.contents.topics) {
      if (!isThroughout(topic, span)) continue;
      for (let partition = 0; this.#existed(topic, partition, span); partition++) {
        const held = during(this.given.contents.of(topic.topicId, partition), span.fromMs, span.toMs);
        const name = `${topic.name}-${partition}`;
        if (!named.has(name) && held.every((content) => isNeeded(type, content)))
          this.fail(`${name} has no result of the ${type} election, though ${describe(held[0])}`);
      }
    }
  }

  #check(command: ElectLeadersCommand, { topic: name, partition, failure }: Verdict, span: Span): void {
    const type = command.electionType;
    const requests = (command.partitions ?? []).filter(
      (request) => request.topic === name && request.partition === partition,
    );
    const wanted = requests[0]?.leader ?? null;
    const lives = [...this.given.contents.topics].filter(
      (life) => life.name === name && life.sinceMs <= span.toMs && life.untilMs >= span.fromMs,
    );
    const histories = lives.map((life) => this.given.contents.of(life.topicId, partition));
    const moments = histories.flatMap((history) => during(history, span.fromMs, span.toMs));
    const isTrue = ((): boolean => {
      switch (failure?.code) {
        case undefined: {
          const isSo = histories.some((history) => wasElected(type, history, span, wanted));
          if (isSo && type === 'DESIGNATED') this.countCheck('M7: a designated leader leads');
          return isSo;
        }
        case 'ELECTION_NOT_NEEDED':
          return moments.some((content) => !isNeeded(type, content));
        case 'PREFERRED_LEADER_NOT_AVAILABLE':
        case 'ELIGIBLE_LEADERS_NOT_AVAILABLE':
          if ((failure?.code === 'PREFERRED_LEADER_NOT_AVAILABLE') !== (type === 'PREFERRED')) return false;
          return histories.some((history) => this.#wasImpossible(type, history, span, wanted));
        case 'UNKNOWN_TOPIC_OR_PARTITION':
          return !lives.some((life) => isThroughout(life, span) && this.#existed(life, partition, span));
        case 'INVALID_REQUEST':
          return requests.length > 1 || (wanted !== null && moments.some(({ replicas }) => !replicas.includes(wanted)));
        default:
          return false;
      }
    })();
    if (isTrue) return;
    this.fail(
      `${type} election of ${name}-${partition}: ${failure?.message ?? 'done'}, it is said, but ${describe(moments[0])}`,
    );
  }

  #existed({ topicId }: TopicLife, partition: number, { fromMs }: Span): boolean {
    const first = this.given.contents.of(topicId, partition)[0];
    return first !== undefined && first.sinceMs <= fromMs;
  }

  /** Whether there was a time at which the election was needed and no replica could be elected. */
  #wasImpossible(type: ElectionType, history: readonly PartitionContent[], span: Span, wanted: number | null): boolean {
    const needed = during(history, span.fromMs, span.toMs).filter((content) => isNeeded(type, content));
    return needed.some((content) => {
      const next = history[content.partitionEpoch + 1]?.sinceMs ?? Number.POSITIVE_INFINITY;
      const from = Math.max(content.sinceMs, span.fromMs);
      const states = this.given.brokers.during(from, Math.min(next, span.toMs));
      return states.some(({ brokers }) => !isPossible(type, content, brokers, wanted));
    });
  }
}

function isThroughout({ sinceMs, untilMs }: TopicLife, { fromMs, toMs }: Span): boolean {
  return sinceMs <= fromMs && untilMs > toMs;
}

function isNeeded(type: ElectionType, { leader, replicas }: PartitionContent): boolean {
  return type === 'PREFERRED' ? leader !== replicas[0] : leader < 0;
}

/** Candidates are the ISR, or the ELR if that is empty; in unclean elections all replicas, or only the `wanted` one. */
function isPossible(type: ElectionType, content: PartitionContent, brokers: Brokers, wanted: number | null): boolean {
  const { replicas, isr, elr, directories } = content;
  const candidates = wanted !== null ? [wanted] : type === 'UNCLEAN' ? replicas : isr.length > 0 ? isr : elr;
  return replicas.some((broker, index) => {
    const registration = brokers.get(broker)?.registration;
    const directory = directories[index];
    if (registration === undefined || directory === undefined || registration.fenced) return false;
    if (registration.inControlledShutdown || !isDirectoryOnline(registration.logDirs, directory)) return false;
    return (
      candidates.includes(broker) && (type !== 'PREFERRED' || (index === 0 && brokers.get(broker)?.demotion === null))
    );
  });
}

/** Whether a change in this period gave the partition the requested leader, or a leader where there was none. */
function wasElected(
  type: ElectionType,
  history: readonly PartitionContent[],
  { fromMs, toMs }: Span,
  wanted: number | null,
): boolean {
  return history.some((after, index) => {
    const before = history[index - 1];
    if (before === undefined || after.sinceMs < fromMs || after.sinceMs > toMs) return false;
    if (before.leader < 0) return after.leader >= 0 && after.leader === (wanted ?? after.leader);
    return type === 'PREFERRED' && before.leader !== after.leader && after.leader === after.replicas[0];
  });
}

function describe(content: PartitionContent | undefined): string {
  if (content === undefined) return 'there was no such partition';
  const { leader, replicas, isr, partitionEpoch } = content;
  return `at epoch ${partitionEpoch} its leader was ${leader}, of [${replicas.join()}], with [${isr.join()}] in sync`;
}
