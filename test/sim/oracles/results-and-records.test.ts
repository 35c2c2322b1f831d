/** Invariants that compare messages with committed records: the smallest history that breaks each one. */

import { beforeEach, describe, expect, test } from 'vitest';
import { type Failure, failure } from '../../../src/base/error.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { BrokerLifecycleOrder } from './broker-invariants.ts';
import {
  CommittedLog,
  change,
  completedCommand,
  heartbeat,
  partitionChange,
  receivedCommand,
  register,
  registration,
  replied,
  TOPIC,
  uuid,
} from './committed-log.ts';
import { PartitionContents } from './contents.ts';
import { CorrectResults } from './correct-results.ts';
import { breaks } from './fixture.ts';
import type { CompletedCommand, ReceivedCommand } from './oracle.ts';

describe('the broker lifecycle', () => {
  let ledSinceMs = 0;
  let log: CommittedLog;
  let oracle: BrokerLifecycleOrder;
  let hasEvidence = false;
  const newOracle = (): BrokerLifecycleOrder =>
    new BrokerLifecycleOrder({
      now: () => log.nowMs,
      sessionMs: 1000,
      leaderOf: () => 1,
      ledSinceMs: () => ledSinceMs,
      isInTransaction: () => false,
      evidence: { provesCrash: () => hasEvidence },
    });
  beforeEach(() => {
    ledSinceMs = 0;
    hasEvidence = false;
    oracle = newOracle();
    log = new CommittedLog(oracle);
  });
  const beat = (id: number, epoch: number, applied: number, shouldShutDown = false): void => {
    const from = receivedCommand(heartbeat(id, epoch, applied), log.nowMs);
    oracle.asked(from);
    const reply = { kind: 'BrokerHeartbeat', isCaughtUp: true, isFenced: shouldShutDown, shouldShutDown } as const;
    oracle.completed(completedCommand(from, { kind: 'reply', reply }));
  };

  test('reports a broker that is unfenced before it has applied its registration (M10)', () => {
    log.commit(register(1, 0));
    breaks('M10', () => log.commit(change(1, 0, { fenced: false })));
    oracle.asked(receivedCommand(heartbeat(1, 0, 1)));
    log.commit(change(1, 0, { fenced: false }));
  });

  test('reports a shutdown that is allowed before the other active brokers know of it (M10)', () => {
    const leave = (knows: boolean): void => {
      oracle = newOracle();
      log = new CommittedLog(oracle);
      for (const id of [1, 2]) oracle.asked(receivedCommand(heartbeat(id, 2 * id - 2, 10)));
      log.broker(1);
      log.broker(2);
      log.offset = 20;
      log.commit(change(1, 0, { leaving: true }));
      beat(1, 0, 10);
      if (knows) oracle.asked(receivedCommand(heartbeat(2, 2, 21)));
      const last = receivedCommand(heartbeat(1, 0, 21), log.nowMs);
      oracle.asked(last);
      log.commit(change(1, 0, { fenced: true }));
      const reply = { kind: 'BrokerHeartbeat', isCaughtUp: true, isFenced: true, shouldShutDown: true } as const;
      oracle.completed(completedCommand(last, { kind: 'reply', reply }));
    };
    leave(true);
    breaks('M10', () => leave(false));
  });

  test('reports a broker that is fenced within its session without asking for it (M10)', () => {
    const fence = (afterMs: number, request: boolean): void => {
      oracle = newOracle();
      log = new CommittedLog(oracle);
      oracle.asked(receivedCommand(heartbeat(1, 0, 10)));
      log.broker(1);
      beat(1, 0, 10);
      if (request) oracle.asked(receivedCommand({ ...heartbeat(1, 0, 10), wantFence: true }, log.nowMs));
      log.nowMs += afterMs;
      log.commit(change(1, 0, { fenced: true }));
    };
    fence(1000, false);
    fence(100, true);
    breaks('M10', () => fence(900, false));
  });

  test('does not excuse a fencing by a request that was answered long ago (M10)', () => {
    const request = receivedCommand({ ...heartbeat(1, 0, 10), wantFence: true });
    oracle.asked(request);
    const reply = { kind: 'BrokerHeartbeat', isCaughtUp: true, isFenced: true, shouldShutDown: false } as const;
    oracle.completed(completedCommand(request, { kind: 'reply', reply }));
    log.broker(1);
    beat(1, 0, 10);
    breaks('M10', () => log.commit(change(1, 0, { fenced: true })));
  });

  test('lets a new leader fence within the first session only on evidence of a crash (M10)', () => {
    oracle.asked(receivedCommand(heartbeat(1, 0, 10)));
    log.broker(1);
    beat(1, 0, 10);
    [ledSinceMs, log.nowMs] = [5000, 5500];
    breaks('M10', () => log.commit(change(1, 0, { fenced: true })));
    hasEvidence = true;
    log.commit(change(1, 0, { fenced: true }));
  });

  test('reports a broker that is registered with a different rack than it sent (M9)', () => {
    const asked = { ...registration(1), rack: 'a', logDirs: [uuid()] };
    oracle.asked(receivedCommand(asked));
    const record = { ...register(1, 0, { rack: 'a' }), logDirs: asked.logDirs } as const;
    breaks('M9', () => log.commit({ ...record, rack: null } as typeof record));
    log.commit(record);
  });

  test('reports a second incarnation that registers while the first is alive (M9)', () => {
    oracle.asked(receivedCommand(heartbeat(1, 0, 10)));
    log.broker(1);
    beat(1, 0, 10);
    log.nowMs = 500;
    breaks('M9', () => log.commit(register(1, log.offset, { incarnation: 3 })));
    log.nowMs = 1001;
    log.commit(register(1, log.offset, { incarnation: 2 }));
    beat(1, log.offset - 1, 10);
    log.nowMs = 1100;
    // It was elected again, and never heard from the other incarnation.
    ledSinceMs = 1050;
    log.commit(register(1, log.offset, { incarnation: 3 }));
  });

  test('reports an accepted heartbeat from an incarnation that was already replaced (M9)', () => {
    log.nowMs = 100;
    log.commit(register(1, log.offset));
    const early = receivedCommand(heartbeat(1, 0, 1), log.nowMs);
    log.nowMs = 5000;
    log.commit(register(1, log.offset, { incarnation: 2 }));
    beat(1, 1, 2);
    const reply = { kind: 'BrokerHeartbeat', isCaughtUp: true, isFenced: true, shouldShutDown: false } as const;
    oracle.completed(completedCommand(early, { kind: 'reply', reply }, log.nowMs));
    breaks('M9', () => beat(1, 0, 2));
    // A controller that did not write the registration may not know it.
    oracle.completed(completedCommand(receivedCommand(heartbeat(1, 0, 2), log.nowMs, 2), { kind: 'reply', reply }));
  });
});

describe('responses', () => {
  let contents: PartitionContents;
  let oracle: CorrectResults;
  let log: CommittedLog;
  beforeEach(() => {
    contents = new PartitionContents({ now: () => log.nowMs });
    oracle = new CorrectResults(contents);
    log = new CommittedLog(contents, oracle);
    log.topic();
  });
  const create = (
    name: string,
    topicId: Uuid,
    partitions: number,
    { validateOnly = false, replicationFactor = 3, configs = [] as { name: string; value: string }[] } = {},
  ): CompletedCommand => {
    const topics = [{ name, partitions, replicationFactor, assignments: null, configs }];
    const result = { topicId, partitions, replicationFactor };
    const reply = { kind: 'CreateTopics', topics: [{ name, result }] } as const;
    return replied({ kind: 'CreateTopics', topics, validateOnly }, reply);
  };

  test('reports a created topic whose records are missing or have too few partitions (M27)', () => {
    oracle.completed(create('t', TOPIC, 1));
    breaks('M27', () => oracle.completed(create('t', TOPIC, 2)));
    breaks('M27', () => oracle.completed(create('u', uuid(), 1)));
  });

  test('reports a topic that is created with other replicas or configs than requested (M27)', () => {
    breaks('M27', () => oracle.completed(create('t', TOPIC, 1, { replicationFactor: 2 })));
    const setting = { name: 'min.insync.replicas', value: '2' };
    breaks('M27', () => oracle.completed(create('t', TOPIC, 1, { configs: [setting] })));
    log.commit({ kind: 'Config', resourceType: 'TOPIC', resourceName: 't', ...setting });
    oracle.completed(create('t', TOPIC, 1, { configs: [setting] }));
  });

  test("reports a response in which a topic's result is missing or belongs to another topic (M27)", () => {
    const why = failure('TOPIC_ALREADY_EXISTS', 'it is there');
    const refusals = (...names: string[]): { name: string; result: Failure }[] =>
      names.map((name) => ({ name, result: why }));
    const asked = ['a', 'b'].map((name) => {
      return { name, partitions: 1, replicationFactor: 1, assignments: null, configs: [] };
    });
    const said = (topics: { name: string; result: Failure }[]): void =>
      oracle.completed(
        replied({ kind: 'CreateTopics', topics: asked, validateOnly: false }, { kind: 'CreateTopics', topics }),
      );
    said(refusals('a', 'b'));
    breaks('M27', () => said(refusals('a')));
    breaks('M27', () => said(refusals('b', 'a')));
    const deletions = (...names: string[]): CompletedCommand => {
      const topics = names.map((name) => ({ name, topicId: null, failure: why }));
      const command = { kind: 'DeleteTopics', topics: [{ name: 'a' }, { name: 'b' }] } as const;
      return replied(command, { kind: 'DeleteTopics', topics });
    };
    oracle.completed(deletions('a', 'b'));
    breaks('M27', () => oracle.completed(deletions('a')));
  });

  test('reports a topic that exists after a dry run (M27)', () => {
    breaks('M27', () => oracle.completed(create('t', TOPIC, 1, { validateOnly: true })));
    oracle.completed(create('tried', uuid(), 1, { validateOnly: true }));
    breaks('M27', () => log.commit({ kind: 'Topic', name: 'tried', topicId: uuid() }));
  });

  test('reports a successful topic or broker change that has no records (M27)', () => {
    const said = (
      command: ReceivedCommand['command'],
      reply: Extract<CommandResult, { kind: 'reply' }>['reply'],
    ): void => oracle.completed(replied(command, reply));
    const deleted = { kind: 'DeleteTopics', topics: [{ name: 't', topicId: TOPIC, failure: null }] } as const;
    breaks('M27', () => said({ kind: 'DeleteTopics', topics: [{ name: 't' }] }, deleted));
    const grow = {
      kind: 'CreatePartitions',
      topics: [{ name: 't', count: 2, assignments: null }],
      validateOnly: false,
    } as const;
    breaks('M27', () => said(grow, { kind: 'CreatePartitions', topics: [{ name: 't', failure: null }] }));
    breaks('M27', () => said(registration(1), { kind: 'RegisterBroker', brokerEpoch: 5, heartbeatIntervalMs: 0 }));
    said(registration(1), { kind: 'RegisterBroker', brokerEpoch: 0, heartbeatIntervalMs: 0 });
    const unfenced = { kind: 'BrokerHeartbeat', isCaughtUp: true, isFenced: false, shouldShutDown: false } as const;
    breaks('M27', () => said(heartbeat(1, 99, 1), unfenced));
    said(heartbeat(1, 0, 1), unfenced);
    breaks('M27', () => said({ kind: 'UnregisterBroker', brokerId: 1 }, { kind: 'UnregisterBroker' }));
  });

  test('reports a registration response with the epoch of another incarnation (M27)', () => {
    log.commit({ kind: 'UnregisterBroker', brokerId: 1, brokerEpoch: 0 }, register(1, log.offset + 1));
    const reported = (brokerEpoch: number): CompletedCommand => {
      const reply = { kind: 'RegisterBroker', brokerEpoch, heartbeatIntervalMs: 0 } as const;
      return completedCommand(receivedCommand(registration(1)), { kind: 'reply', reply });
    };
    oracle.completed(reported(0));
    oracle.completed(reported(log.offset - 1));
    breaks('M27', () => oracle.completed(reported(2)));
  });

  test('reports an ISR change with a stale broker or partition epoch, or to the wrong ISR (M8)', () => {
    log.commit(partitionChange({ isr: [1, 2] }));
    /** `isr` has the epoch of each member. */
    const alter = (
      isr: Record<number, number>,
      partitionEpoch: number,
      brokerId = 1,
      brokerEpoch = 0,
    ): CompletedCommand => {
      const newIsr = Object.entries(isr).map(([id, ofMember]) => ({ brokerId: Number(id), brokerEpoch: ofMember }));
      const same = { leaderEpoch: 0, leaderRecoveryState: 'RECOVERED' } as const;
      const wanted = { ...same, partition: 0, partitionEpoch, newIsr };
      const altered = { ...same, leader: 1, isr: [1, 2], partitionEpoch: 1 };
      const topics = [{ topicId: TOPIC, partitions: [wanted] }];
      const reply = {
        kind: 'AlterPartition',
        topics: [{ topicId: TOPIC, partitions: [{ partition: 0, result: altered }] }],
      } as const;
      return replied({ kind: 'AlterPartition', brokerId, brokerEpoch, topics }, reply);
    };
    oracle.completed(alter({ 1: 0, 2: 2 }, 0));
    oracle.completed(alter({ 1: -1, 2: -1 }, 0));
    breaks('M8', () => oracle.completed(alter({ 1: 0, 2: 7 }, 0)));
    breaks('M8', () => oracle.completed(alter({ 1: 0, 3: 4 }, 0)));
    breaks('M8', () => oracle.completed(alter({ 1: 0, 2: 2 }, 5)));
    breaks('M8', () => oracle.completed(alter({ 1: 0, 2: 2 }, 0, 2)));
    breaks('M8', () => oracle.completed(alter({ 1: 0, 2: 2 }, 0, 1, 7)));
    expect(contents.at(TOPIC, 0, 1)).toMatchObject({ leader: 1, isr: [1, 2] });
  });
});
