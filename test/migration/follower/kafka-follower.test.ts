import { describe, expect, it } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { ERROR_NUMBERS, type QuorateError } from '../../../src/base/error.ts';
import type { KafkaSnapshot } from '../../../src/migration/follower/core/events.ts';
import { KafkaFiles } from '../../../src/migration/follower/kafka-files.ts';
import { type FollowerOptions, KafkaFollower } from '../../../src/migration/follower/kafka-follower.ts';
import type { KafkaLink, LinkFailure } from '../../../src/migration/kafka-link.ts';
import { standInObstacles } from '../../../src/migration/verdict.ts';
import type { CheckedBatch } from '../../../src/net/kafka/log/checked-batch.ts';
import type { ApiName, ResponseFields } from '../../../src/net/kafka/wire/apis.ts';
import { recordWriter } from '../../../src/net/kafka/wire/records.ts';
import type { MemoryDisk } from '../../engine/storage/memory-disk.ts';
import * as kafka from './core/kafka-messages.ts';
import { kafkaDisk } from './kafka-disk.ts';

const { batch, topicRecord } = kafka;
const LEADER = { leaderId: 2, leaderEpoch: 3 };
const CLOSED: LinkFailure = { failure: 'closed', message: 'nothing listens' };
const VOTE = kafka.voteRequest({ replicaId: 3, replicaEpoch: 4, lastOffset: 9999, lastOffsetEpoch: 3 });
const BEGIN: kafka.RecordValue = (writer) => recordWriter('BeginTransactionRecord', 0)(writer, {});
const END: kafka.RecordValue = (writer) => recordWriter('EndTransactionRecord', 0)(writer, {});
const UNKNOWN: kafka.RecordValue = (writer) => writer.data(Uint8Array.of(1, 99, 0, 0));

/** Node 1 or a shadow, with a network, a disk and turns that the test drives. Node 2 runs Kafka, node 3 a stand-in. */
class Bench {
  readonly follower: KafkaFollower;
  readonly requests: { readonly api: ApiName; readonly done: (result: never) => void }[] = [];
  readonly failures: QuorateError[] = [];
  readonly votes: (ResponseFields<'Vote'> | null)[] = [];
  readonly #turns: (() => void)[] = [];
  isKafkaStopped = false;
  maySeal = true;
  seals = 0;

  constructor(disk: MemoryDisk | null) {
    const link: KafkaLink = {
      request: (_to, api, _body, _timeoutMs, done) => this.requests.push({ api, done }),
      probe: ({ host }, _timeoutMs, done) =>
        this.#turns.push(() =>
          done(host === 'node3' ? { program: 'standIn' } : this.isKafkaStopped ? CLOSED : { program: 'kafka' }),
        ),
    };
    const options: FollowerOptions = {
      link,
      scheduler: { wakeAt: () => {}, defer: (callback) => this.#turns.push(callback) },
      clock: { monotonicMs: () => 0, wallMs: () => 0 },
      observer: { changed: () => {}, failed: (error) => this.failures.push(error) },
      clusterId: null,
      bootstrapServers: [kafka.peer(2).address],
      voters: disk === null ? [] : [1, 2, 3].map(kafka.peer),
      listenerName: null,
    };
    const voter = { clusterId: kafka.CLUSTER_ID, nodeId: 1, directoryId: kafka.uuidOf(1) };
    const calls = { maySeal: () => this.maySeal, sealed: () => this.seals++ };
    this.follower =
      disk === null ? KafkaFollower.shadow(options) : KafkaFollower.standIn({ ...options, ...voter, ...calls, disk });
    this.follower.start();
    if (disk === null) this.respond('Fetch', kafka.fetchResponse({ ...LEADER, error: 'FENCED_LEADER_EPOCH' }));
    this.runTurns();
  }

  get topics(): readonly number[] {
    const state = this.follower.committed()?.state;
    return [1, 2, 3].filter((number) => state?.topics.byName(`topic-${number}`) !== undefined);
  }

  runTurns(max = Number.POSITIVE_INFINITY): void {
    for (let count = 0; count < max && this.#turns.length > 0; count++) this.#turns.shift()?.();
  }

  respond(api: ApiName, body: object): void {
    const index = this.requests.findIndex((request) => request.api === api);
    const [request] = index < 0 ? [] : this.requests.splice(index, 1);
    must(request, `no ${api} was sent`).done((body === CLOSED ? body : { body }) as never);
  }

  send(batches: readonly CheckedBatch[], highWatermark: number): void {
    this.respond('Fetch', kafka.fetchResponse({ ...LEADER, highWatermark, records: kafka.bytesOf(batches) }));
  }

  sendSnapshot(snapshot: KafkaSnapshot): void {
    const snapshotId = { endOffset: snapshot.id.offset, epoch: snapshot.id.epoch };
    this.respond('Fetch', kafka.fetchResponse({ ...LEADER, snapshotId }));
    this.respond('FetchSnapshot', kafka.snapshotResponse(LEADER, snapshot, 0, 2 ** 30));
  }

  requestVote(): void {
    this.follower.vote(VOTE, (response) => this.votes.push(response));
  }

  stopKafka(): void {
    this.isKafkaStopped = true;
    this.respond('Fetch', CLOSED);
    this.runTurns();
  }
}

const LARGE_SNAPSHOT = kafka.snapshot(50, 3, [topicRecord(2), ...Array.from({ length: 3000 }, () => kafka.NO_OP)]);

describe('a shadow', () => {
  it('shows whole transactions only, and ends at the end of a batch', () => {
    const bench = new Bench(null);
    bench.send([batch(0, 1), batch(1, 2, [BEGIN, topicRecord(1)]), batch(3, 2, [END, BEGIN, topicRecord(2)])], 6);
    bench.runTurns();
    expect([bench.topics, bench.follower.committed()?.end]).toEqual([[], { offset: 1, epoch: 1 }]);
    bench.send([batch(6, 2, [END]), batch(7, 3, [topicRecord(3)])], 7);
    bench.runTurns();
    expect([bench.topics, bench.follower.committed()?.end]).toEqual([[1, 2], { offset: 7, epoch: 2 }]);
  });

  it('keeps its state until all of a large snapshot is applied', () => {
    const bench = new Bench(null);
    bench.send([batch(0, 1, [topicRecord(1)])], 1);
    bench.runTurns();
    bench.sendSnapshot(LARGE_SNAPSHOT);
    bench.runTurns(2);
    expect(bench.topics).toEqual([1]);
    bench.runTurns();
    expect(bench.topics).toEqual([2]);
  });

  it('shows a large batch only as a whole', () => {
    const bench = new Bench(null);
    const records = [topicRecord(1), ...Array.from({ length: 3000 }, () => kafka.NO_OP), topicRecord(2)];
    bench.send([batch(0, 1), batch(1, 1, records)], 3003);
    bench.runTurns(2);
    expect([bench.topics, bench.follower.committed()?.end.offset]).toEqual([[], 1]);
    bench.runTurns();
    expect([bench.topics, bench.follower.committed()?.end.offset]).toEqual([[1, 2], 3003]);
  });

  it('asks the leader for the voters of a static quorum and for the id of the cluster', () => {
    const bench = new Bench(null);
    bench.send([batch(0, 1)], 1);
    const nodes = [1, 2].map((nodeId) => ({ nodeId, listeners: [{ name: 'C', ...kafka.peer(nodeId).address }] }));
    const currentVoters = [{ replicaId: 1 }, { replicaId: 2 }];
    bench.respond('DescribeQuorum', { topics: [{ partitions: [{ currentVoters }] }], nodes });
    bench.respond('DescribeCluster', { errorCode: ERROR_NUMBERS.NONE, clusterId: kafka.CLUSTER_ID });
    expect(bench.follower.status()).toMatchObject({ voters: [1, 2].map(kafka.peer), clusterId: kafka.CLUSTER_ID });
  });

  it('names a committed record that it cannot read, and goes on following', () => {
    const bench = new Bench(null);
    bench.send([batch(0, 1), batch(1, 1, [UNKNOWN, topicRecord(1)])], 3);
    bench.runTurns();
    expect(bench.follower.committed()?.unusable?.problem).toMatch(/at offset 1 .*the record type 99 is not known/);
    expect([bench.failures, bench.topics, bench.follower.status().leader?.id]).toEqual([[], [1], 2]);
  });
});

describe('a stand-in', () => {
  const someDisk = (): MemoryDisk => kafkaDisk([[batch(0, 3)]]);

  it("knows only Kafka's snapshot to be committed until it hears a leader", () => {
    const bench = new Bench(kafkaDisk([[batch(5, 3, [topicRecord(2)])]], kafka.snapshot(5, 2, [topicRecord(1)])));
    expect([bench.topics, bench.follower.committed()?.end]).toEqual([[1], { offset: 5, epoch: 2 }]);
    bench.send([], 6);
    bench.runTurns();
    expect(bench.topics).toEqual([1, 2]);
  });

  it('ignores the metadata of a snapshot at offset 0', () => {
    expect(new Bench(kafkaDisk([[batch(0, 3)]], kafka.snapshot(0, 0, [topicRecord(1)]))).topics).toEqual([]);
  });

  it('grants its vote only when that survives a power loss', () => {
    const disk = someDisk();
    const bench = new Bench(disk);
    bench.requestVote();
    bench.runTurns();
    while (bench.votes.length === 0) expect(disk.pumpOne()).toBe(true);
    expect(bench.votes[0]?.topics[0]?.partitions[0]?.voteGranted).toBe(true);
    expect(KafkaFiles.open(disk.crash(null)).stored.quorumState).toMatchObject({ epoch: 4, voted: { id: 3 } });
  });

  it('fetches and votes after a record that it cannot use, also if its snapshot has one', () => {
    const disk = kafkaDisk([[batch(5, 3)]], kafka.snapshot(5, 2, [UNKNOWN, topicRecord(1)]));
    const bench = new Bench(disk);
    bench.send([batch(6, 3, [UNKNOWN, topicRecord(2)])], 8);
    disk.pump();
    bench.runTurns();
    expect([bench.topics, bench.requests.map(({ api }) => api)]).toEqual([[1, 2], ['Fetch']]);
    expect(standInObstacles(bench.follower).map(({ code }) => code)).toEqual(['unreadable-metadata']);
    bench.requestVote();
    bench.runTurns();
    disk.pump();
    expect([bench.failures, bench.votes[0]?.topics[0]?.partitions[0]?.voteGranted]).toEqual([[], true]);
  });

  it('stops without a response if its disk fails', () => {
    const disk = someDisk();
    const bench = new Bench(disk);
    disk.fault = () => ({ code: 'NO_SPACE', message: 'the disk is full' });
    bench.requestVote();
    bench.runTurns();
    disk.pump();
    bench.runTurns();
    expect([bench.votes, bench.failures.map(({ code }) => code)]).toEqual([[null], ['NO_SPACE']]);
  });

  it.each([true, false])('seals at the stop of the last Kafka node only if it may (%s)', (maySeal) => {
    const bench = new Bench(someDisk());
    bench.send([], 1);
    bench.maySeal = maySeal;
    bench.stopKafka();
    expect(bench.seals).toBe(maySeal ? 1 : 0);
  });

  it('does not seal once it is no longer a voter', () => {
    const bench = new Bench(kafkaDisk([[batch(0, 3), kafka.votersBatch(1, 3, [2, 3])]]));
    bench.send([], 1);
    bench.stopKafka();
    expect([bench.seals, bench.follower.status().isVoter]).toEqual([0, false]);
  });

  it('reports the seal when its disk is idle and its state fits its files, and is silent from the decision on', () => {
    const disk = someDisk();
    const bench = new Bench(disk);
    bench.sendSnapshot(LARGE_SNAPSHOT);
    bench.requestVote();
    bench.runTurns(2);
    bench.follower.seal();
    bench.requestVote();
    disk.pump();
    for (let turn = 0; turn < 100 && bench.seals === 0; turn++) bench.runTurns(1);
    expect(bench.seals).toBe(1);
    expect([bench.follower.committed()?.end, bench.votes, bench.requests]).toEqual([
      LARGE_SNAPSHOT.id,
      [null, null],
      [],
    ]);
  });

  it.each(['seal', 'stop'] as const)('waits for a write before it finishes a %s', (how) => {
    const disk = someDisk();
    const bench = new Bench(disk);
    bench.send([batch(1, 3)], 2);
    let stops = 0;
    if (how === 'seal') bench.follower.seal();
    else bench.follower.stop(() => stops++);
    bench.runTurns();
    expect([bench.seals, stops]).toEqual([0, 0]);
    disk.pump();
    bench.runTurns();
    expect([bench.seals, stops, bench.requests]).toEqual(how === 'seal' ? [1, 0, []] : [0, 1, []]);
  });
});
