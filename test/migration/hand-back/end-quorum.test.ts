/** The first node of a rolling hand-back, against scripted voters on a manual clock. */
import { describe, expect, test } from 'vitest';
import { type Failure, failure, QuorateError } from '../../../src/base/error.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import { type EndQuorumPorts, endQuorum, STEP_TIMEOUT_MS } from '../../../src/migration/hand-back/end-quorum.ts';
import type { QuorumDescription } from '../../../src/schema/descriptions.ts';
import type { HandBackProgress } from '../../../src/schema/hand-back.ts';

const OWN_END = 100;
const OWN_EPOCH = 7;

interface Voter {
  step: HandBackProgress['step'];
  endOffset?: number;
  endEpoch?: number;
  turnsAtMs?: number;
  refusal?: Failure;
  /** Its response to all but dry runs. */
  lateFailure?: Failure;
  /** Its broker keeps Quorate's leader. */
  isBrokerStuck?: boolean;
}

/** Node 1 is the stopped one. The others have the ids from 2 on. */
class Cluster {
  readonly story: string[] = [];
  readonly voters: readonly Voter[];
  observerIds: readonly number[] = [];
  /** null: the leader names the same voters as the files of node 1. */
  voterIds: readonly number[] | null = null;
  transferError: Error | null = null;
  /** Until when the fenced broker 7 leads a partition. */
  leadsUntilMs = 0;
  #leaderId = 2;
  #isOwnRunning = false;
  #nowMs = 0;

  constructor(...voters: readonly Voter[]) {
    this.voters = voters;
  }

  get elapsedMs(): number {
    return this.#nowMs;
  }

  end(): Promise<void> {
    const others = this.voters.map((_, index) => ({ id: index + 2, address: { host: 'node', port: index + 2 } }));
    return endQuorum(this.#ports, { clusterId: 'c', nodeId: 1, others });
  }

  readonly #ports: EndQuorumPorts = {
    monotonicMs: () => this.#nowMs,
    pause: async (ms) => {
      this.#nowMs += ms;
    },
    ownEnd: () => ({ offset: offset(OWN_END), epoch: epoch(OWN_EPOCH) }),
    ask: async (address, { dryRun }) => this.#serve(Number(address.split(':')[1]), dryRun),
    withAdmin: (work) =>
      work({
        describeQuorum: async () => this.#describe(),
        execute: async () =>
          ({ brokers: [{ brokerId: 7, fenced: true, leaderCount: Number(this.#nowMs < this.leadsUntilMs) }] }) as never,
        transferLeadership: async () => {
          if (this.transferError !== null) throw this.transferError;
          if (this.#nowMs < 300) throw new QuorateError('INVALID_REQUEST', 'voter 1 has not caught up');
          this.#leaderId = 1;
          this.story.push('1 leads');
          return {} as never;
        },
      }),
    withOwnController: async (work) => {
      this.#isOwnRunning = true;
      await work();
      this.#isOwnRunning = false;
      this.story.push('1 stops');
    },
  };

  #describe(): QuorumDescription {
    const running = this.voters.filter(({ step }) => step === 'CONTROLLER').length + (this.#isOwnRunning ? 1 : 0);
    if (2 * running <= this.voters.length + 1) throw new QuorateError('REQUEST_TIMED_OUT', 'no leader');
    const voters = (this.voterIds ?? [1, ...this.voters.map((_, index) => index + 2)]).map((id) => ({ id }));
    return { leaderId: this.#leaderId, voters, observers: this.observerIds.map((id) => ({ id })) } as never;
  }

  #serve(id: number, dryRun: boolean): HandBackProgress | Failure {
    const voter = this.voters[id - 2] as Voter;
    if (voter.refusal !== undefined) return voter.refusal;
    if (voter.lateFailure !== undefined && !dryRun) return voter.lateFailure;
    // A broker asks its own node only when it has lost the leader.
    if (voter.step === 'STAND_IN' && !this.#isOwnRunning && voter.isBrokerStuck !== true) voter.step = 'READY';
    if (voter.step === 'CONTROLLER' && !dryRun && this.#nowMs >= (voter.turnsAtMs ?? 0)) {
      voter.step = 'STAND_IN';
      this.story.push(`${id} turns`);
      return failure('UNREACHABLE', 'its ports are closed');
    }
    return {
      step: voter.step,
      endOffset: offset(voter.endOffset ?? OWN_END),
      endEpoch: epoch(voter.endEpoch ?? OWN_EPOCH),
    };
  }
}

describe('the first node of a rolling hand-back', () => {
  test('leads before any other voter leaves the quorum', async () => {
    const cluster = new Cluster({ step: 'CONTROLLER' }, { step: 'CONTROLLER' });
    await cluster.end();
    expect(cluster.story).toEqual(['1 leads', '2 turns', '3 turns', '1 stops']);
    expect(cluster.voters.map(({ step }) => step)).toEqual(['READY', 'READY']);
  });

  test.each<[HandBackProgress['step'][], string[]]>([
    [
      ['READY', 'CONTROLLER'],
      ['1 leads', '3 turns', '1 stops'],
    ],
    [['READY', 'STAND_IN'], []],
    [['READY', 'READY', 'READY', 'CONTROLLER'], ['5 turns']],
  ])('goes on after an interruption that has left %s', async (steps, story) => {
    const cluster = new Cluster(...steps.map((step) => ({ step })));
    await cluster.end();
    expect(cluster.story).toEqual(story);
  });

  test.each([
    [failure('UNREACHABLE', 'closed'), 'node 3 does not respond (closed): start `quorate server` there'],
    [failure('UNSUPPORTED_VERSION', 'no such method'), 'node 3 runs a release without the rolling hand-back'],
    [failure('NO_SPACE', 'make room'), 'node 3: make room'],
  ])('changes nothing if one voter cannot take part: $code', async (refusal, message) => {
    const cluster = new Cluster({ step: 'CONTROLLER' }, { step: 'CONTROLLER', refusal });
    await expect(cluster.end()).rejects.toThrow(message);
    expect(cluster.story).toEqual([]);
  });

  test('waits until a fenced broker has lost its leaderships', async () => {
    const cluster = new Cluster({ step: 'CONTROLLER' }, { step: 'CONTROLLER' });
    cluster.leadsUntilMs = 9_000;
    await cluster.end();
    expect(cluster.elapsedMs).toBeGreaterThanOrEqual(9_000);
  });

  test('leaves the quorum running if a fenced broker goes on leading', async () => {
    const cluster = new Cluster({ step: 'CONTROLLER' }, { step: 'CONTROLLER' });
    cluster.leadsUntilMs = Number.POSITIVE_INFINITY;
    await expect(cluster.end()).rejects.toThrow('broker 7 is fenced, but still leads partitions');
    expect(cluster.story).toEqual(['1 leads']);
  });

  test('changes nothing while a controller has no vote', async () => {
    const cluster = new Cluster({ step: 'CONTROLLER' }, { step: 'CONTROLLER' });
    cluster.observerIds = [4];
    await expect(cluster.end()).rejects.toThrow('these controllers have no vote: 4');
    expect(cluster.story).toEqual([]);
  });

  test("does not let Kafka start while a broker may still fetch from Quorate's leader", async () => {
    const cluster = new Cluster({ step: 'CONTROLLER' }, { step: 'CONTROLLER', isBrokerStuck: true });
    await expect(cluster.end()).rejects.toThrow('node 3 has a broker that has not noticed the change');
    expect(cluster.elapsedMs).toBeGreaterThanOrEqual(STEP_TIMEOUT_MS);
  });

  test('lets Kafka start only if a majority would vote for its log', async () => {
    const ahead = (): Voter => ({ step: 'READY', endOffset: OWN_END + 1 });
    await expect(new Cluster(ahead(), { step: 'READY' }).end()).resolves.toBeUndefined();
    await expect(new Cluster(ahead(), ahead()).end()).rejects.toThrow('these nodes have newer records: 2, 3');
  });

  test('compares the epochs of two logs before their offsets', async () => {
    const shorterButNewer: Voter = { step: 'READY', endEpoch: OWN_EPOCH + 1, endOffset: OWN_END - 1 };
    const longerButOlder: Voter = { step: 'READY', endEpoch: OWN_EPOCH - 1, endOffset: OWN_END + 1 };
    await expect(new Cluster(shorterButNewer, shorterButNewer).end()).rejects.toThrow('have newer records: 2, 3');
    await expect(new Cluster(longerButOlder, longerButOlder).end()).resolves.toBeUndefined();
  });

  test('does not take half of the votes for a majority', async () => {
    const ahead: Voter = { step: 'READY', endOffset: OWN_END + 1 };
    await expect(new Cluster(ahead, ahead, { step: 'READY' }).end()).rejects.toThrow('have newer records: 2, 3');
  });

  test.each([[[1, 2]], [[1, 2, 4]]])('changes nothing if the voters have become %j', async (voterIds) => {
    const cluster = new Cluster({ step: 'CONTROLLER' }, { step: 'CONTROLLER' });
    cluster.voterIds = voterIds;
    await expect(cluster.end()).rejects.toThrow('but the files of this node name others');
    expect(cluster.story).toEqual([]);
  });

  test('ends a quorum of two, which has no leader without it', async () => {
    const cluster = new Cluster({ step: 'CONTROLLER' });
    await cluster.end();
    expect(cluster.story).toEqual(['1 leads', '2 turns', '1 stops']);
  });

  test.each([
    [new QuorateError('INVALID_REQUEST', 'it lags'), STEP_TIMEOUT_MS],
    [new QuorateError('CLUSTER_AUTHORIZATION_FAILED', 'it may not'), 0],
    [new TypeError('a bug'), 0],
  ])('changes nothing if it cannot take the lead because of %s', async (error, waitedMs) => {
    const cluster = new Cluster({ step: 'CONTROLLER' }, { step: 'CONTROLLER' });
    cluster.transferError = error;
    await expect(cluster.end()).rejects.toThrow(error.message);
    expect([cluster.story, cluster.elapsedMs]).toEqual([[], waitedMs]);
  });

  test('stops at once if a voter refuses after it has agreed', async () => {
    const cluster = new Cluster({ step: 'READY' }, { step: 'READY', lateFailure: failure('NO_SPACE', 'make room') });
    await expect(cluster.end()).rejects.toThrow('node 3: make room. Run this command again');
    expect(cluster.elapsedMs).toBe(0);
  });

  test.each(['UNREACHABLE', 'REQUEST_TIMED_OUT', 'SHUTTING_DOWN', 'OUTCOME_UNKNOWN', 'OVERLOADED'] as const)(
    'waits for a voter whose requests end with %s, and does not go on without it',
    async (code) => {
      const cluster = new Cluster({ step: 'READY' }, { step: 'CONTROLLER', lateFailure: failure(code, 'busy') });
      await expect(cluster.end()).rejects.toThrow('node 3 has not become a stand-in');
    },
  );

  test('names the voter that has not turned, also when the quorum has ended already', async () => {
    const ready: Voter = { step: 'READY' };
    const cluster = new Cluster(ready, ready, { step: 'CONTROLLER', turnsAtMs: Number.POSITIVE_INFINITY });
    await expect(cluster.end()).rejects.toThrow('node 4 has not become a stand-in');
  });

  test('keeps the lead until a slow voter has left the quorum', async () => {
    const cluster = new Cluster({ step: 'READY' }, { step: 'CONTROLLER', turnsAtMs: 5_000 });
    await cluster.end();
    expect(cluster.story).toEqual(['1 leads', '3 turns', '1 stops']);
  });
});
