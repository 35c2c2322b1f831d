/** Invariants on what clients and followers receive: the smallest history that breaks each one. */

import { describe, expect, test } from 'vitest';
import type { Failure } from '../../../src/base/error.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import type { FollowSink } from '../../../src/engine/driver/ports.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { Command, Reply } from '../../../src/schema/commands/commands.ts';
import type { CreatedTopic } from '../../../src/schema/commands/topics.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { generate } from '../generate/generate.ts';
import { ClientHistories } from './client-histories.ts';
import { ClientLedger } from './client-ledger.ts';
import { completedCommand, receivedCommand } from './committed-log.ts';
import { breaks, Fixture, node } from './fixture.ts';
import { CommitLedger } from './log-invariants.ts';
import { CodecRoundTrip } from './message-invariants.ts';
import { PendingResponses } from './node-invariants.ts';
import { ObserverStreams } from './observer-streams.ts';
import type { ReceivedCommand } from './oracle.ts';
import { StrongReads } from './read-invariants.ts';
import { maxStalenessMs } from './staleness.ts';

const DEAF: FollowSink = {
  snapshotBegin: () => true,
  snapshotChunk: () => true,
  snapshotEnd: () => true,
  batches: () => true,
  failed: () => {},
};

/** A log of three committed batches and an uncommitted one. */
function committedLog(): { readonly world: Fixture; batch(end: number): Uint8Array } {
  const world = new Fixture();
  for (let base = 0; base < 4; base++) world.write(1, base, 1, base + 1);
  new CommitLedger(world).afterEvent(node(1, { highWatermark: offset(3) }, [1, 1, 1, 1]));
  return { world, batch: (end) => world.history.find(end, 1)?.bytes ?? new Uint8Array(0) };
}

describe('the log streams of brokers (C2)', () => {
  const start = (): { sink: FollowSink; batch(end: number): Uint8Array } => {
    const { world, batch } = committedLog();
    return { sink: new ObserverStreams(world).watch(101, null, DEAF), batch };
  };

  test('accepts the whole log in order, also when it is resumed', () => {
    const { world, batch } = committedLog();
    const oracle = new ObserverStreams(world);
    const first = oracle.watch(101, null, DEAF);
    first.batches([batch(1), batch(2)], offset(3), null);
    first.batches([batch(3)], offset(3), null);
    const position = { offset: offset(2), epoch: epoch(1) };
    oracle.watch(101, position, DEAF).batches([batch(3)], offset(3), null);
    breaks('C2', () => oracle.watch(101, position, DEAF).batches([batch(2)], offset(3), null));
  });

  test('reports a stream that resumes at a position of another epoch without a snapshot', () => {
    const { world, batch } = committedLog();
    const oracle = new ObserverStreams(world);
    for (const elsewhere of [0, 2]) {
      const position = { offset: offset(2), epoch: epoch(elsewhere) };
      breaks('C2', () => oracle.watch(101, position, DEAF).batches([], offset(2), null));
      const sink = oracle.watch(101, position, DEAF);
      sink.snapshotBegin({ offset: offset(2), epoch: epoch(1) }, 1);
      sink.snapshotEnd();
      sink.batches([batch(3)], offset(3), null);
    }
  });

  test('reports a gap, a repeated or unstable batch, and a falling stable offset', () => {
    const gap = start();
    breaks('C2', () => gap.sink.batches([gap.batch(2)], offset(3), null));
    const twice = start();
    twice.sink.batches([twice.batch(1)], offset(1), null);
    breaks('C2', () => twice.sink.batches([twice.batch(1)], offset(1), null));
    const above = start();
    breaks('C2', () => above.sink.batches([above.batch(1)], offset(0), null));
    const falls = start();
    falls.sink.batches([falls.batch(1), falls.batch(2)], offset(2), null);
    breaks('C2', () => falls.sink.batches([], offset(1), null));
  });

  test('reports a batch that is uncommitted or has different bytes', () => {
    const early = start();
    early.sink.batches([early.batch(1), early.batch(2), early.batch(3)], offset(3), null);
    breaks('C2', () => early.sink.batches([early.batch(4)], offset(4), null));
    const other = start();
    const changed = Uint8Array.from(other.batch(1));
    changed[changed.length - 1] = 99;
    breaks('C2', () => other.sink.batches([changed], offset(1), null));
  });

  test('reports an uncommitted or nested snapshot, and expects the log to continue at its end', () => {
    const { sink, batch } = start();
    sink.snapshotBegin({ offset: offset(2), epoch: epoch(1) }, 1);
    sink.snapshotEnd();
    sink.batches([batch(3)], offset(3), null);
    const wrong = start();
    breaks('C2', () => wrong.sink.snapshotBegin({ offset: offset(2), epoch: epoch(7) }, 1));
    const nested = start();
    nested.sink.snapshotBegin({ offset: offset(2), epoch: epoch(1) }, 1);
    breaks('C2', () => nested.sink.snapshotBegin({ offset: offset(2), epoch: epoch(1) }, 1));
  });
});

test('reports a message that loses data in encoding (X1)', () => {
  const oracle = new CodecRoundTrip();
  const carry = (received: unknown): void => {
    for (let message = 0; message < 5; message++)
      oracle.carried({ number: 1, command: { kind: 'ListTopics' } }, received);
  };
  carry({ command: { kind: 'ListTopics' }, number: 1 });
  breaks('X1', () => carry({ number: 1, command: {} }));
});

describe('client histories (C1)', () => {
  const topic = { name: 't', partitions: 1, replicationFactor: 1, assignments: null, configs: [] };
  const create: ReceivedCommand['command'] = { kind: 'CreateTopics', topics: [topic], validateOnly: false };
  const reply = (reply: Reply): CommandResult => ({ kind: 'reply', reply });
  const creation = (result: CreatedTopic | Failure) => reply({ kind: 'CreateTopics', topics: [{ name: 't', result }] });
  const created = creation({ topicId: ONE_UUID, partitions: 1, replicationFactor: 1 });
  const exists = creation({ code: 'TOPIC_ALREADY_EXISTS', message: '' });
  const list: ReceivedCommand['command'] = { kind: 'ListTopics' };

  type Step = [ReceivedCommand['command'], CommandResult, atMs?: number];
  /** The steps are 10 ms apart, unless they have their own time. */
  const reported = (oracle: ClientHistories, ...steps: Step[]): ClientHistories => {
    for (const [index, [command, result, atMs = 10 * index]] of steps.entries()) {
      const asked = receivedCommand(command, atMs);
      oracle.asked(asked);
      oracle.completed(completedCommand(asked, result, atMs + 1));
    }
    return oracle;
  };

  test('reports a list that lacks an earlier topic, once it is staler than allowed', () => {
    const empty = reply({ kind: 'ListTopics', topics: [] });
    const history = (maxStale: number, receivedMs: number) =>
      reported(new ClientHistories(maxStale), [create, created, 10], [list, empty, receivedMs]);
    breaks('C1', () => history(0, 20).atEnd());
    history(50, 20).atEnd();
    breaks('C1', () => history(50, 200).atEnd());
    expect(history(50, 20).operations).toBe(2);
  });

  test('reports a topic that is created twice, unless the first outcome is unknown', () => {
    const unknown: CommandResult = { kind: 'failed', failure: { code: 'OUTCOME_UNKNOWN', message: '' }, leader: null };
    const refused: CommandResult = { kind: 'failed', failure: { code: 'NOT_CONTROLLER', message: '' }, leader: null };
    const history = (first: CommandResult, second: CommandResult) =>
      reported(new ClientHistories(0), [create, first], [create, second]);
    breaks('C1', () => history(created, created).atEnd());
    history(unknown, exists).atEnd();
    // C3: a command that was reported as not applied cannot be the reason why the name exists.
    breaks('C1', () => history(refused, exists).atEnd());
  });

  test('reports a stale rejection, unless it comes from a leader that may not know it was replaced', () => {
    const deleted = reply({ kind: 'DeleteTopics', topics: [{ name: 't', topicId: ONE_UUID, failure: null }] });
    const deletion: Step = [{ kind: 'DeleteTopics', topics: [{ name: 't' }] }, deleted];
    const history = (unawareMs: number, last: Step) =>
      reported(new ClientHistories(0, () => unawareMs), [create, created], deletion, last);
    breaks('C1', () => history(0, [create, exists]).atEnd());
    history(15, [create, exists]).atEnd();
    const listed = reply({ kind: 'ListTopics', topics: [{ name: 't', topicId: ONE_UUID, partitions: 1 }] });
    breaks('C1', () => history(15, [list, listed]).atEnd());
  });

  test('the allowed staleness grows with pauses and buffering, and is zero for linearizable reads', () => {
    const drawn = generate('lite', 1);
    const scenario = { ...drawn, faults: [], config: { ...drawn.config, readsAreProven: false } };
    const paused = { ...scenario, faults: [{ kind: 'pause', atMs: 1, node: 1, durationMs: 700 } as const] };
    expect(maxStalenessMs(paused) - maxStalenessMs(scenario)).toBe(700);
    expect(maxStalenessMs(scenario)).toBeGreaterThan(2 * scenario.config.timers.fetchTimeoutMs);
    expect(maxStalenessMs({ ...scenario, config: { ...scenario.config, readsAreProven: true } })).toBe(0);
  });
});

test('reports a lost acknowledged topic, an existing rejected one, and a false name conflict (R10)', () => {
  const ledger = new ClientLedger();
  ledger.creating('a', 1);
  ledger.checkState(1, new MetadataState());
  ledger.created('a', null);
  breaks('R10', () => ledger.checkState(1, new MetadataState()));
  ledger.deleting('a');
  ledger.checkState(1, new MetadataState());
  ledger.deleted('a');
  breaks('R10', () => ledger.foundTaken('b'));
});

test('reports a linearizable read that misses an acknowledged creation or deletion (C4)', () => {
  const ledger = new ClientLedger();
  const reads = new StrongReads({ ledger, readsAreProven: true });
  ledger.creating('a', 1);
  ledger.created('a', null);
  const expected = ledger.expectations();
  breaks('C4', () => reads.checkRead(expected, new Set()));
  breaks('C4', () => reads.foundMissing('a'));
  new StrongReads({ ledger, readsAreProven: false }).checkRead(expected, new Set());
  ledger.deleting('a');
  reads.checkRead(expected, new Set());
  ledger.deleted('a');
  breaks('C4', () => reads.checkRead(ledger.expectations(), new Set(['a'])));
});

test('reports a request left unanswered by a former leader or a healed node (L2)', () => {
  let nowMs = 0;
  const leader = node(1, { role: 'leader' });
  const follower = node(1, {});
  const owing = (readTimeoutMs = 2_000, command: Command = { kind: 'ListTopics' }): PendingResponses => {
    nowMs = 0;
    const oracle = new PendingResponses({ now: () => nowMs, readTimeoutMs });
    oracle.asked(receivedCommand(command));
    return oracle;
  };
  const later = (oracle: PendingResponses): void => {
    nowMs = 5_000;
    oracle.afterEvent(leader);
    oracle.afterEvent(follower);
    nowMs = 10_000;
    oracle.afterEvent(follower);
  };
  breaks('L2', () => later(owing()));
  later(owing(10_000));
  breaks('L2', () => later(owing(10_000, { kind: 'DeleteTopics', topics: [{ name: 'a' }] })));
  const healed = owing();
  healed.check(leader);
  nowMs = 5_000;
  breaks('L2', () => healed.check(leader));
  const dead = owing();
  dead.died(1);
  later(dead);
  const responded = owing();
  const asked = receivedCommand({ kind: 'ListTopics' });
  responded.asked(asked);
  responded.completed(completedCommand(asked, { kind: 'reply', reply: { kind: 'ListTopics', topics: [] } }));
  breaks('L2', () => later(responded));
});
