import { expect, test } from 'vitest';
import { registerBroker } from '../../../src/controller/brokers/register-broker.ts';
import { unregisterBroker } from '../../../src/controller/brokers/unregister-broker.ts';
import type { Outcome } from '../../../src/controller/outcome.ts';
import { ELR_FEATURE } from '../../../src/metadata/features.ts';
import { DIRECTORY_LOST } from '../../../src/metadata/partitions/directory-table.ts';
import type { RegisterBrokerCommand } from '../../../src/schema/commands/commands.ts';
import { partitionRecord } from '../../fixtures/records.ts';
import { kafkaFeatures, named, registration } from '../requests.ts';
import { BareTerm, SESSION_MS } from './bare-term.ts';

const REGISTERED = { reply: { kind: 'RegisterBroker' } };
const RESTORED = { leader: -1, isr: [], leaderRecoveryState: 'RECOVERING', leaderEpoch: 100_000_000 } as const;

/** Decides the registration of a Kafka broker, without writing it. */
function decide(term: BareTerm, brokerId: number, fields: Partial<RegisterBrokerCommand> = {}): Outcome {
  const logDirs = [named(`disk of ${brokerId}`)];
  return registerBroker(
    term.decision,
    registration(brokerId, { brokerKind: 'kafka', features: kafkaFeatures(), logDirs, ...fields }),
  );
}

test('accepts the ids from 0 to 2147483647, and no others', () => {
  const term = new BareTerm([]);
  for (const brokerId of [0, 2 ** 31 - 1]) expect(decide(term, brokerId)).toMatchObject(REGISTERED);
  for (const brokerId of [-1, 1.5, 2 ** 31])
    expect(decide(term, brokerId)).toMatchObject({ failure: { code: 'INVALID_REQUEST' } });
});

test('rejects a reserved directory id', () => {
  expect(decide(new BareTerm([]), 1, { logDirs: [DIRECTORY_LOST] })).toMatchObject({
    failure: { code: 'INVALID_REGISTRATION' },
  });
});

test('accepts a registration again that was not written', () => {
  const term = new BareTerm();
  expect([decide(term, 1), decide(term, 1)]).toMatchObject([REGISTERED, REGISTERED]);
});

test('rejects the repetition of an unwritten registration if the old process has sent a heartbeat since', () => {
  const term = new BareTerm();
  decide(term, 1);
  term.beat(1);
  term.nowMs += 70;
  const message = expect.stringContaining('last heartbeat was 70 ms ago');
  expect(decide(term, 1)).toMatchObject({ failure: { code: 'DUPLICATE_BROKER_REGISTRATION', message } });
});

test.each([
  ['a clean', [1]],
  ['an unclean', []],
])('after %s stop, leaves the ELR %j', (stop, elr) => {
  const term = new BareTerm();
  term.write({ kind: 'FeatureLevel', name: ELR_FEATURE, level: 1 });
  term.configure('min.insync.replicas', '2');
  term.create('t', new Array(2).fill({ leader: 2, isr: [2], elr: [1] }));
  term.fence(1);
  const features = [...kafkaFeatures(), { name: ELR_FEATURE, minVersion: 0, maxVersion: 1 }];
  const previousBrokerEpoch = stop === 'a clean' ? term.broker(1).brokerEpoch : null;
  expect(term.perform(decide(term, 1, { features, previousBrokerEpoch }))).toMatchObject(REGISTERED.reply);
  expect(term.partitionsOf('t')).toMatchObject([{ elr }, { elr }]);
});

test('notes the unclean stop of the last member of an ISR, so that the logs are compared before it leads', () => {
  const term = new BareTerm([1, 2, 3], { requestsLogEnds: true });
  term.create('t', [{ leader: -1, isr: [1] }]);
  for (const brokerId of [1, 2, 3]) term.fence(brokerId);
  term.perform(decide(term, 1));
  expect(term.partitionsOf('t')).toMatchObject([{ leader: -1, leaderRecoveryState: 'RECOVERING' }]);
});

test('plans no return for a new broker, and counts each replacement of a running one as a crash', () => {
  const term = new BareTerm([]);
  const { returns } = term.context;
  const start = (name: string): void => {
    term.nowMs += SESSION_MS;
    term.perform(decide(term, 1, { incarnationId: named(name) }));
    term.beat(1);
  };
  start('first');
  expect(returns.dueMs).toBe(Number.POSITIVE_INFINITY);
  start('second');
  expect(returns.isUnstable(1, term.nowMs)).toBe(false);
  start('third');
  expect(returns.isUnstable(1, term.nowMs)).toBe(true);
});

test('adds an unknown Kafka broker only to the restored partitions that do not list it', () => {
  const term = new BareTerm([1]);
  term.create('t', [
    { ...RESTORED, replicas: [1] },
    { ...RESTORED, replicas: [1, 2] },
    { leader: -1, replicas: [1] },
  ]);
  term.perform(decide(term, 2));
  expect(term.partitionsOf('t')).toMatchObject([
    { replicas: [1, 2], removingReplicas: [2] },
    { replicas: [1, 2], partitionEpoch: 0 },
    { replicas: [1] },
  ]);
});

test('adds no native broker to restored partitions', () => {
  const term = new BareTerm([]);
  term.registerNative(1);
  term.create('t', [{ ...RESTORED, replicas: [1] }]);
  expect(registerBroker(term.decision, registration(2))).toMatchObject({ records: [{ kind: 'RegisterBroker' }] });
});

test('forgets that a client has placed replicas on a broker when it is unregistered', () => {
  const term = new BareTerm();
  const { otherMovers } = term.context;
  otherMovers.noteRequest(term.state, partitionRecord({ replicas: [1] }), [1, 2, 3], term.nowMs);
  term.perform(unregisterBroker(term.decision, { kind: 'UnregisterBroker', brokerId: 2 }));
  expect([2, 3].filter((brokerId) => otherMovers.hasPlaced(brokerId))).toEqual([3]);
});
