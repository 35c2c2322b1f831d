import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { epoch, type OffsetAndEpoch, offset } from '../../../src/base/ids.ts';
import { type FetchAdmission, type HostedReplica, RestoreGuard } from '../../../src/brokers/core/restore-guard.ts';
import type { BrokerRegistration } from '../../../src/metadata/brokers.ts';
import type { LogEndFailure } from '../../../src/metadata/partitions/log-end.ts';
import { createTopic } from '../../cli/world-admin.ts';
import { heartbeat, named, startKafkaBroker } from '../../controller/requests.ts';
import { activeWorld, type World } from '../../controller/world.ts';

const at = (end: number, ofEpoch: number): OffsetAndEpoch => ({ offset: offset(end), epoch: epoch(ofEpoch) });
const POINT = { from: at(100, 1), base: at(1_000, 1_001) };
const NEWER = at(200, 2);
const QUORUM_EPOCH = 1_002;
const REFUSED: LogEndFailure = { reason: 'refused', isPermanent: false };
const NO_LOGIN: LogEndFailure = { reason: 'no login', isPermanent: true };
const LATER: HostedReplica = { topic: 'later', topicId: named('later'), partition: 0 };

/** A guard of metadata in which broker 1 has partition 0 of `t`, and broker 2 has partition 1. */
class Restored {
  readonly world: World = activeWorld();
  readonly guard = new RestoreGuard(POINT);
  readonly listed: HostedReplica;
  nowMs = 0;

  constructor() {
    for (const id of [1, 2]) startKafkaBroker(this.world, id);
    createTopic(this.world, 't', [[1], [2]]);
    this.listed = { topic: 't', topicId: this.world.state.topics.byName('t')?.id ?? null, partition: 0 };
  }

  get broker(): BrokerRegistration {
    return must(this.world.state.brokers.get(1), 'broker 1 is registered');
  }

  fetch(position = NEWER, brokerId = 1, quorumEpoch = QUORUM_EPOCH): FetchAdmission {
    return this.guard.admit(this.world.state, { brokerId, position, quorumEpoch }, this.nowMs);
  }

  report(result: readonly HostedReplica[] | LogEndFailure, broker = this.broker): void {
    this.guard.noteReplicas(this.world.state, broker, result, this.nowMs);
  }

  takeRequests(): readonly BrokerRegistration[] {
    return this.guard.takeEffects().flatMap((effect) => (effect.kind === 'request-replicas' ? [effect.broker] : []));
  }

  /** Leaves partition 1 without a leader. */
  fenceOtherBroker(): void {
    this.world.run(heartbeat(this.world, 2, { wantFence: true }));
  }
}

describe('a running broker with newer metadata', () => {
  test('is served once it is known to delete nothing', () => {
    const restored = new Restored();
    expect(restored.fetch().kind).toBe('hold');
    expect(restored.guard.takeEffects().map(({ kind }) => kind)).toEqual(['log-newer-metadata', 'request-replicas']);
    restored.report([restored.listed]);
    expect(restored.fetch().kind).toBe('serve');
    expect(restored.guard.takeEffects()).toEqual([]);
    expect(restored.guard.logEndFailureOf(restored.broker)).toBeNull();
    expect(restored.guard.brokersWithNewerMetadata()).toEqual([1]);
  });

  test.each<[string, (listed: HostedReplica) => HostedReplica, string]>([
    ['a topic that the restored metadata lacks', () => LATER, 'later-0'],
    ['a topic that was created again with the same name', (listed) => ({ ...listed, topicId: named('again') }), 't-0'],
    ['a topic whose id it does not report', (listed) => ({ ...listed, topicId: null }), 't-0'],
    ['a partition that was moved to it', (listed) => ({ ...listed, partition: 1 }), 't-1'],
    ['a partition that was added', (listed) => ({ ...listed, partition: 2 }), 't-2'],
  ])('gets no metadata if it has %s', (_, unlisted, name) => {
    const restored = new Restored();
    restored.fetch();
    restored.report([restored.listed, unlisted(restored.listed)]);
    expect(restored.fetch().kind).toBe('hold');
    const reason = expect.stringContaining(`it would delete ${name},`);
    expect(restored.guard.takeEffects().at(-1)).toEqual({ kind: 'log-held-back', brokerId: 1, reason });
    expect(restored.guard.logEndFailureOf(restored.broker)).toEqual({ reason, isPermanent: false });
  });

  test('gets no metadata while it cannot be asked, and is asked again after a second', () => {
    const restored = new Restored();
    restored.fetch();
    restored.takeRequests();
    restored.report(REFUSED);
    const requestsAt = (nowMs: number): unknown => {
      restored.nowMs = nowMs;
      return [restored.fetch().kind, restored.takeRequests().length];
    };
    expect([999, 1_000, 9_000].map(requestsAt)).toEqual([
      ['hold', 0],
      ['hold', 1],
      ['hold', 0],
    ]);
  });

  test('is not asked, but must restart, if its offset is beyond the start of the new log', () => {
    const restored = new Restored();
    expect(restored.fetch(at(1_000, 2)).kind).toBe('hold');
    expect(restored.takeRequests()).toEqual([]);
    expect(restored.guard.logEndFailureOf(restored.broker)?.reason).toContain('restart it');
  });

  test('is served exactly when the last response for its registration lists only known replicas', async () => {
    const anyStep = fc.constantFrom('fetch', 'wait', 'listed', 'unlisted', 'failure', 'other registration');
    const property = fc.property(fc.array(anyStep, { maxLength: 30, size: 'max' }), (steps) => {
      const restored = new Restored();
      let [inFlight, isSafe] = [0, false];
      for (const step of steps) {
        if (step === 'fetch') expect(restored.fetch().kind).toBe(isSafe ? 'serve' : 'hold');
        else if (step === 'wait') restored.nowMs += 600;
        else if (step === 'other registration') restored.report([], { ...restored.broker, brokerEpoch: offset(50) });
        else if (inFlight > 0) {
          restored.report({ listed: [restored.listed], unlisted: [LATER], failure: REFUSED }[step]);
          [inFlight, isSafe] = [0, step === 'listed'];
        }
        inFlight += restored.takeRequests().length;
        expect(inFlight).toBeLessThanOrEqual(1);
      }
    });
    await fc.assert(property);
  });
});

test('serves a broker without newer metadata, and does not ask it', () => {
  const restored = new Restored();
  expect([POINT.from, at(1_005, QUORUM_EPOCH)].map((end) => restored.fetch(end).kind)).toEqual(['serve', 'serve']);
  expect(restored.guard.takeEffects()).toEqual([]);
});

test('blocks no broker because of the restore point of an interrupted recovery', () => {
  expect(new Restored().fetch(NEWER, 1, 2).kind).toBe('serve');
});

test('holds an unknown broker back if its metadata is newer, or while a partition has no leader', () => {
  const restored = new Restored();
  expect([NEWER, at(0, 0)].map((end) => restored.fetch(end, 3).kind)).toEqual(['hold', 'serve']);
  restored.fenceOtherBroker();
  expect(restored.fetch(at(0, 0), 3).kind).toBe('hold');
});

test('sends a broker that starts a snapshot with its registration while a partition has no leader', () => {
  const restored = new Restored();
  restored.world.endOffset = POINT.base.offset;
  startKafkaBroker(restored.world, 3);
  expect(restored.fetch(NEWER, 3)).toEqual({ kind: 'serve' });
  restored.fenceOtherBroker();
  expect(restored.fetch(NEWER, 3)).toEqual({ kind: 'snapshot', minOffset: POINT.base.offset + 1 });
});

test('says that a broker knows nothing newer only if it came with its registration, and never with more', async () => {
  const lost = at(0, 0);
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(lost, POINT.from, NEWER), { maxLength: 4 }), (positions) => {
      const restored = new Restored();
      for (const position of positions) restored.fetch(position);
      const isKnown = positions.includes(POINT.from) && !positions.includes(NEWER);
      const marked = isKnown ? { ...NO_LOGIN, knowsNothingNewer: true } : NO_LOGIN;
      expect(restored.guard.markNothingNewer(1, [NO_LOGIN, REFUSED])).toEqual([marked, REFUSED]);
    }),
  );
});
