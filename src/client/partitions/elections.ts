/** Forecasts the result of leader elections from the controller's explanations, and elects the forecast leaders. */

import { succeeded } from '../../base/error.ts';
import { electionLoss } from '../../metadata/partitions/log-end.ts';
import { TRANSACTIONS_TOPIC } from '../../metadata/partitions/transaction-log.ts';
import type {
  ElectedPartition,
  ElectionForecast,
  ElectionType,
  ElectLeadersReply,
  PartitionExplanation,
  TopicDescription,
} from '../../schema/commands/commands.ts';
import type { Admin } from '../admin.ts';
import { orWhy } from '../health/survey.ts';
import { allTopics, namedTopics } from './all-topics.ts';
import type { TopicPartition } from './described-partitions.ts';
import { inRequests, PARTITIONS_PER_REQUEST } from './in-requests.ts';

export type Forecast = TopicPartition & ElectionForecast;

/** The partitions in one Explain command, which the controller answers in one step. */
const AT_ONCE = 100;

/** `partitions` null: all partitions that need this election. */
export async function forecastsOf(
  admin: Admin,
  type: ElectionType,
  partitions: readonly ElectedPartition[] | null,
  addLogEnds: (explained: readonly PartitionExplanation[]) => Promise<readonly PartitionExplanation[]>,
): Promise<readonly Forecast[]> {
  const named = partitions ?? (await partitionsInNeed(admin, type));
  const forecasts: Forecast[] = [];
  for (let from = 0; from < named.length; from += AT_ONCE) {
    const requested = named.slice(from, from + AT_ONCE);
    const reply = await admin.execute({
      kind: 'Explain',
      brokerIds: [],
      partitions: requested.map(({ topic, partition }) => ({ topic, partition })),
    });
    const explanations = reply.partitions.map((explanation) => succeeded(explanation));
    for (const [at, explained] of (type === 'PREFERRED' ? explanations : await addLogEnds(explanations)).entries()) {
      const { topic, partition, preferredElection, uncleanElection } = explained;
      const leader = requested[at]?.leader;
      const forecast = type === 'PREFERRED' ? preferredElection : uncleanElection;
      forecasts.push({ topic, partition, ...(leader === undefined ? forecast : designated(explained, leader)) });
    }
  }
  return forecasts;
}

/**
 * Elects the leaders of the forecasts. The controller may not know the log ends that the caller has read.
 * `__transaction_state` comes last, so that its coordinators find the leaders of all other partitions.
 */
export async function electForecast(admin: Admin, forecasts: readonly Forecast[]): Promise<ElectLeadersReply> {
  const replies: ElectLeadersReply[] = [];
  for (const isLast of [false, true]) {
    const group = forecasts.filter(({ topic }) => (topic === TRANSACTIONS_TOPIC) === isLast);
    const chosen = group.flatMap(({ topic, partition, leader }) =>
      leader === null ? [] : [{ topic, partition, leader }],
    );
    const others = group.flatMap(({ topic, partition, leader }) => (leader === null ? [{ topic, partition }] : []));
    if (chosen.length > 0) replies.push(await electLeaders(admin, 'DESIGNATED', chosen));
    if (others.length > 0) replies.push(await electLeaders(admin, 'UNCLEAN', others));
  }
  return { kind: 'ElectLeaders', partitions: replies.flatMap(({ partitions }) => partitions) };
}

/** `partitions` null: all that need this election. */
export async function electLeaders(
  admin: Admin,
  electionType: ElectionType,
  partitions: readonly ElectedPartition[] | null,
): Promise<ElectLeadersReply> {
  const kind = 'ElectLeaders';
  const send = async (some: readonly ElectedPartition[] | null): Promise<ElectLeadersReply['partitions']> =>
    (await admin.execute({ kind, electionType, partitions: some })).partitions;
  if (partitions !== null) return { kind, partitions: await inRequests(partitions, send) };
  // The controller finds them itself, also those that the user may not describe, but its response must fit.
  const needed = await orWhy(() => partitionsInNeed(admin, electionType));
  if (typeof needed === 'string' || needed.length <= PARTITIONS_PER_REQUEST)
    return { kind, partitions: await send(null) };
  const isOfTransactions = ({ topic }: ElectedPartition): number => Number(topic === TRANSACTIONS_TOPIC);
  const results = await inRequests(
    needed.toSorted((a, b) => isOfTransactions(a) - isOfTransactions(b)),
    send,
  );
  return { kind, partitions: results.filter(({ failure }) => failure?.code !== 'ELECTION_NOT_NEEDED') };
}

export function partitionsOf(admin: Admin, name: string): Promise<readonly ElectedPartition[]> {
  return partitionsIn(namedTopics(admin, [name]));
}

function partitionsInNeed(admin: Admin, type: ElectionType): Promise<readonly ElectedPartition[]> {
  return partitionsIn(allTopics(admin, { filter: type === 'PREFERRED' ? 'NOT_PREFERRED_LEADER' : 'UNAVAILABLE' }));
}

async function partitionsIn(topics: AsyncIterable<TopicDescription>): Promise<readonly ElectedPartition[]> {
  const all: ElectedPartition[] = [];
  for await (const { name: topic, partitions } of topics)
    for (const { partition } of partitions) all.push({ topic, partition });
  return all;
}

/** The forecast for an unclean election in which only this replica may become the leader. */
function designated({ replicas, uncleanElection }: PartitionExplanation, leader: number): ElectionForecast {
  const replica = replicas.find(({ brokerId }) => brokerId === leader);
  const nothing = (words: string): ElectionForecast => ({ leader: null, mayLoseRecords: false, words });
  if (replica === undefined) return nothing(`It would fail: broker ${leader} has no replica.`);
  if (!replica.isAvailable) return nothing(`It would fail: broker ${leader} cannot lead now. ${replica.words}`);
  if (uncleanElection.leader === null || uncleanElection.leader === leader) return uncleanElection;
  const words = `Broker ${leader} would lead. Committed records that it lacks would be lost for good, on all replicas.`;
  return electionLoss(leader, replicas) ?? { leader, mayLoseRecords: true, words };
}
