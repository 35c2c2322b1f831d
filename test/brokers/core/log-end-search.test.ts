import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ERROR_NUMBERS } from '../../../src/base/error.ts';
import {
  type LogEndQuery,
  MAX_EARLIER_EPOCHS,
  OFFSET_OUT_OF_RANGE,
  type PartitionResponse,
  searchLogEnds,
} from '../../../src/brokers/core/log-end-search.ts';
import type { LogEndResult, ReportedLog } from '../../../src/metadata/partitions/log-end.ts';
import { named } from '../../controller/requests.ts';
import { logFrom } from '../../fixtures/reported-logs.ts';

const MAX_EPOCH = 2 ** 31 - 1;

interface Replica {
  readonly leaderEpoch: number;
  readonly log: ReportedLog;
  /** It has begun the leader epoch, without a message. */
  readonly hasEmptyEpoch?: boolean;
}

/** Replaces the response about the replica at `index` in the query with this `number`; null: it is left out. */
type Fault = (response: PartitionResponse, index: number, number: number) => PartitionResponse | null;

const anyReplica: fc.Arbitrary<Replica> = fc.oneof(fc.nat(5), fc.nat(MAX_EPOCH)).chain((leaderEpoch) =>
  fc.record({
    leaderEpoch: fc.constant(leaderEpoch),
    log: fc
      .tuple(fc.oneof(fc.nat(1), fc.nat()), fc.uniqueArray(fc.nat(leaderEpoch), { maxLength: 6 }))
      .map(([start, epochs]) => logWith(start, epochs)),
    hasEmptyEpoch: leaderEpoch > 0 ? fc.boolean() : fc.constant(false),
  }),
);
const anyReplicas = fc.array(anyReplica, { minLength: 1, maxLength: 6 });

/** Each epoch has one message. */
function logWith(start: number, epochs: readonly number[]): ReportedLog {
  return logFrom(start, Object.fromEntries(epochs.toSorted((a, b) => a - b).map((one, at) => [one, start + at + 1])));
}

/** As in Kafka, a log without an earlier epoch returns the one that was asked. */
function probe(
  { leaderEpoch, log, hasEmptyEpoch }: Replica,
  asked: number,
): Omit<PartitionResponse, 'topic' | 'partition'> {
  if (asked > (hasEmptyEpoch ? leaderEpoch : log.epoch)) return { errorCode: OFFSET_OUT_OF_RANGE };
  const { epoch = asked, offset = log.startOffset } = log.epochEnds.find((end) => end.epoch <= asked) ?? {};
  return { errorCode: 0, divergingEpoch: { epoch, endOffset: offset } };
}

/** Searches at a broker with these replicas of two topics, which responds in the reverse order. */
function search(
  replicas: readonly Replica[],
  fault: Fault = (response) => response,
): { readonly results: readonly LogEndResult[]; readonly queries: number } {
  const partitions = replicas.map(({ leaderEpoch }, index) => {
    const topic = `t${index % 2}`;
    return { topic, topicId: named(topic), partition: Math.floor(index / 2), leaderEpoch };
  });
  const respond = (query: LogEndQuery, number: number): PartitionResponse[] =>
    query.partitions.flatMap((asked) => {
      const { topic, partition } = asked;
      const index = partitions.findIndex((one) => one.topic === topic && one.partition === partition);
      const replica = replicas[index] as Replica;
      const offset = query.kind === 'starts' ? replica.log.startOffset : replica.log.offset;
      const found = 'epoch' in asked ? probe(replica, asked.epoch) : { errorCode: 0, offset };
      return fault({ topic, partition, ...found }, index, number) ?? [];
    });
  const steps = searchLogEnds(partitions);
  let queries = 0;
  for (let step = steps.next(); queries < 100; step = steps.next(respond(step.value, queries++).reverse()))
    if (step.done) return { results: step.value, queries };
  throw new Error('the search does not end');
}

const endOf = ({ log }: Replica): LogEndResult => log;

test('finds the start of every log, and the end of each epoch that has messages', async () => {
  await fc.assert(
    fc.property(anyReplicas, (replicas) => void expect(search(replicas).results).toEqual(replicas.map(endOf))),
  );
});

test('leaves out the earliest epochs of a log that has many', () => {
  const epochs = Array.from({ length: 3 * MAX_EARLIER_EPOCHS }, (_, epoch) => epoch);
  const log = logWith(0, epochs);
  const epochEnds = log.epochEnds.slice(0, 1 + MAX_EARLIER_EPOCHS);
  expect(search([{ leaderEpoch: 100, log }]).results).toEqual([{ ...log, epochEnds }]);
});

test('needs three queries, and one more for each bit of the highest leader epoch and each epoch of a log', async () => {
  await fc.assert(
    fc.property(anyReplicas, (replicas) => {
      const candidates = Math.max(...replicas.map(({ leaderEpoch }) => leaderEpoch)) + 2;
      const epochs = Math.max(...replicas.map(({ log }) => log.epochEnds.length));
      expect(search(replicas).queries).toBeLessThanOrEqual(3 + epochs + Math.ceil(Math.log2(candidates)));
    }),
  );
});

test('reports no log end after one invalid response about a partition, and still finds the others', async () => {
  const anyError = fc.option(
    fc.integer({ min: -1, max: 130 }).filter((code) => code < 0 || code > OFFSET_OUT_OF_RANGE),
  );
  await fc.assert(
    fc.property(anyReplicas, fc.nat(5), fc.nat(5), anyError, (replicas, victim, failing, errorCode) => {
      let hasFailed = false;
      const { results } = search(replicas, (response, index, number) => {
        if (index !== victim || number !== failing) return response;
        hasFailed = true;
        return errorCode === null ? null : { ...response, errorCode };
      });
      const failure = { reason: expect.any(String), isPermanent: expect.any(Boolean) };
      expect(results).toEqual(replicas.map((one, index) => (hasFailed && index === victim ? failure : endOf(one))));
    }),
  );
});

test.each([
  [{ errorCode: ERROR_NUMBERS.TOPIC_AUTHORIZATION_FAILED }, 'the principal is not allowed to read this topic', true],
  [{ errorCode: ERROR_NUMBERS.UNKNOWN_LEADER_EPOCH }, 'the broker has not loaded this metadata yet', false],
  [{ errorCode: ERROR_NUMBERS.KAFKA_STORAGE_ERROR }, 'the broker responds KAFKA_STORAGE_ERROR', false],
  [{ errorCode: 78 }, "the broker responds error 78 of Kafka's protocol", false],
  [{ offset: -1 }, 'the broker left it out of its response', false],
])('explains the response %j', (fields, reason, isPermanent) => {
  const { results } = search([{ leaderEpoch: 3, log: logWith(6, [2]) }], (response) => ({ ...response, ...fields }));
  expect(results).toEqual([{ reason, isPermanent }]);
});
