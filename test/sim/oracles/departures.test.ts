/** Removed brokers and topics, and the places of replicas: the smallest history that breaks each law, and a valid one. */
import { describe, test } from 'vitest';
import type { Uuid } from '../../../src/base/uuid.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { Departures } from './broker-laws.ts';
import { answer, CommittedLog, change, DIRECTORIES, partitionChange, question, TOPIC } from './committed-log.ts';
import { PartitionContents } from './contents.ts';
import { Elections } from './election-laws.ts';
import { breaks } from './fixture.ts';
import { ReplicaDirectories } from './placement-laws.ts';
import { Reassignments } from './reassignment-laws.ts';

describe('departures', () => {
  test('M11: a broker is fenced and leads on, or stays in the ISR: fires; its partitions go with it: silent', () => {
    const log = new CommittedLog(new Departures());
    log.topic();
    breaks('M11', () => log.commit(change(1, 0, { fenced: true })));
    breaks('M11', () => log.commit(change(2, 2, { leaving: true })));
    const other = new CommittedLog(new Departures());
    other.topic();
    other.commit(partitionChange({ isr: [2, 3], leader: 2 }), change(1, 0, { fenced: true }));
  });

  test('M14: a topic goes, and a setting of it stays: fires', () => {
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

  test("M12: a replica in another broker's directory, or in none: fires", () => {
    const log = new CommittedLog(new ReplicaDirectories());
    log.topic();
    const [, first, second, third] = DIRECTORIES as [Uuid, Uuid, Uuid, Uuid];
    breaks('M12', () => log.commit(partitionChange({ directories: [second, first, third] })));
    breaks('M12', () => log.commit(partitionChange({ directories: [first, second] })));
    log.commit(partitionChange({ directories: [first, second, third] }));
  });
});

describe('reassignments', () => {
  test('M13: a replica leaves without a new leader epoch, or the move ends too early: fires; taken back: silent', () => {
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
  test('M7: another one than was designated leads uncleanly: fires', () => {
    const law = new Elections();
    const log = new CommittedLog(law);
    log.topic({ isr: [1] });
    const partitions = [{ topic: 't', partition: 0, leader: 3 }];
    const asked = question({ kind: 'ElectLeaders', electionType: 'DESIGNATED', partitions });
    law.asked(asked);
    const unclean = (leader: number): MetadataRecord =>
      partitionChange({ leader, isr: [leader], leaderRecoveryState: 'RECOVERING' });
    breaks('M7', () => log.commit(unclean(2)));
    log.commit(unclean(3));
    law.answered(answer(asked, { kind: 'reply', reply: { kind: 'ElectLeaders', partitions: [] } }));
    breaks('M7', () => log.commit(unclean(2)));
  });
});
