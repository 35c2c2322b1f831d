/** The law on epochs in other processes' messages: the smallest histories that break it, and some valid ones. */
import { test } from 'vitest';
import { type Epoch, epoch, MAX_EPOCH } from '../../../src/base/ids.ts';
import type { RaftStatus } from '../../../src/raft/status.ts';
import { breaks, fetch, node, voteRequest } from './fixture.ts';
import { ForeignEpochs } from './message-laws.ts';
import type { NodeView } from './oracle.ts';

const OUTSIDER = 9;
const FOLLOWER = 2;

/** Node 1 leads epoch 1. Node 2 follows it, and has just received an answer. */
function led(leader: Partial<RaftStatus> = {}): {
  oracle: ForeignEpochs;
  later: (ms: number) => void;
  take: () => void;
} {
  let nowMs = 0;
  const views = new Map<number, NodeView>([
    [1, node(1, { role: 'leader', ...leader })],
    [FOLLOWER, node(FOLLOWER, { leader: { id: 1, endpoints: [] } })],
  ]);
  const oracle = new ForeignEpochs({ view: (id) => views.get(id) ?? null, now: () => nowMs });
  const head = { error: 'NONE', epoch: 1 as Epoch, leader: null } as const;
  const rest = { highWatermark: null, logStartOffset: 0 as never, readRound: 0, content: { kind: 'none' } } as const;
  oracle.requestArrives(1, fetch(FOLLOWER, 0), () => {});
  oracle.answerArrives(FOLLOWER, { kind: 'Fetch', ...head, ...rest });
  return {
    oracle,
    later: (ms) => {
      nowMs += ms;
    },
    take: () => views.set(FOLLOWER, node(FOLLOWER, { role: 'unattached', epoch: epoch(5) })),
  };
}

test('R25: a follower takes the epoch of who has no vote, right after its leader has answered: fires', () => {
  const { oracle, take } = led();
  breaks('R25', () => oracle.requestArrives(FOLLOWER, voteRequest(OUTSIDER, 5), take));
});

test('R25: … of a voter, or some time after the answer, or when the leader leads no more: silent', () => {
  const first = led();
  first.oracle.requestArrives(FOLLOWER, voteRequest(3, 5), first.take);
  const second = led();
  second.later(100);
  second.oracle.requestArrives(FOLLOWER, voteRequest(OUTSIDER, 5), second.take);
  const third = led({ role: 'resigned' });
  third.oracle.requestArrives(FOLLOWER, voteRequest(OUTSIDER, 5), third.take);
});

test('R25: the last epoch there is: fires; the one before it: silent', () => {
  const { oracle } = led();
  oracle.afterEvent(node(1, { epoch: epoch(MAX_EPOCH - 1) }));
  breaks('R25', () => oracle.afterEvent(node(1, { epoch: epoch(MAX_EPOCH) })));
});
