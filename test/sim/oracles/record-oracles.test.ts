/** Invariants on committed records: the smallest history that breaks each one, and a valid one. */

import { beforeEach, describe, test } from 'vitest';
import type { Uuid } from '../../../src/base/uuid.ts';
import type { MetadataRecord, PartitionRecord } from '../../../src/metadata/records.ts';
import { Departures, ForeignBrokers } from './broker-invariants.ts';
import {
  CommittedLog,
  change,
  completedCommand,
  DIRECTORIES,
  newPartition,
  partitionChange,
  receivedCommand,
  register,
  registration,
  replied,
  TOPIC,
  uuid,
} from './committed-log.ts';
import { SoundConfigs } from './config-invariants.ts';
import { PartitionContents } from './contents.ts';
import { Demotions } from './demotion-invariants.ts';
import { Elections, EligibleReplicas } from './election-invariants.ts';
import { BootstrapOnce, BrokerEpochs, LeaderEpochs, PartitionEpochs, ProducerIdBlocks } from './epoch-invariants.ts';
import { breaks } from './fixture.ts';
import type { RecordOracle } from './oracle.ts';
import { LostDirectories, Placement, ReplicaDirectories } from './placement-invariants.ts';
import { Reassignments } from './reassignment-invariants.ts';

describe('epochs', () => {
  test('reports an empty partition change (M5) and a reused topic id (M14)', () => {
    const log = new CommittedLog(new PartitionEpochs());
    log.topic();
    log.commit(partitionChange({ isr: [1, 2] }));
    breaks('M5', () => new CommittedLog(watched(log)).commit(partitionChange({})));
    log.commit({ kind: 'RemoveTopic', topicId: TOPIC });
    breaks('M14', () => log.commit({ kind: 'Topic', name: 'u', topicId: TOPIC }));

    function watched({ state }: CommittedLog): RecordOracle {
      const oracle = new PartitionEpochs();
      oracle.unit([{ kind: 'Topic', name: 't', topicId: TOPIC }, newPartition()], state);
      return oracle;
    }
  });

  test('reports a new epoch for a leader that stays, unless a replica is removed (M37)', () => {
    const log = new CommittedLog(new LeaderEpochs());
    log.topic();
    log.commit(partitionChange({ leader: 2 }));
    breaks('M37', () => log.commit(partitionChange({ leader: 2, isr: [1, 2] })));
    const directories = newPartition().directories.slice(0, 2);
    log.commit(partitionChange({ leader: 2, isr: [1, 2], replicas: [1, 2], directories }));
  });

  test("reports a broker epoch that is not its record's offset or is another incarnation's (M9)", () => {
    const log = new CommittedLog(new BrokerEpochs());
    log.broker(1);
    breaks('M9', () => log.commit(register(2, 77)));
    breaks('M9', () => log.commit(register(1, 0, { incarnation: 3 })));
    breaks('M9', () => log.commit(change(1, 9, { fenced: true })));
    log.commit(register(1, 0));
    log.commit(change(1, 0, { fenced: true }));
  });

  test('reports a producer id block that does not follow the last one (M17)', () => {
    const log = new CommittedLog(new ProducerIdBlocks());
    const block = (nextProducerId: number): MetadataRecord => {
      return { kind: 'ProducerIds', brokerId: 1, brokerEpoch: 1, nextProducerId };
    };
    log.commit(block(1000));
    log.commit(block(2000));
    breaks('M17', () => log.commit(block(2000)));
  });

  test('reports a producer id block that is given to two brokers or to the wrong one (M17)', () => {
    const oracle = new ProducerIdBlocks();
    const log = new CommittedLog(oracle);
    log.commit({ kind: 'ProducerIds', brokerId: 1, brokerEpoch: 7, nextProducerId: 1000 });
    const report = (brokerEpoch: number): void =>
      oracle.completed(
        replied(
          { kind: 'AllocateProducerIds', brokerId: 1, brokerEpoch },
          { kind: 'AllocateProducerIds', producerIdStart: 0, producerIdLen: 1000 },
        ),
      );
    breaks('M17', () => report(8));
    report(7);
    breaks('M17', () => report(7));
  });

  test('reports a reassignment that stays open although all are in sync, or that never began (M13)', () => {
    const contents = new PartitionContents({ now: () => 0 });
    const oracle = new Reassignments(contents);
    const log = new CommittedLog(oracle);
    log.topic({ replicas: [1, 2] });
    const moving = { replicas: [3, 1, 2], addingReplicas: [3], removingReplicas: [1, 2] };
    log.commit(partitionChange(moving));
    breaks('M13', () => log.commit(partitionChange({ isr: [1, 2, 3] })));
    const command = {
      kind: 'AlterPartitionReassignments',
      topics: [{ name: 't', partitions: [{ partition: 0, replicas: [2] }] }],
      allowReplicationFactorChange: true,
    } as const;
    const topics = [{ name: 't', partitions: [{ partition: 0, failure: null }] }];
    const reply = { kind: 'AlterPartitionReassignments', topics } as const;
    breaks('M13', () => oracle.completed(replied(command, reply)));
  });

  test('reports bootstrap records that are repeated or do not come first (M28)', () => {
    const bootstrap: MetadataRecord = { kind: 'FeatureLevel', name: 'metadata.version', level: 21 };
    const log = new CommittedLog(new BootstrapOnce());
    log.commit(bootstrap);
    breaks('M28', () => log.commit(bootstrap));
    breaks('M28', () => new CommittedLog(new BootstrapOnce()).commit({ kind: 'NoOp' }));
  });
});

describe('elections', () => {
  let oracle: Elections;
  let log: CommittedLog;
  beforeEach(() => {
    oracle = new Elections();
    log = new CommittedLog(oracle);
    log.topic({ isr: [1] });
  });
  const unclean = partitionChange({ leader: 2, isr: [2], leaderRecoveryState: 'RECOVERING' });

  test('reports a leader from outside the ISR unless an unclean election was requested (M7)', () => {
    breaks('M7', () => log.commit(unclean));
    oracle.asked(receivedCommand({ kind: 'ElectLeaders', electionType: 'PREFERRED', partitions: null }));
    breaks('M7', () => log.commit(unclean));
    const asked = receivedCommand({ kind: 'ElectLeaders', electionType: 'UNCLEAN', partitions: null });
    oracle.asked(asked);
    oracle.completed(completedCommand(asked, { kind: 'reply', reply: { kind: 'ElectLeaders', partitions: [] } }));
    breaks('M7', () => log.commit(unclean));
    oracle.asked(receivedCommand({ kind: 'ElectLeaders', electionType: 'UNCLEAN', partitions: null }));
    log.commit(unclean);
  });

  test('reports the election of the last known leader while the ELR has members (M7)', () => {
    const leaderless = partitionChange({ isr: [], leader: -1, elr: [3], lastKnownElr: [2] });
    log = new CommittedLog(oracle);
    log.topic({ isr: [2, 3], leader: 2 });
    log.commit(partitionChange({ isr: [2], elr: [3] }));
    log.commit(leaderless);
    const last = partitionChange({
      leader: 2,
      isr: [2],
      leaderRecoveryState: 'RECOVERING',
      elr: [],
      lastKnownElr: [],
    });
    breaks('M7', () => log.commit(last));
    log.commit(partitionChange({ isr: [2, 3], leader: 2, leaderRecoveryState: 'RECOVERED' }));
    log.commit(leaderless);
    log.commit(last, register(3, log.offset, { incarnation: 1 }));
    log.commit(partitionChange({ isr: [2, 3], leader: 2, leaderRecoveryState: 'RECOVERED' }));
    log.commit(leaderless);
    log.commit(last, log.unregistration(3));
  });

  test('reports an uncleanly elected leader that is not alone in the ISR (M7)', () => {
    oracle.asked(receivedCommand({ kind: 'ElectLeaders', electionType: 'UNCLEAN', partitions: null }));
    breaks('M7', () => log.commit(partitionChange({ leader: 2, isr: [1, 2], leaderRecoveryState: 'RECOVERING' })));
  });

  test('reports a leader recovery state that does not match the election or the ISR (M6)', () => {
    breaks('M6', () => log.commit(partitionChange({ leaderRecoveryState: 'RECOVERING' })));
    oracle.asked(receivedCommand({ kind: 'ElectLeaders', electionType: 'UNCLEAN', partitions: null }));
    breaks('M6', () => log.commit(partitionChange({ leader: 2, isr: [2] })));
    log.commit(unclean);
    breaks('M6', () => log.commit(partitionChange({ isr: [2, 3] })));
  });

  test('reports a replica that enters the ELR from outside the ISR (M3)', () => {
    breaks('M3', () => log.commit(partitionChange({ elr: [2] })));
    oracle.before(
      {
        record: partitionChange({ isr: [], leader: -1, elr: [1] }),
        offset: 9,
        epoch: 1,
        appendTimeMs: 0,
        unitStart: 9,
      },
      log.state,
    );
  });
});

describe('eligible leader replicas', () => {
  let oracle: EligibleReplicas;
  let log: CommittedLog;
  beforeEach(() => {
    oracle = new EligibleReplicas();
    log = new CommittedLog(oracle);
    log.commit({ kind: 'FeatureLevel', name: 'eligible.leader.replicas.version', level: 1 });
    log.topic();
    const [resourceType, resourceName] = ['TOPIC', 't'] as const;
    log.commit({ kind: 'Config', resourceType, resourceName, name: 'min.insync.replicas', value: '2' });
  });
  const shrunk = partitionChange({ isr: [1], elr: [2, 3] });

  const restored = partitionChange({ isr: [1, 2, 3], elr: [] });

  /** Broker 3 registers again, after a clean shutdown or not. */
  function again(isClean: boolean): MetadataRecord {
    const previousBrokerEpoch = isClean ? (log.state.brokers.get(3)?.brokerEpoch ?? null) : null;
    oracle.asked(receivedCommand({ ...registration(3, 0), previousBrokerEpoch }));
    return register(3, log.offset, { incarnation: 0 });
  }

  test('reports a replica that leaves an ISR below the minimum and does not enter the ELR (M3)', () => {
    breaks('M3', () => log.commit(partitionChange({ isr: [1], elr: [2] })));
    log.commit(restored);
    log.commit(partitionChange({ isr: [1, 2] }));
    log.commit(partitionChange({ isr: [1], elr: [2] }));
    breaks('M3', () => log.commit(partitionChange({ isr: [], leader: -1, elr: [1] })));
  });

  test('reports a broker that stays in the ELR after an unclean restart (M3)', () => {
    log.commit(shrunk);
    breaks('M3', () => log.commit(again(false)));
  });

  test('reports a broker that is dropped from the ELR after a clean restart (M3)', () => {
    log.commit(shrunk);
    breaks('M3', () => log.commit(partitionChange({ elr: [2] }), again(true)));
    log.commit(restored);
    log.commit(shrunk, again(true));
  });

  test('requires an unregistered broker to leave every ELR (M3)', () => {
    breaks('M3', () => log.commit(shrunk, log.unregistration(3)));
  });
});

describe('placement and configs', () => {
  test('reports replicas on unknown or needlessly fenced brokers or one rack, and a short ISR (M15)', () => {
    const newTopic = (others: Partial<PartitionRecord>): void => {
      const log = new CommittedLog(new Placement());
      log.commit(register(1, 0, { rack: 'a' }));
      log.broker(2, 'a');
      log.broker(3, 'b');
      log.commit({ kind: 'Topic', name: 't', topicId: TOPIC }, newPartition(others));
    };
    newTopic({ replicas: [2, 3] });
    newTopic({ replicas: [2, 3, 1], isr: [2, 3] });
    breaks('M15', () => newTopic({ replicas: [2, 9] }));
    breaks('M15', () => newTopic({ replicas: [2, 1], isr: [2] }));
    breaks('M15', () => newTopic({ replicas: [3, 1], isr: [3] }));
    breaks('M15', () => newTopic({ replicas: [2, 3], isr: [2] }));
    breaks('M15', () => newTopic({ replicas: [1], isr: [1] }));
    const log = new CommittedLog(new Placement());
    for (const id of [1, 2]) log.broker(id, 'a');
    log.broker(3, 'b');
    breaks('M15', () => log.commit({ kind: 'Topic', name: 't', topicId: TOPIC }, newPartition({ replicas: [1, 2] })));
  });

  test('reports a demoted leader where another could lead, and a mark without a broker (M36)', () => {
    const mark = { kind: 'BrokerDemotion', demotion: { by: 'OPERATOR', reason: '', sinceTimestampMs: 0 } } as const;
    const log = new CommittedLog(new Demotions());
    log.topic();
    log.commit({ ...mark, brokerId: 1 });
    log.commit(newPartition({ partition: 1, replicas: [1, 2], isr: [1], leader: 1 }));
    breaks('M36', () => log.commit(newPartition({ partition: 2, replicas: [1, 2], isr: [1, 2], leader: 1 })));
    breaks('M36', () => new CommittedLog(new Demotions()).commit({ ...mark, brokerId: 9 }));
  });

  test('reports an added partition with fewer replicas than the first (M15)', () => {
    const log = new CommittedLog(new Placement());
    log.topic();
    breaks('M15', () => log.commit(newPartition({ partition: 1, replicas: [1, 2] })));
    log.commit(newPartition({ partition: 1 }));
  });

  test('reports an unknown config, an invalid value, and a config of a missing topic (M16)', () => {
    const log = new CommittedLog(new SoundConfigs());
    log.topic();
    const config = (name: string, value: string, resourceName = 't'): MetadataRecord => {
      return { kind: 'Config', resourceType: 'TOPIC', resourceName, name, value };
    };
    log.commit(config('min.insync.replicas', '2'));
    breaks('M16', () => log.commit(config('min.insync.replicas', 'two')));
    breaks('M16', () => log.commit(config('min.replicas', '2')));
    breaks('M16', () => log.commit(config('min.insync.replicas', '2', 'nobody')));
  });

  test('reports the registration of a broker from another cluster (R15)', () => {
    const oracle = new ForeignBrokers({ clusterId: 'ours' });
    oracle.asked(receivedCommand({ ...registration(1), clusterId: 'theirs' }));
    breaks('R15', () => new CommittedLog(oracle).commit(register(1, 0)));
  });
});

describe('fencing and deletion', () => {
  test('reports a fenced broker that keeps leading or stays in an ISR (M11)', () => {
    const log = new CommittedLog(new Departures());
    log.topic();
    breaks('M11', () => log.commit(change(1, 0, { fenced: true })));
    breaks('M11', () => log.commit(change(2, 2, { leaving: true })));
    const other = new CommittedLog(new Departures());
    other.topic();
    other.commit(partitionChange({ isr: [2, 3], leader: 2 }), change(1, 0, { fenced: true }));
  });

  test('reports a config that outlives its topic (M14)', () => {
    const log = new CommittedLog(new Departures());
    log.topic();
    const config: MetadataRecord = {
      kind: 'Config',
      resourceType: 'TOPIC',
      resourceName: 't',
      name: 'min.insync.replicas',
      value: '2',
    };
    log.commit(config);
    const { configs } = log.state;
    const all = configs.all.bind(configs);
    const before = [...all()];
    configs.all = () => before.values();
    breaks('M14', () => log.commit({ kind: 'RemoveTopic', topicId: TOPIC }));
    configs.all = all;
  });

  test("reports a replica that is in no directory or in another broker's (M12)", () => {
    const log = new CommittedLog(new ReplicaDirectories());
    log.topic();
    const [, first, second, third] = DIRECTORIES as [Uuid, Uuid, Uuid, Uuid];
    breaks('M12', () => log.commit(partitionChange({ directories: [second, first, third] })));
    breaks('M12', () => log.commit(partitionChange({ directories: [first, second] })));
    log.commit(partitionChange({ directories: [first, second, third] }));
  });
});

describe('reassignments', () => {
  test('lets a reassignment end without a replica that stays, and reports one that waits for it (M13)', () => {
    const log = new CommittedLog(new Reassignments(new PartitionContents({ now: () => 0 })));
    log.topic({ replicas: [1, 2] });
    log.commit(partitionChange({ replicas: [1, 2, 3], isr: [1], addingReplicas: [3] }));
    log.commit(partitionChange({ isr: [1, 3], addingReplicas: [] }));
    log.commit(partitionChange({ replicas: [1, 2, 3, 4], addingReplicas: [4] }));
    breaks('M13', () => log.commit(partitionChange({ isr: [1, 3, 4] })));
  });

  test('reports a reassignment that ends too early or drops a replica without a new leader epoch (M13)', () => {
    const log = new CommittedLog(new Reassignments(new PartitionContents({ now: () => 0 })));
    log.topic({ replicas: [1, 2] });
    log.commit(partitionChange({ replicas: [3, 1, 2], addingReplicas: [3], removingReplicas: [1] }));
    const over = { addingReplicas: [], removingReplicas: [] };
    breaks('M13', () => log.commit(partitionChange({ ...over, replicas: [3, 2], leader: 2 })));
    breaks('M13', () => log.commit(partitionChange({ ...over, replicas: [1, 2] })));
    log.commit(partitionChange({ ...over, replicas: [1, 2], leader: 1 }));
  });
});

describe('designated leaders', () => {
  test('reports an unclean election of a replica other than the designated one (M7)', () => {
    const oracle = new Elections();
    const log = new CommittedLog(oracle);
    log.topic({ isr: [1] });
    const partitions = [{ topic: 't', partition: 0, leader: 3 }];
    const asked = receivedCommand({ kind: 'ElectLeaders', electionType: 'DESIGNATED', partitions });
    oracle.asked(asked);
    const unclean = (leader: number): MetadataRecord =>
      partitionChange({ leader, isr: [leader], leaderRecoveryState: 'RECOVERING' });
    breaks('M7', () => log.commit(unclean(2)));
    log.commit(unclean(3));
    oracle.completed(completedCommand(asked, { kind: 'reply', reply: { kind: 'ElectLeaders', partitions: [] } }));
    breaks('M7', () => log.commit(unclean(2)));
  });
});

const SECOND = uuid();

/** Broker 1 has two directories, with a replica of partition 0 in the first, and of partition 1 in the second. */
function cluster(): { readonly log: CommittedLog; loses(directory: Uuid): MetadataRecord } {
  const log = new CommittedLog(new LostDirectories());
  const first = DIRECTORIES[1] as Uuid;
  log.commit(register(1, 0, { logDirs: [first, SECOND] }));
  log.commit(change(1, 0, { fenced: false }));
  log.broker(2);
  log.commit(
    { kind: 'Topic', name: 't', topicId: TOPIC },
    newPartition({ replicas: [1, 2] }),
    newPartition({ partition: 1, replicas: [1, 2], directories: [SECOND, DIRECTORIES[2] as Uuid] }),
  );
  return {
    log,
    loses: (directory) => change(1, 0, { logDirs: directory === first ? [SECOND] : [first] }),
  };
}

const moves = partitionChange({ isr: [2], leader: 2 });

test('reports a replica in a failed directory that keeps leading or stays in the ISR', () => {
  const sound = cluster();
  sound.log.commit(moves, sound.loses(DIRECTORIES[1] as Uuid));
  const leads = cluster();
  breaks('M11', () => leads.log.commit(leads.loses(DIRECTORIES[1] as Uuid)));
  const stays = cluster();
  breaks('M11', () => stays.log.commit(partitionChange({ leader: 2 }), stays.loses(DIRECTORIES[1] as Uuid)));
});

test('reports a change to replicas in a directory that did not fail', () => {
  const { log, loses } = cluster();
  breaks('M11', () => log.commit(moves, { ...moves, partition: 1 }, loses(DIRECTORIES[1] as Uuid)));
});

test('accepts that the last ISR member stays in the ISR without leading', () => {
  const { log, loses } = cluster();
  log.commit(partitionChange({ isr: [1] }));
  log.commit(partitionChange({ leader: -1 }), loses(DIRECTORIES[1] as Uuid));
});

test('reports the election of a replica in a failed directory', () => {
  const { log, loses } = cluster();
  log.commit(moves, loses(DIRECTORIES[1] as Uuid));
  log.commit(partitionChange({ partition: 1, leader: 2 }));
  log.commit(partitionChange({ partition: 1, leader: 1 }));
  log.commit(partitionChange({ isr: [1, 2] }));
  breaks('M11', () => log.commit(partitionChange({ leader: 1 })));
});
