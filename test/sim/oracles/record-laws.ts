import { AnsweredElections } from './answered-elections.ts';
import { BrokerLife, Departures, ForeignBrokers } from './broker-laws.ts';
import { BrokerContents, PartitionContents } from './contents.ts';
import type { CrashEvidence } from './crash-evidence.ts';
import { Elections, EligibleReplicas } from './election-laws.ts';
import { BootstrapOnce, BrokerEpochs, PartitionEpochs, ProducerIdBlocks } from './epoch-laws.ts';
import { FeatureLevels } from './feature-laws.ts';
import { HonestAnswers } from './honest-answers.ts';
import type { RecordLaw } from './oracle.ts';
import { LostDirectories, Placement, ReplicaDirectories } from './placement-laws.ts';
import { LocalAnswers } from './read-laws.ts';
import { Reassignments } from './reassignment-laws.ts';
import { Security } from './security-laws.ts';
import { Settled, SoundConfigs } from './settings-laws.ts';
import { TokenLaws } from './token-laws.ts';
import { TrueDescriptions } from './true-descriptions.ts';

/** All laws on committed records. */
export function recordLaws(parts: {
  readonly now: () => number;
  readonly leaderOf: (epoch: number) => number | null;
  readonly ledSinceMs: (epoch: number) => number;
  readonly isInTransaction: (controller: number) => boolean;
  readonly evidence: CrashEvidence;
  readonly sessionMs: number;
  readonly mostStaleMs: number;
  readonly clusterId: string;
}): readonly RecordLaw<unknown>[] {
  const contents = new PartitionContents(parts);
  const brokers = new BrokerContents(parts.now);
  return [
    new PartitionEpochs(),
    contents,
    new BrokerEpochs(),
    new BootstrapOnce(),
    new ProducerIdBlocks(),
    new Reassignments(contents),
    new Elections(),
    new EligibleReplicas(),
    new Placement(),
    new LostDirectories(),
    new ReplicaDirectories(),
    new Departures(),
    new SoundConfigs(),
    new BrokerLife(parts),
    new HonestAnswers(contents),
    new TrueDescriptions({ contents, brokers, mostStaleMs: parts.mostStaleMs }),
    new AnsweredElections({ contents, brokers, mostStaleMs: parts.mostStaleMs }),
    new ForeignBrokers(parts),
    new LocalAnswers(),
    new Security(parts),
    new Settled(parts),
    new FeatureLevels(parts),
    new TokenLaws(),
  ];
}
