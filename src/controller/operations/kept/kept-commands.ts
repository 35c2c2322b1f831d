/** ListKeptTopics and PurgeTopic, and the part of ReportNode that is about kept files. None of them writes a record. */
import { type Failure, failure } from '../../../base/error.ts';
import type { PurgeTopicCommand } from '../../../schema/commands/kept-topics.ts';
import { compareDeletions, type KeptOrders, type KeptReport } from '../../../schema/commands/reports/kept-reports.ts';
import { reserveOf } from '../../configs/disk-reserve.ts';
import { failed, type Outcome, replyOnly } from '../../outcome.ts';
import type { Decision } from '../context.ts';
import { matchingKept, notKept } from './find-kept.ts';
import { keepMs } from './kept-limits.ts';
import { hasFiles } from './kept-table.ts';

const NO_ORDERS = { keep: [], purge: [], forget: [], release: [], inspect: [], stage: [], settle: [] } as const;

/** Only the nodes remember a purge beyond the term of this controller. */
const NO_NODES = failure('BROKER_NOT_AVAILABLE', 'no running node reports kept files. Start a node, and try again');

export function keptOrders(decision: Decision, brokerId: number, report: KeptReport): KeptOrders {
  const { state, kept, restores, now, random } = decision;
  const { sessionId, isCurrent } = kept.note(brokerId, report, now, random);
  const directoryIds = state.brokers.get(brokerId)?.logDirs ?? [];
  const terms = {
    sessionId,
    directoryIds,
    keepMs: keepMs(state),
    displacedUntilMs: 0,
    reservePercent: reserveOf(decision) ?? 0,
  };
  if (!isCurrent) return { ...terms, ...NO_ORDERS };
  restores.noteResults(brokerId, report.results);
  return { ...terms, ...kept.ordersFor(brokerId, now), ...restores.ordersFor(brokerId, now) };
}

export function listKeptTopics({ state, kept, now }: Decision): Outcome {
  const entries = kept.entries(now).filter(({ isPurged }) => !isPurged);
  const current = kept.brokersWith('CURRENT', now.monotonicMs);
  const isKeeping = entries.some(({ copies }) =>
    current.some((id) => (copies.get(id)?.state ?? 'KEEPING') === 'KEEPING'),
  );
  return replyOnly({
    kind: 'ListKeptTopics',
    topics: entries
      .sort((a, b) => compareDeletions(b.topic, a.topic))
      .map((entry) => kept.describe(entry, now))
      .filter(({ keptPartitions }) => keptPartitions > 0),
    keepMs: keepMs(state),
    isComplete: !isKeeping && kept.brokersWith('AWAITED', now.monotonicMs).length === 0,
    silentBrokerIds: kept.brokersWith('SILENT', now.monotonicMs),
  });
}

export function purgeTopic(decision: Decision, command: PurgeTopicCommand): Outcome {
  const { kept, restores, now } = decision;
  const awaited = kept.brokersWith('AWAITED', now.monotonicMs);
  if (awaited.length > 0)
    return replyOnly({ kind: 'PurgeTopic', topics: [], remainingBrokerIds: awaited, silentBrokerIds: [] });
  const entries = matchingKept(decision, command);
  if (entries.length === 0) return failed(notKept(decision, command));
  const current = kept.brokersWith('CURRENT', now.monotonicMs);
  if (current.length === 0) return failed(NO_NODES);
  const fresh = entries.filter(({ isPurged }) => !isPurged);
  const topics = fresh.map((entry) => kept.describe(entry, now));
  for (const entry of command.validateOnly ? [] : fresh) {
    kept.purge(entry);
    restores.end(entry.topic.topicId);
  }
  const hosts = new Set(entries.flatMap(({ topic }) => topic.partitions.flatMap(({ replicas }) => replicas)));
  const copiesOn = (brokerId: number) => entries.map(({ copies }) => copies.get(brokerId));
  const holds = (brokerId: number): boolean =>
    copiesOn(brokerId).some((copy) => copy === undefined || hasFiles(copy) || copy.isRemoving === true);
  for (const brokerId of command.validateOnly ? [] : current) {
    const [error] = copiesOn(brokerId).flatMap((copy) => copy?.removalError ?? []);
    if (error !== undefined) return failed(notRemoved(brokerId, error));
  }
  return replyOnly({
    kind: 'PurgeTopic',
    topics,
    remainingBrokerIds: command.validateOnly ? [] : current.filter(holds),
    silentBrokerIds: kept.brokersWith('SILENT', now.monotonicMs).filter((brokerId) => hosts.has(brokerId)),
  });
}

function notRemoved(brokerId: number, error: string): Failure {
  const what = `the topic cannot be restored any more, but node ${brokerId} has not removed all its files: ${error}`;
  return failure('KAFKA_STORAGE_ERROR', `${what}. Correct that; the node keeps trying`);
}
