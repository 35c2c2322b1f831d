/** Answers to reads, compared field by field with the committed log. */

import { beforeEach, test } from 'vitest';
import type { BrokerDescription, PartitionDescription, Reply } from '../../../src/schema/commands/commands.ts';
import { AccurateDescriptions } from './accurate-descriptions.ts';
import {
  CommittedLog,
  change,
  completedCommand,
  newPartition,
  partitionChange,
  receivedCommand,
  replied,
  TOPIC,
  uuid,
} from './committed-log.ts';
import { BrokerContents, PartitionContents } from './contents.ts';
import { breaks } from './fixture.ts';

const STALE_MS = 100;

let log: CommittedLog;
let oracle: AccurateDescriptions;
beforeEach(() => {
  const now = (): number => log.nowMs;
  const contents = new PartitionContents({ now });
  oracle = new AccurateDescriptions({ contents, brokers: new BrokerContents(now), maxStalenessMs: STALE_MS });
  log = new CommittedLog(contents, oracle);
});

const { kind: _, topicId: _topicId, ...first } = newPartition();
const topics = (partition: Partial<PartitionDescription> = {}, name = 't', configs: [string, string][] = []): void => {
  const described = { ...first, ...partition };
  const reply: Reply = {
    kind: 'DescribeTopics',
    topics: [
      {
        name,
        topicId: TOPIC,
        partitions: [described],
        configs: configs.map(([key, value]) => ({ name: key, value })),
      },
    ],
  };
  const from = receivedCommand({ kind: 'DescribeTopics', topics: [{ name: 't' }] }, log.nowMs);
  oracle.completed(completedCommand(from, { kind: 'reply', reply }));
};
const list = (...listed: [name: string, topicId: typeof TOPIC, partitions: number][]): void => {
  const reply: Reply = {
    kind: 'ListTopics',
    topics: listed.map(([name, topicId, partitions]) => ({ name, topicId, partitions })),
  };
  oracle.completed(replied({ kind: 'ListTopics' }, reply));
};
const broker = (id: number, to: Partial<BrokerDescription> = {}): BrokerDescription => {
  const registration = log.state.brokers.get(id);
  if (registration === undefined) throw new RangeError(`broker ${id} is not registered`);
  const { registrationOffset: _offset, ...rest } = registration;
  const leaderCount = log.state.partitions.leadsOf(id);
  const isrCount = log.state.partitions.inIsrOf(id);
  const fencedReason = rest.fenced ? 'because' : null;
  return { ...rest, leaderCount, isrCount, msSinceLastContact: null, fencedReason, ...to };
};
const brokers = (...described: BrokerDescription[]): void => {
  const from = receivedCommand({ kind: 'DescribeBrokers', brokerIds: null }, log.nowMs);
  oracle.completed(completedCommand(from, { kind: 'reply', reply: { kind: 'DescribeBrokers', brokers: described } }));
};

test('reports a described partition with a field that it never had in that epoch (M29)', () => {
  log.topic();
  topics();
  log.commit(partitionChange({ isr: [1, 2] }));
  topics();
  topics({ isr: [1, 2], partitionEpoch: 1 });
  for (const wrong of [
    { isr: [1, 2, 3], partitionEpoch: 1 },
    { isr: [2, 1], partitionEpoch: 1 },
    { partitionEpoch: 2 },
    { leader: 2 },
    { leaderEpoch: 1 },
    { replicas: [1, 2] },
    { elr: [3] },
    { lastKnownElr: [3] },
    { addingReplicas: [3] },
    { removingReplicas: [3] },
    { directories: [uuid(), uuid(), uuid()] },
    { leaderRecoveryState: 'RECOVERING' as const },
    { partition: 1 },
  ])
    breaks('M29', () => topics(wrong));
});

test('reports a described topic with the wrong name or configs (M29)', () => {
  log.topic();
  log.nowMs += STALE_MS + 1;
  const setting = { resourceType: 'TOPIC', resourceName: 't', name: 'min.insync.replicas', value: '2' } as const;
  log.commit({ kind: 'Config', ...setting });
  topics({}, 't', [['min.insync.replicas', '2']]);
  topics({}, 't');
  log.nowMs += STALE_MS + 1;
  topics({}, 't', [['min.insync.replicas', '2']]);
  breaks('M29', () => topics({}, 't', [['min.insync.replicas', '1']]));
  breaks('M29', () => topics({}, 't'));
  breaks('M29', () => topics({}, 'other', [['min.insync.replicas', '2']]));
});

test('reports a topic list with a wrong id, too many partitions, or the wrong order (M29)', () => {
  log.topic();
  list(['t', TOPIC, 1]);
  const second = uuid();
  log.commit({ kind: 'Topic', name: 'u', topicId: second }, { ...newPartition(), topicId: second });
  list(['t', TOPIC, 1], ['u', second, 1]);
  breaks('M29', () => list(['u', second, 1], ['t', TOPIC, 1]));
  breaks('M29', () => list(['t', second, 1]));
  breaks('M29', () => list(['t', TOPIC, 2]));
});

test('reports a described broker with a field that it did not have at that time (M29)', () => {
  log.topic();
  const then = [1, 2, 3].map((id) => broker(id));
  brokers(...then);
  for (const wrong of [{ fenced: true, fencedReason: 'because' }, { rack: 'x' }, { leaderCount: 2 }, { isrCount: 0 }])
    breaks('M29', () => brokers(broker(1, wrong), broker(2), broker(3)));
  breaks('M29', () => brokers(broker(1, { fencedReason: 'because' }), broker(2), broker(3)));
  breaks('M29', () => brokers(broker(1), broker(2)));
  log.nowMs = 1000;
  log.commit(partitionChange({ isr: [1, 2] }), change(3, 4, { fenced: true }));
  brokers(broker(1), broker(2), broker(3));
  log.nowMs += STALE_MS;
  brokers(...then);
  log.nowMs += 1;
  breaks('M29', () => brokers(...then));
});

test('reports a broker list that matches no single committed state (M29)', () => {
  log.topic();
  const [first] = [broker(1)];
  log.commit(partitionChange({ leader: 2, isr: [1, 2] }));
  if (first !== undefined) breaks('M29', () => brokers(first, broker(2), broker(3)));
  brokers(broker(1), broker(2), broker(3));
});
