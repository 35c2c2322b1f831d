import { describe, expect, test } from 'vitest';
import { offset } from '../../../../src/base/ids.ts';
import { ZERO_UUID } from '../../../../src/base/uuid.ts';
import type { QuerySteps } from '../../../../src/controller/query-steps.ts';
import { type ReadSource, StateReads } from '../../../../src/engine/driver/reads/state-reads.ts';
import { MetadataState } from '../../../../src/metadata/metadata-state.ts';
import type { ListTopicsCommand } from '../../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../../src/schema/descriptions.ts';
import { defaultDependencies } from '../context.ts';
import { create, nodeWithBroker, OPTIONS } from '../single-node.ts';

const LOCAL: ListTopicsCommand = { kind: 'ListTopics', consistency: 'local' };

function namesIn(result: CommandResult | undefined): string {
  if (result === undefined) return 'nothing yet';
  if (result.kind === 'failed') return result.failure.code;
  if (result.reply.kind !== 'ListTopics') return result.reply.kind;
  const names = result.reply.topics.map(({ name }) => name).join(' ');
  return `${names} at ${result.reply.readFrom?.endOffset}`;
}

describe('local reads at the active controller', () => {
  test('answers at once, up to the end of the log, if nothing is uncommitted', () => {
    const node = nodeWithBroker();
    node.run(create('t'));
    const read = node.submit(LOCAL);
    node.settleWithoutDisk();
    expect(namesIn(read[0])).toBe(`t at ${node.driver.status().logEndOffset}`);
    expect(read[0]?.kind === 'reply' && read[0].reply).toMatchObject({ readFrom: { nodeId: 1, msSinceLeader: 0 } });
  });

  test('delays a response that shows an uncommitted topic until it is committed', () => {
    const node = nodeWithBroker();
    node.submit(create('t'));
    node.settleWithoutDisk();
    const read = node.submit(LOCAL);
    node.settleWithoutDisk();
    expect(namesIn(read[0])).toBe('nothing yet');
    node.settle();
    expect(namesIn(read[0])).toBe(`t at ${node.driver.status().stableOffset}`);
  });

  test('shows all or nothing of a transaction in progress', () => {
    const node = nodeWithBroker();
    node.submit(create('large', 60_000));
    const read = node.submit(LOCAL);
    node.settle();
    const shown = read[0]?.kind === 'reply' && read[0].reply.kind === 'ListTopics' ? read[0].reply.topics : null;
    expect(shown?.length === 0 || shown?.[0]?.partitions === 60_000).toBe(true);
  });

  test('fails the waiting reads when the node stops', () => {
    const node = nodeWithBroker();
    node.submit(create('t'));
    node.settleWithoutDisk();
    const read = node.submit(LOCAL);
    node.driver.shutdown();
    node.settle();
    // Either the last commit or the stop comes first, so both results are allowed.
    expect(namesIn(read[0])).toMatch(/^(t at \d+|SHUTTING_DOWN)$/);
    expect(read).toHaveLength(1);
  });
});

/** A fake node whose state the test sets directly. */
class HandMade {
  nowMs = 0;
  stable = 0;
  applied = 0;
  appliedThrough = 0;
  active = false;
  openTransactionOffset: number | null = null;
  /** null: too many for one response. */
  topics: string[] | null = [];
  /** How often the leader was asked. */
  asked = 0;
  hasLeader = true;
  /** The number of steps before the first part of a response. */
  pauses = 0;
  /** Frozen states that have not been released. */
  frozen = 0;
  readonly reads = new StateReads({
    ...defaultDependencies(),
    raft: {
      askReadOffset: () => {
        if (this.hasLeader) this.asked++;
        return this.hasLeader;
      },
      msSinceLeader: () => null,
    },
    options: {
      ...OPTIONS,
      nodeId: 2,
      timers: { ...OPTIONS.timers, commandTimeoutMs: 100 },
      limits: { ...OPTIONS.limits, maxWaitingCommands: 2 },
    },
    leader: () => null,
    machine: () => this.#machine(),
    stableOffset: () => offset(this.stable),
    clock: { monotonicMs: () => this.nowMs, wallMs: () => 0 },
    now: () => ({ monotonicMs: this.nowMs, wallMs: 0 }),
  });

  ask(command = LOCAL): CommandResult[] {
    const results: CommandResult[] = [];
    this.reads.submit({ command, client: null, done: (result) => results.push(result), parts: null });
    return results;
  }

  turn(): void {
    this.reads.run(this.nowMs + 1);
    this.reads.release();
  }

  #machine(): ReadSource {
    const { pauses } = this;
    const topics = this.topics?.map((name) => ({ name, topicId: ZERO_UUID, partitions: 1 }));
    return {
      state: {
        appliedEndOffset: this.applied,
        openTransactionOffset: this.openTransactionOffset,
        freeze: () => {
          this.frozen++;
          return { ...new MetadataState().freeze(), appliedEndOffset: this.applied, release: () => this.frozen-- };
        },
      },
      standby: { appliedThrough: offset(this.appliedThrough) },
      active: { active: this.active },
      guarded: {
        mightRun: () => true,
        ask: function* (this: void): QuerySteps {
          for (let n = 0; n < pauses; n++) yield null;
          if (topics === undefined) return { code: 'MESSAGE_TOO_LARGE', message: 'too many' };
          if (topics.length === 0) yield { kind: 'ListTopics', topics };
          for (const topic of topics) yield { kind: 'ListTopics', topics: [topic] };
          return null;
        },
      },
    };
  }
}

describe('local reads, driven step by step', () => {
  test('a standby answers from its applied state and reports the offset', () => {
    const node = new HandMade();
    Object.assign(node, { stable: 5, applied: 5, appliedThrough: 7, topics: ['a'] });
    const read = node.ask();
    node.turn();
    expect(namesIn(read[0])).toBe('a at 7');
    expect(node.reads.size).toBe(0);
  });

  test('rejects a read exactly once if its response would be too large', () => {
    const node = new HandMade();
    Object.assign(node, { stable: 5, applied: 5, appliedThrough: 5, topics: null });
    const read = node.ask();
    node.turn();
    expect(read.map(namesIn)).toEqual(['MESSAGE_TOO_LARGE']);
    expect(node.reads.size).toBe(0);
  });

  test('a standby does not answer in the middle of a transaction', () => {
    const node = new HandMade();
    Object.assign(node, { stable: 9, applied: 7, appliedThrough: 7, topics: ['half'], openTransactionOffset: 6 });
    const read = node.ask();
    node.turn();
    expect(namesIn(read[0])).toBe('nothing yet');
    Object.assign(node, { applied: 9, appliedThrough: 9, topics: ['whole'], openTransactionOffset: null });
    node.turn();
    expect(namesIn(read[0])).toBe('whole at 9');
  });

  test('rebuilds the response from the rolled-back state if leadership is lost before the commit', () => {
    const node = new HandMade();
    Object.assign(node, { active: true, stable: 5, applied: 6, topics: ['kept', 'lost'] });
    const read = node.ask();
    node.turn();
    Object.assign(node, { active: false, applied: 5, appliedThrough: 5, topics: ['kept'] });
    node.reads.rolledBack();
    node.turn();
    expect(namesIn(read[0])).toBe('kept at 5');
  });

  test('rejects reads beyond the limit at once, and times out those whose commit is late', () => {
    const node = new HandMade();
    Object.assign(node, { active: true, stable: 5, applied: 6 });
    const [first, second, third] = [node.ask(), node.ask(), node.ask()];
    expect(namesIn(third[0])).toBe('OVERLOADED');
    node.nowMs = 99;
    node.turn();
    expect(namesIn(first[0])).toBe('nothing yet');
    expect(node.reads.nextDeadlineMs).toBe(100);
    node.nowMs = 100;
    node.turn();
    expect([first, second].map(([result]) => namesIn(result))).toEqual(['REQUEST_TIMED_OUT', 'REQUEST_TIMED_OUT']);
    expect(node.reads.nextDeadlineMs).toBe(Number.POSITIVE_INFINITY);
  });
});

const PROVEN: ListTopicsCommand = { kind: 'ListTopics' };

describe('large responses', () => {
  test('a standby rebuilds the response after a rollback and releases the frozen view', () => {
    const node = new HandMade();
    Object.assign(node, { stable: 5, applied: 8, appliedThrough: 8, topics: ['new', 'a'], pauses: 9 });
    const parts: unknown[][] = [];
    const results: CommandResult[] = [];
    const receiver = { begin: () => void parts.push([]), add: (part: unknown) => void parts.at(-1)?.push(part) };
    node.reads.submit({ command: LOCAL, client: null, done: (result) => results.push(result), parts: receiver });
    node.turn();
    expect(node.frozen).toBe(0);
    expect(results).toEqual([]);
    node.reads.rolledBack();
    Object.assign(node, { applied: 5, appliedThrough: 5, topics: ['b', 'a'] });
    node.turn();
    expect(namesIn(results[0])).toBe('a at 5');
    expect(parts).toMatchObject([[{ topics: [{ name: 'new' }] }], [{ topics: [{ name: 'b' }] }]]);
    expect(node.frozen).toBe(0);
  });

  test('a standby releases the frozen view if the read times out while the response is built', () => {
    const node = new HandMade();
    Object.assign(node, { stable: 5, applied: 5, appliedThrough: 5, topics: ['a'], pauses: 9 });
    const read = node.ask();
    node.reads.run(node.nowMs);
    node.reads.run(node.nowMs);
    expect(node.frozen).toBe(1);
    node.nowMs = 100;
    node.reads.release();
    expect(namesIn(read[0])).toBe('REQUEST_TIMED_OUT');
    expect(node.frozen).toBe(0);
  });

  test('the active controller keeps executing commands while it builds a response', () => {
    const node = nodeWithBroker();
    node.run(create('large', 2_000));
    const responded: string[] = [];
    const shown: string[] = [];
    const describe = { kind: 'DescribeTopics', topics: null } as const;
    node.driver.submit(describe, (result) => {
      responded.push('described');
      if (result.kind !== 'reply' || result.reply.kind !== 'DescribeTopics') return;
      for (const topic of result.reply.topics) {
        if ('partitions' in topic) shown.push(`${topic.name} ${topic.partitions.length}`);
      }
    });
    node.driver.submit(create('b'), () => responded.push('created'));
    node.settle();
    expect(responded).toEqual(['created', 'described']);
    expect(shown).toContain('large 2000');
  });
});

describe('reads at a follower, driven step by step', () => {
  test('asks the leader once for all waiting reads, and answers after applying up to that offset', () => {
    const node = new HandMade();
    Object.assign(node, { stable: 5, applied: 5, appliedThrough: 5, topics: ['old'] });
    const [first, second] = [node.ask(PROVEN), node.ask(PROVEN)];
    node.turn();
    expect([node.asked, namesIn(first[0])]).toEqual([1, 'nothing yet']);
    node.reads.onReadOffset(offset(7));
    node.turn();
    expect(namesIn(first[0])).toBe('nothing yet');
    Object.assign(node, { stable: 7, applied: 7, appliedThrough: 7, topics: ['new'] });
    node.turn();
    expect([first, second].map(([result]) => namesIn(result))).toEqual(['new at 7', 'new at 7']);
    expect(node.asked).toBe(1);
  });

  test('a read that arrives during a request to the leader waits for the next request', () => {
    const node = new HandMade();
    Object.assign(node, { stable: 5, applied: 5, appliedThrough: 5, topics: ['a'] });
    const early = node.ask(PROVEN);
    node.turn();
    const late = node.ask(PROVEN);
    node.turn();
    node.reads.onReadOffset(offset(5));
    node.turn();
    expect([namesIn(early[0]), namesIn(late[0]), node.asked]).toEqual(['a at 5', 'nothing yet', 2]);
    node.reads.onReadOffset(offset(5));
    node.turn();
    expect(namesIn(late[0])).toBe('a at 5');
  });

  test('fails the waiting reads, but not local ones, if the leader returns no offset', () => {
    const node = new HandMade();
    Object.assign(node, { stable: 5, applied: 5, appliedThrough: 5, openTransactionOffset: 3 });
    const [proven, local] = [node.ask(PROVEN), node.ask(LOCAL)];
    node.turn();
    node.reads.onReadOffset(null);
    expect([namesIn(proven[0]), namesIn(local[0])]).toEqual(['NOT_CONTROLLER', 'nothing yet']);
    expect(node.reads.size).toBe(1);
  });

  test('fails a read at once if there is no leader', () => {
    const node = new HandMade();
    node.hasLeader = false;
    const read = node.ask(PROVEN);
    node.turn();
    expect(namesIn(read[0])).toBe('NOT_CONTROLLER');
  });

  test("still uses the leader's read offset if the leader is lost afterwards", () => {
    const node = new HandMade();
    Object.assign(node, { stable: 5, applied: 5, appliedThrough: 5, topics: ['a', 'b'] });
    const read = node.ask(PROVEN);
    node.turn();
    node.reads.onReadOffset(offset(6));
    node.hasLeader = false;
    Object.assign(node, { active: true, applied: 8, stable: 8 });
    node.turn();
    expect(namesIn(read[0])).toBe('a b at 8');
  });

  test('fails a read if the follower does not reach the offset in time', () => {
    const node = new HandMade();
    const read = node.ask(PROVEN);
    node.turn();
    node.reads.onReadOffset(offset(6));
    node.nowMs = 100;
    node.turn();
    expect(namesIn(read[0])).toBe('REQUEST_TIMED_OUT');
  });
});
