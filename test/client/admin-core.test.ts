import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type ErrorCode, failure, isFailure } from '../../src/base/error.ts';
import { epoch } from '../../src/base/ids.ts';
import { SeededRandom } from '../../src/base/random.ts';
import { ZERO_UUID } from '../../src/base/uuid.ts';
import { AdminCore } from '../../src/client/core/admin-core.ts';
import type { AdminEffect, AdminEvent, AdminRequest, AdminResult } from '../../src/client/core/admin-events.ts';
import type { AdminCoreOptions } from '../../src/client/core/admin-options.ts';
import type { LinkNumber } from '../../src/client/core/controller-link.ts';
import type { ReadFrom } from '../../src/schema/commands/commands.ts';
import type { LeaderAddress } from '../../src/schema/descriptions.ts';

const LIST: AdminRequest = { kind: 'ListTopics' };
const LISTED: AdminResult = { kind: 'reply', reply: { kind: 'ListTopics', topics: [] } };
const listedBy = (readFrom: ReadFrom): AdminResult => ({
  kind: 'reply',
  reply: { kind: 'ListTopics', topics: [], readFrom },
});
const REGISTER: AdminRequest = {
  ...{ kind: 'RegisterBroker', brokerKind: 'native', clusterId: 'c', brokerId: 1, incarnationId: ZERO_UUID },
  ...{ listeners: [], features: [], rack: null, logDirs: [], previousBrokerEpoch: null },
};
const ALTER: AdminRequest = { kind: 'AlterPartition', brokerId: 1, brokerEpoch: 1, topics: [] };
const HEARTBEAT: AdminRequest = {
  ...{ kind: 'BrokerHeartbeat', brokerId: 1, brokerEpoch: 1, metadataEndOffset: 1 },
  ...{ wantFence: false, wantShutDown: false, offlineLogDirs: [] },
};
const BEATEN: AdminResult = {
  kind: 'reply',
  reply: { kind: 'BrokerHeartbeat', isCaughtUp: true, isFenced: false, shouldShutDown: false },
};
const DELETE: AdminRequest = { kind: 'DeleteTopics', topics: [{ name: 't' }] };
const DELETED: AdminResult = { kind: 'reply', reply: { kind: 'DeleteTopics', topics: [] } };

function refused(code: ErrorCode, leader: LeaderAddress | null = null): AdminResult {
  return { kind: 'failed', failure: failure(code, 'test'), leader };
}

function leaderAt(host: string, leaderEpoch: number): LeaderAddress {
  return { id: 1, epoch: epoch(leaderEpoch), endpoints: [{ name: 'QUORATE', host, port: 1 }] };
}

class Harness {
  readonly core: AdminCore;
  readonly settled = new Map<number, string>();
  sent: number[] = [];
  link = 0 as LinkNumber;
  address = '';
  opened = 0;
  nowMs = 0;

  constructor(options: Partial<AdminCoreOptions> = {}) {
    this.core = new AdminCore({ bootstrap: ['a:1', 'b:1'], ...options }, new SeededRandom(1));
  }

  step(event: AdminEvent): void {
    for (const effect of this.core.step(event, this.nowMs)) this.#see(effect);
  }

  submit(number: number, request: AdminRequest, timeoutMs: number | null = null): void {
    this.step({ kind: 'submit', number, request, timeoutMs });
  }

  open(): void {
    this.step({ kind: 'linkOpen', link: this.link });
  }

  lost(): void {
    this.step({ kind: 'linkLost', link: this.link, reason: 'test' });
  }

  respond(number: number, result: AdminResult): void {
    this.step({ kind: 'answer', link: this.link, number, result });
  }

  tick(): void {
    this.nowMs = Math.max(this.nowMs, this.core.nextDeadlineMs);
    this.step({ kind: 'tick' });
  }

  #see(effect: AdminEffect): void {
    if (effect.kind === 'openLink') {
      this.link = effect.link;
      this.address = effect.address;
      this.opened++;
    }
    if (effect.kind === 'send') this.sent.push(effect.number);
    if (effect.kind === 'settle') {
      expect(this.settled.has(effect.number), 'invariant 1: settled once').toBe(false);
      this.settled.set(effect.number, isFailure(effect.result) ? effect.result.code : 'ok');
    }
  }
}

describe('AdminCore', () => {
  test.each([
    { request: LIST, response: DELETED, code: 'MALFORMED_MESSAGE' },
    { request: DELETE, response: LISTED, code: 'OUTCOME_UNKNOWN' },
  ])('fails $request.kind with $code if its reply is that of another command', ({ request, response, code }) => {
    const h = new Harness();
    h.submit(1, request);
    h.open();
    h.respond(1, response);
    expect(h.settled.get(1)).toBe(code);
  });

  test('pipelines reads once a follower has answered one, but still sends a write alone', () => {
    const h = new Harness();
    const readFrom = { nodeId: 2, endOffset: 7, msSinceLeader: 3 };
    for (const number of [1, 2, 3]) h.submit(number, LIST);
    h.open();
    expect(h.sent).toEqual([1]);
    h.respond(1, listedBy(readFrom));
    expect(h.sent).toEqual([1, 2, 3]);
    h.submit(4, DELETE);
    h.submit(5, DELETE);
    expect(h.sent).toEqual([1, 2, 3]);
    h.respond(2, listedBy(readFrom));
    h.respond(3, listedBy(readFrom));
    expect(h.sent).toEqual([1, 2, 3, 4]);
    // It is not the active controller, so the link follows its hint and forgets what it learned here.
    h.respond(4, refused('NOT_CONTROLLER', leaderAt('c', 3)));
    h.open();
    expect([h.address, h.sent]).toEqual(['c:1', [1, 2, 3, 4, 4]]);
    h.respond(4, DELETED);
    expect(h.sent).toEqual([1, 2, 3, 4, 4, 5]);
  });

  test('sends one command first, and pipelines the rest in order once the controller is confirmed', () => {
    const h = new Harness();
    for (const number of [1, 2, 3]) h.submit(number, LIST);
    expect(h.sent).toEqual([]);
    h.open();
    expect(h.sent).toEqual([1]);
    h.respond(1, LISTED);
    expect(h.sent).toEqual([1, 2, 3]);
    h.respond(3, LISTED);
    h.respond(2, LISTED);
    expect([...h.settled]).toEqual([
      [1, 'ok'],
      [3, 'ok'],
      [2, 'ok'],
    ]);
    expect(h.core.nextDeadlineMs).toBe(Number.POSITIVE_INFINITY);
  });

  test('after NOT_CONTROLLER with a hint, resends a command there at once, even if it is not idempotent', () => {
    const h = new Harness();
    h.submit(1, DELETE);
    h.open();
    h.respond(1, refused('NOT_CONTROLLER', leaderAt('z', 3)));
    expect(h.address).toBe('z:1');
    h.open();
    expect(h.sent).toEqual([1, 1]);
    h.respond(1, DELETED);
    expect(h.settled.get(1)).toBe('ok');
  });

  test('after NOT_CONTROLLER without a hint, retries four times with backoff before it tries another address', () => {
    const h = new Harness();
    for (const number of [1, 2, 3]) h.submit(number, DELETE);
    h.open();
    h.respond(1, DELETED);
    expect(h.sent).toEqual([1, 2, 3]);
    // Both were in flight when the controller lost its leadership, so they count as one rejection.
    h.respond(2, refused('NOT_CONTROLLER'));
    h.respond(3, refused('NOT_CONTROLLER'));
    for (let stay = 1; stay <= 4; stay++) {
      h.sent = [];
      const askedMs = h.nowMs;
      h.tick();
      expect([h.sent, h.opened]).toEqual([[2], 1]);
      expect(h.nowMs - askedMs).toBeGreaterThanOrEqual(25);
      expect(h.nowMs - askedMs).toBeLessThanOrEqual(50);
      h.respond(2, refused('NOT_CONTROLLER'));
    }
    while (h.opened === 1) h.tick();
    expect(h.settled.size).toBe(1);
    h.open();
    h.respond(2, DELETED);
    h.respond(3, DELETED);
    expect(h.settled.size).toBe(3);
  });

  test('follows a hint that arrives after a NOT_CONTROLLER without one', () => {
    const h = new Harness();
    h.submit(1, DELETE);
    h.open();
    h.respond(1, refused('NOT_CONTROLLER'));
    h.tick();
    h.respond(1, refused('NOT_CONTROLLER', leaderAt('z', 3)));
    expect([h.address, h.opened]).toEqual(['z:1', 2]);
  });

  test('after NOT_CONTROLLER, waits for the commands in flight before it leaves the connection', () => {
    const h = new Harness();
    h.submit(1, LIST);
    h.open();
    h.respond(1, LISTED);
    for (const number of [2, 3, 4]) h.submit(number, DELETE);
    h.respond(2, refused('NOT_CONTROLLER', leaderAt('z', 3)));
    h.respond(3, DELETED);
    expect(h.opened).toBe(1);
    h.respond(4, refused('OUTCOME_UNKNOWN'));
    expect(h.address).toBe('z:1');
    h.open();
    expect(h.sent).toEqual([1, 2, 3, 4, 2]);
    expect([...h.settled]).toEqual([
      [1, 'ok'],
      [3, 'ok'],
      [4, 'OUTCOME_UNKNOWN'],
    ]);
  });

  test('ignores a leader hint from an older epoch', () => {
    const h = new Harness({ bootstrap: ['a:1'] });
    h.submit(1, LIST);
    h.open();
    h.respond(1, refused('NOT_CONTROLLER', leaderAt('new', 5)));
    expect(h.address).toBe('new:1');
    h.open();
    h.respond(1, refused('NOT_CONTROLLER', leaderAt('old', 4)));
    for (let i = 0; i < 5 && h.address === 'new:1'; i++) h.tick();
    expect(h.address).toBe('a:1');
  });

  test('after a lost connection, resends idempotent commands and fails the others with OUTCOME_UNKNOWN', () => {
    const h = new Harness();
    h.submit(1, LIST);
    h.open();
    h.respond(1, LISTED);
    h.submit(2, DELETE);
    h.submit(3, LIST);
    h.submit(4, { kind: 'CreateTopics', topics: [], validateOnly: true });
    h.lost();
    expect([...h.settled]).toEqual([
      [1, 'ok'],
      [2, 'OUTCOME_UNKNOWN'],
    ]);
    h.tick();
    h.open();
    h.respond(3, LISTED);
    expect(h.sent).toEqual([1, 2, 3, 4, 3, 4]);
  });

  test('sends every command elsewhere if the connection fails before it is established', () => {
    const h = new Harness();
    h.submit(1, DELETE);
    h.lost();
    h.tick();
    h.open();
    expect(h.sent).toEqual([1]);
    expect(h.opened).toBe(2);
  });

  test('after OUTCOME_UNKNOWN from the controller, retries a read but not a deletion', () => {
    const h = new Harness();
    h.submit(1, LIST);
    h.open();
    h.respond(1, refused('OUTCOME_UNKNOWN'));
    h.tick();
    expect(h.sent).toEqual([1, 1]);
    h.respond(1, LISTED);
    h.submit(2, DELETE);
    h.respond(2, refused('OUTCOME_UNKNOWN'));
    expect([...h.settled]).toEqual([
      [1, 'ok'],
      [2, 'OUTCOME_UNKNOWN'],
    ]);
  });

  test('times out with OUTCOME_UNKNOWN if a command may have been applied, otherwise with REQUEST_TIMED_OUT', () => {
    const h = new Harness({ timeoutMs: 1_000 });
    h.submit(1, LIST);
    h.open();
    h.respond(1, LISTED);
    h.submit(2, LIST);
    h.submit(3, DELETE, 2_000);
    h.tick();
    expect(h.nowMs).toBe(1_000);
    h.tick();
    expect(h.nowMs).toBe(2_000);
    expect([...h.settled]).toEqual([
      [1, 'ok'],
      [2, 'REQUEST_TIMED_OUT'],
      [3, 'OUTCOME_UNKNOWN'],
    ]);
  });

  test.each([
    ['a registration, because the broker may have been unregistered or replaced', REGISTER],
    ['an ISR change, because the first attempt would make the second one stale', ALTER],
  ])('after a lost response, does not resend %s', (_, request) => {
    const h = new Harness();
    h.submit(1, request);
    h.open();
    h.lost();
    expect(h.settled.get(1)).toBe('OUTCOME_UNKNOWN');
    h.submit(2, request);
    h.tick();
    h.open();
    h.respond(2, refused('OUTCOME_UNKNOWN'));
    expect(h.settled.get(2)).toBe('OUTCOME_UNKNOWN');
    expect(h.sent).toEqual([1, 2]);
  });

  describe('a heartbeat whose response was lost', () => {
    function inDoubt(options: Partial<AdminCoreOptions> = {}): Harness {
      const h = new Harness(options);
      h.submit(1, HEARTBEAT);
      h.open();
      h.lost();
      expect(h.settled.size).toBe(0);
      return h;
    }

    test('fails with OUTCOME_UNKNOWN at its deadline', () => {
      const h = inDoubt({ timeoutMs: 1_000 });
      h.tick();
      h.open();
      while (h.settled.size === 0) h.tick();
      expect(h.settled.get(1)).toBe('OUTCOME_UNKNOWN');
    });

    test('fails with OUTCOME_UNKNOWN if no controller is reachable any more', () => {
      const h = inDoubt();
      for (let i = 0; i < 200 && h.settled.size === 0; i++) {
        h.tick();
        h.lost();
      }
      expect(h.settled.get(1)).toBe('OUTCOME_UNKNOWN');
    });

    test('fails with OUTCOME_UNKNOWN if the client is closed', () => {
      const h = inDoubt();
      h.step({ kind: 'close' });
      expect(h.settled.get(1)).toBe('OUTCOME_UNKNOWN');
    });

    test('fails with OUTCOME_UNKNOWN if its retry is rejected', () => {
      const h = inDoubt();
      h.tick();
      h.open();
      h.respond(1, refused('STALE_BROKER_EPOCH'));
      expect(h.settled.get(1)).toBe('OUTCOME_UNKNOWN');
    });

    test('succeeds if its retry succeeds', () => {
      const h = inDoubt();
      h.tick();
      h.open();
      h.respond(1, BEATEN);
      expect(h.settled.get(1)).toBe('ok');
    });
  });

  test('a registration times out with OUTCOME_UNKNOWN if it was sent, and with UNREACHABLE if it was not', () => {
    const h = new Harness({ timeoutMs: 1_000, silenceTimeoutMs: 5_000 });
    h.submit(1, REGISTER);
    h.open();
    h.tick();
    expect(h.settled.get(1)).toBe('OUTCOME_UNKNOWN');
    const other = new Harness({ timeoutMs: 1_000 });
    other.submit(1, REGISTER);
    while (other.settled.size === 0) other.tick();
    expect(other.settled.get(1)).toBe('UNREACHABLE');
  });

  test('fails with UNREACHABLE after a few attempts if nothing responds for unreachableAfterMs', () => {
    const h = new Harness({ unreachableAfterMs: 5_000 });
    h.submit(1, DELETE);
    for (let i = 0; i < 200 && h.settled.size === 0; i++) {
      h.lost();
      h.tick();
    }
    expect(h.settled.get(1)).toBe('UNREACHABLE');
    expect(h.nowMs).toBe(5_000);
    expect(h.opened).toBeGreaterThan(4);
    expect(h.opened).toBeLessThan(25);
  });

  test('abandons a connection that stops responding, and sends its reads elsewhere', () => {
    const h = new Harness({ silenceTimeoutMs: 3_000 });
    h.submit(1, LIST);
    h.open();
    h.tick();
    expect(h.nowMs).toBe(3_000);
    h.tick();
    h.open();
    expect(h.sent).toEqual([1, 1]);
  });

  test('a tick at a fractional deadline does what is due, and schedules a later tick', async () => {
    const moment = fc.double({ min: 0, max: 1e9, noNaN: true });
    await fc.assert(
      fc.property(moment, fc.array(fc.boolean(), { maxLength: 12 }), (startMs, attempts) => {
        const h = new Harness({ timeoutMs: 1e6 });
        h.nowMs = startMs;
        h.submit(1, LIST);
        for (const connects of attempts) {
          if (connects) h.open();
          if (h.settled.size > 0) return;
          h.tick();
          expect(h.core.nextDeadlineMs).toBeGreaterThan(h.nowMs);
        }
      }),
      { numRuns: 1_000 },
    );
  });

  test('queues commands over the in-flight limit, and rejects those over the total limit with OVERLOADED', () => {
    const h = new Harness({ maxOutstanding: 4, maxInFlight: 2 });
    for (const number of [1, 2, 3, 4, 5]) h.submit(number, LIST);
    expect(h.settled.get(5)).toBe('OVERLOADED');
    expect(h.core.limitUse()).toEqual({ name: 'outstanding_commands', inUse: 4, limit: 4, refused: 1 });
    h.open();
    h.respond(1, LISTED);
    expect(h.sent).toEqual([1, 2, 3]);
    h.respond(2, LISTED);
    expect(h.sent).toEqual([1, 2, 3, 4]);
  });

  test('close settles all pending commands and rejects later ones', () => {
    const h = new Harness();
    h.submit(1, LIST);
    h.open();
    h.respond(1, LISTED);
    h.submit(2, DELETE);
    h.submit(3, LIST);
    h.step({ kind: 'close' });
    h.submit(4, LIST);
    expect([...h.settled].slice(1)).toEqual([
      [2, 'OUTCOME_UNKNOWN'],
      [3, 'SHUTTING_DOWN'],
      [4, 'SHUTTING_DOWN'],
    ]);
  });

  test('in any order of events, settles each command once by its deadline and never repeats a deletion', async () => {
    const event = fc.constantFrom('list', 'delete', 'open', 'lost', 'ok', 'moved', 'unknown', 'tick');
    await fc.assert(
      fc.property(fc.array(event, { maxLength: 60 }), (events) => {
        const h = new Harness({ timeoutMs: 2_000 });
        const kinds = new Map<number, AdminRequest>();
        const maybeApplied = new Set<number>();
        let count = 0;
        const underWay = (): number[] => h.sent.filter((number) => !h.settled.has(number));
        for (const what of events) {
          const first = underWay()[0];
          const sentBefore = h.sent.length;
          if (what === 'list' || what === 'delete') {
            kinds.set(++count, what === 'list' ? LIST : DELETE);
            h.submit(count, what === 'list' ? LIST : DELETE);
          } else if (what === 'open') h.open();
          else if (what === 'lost') {
            for (const number of underWay()) maybeApplied.add(number);
            h.lost();
          } else if (what === 'tick' && h.core.nextDeadlineMs < 100_000) h.tick();
          else if (first !== undefined && what === 'ok') h.respond(first, kinds.get(first) === LIST ? LISTED : DELETED);
          else if (first !== undefined && what === 'moved') h.respond(first, refused('NOT_CONTROLLER'));
          else if (first !== undefined && what === 'unknown') h.respond(first, refused('OUTCOME_UNKNOWN'));
          for (const number of h.sent.slice(sentBefore)) {
            expect(kinds.get(number) === DELETE && maybeApplied.has(number) && h.settled.has(number)).toBe(false);
          }
        }
        for (let i = 0; i < 500 && h.settled.size < count; i++) h.tick();
        expect(h.settled.size).toBe(count);
      }),
      { numRuns: 300 },
    );
  });

  test('a failed authentication fails all pending commands, and a later command tries again', () => {
    const h = new Harness();
    h.submit(1, DELETE);
    h.submit(2, LIST);
    h.open();
    refuse(h);
    expect([...h.settled]).toEqual([
      [1, 'CLUSTER_AUTHORIZATION_FAILED'],
      [2, 'CLUSTER_AUTHORIZATION_FAILED'],
    ]);
    h.submit(3, LIST);
    if (h.core.nextDeadlineMs > h.nowMs) h.tick();
    h.open();
    h.respond(3, LISTED);
    expect(h.settled.get(3)).toBe('ok');
  });

  test('fails with UNREACHABLE once every address has turned out not to be a controller', () => {
    const h = new Harness();
    h.submit(1, REGISTER);
    h.open();
    expect(h.sent).toEqual([1]);
    h.step({ kind: 'linkForeign', link: h.link, failure: failure('UNREACHABLE', 'another program') });
    expect([...h.settled]).toEqual([]);
    h.tick();
    expect(h.opened).toBe(2);
    h.step({ kind: 'linkForeign', link: h.link, failure: failure('UNREACHABLE', 'another program') });
    expect([...h.settled]).toEqual([[1, 'UNREACHABLE']]);
  });

  test('fails with the authentication error once every address has rejected the login', () => {
    const h = new Harness();
    h.submit(1, REGISTER);
    const why = failure('CLUSTER_AUTHORIZATION_FAILED', 'authentication refused: the user or the password is wrong');
    h.step({ kind: 'linkForeign', link: h.link, failure: why });
    expect([...h.settled]).toEqual([]);
    h.tick();
    h.step({ kind: 'linkForeign', link: h.link, failure: why });
    expect([...h.settled]).toEqual([[1, 'CLUSTER_AUTHORIZATION_FAILED']]);
  });

  test('forgets a rejected login once the same address has accepted one', () => {
    const h = new Harness();
    h.submit(1, LIST);
    const why = failure('CLUSTER_AUTHORIZATION_FAILED', 'authentication refused: the user or the password is wrong');
    const first = h.address;
    h.step({ kind: 'linkForeign', link: h.link, failure: why });
    h.tick();
    h.lost();
    h.tick();
    expect(h.address).toBe(first);
    h.open();
    h.lost();
    h.tick();
    expect(h.address).not.toBe(first);
    h.step({ kind: 'linkForeign', link: h.link, failure: why });
    expect([...h.settled]).toEqual([]);
  });

  test('tries the other address if the first one is not a controller', () => {
    const h = new Harness();
    h.submit(1, REGISTER);
    h.step({ kind: 'linkForeign', link: h.link, failure: failure('UNREACHABLE', 'another program') });
    h.tick();
    h.open();
    h.respond(1, { kind: 'reply', reply: { kind: 'RegisterBroker', brokerEpoch: 1 } as never });
    expect([...h.settled]).toEqual([[1, 'ok']]);
  });

  test('a failed authentication does not report a command with a lost response as not applied', () => {
    const h = new Harness();
    h.submit(1, REGISTER);
    h.open();
    h.respond(1, refused('OUTCOME_UNKNOWN'));
    refuse(h);
    expect([...h.settled]).toEqual([[1, 'OUTCOME_UNKNOWN']]);
  });
});

function refuse(h: Harness): void {
  h.step({ kind: 'linkRefused', link: h.link, failure: failure('CLUSTER_AUTHORIZATION_FAILED', 'test') });
}

test('after losing the leader, tries another controller without backoff, even if the client was idle', () => {
  const harness = new Harness({ retryBackoffMs: 1_000 });
  harness.submit(1, DELETE);
  harness.open();
  harness.respond(1, DELETED);
  const leader = harness.address;
  harness.submit(2, DELETE);
  harness.lost();
  expect(harness.settled.get(2)).toBe('OUTCOME_UNKNOWN');
  harness.submit(3, DELETE);
  if (harness.opened === 1) harness.tick();
  expect(harness.opened).toBe(2);
  expect(harness.address).not.toBe(leader);
  expect(harness.nowMs).toBeLessThanOrEqual(20);
});
