/**
 * Invariants on changes of voters and on confirmed reads: the smallest history that breaks each one, and a valid one.
 */

import { describe, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { ONE_UUID, ZERO_UUID } from '../../../src/base/uuid.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import type { VoterSet } from '../../../src/raft/membership/voters.ts';
import type { RaftStatus } from '../../../src/raft/status.ts';
import { encodeControlRecords } from '../../../src/schema/bytes/control-records.ts';
import { sealed } from '../../fixtures/stored.ts';
import { completedCommand, receivedCommand, replied } from './committed-log.ts';
import { breaks, fetch, node } from './fixture.ts';
import { History } from './history.ts';
import { LocalReads, ProvenReads } from './read-invariants.ts';
import { ChangesInTurn, VoterChanges } from './voter-invariants.ts';

const FETCH_TIMEOUT_MS = 400;

function voters(...ids: number[]): VoterSet {
  return ids.map((id) => ({ id, directoryId: ONE_UUID, endpoints: [], kraftVersion: { min: 0, max: 1 } }));
}

describe('voter changes', () => {
  let nowMs = 0;

  /** The leader of three voters, with a log of four records, all committed. */
  const led = (
    status: Partial<RaftStatus> = {},
  ): { oracle: ChangesInTurn; leads: (more: Partial<RaftStatus>) => void } => {
    nowMs = 0;
    const oracle = new ChangesInTurn({ now: () => nowMs, fetchTimeoutMs: FETCH_TIMEOUT_MS });
    const before: Partial<RaftStatus> = {
      role: 'leader',
      voters: voters(1, 2, 3),
      votersOffset: 1,
      highWatermark: offset(4),
      logEndOffset: offset(4),
      ...status,
    };
    const leads = (more: Partial<RaftStatus>): void => oracle.afterEvent(node(1, { ...before, ...more }));
    leads({});
    return { oracle, leads };
  };
  const CHANGED = { voters: voters(1, 2), votersOffset: 4, logEndOffset: offset(5) };

  test('reports a voter change before the previous one, or any record of the epoch, is committed (R11)', () => {
    for (const highWatermark of [offset(1), null]) {
      const early = led({ highWatermark });
      early.oracle.arrived(1, fetch(2, 4));
      breaks('R11', () => early.leads(CHANGED));
    }
    const { oracle, leads } = led();
    oracle.arrived(1, fetch(2, 4));
    leads(CHANGED);
  });

  test('reports a voter change that begins while too few of the new voters are reachable (R11)', () => {
    const { oracle, leads } = led();
    oracle.arrived(1, fetch(2, 4));
    nowMs = 3 * FETCH_TIMEOUT_MS;
    breaks('R11', () => leads(CHANGED));
  });

  test('reports the addition of a voter that has not caught up (R11)', () => {
    const added = { voters: voters(1, 2, 3, 4), votersOffset: 5, logEndOffset: offset(6) };
    for (const [from, isBehind] of [
      [3, true],
      [4, false],
    ] as const) {
      const { oracle, leads } = led();
      nowMs = 3 * FETCH_TIMEOUT_MS;
      leads({ logEndOffset: offset(5) });
      for (const follower of [2, 3]) oracle.arrived(1, fetch(follower, 4));
      oracle.arrived(1, fetch(4, from));
      if (isBehind) breaks('R11', () => leads(added));
      else leads(added);
    }
  });
});

describe('the voters in the log', () => {
  test('reports a node that uses other voters than its log names (R11)', () => {
    const history = new History();
    const oracle = new VoterChanges([1, 2, 3], true, history);
    const goesBy = (...ids: number[]): void =>
      oracle.afterEvent(node(1, { voters: voters(...ids), votersOffset: 0 }, [1]));
    goesBy(1, 2, 3); // the record is not written yet
    const bytes = sealed({
      metadataVersion: 0,
      control: true,
      payload: encodeControlRecords([{ kind: 'Voters', voters: voters(1, 2), removed: [] }]),
    });
    const place = { base: 0, end: 1, epoch: 1, prefix: 0, path: '', position: 0, length: bytes.length, bytes };
    history.note(place, null);
    breaks('R11', () => goesBy(1, 2, 3));
    goesBy(1, 2);
  });
});

describe('linearizable reads', () => {
  let nowMs = 0;
  const LEADS = { role: 'leader', epoch: epoch(2), voters: voters(1, 2, 3) } as const;
  const READ = { kind: 'reply', reply: { kind: 'ListTopics', topics: [] } } as const;

  /** Node 1 leads, and gets a question at 10 ms. */
  const asked = (leads: Partial<RaftStatus> = LEADS): { oracle: ProvenReads; reply: () => void } => {
    nowMs = 0;
    const oracle = new ProvenReads({ now: () => nowMs, readsAreProven: true });
    oracle.afterEvent(node(1, leads));
    oracle.request(2, 1, fetch(2, 0, 2));
    nowMs = 10;
    const read = receivedCommand({ kind: 'ListTopics' }, nowMs);
    return { oracle, reply: () => oracle.completed(completedCommand(read, READ)) };
  };

  test('reports a read that is answered before a majority has fetched (R19)', () => {
    const { oracle, reply } = asked();
    breaks('R19', reply);
    oracle.request(2, 1, fetch(2, 0, 2));
    reply();
  });

  test('does not count the fetch of an observer or of another epoch towards a read (R19)', () => {
    const { oracle, reply } = asked();
    oracle.request(4, 1, fetch(4, 0, 2));
    oracle.request(3, 1, fetch(3, 0, 1));
    breaks('R19', reply);
  });

  test('does not count a leader that has removed itself towards a read (R19)', () => {
    const { oracle, reply } = asked();
    nowMs = 5;
    oracle.afterEvent(node(1, { ...LEADS, voters: voters(2, 3) }));
    nowMs = 11;
    oracle.request(2, 1, fetch(2, 0, 2));
    breaks('R19', reply);
    oracle.request(3, 1, fetch(3, 0, 2));
    reply();
  });

  /** Node 2 follows node 1. It gets a question at 10 ms, and asks node 1 at 11 ms. That arrives at 12 ms. */
  const askedAtFollower = (
    leads: Partial<RaftStatus> = LEADS,
  ): {
    oracle: ProvenReads;
    notify: (offset: number, leads?: Partial<RaftStatus>) => void;
    reply: (end: number) => void;
  } => {
    const { oracle } = asked(leads);
    const read = receivedCommand({ kind: 'ListTopics' }, nowMs, 2);
    const head = {
      clusterId: 'c',
      replica: { id: 2, directoryId: ZERO_UUID },
      incarnationId: null,
      epoch: epoch(2),
    };
    nowMs = 11;
    oracle.request(2, 1, { ...head, kind: 'ReadOffset' });
    nowMs = 12;
    oracle.arrived(1, { ...head, kind: 'ReadOffset' });
    return {
      oracle,
      notify: (at, now = leads) => {
        const reported = { error: 'NONE', epoch: epoch(2), leader: null, readOffset: offset(at) } as const;
        oracle.response(1, 2, { kind: 'ReadOffset', ...reported });
        oracle.afterEvent(node(1, now));
      },
      reply: (endOffset) => {
        const readFrom = { nodeId: 2, endOffset, msSinceLeader: 0 };
        oracle.completed(
          completedCommand(read, { kind: 'reply', reply: { kind: 'ListTopics', topics: [], readFrom } }),
        );
      },
    };
  };

  test('reports a read offset that is sent before a majority has fetched (R19)', () => {
    const { oracle, notify } = askedAtFollower();
    nowMs = 13;
    breaks('R19', () => notify(7));
    oracle.request(3, 1, fetch(3, 0, 2));
    notify(7);
  });

  test('counts only the remaining voters for a read offset sent during a removal (R19)', () => {
    const four = { ...LEADS, voters: voters(1, 2, 3, 4) };
    const { oracle, notify } = askedAtFollower(four);
    nowMs = 13;
    oracle.request(3, 1, fetch(3, 0, 2));
    breaks('R19', () => notify(7, four));
    notify(7, LEADS);
  });

  test('reports a follower that answers before it has received and reached the read offset (R19)', () => {
    const { oracle, notify, reply } = askedAtFollower();
    breaks('R19', () => reply(9));
    nowMs = 13;
    oracle.request(3, 1, fetch(3, 0, 2));
    notify(7);
    breaks('R19', () => reply(6));
    reply(7);
  });

  test('reports a follower that uses a read offset from before the read arrived (R19)', () => {
    const { oracle, notify } = askedAtFollower();
    nowMs = 13;
    oracle.request(3, 1, fetch(3, 0, 2));
    notify(7);
    nowMs = 14;
    const late = receivedCommand({ kind: 'ListTopics' }, nowMs, 2);
    const readFrom = { nodeId: 2, endOffset: 9, msSinceLeader: 0 };
    const reply = { kind: 'ListTopics', topics: [], readFrom } as const;
    breaks('R19', () => oracle.completed(completedCommand(late, { kind: 'reply', reply })));
  });

  test('accepts a local read without any fetch (R19)', () => {
    const { oracle } = asked();
    oracle.completed(completedCommand(receivedCommand({ kind: 'ListTopics', consistency: 'local' }, nowMs), READ));
  });

  test('the result of a write also needs fetches of a majority', () => {
    const { oracle } = asked();
    const write = receivedCommand({ kind: 'UnregisterBroker', brokerId: 101 }, nowMs);
    breaks('R19', () =>
      oracle.completed(completedCommand(write, { kind: 'reply', reply: { kind: 'UnregisterBroker' } })),
    );
  });
});

describe('local reads', () => {
  const topic = (name: string): MetadataRecord => ({ kind: 'Topic', name, topicId: ONE_UUID });

  /** A topic at offset 4. */
  const withTopic = (): LocalReads => {
    const oracle = new LocalReads();
    const state = new MetadataState();
    state.apply(topic('t'), 4);
    oracle.unit([topic('t')], state);
    return oracle;
  };

  const local = (oracle: LocalReads, endOffset: number, names: readonly string[], nodeId = 1): void => {
    const topics = names.map((name) => ({ name, topicId: ONE_UUID, partitions: 0 }));
    const reply = { kind: 'ListTopics', topics, readFrom: { nodeId, endOffset, msSinceLeader: null } } as const;
    oracle.completed(replied({ kind: 'ListTopics', consistency: 'local' }, reply));
  };

  test('reports a local read that shows more or less than was committed at its offset (R20)', () => {
    local(withTopic(), 4, []);
    local(withTopic(), 5, ['t']);
    breaks('R20', () => local(withTopic(), 4, ['t']));
    breaks('R20', () => local(withTopic(), 5, []));
  });

  test('reports a local read that goes back in time, except after a restart (R20)', () => {
    const oracle = withTopic();
    local(oracle, 5, ['t']);
    breaks('R20', () => local(oracle, 4, []));
    oracle.died(1);
    local(oracle, 4, []);
  });

  test('reports a local read that names the wrong node (R20)', () => {
    breaks('R20', () => local(withTopic(), 5, ['t'], 2));
  });
});
