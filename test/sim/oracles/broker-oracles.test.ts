/** Invariants on messages to and from brokers: the smallest history that breaks each one, and a valid one. */
import { beforeEach, describe, test } from 'vitest';
import type { LeadershipEffect } from '../../../src/client/core/broker-events.ts';
import { CorrectHeartbeats } from './broker-invariants.ts';
import { CommittedLog, heartbeat, partitionChange, TOPIC } from './committed-log.ts';
import { PartitionEpochs } from './epoch-invariants.ts';
import { breaks } from './fixture.ts';
import { ReplicaNotifications } from './replica-notifications.ts';

type Became = Extract<LeadershipEffect, { kind: 'becomeLeader' | 'leaderUpdated' }>;

function leads(kind: Became['kind'], leaderEpoch: number, partitionEpoch: number): LeadershipEffect {
  const replicas = [1, 2, 3];
  const of = { topic: 't', topicId: TOPIC, partition: 0, isr: replicas, replicas } as const;
  return { kind, ...of, leaderEpoch, partitionEpoch, leaderRecoveryState: 'RECOVERED' };
}

const stop: LeadershipEffect = {
  kind: 'stopReplica',
  topic: 't',
  topicId: TOPIC,
  partition: 0,
  deleted: true,
  seen: true,
};

describe('notifications to a broker about its replicas (C5)', () => {
  let oracle: ReplicaNotifications;
  let log: CommittedLog;
  beforeEach(() => {
    oracle = new ReplicaNotifications();
    oracle.brokerStarted(1);
    log = new CommittedLog(new PartitionEpochs());
    log.topic();
  });

  test('reports a missing notification about a new or removed replica', () => {
    breaks('C5', () => oracle.brokerSaw(1, log.state));
    oracle.brokerNotified(1, leads('becomeLeader', 0, 0));
    oracle.brokerSaw(1, log.state);
    log.commit({ kind: 'RemoveTopic', topicId: TOPIC });
    breaks('C5', () => oracle.brokerSaw(1, log.state));
    oracle.brokerNotified(1, stop);
    oracle.brokerSaw(1, log.state);
  });

  test('reports a missing notification about a new ISR or leader epoch', () => {
    oracle.brokerNotified(1, leads('becomeLeader', 0, 0));
    log.commit(partitionChange({ isr: [1, 2] }));
    breaks('C5', () => oracle.brokerSaw(1, log.state));
    oracle.brokerNotified(1, leads('leaderUpdated', 0, 1));
    oracle.brokerSaw(1, log.state);
    log.commit(partitionChange({ leader: 2 }));
    breaks('C5', () => oracle.brokerSaw(1, log.state));
  });

  test('reports a repeated leader epoch, an update for a non-leader, and a stop of an unknown replica', () => {
    oracle.brokerNotified(1, leads('becomeLeader', 3, 3));
    breaks('C5', () => oracle.brokerNotified(1, leads('becomeLeader', 3, 4)));
    breaks('C5', () => oracle.brokerNotified(1, leads('leaderUpdated', 4, 4)));
    oracle.brokerNotified(1, stop);
    breaks('C5', () => oracle.brokerNotified(1, stop));
  });

  test('accepts that a restarted broker has not been notified yet', () => {
    oracle.brokerNotified(1, leads('becomeLeader', 3, 3));
    oracle.brokerStarted(1);
    oracle.brokerNotified(1, leads('becomeLeader', 3, 3));
  });
});

test('reports a heartbeat that claims more metadata than the broker received (M10)', () => {
  const oracle = new CorrectHeartbeats({ givenTo: () => 7 });
  oracle.brokerSent(1, heartbeat(1, 3, 7));
  breaks('M10', () => oracle.brokerSent(1, heartbeat(1, 3, 8)));
});
