import { AccurateDescriptions } from './accurate-descriptions.ts';
import { BrokerLifecycleOrder, Departures, ForeignBrokers } from './broker-invariants.ts';
import { Settled, SoundConfigs } from './config-invariants.ts';
import { BrokerContents, PartitionContents } from './contents.ts';
import { CorrectResults } from './correct-results.ts';
import type { CrashEvidence } from './crash-evidence.ts';
import { Demotions } from './demotion-invariants.ts';
import { Elections, EligibleReplicas } from './election-invariants.ts';
import { ElectionResults } from './election-results.ts';
import { BootstrapOnce, BrokerEpochs, LeaderEpochs, PartitionEpochs, ProducerIdBlocks } from './epoch-invariants.ts';
import { FeatureLevels } from './feature-invariants.ts';
import { FirstHeartbeats } from './first-heartbeats.ts';
import { NoThrottleLeft, SafeMoves } from './move-invariants.ts';
import type { RecordOracle } from './oracle.ts';
import { LostDirectories, Placement, ReplicaDirectories } from './placement-invariants.ts';
import { LocalReads } from './read-invariants.ts';
import { Reassignments } from './reassignment-invariants.ts';
import { Security } from './security-invariants.ts';
import { StopImpacts } from './stop-impacts.ts';
import { TokenInvariants } from './token-invariants.ts';

/** All invariants on committed records. */
export function recordOracles(parts: {
  readonly now: () => number;
  readonly leaderOf: (epoch: number) => number | null;
  readonly ledSinceMs: (epoch: number) => number;
  readonly isInTransaction: (controller: number) => boolean;
  readonly evidence: CrashEvidence;
  readonly sessionMs: number;
  readonly maxStalenessMs: number;
  readonly clusterId: string;
  readonly heals: boolean;
}): readonly RecordOracle<unknown>[] {
  const contents = new PartitionContents(parts);
  const brokers = new BrokerContents(parts.now);
  return [
    new PartitionEpochs(),
    new LeaderEpochs(),
    contents,
    new BrokerEpochs(),
    new BootstrapOnce(),
    new ProducerIdBlocks(),
    new Reassignments(contents),
    new Elections(),
    new EligibleReplicas(),
    new Placement(),
    new Demotions(),
    new LostDirectories(),
    new ReplicaDirectories(),
    new Departures(),
    new SoundConfigs(),
    new BrokerLifecycleOrder(parts),
    new FirstHeartbeats(parts),
    new CorrectResults(contents),
    new AccurateDescriptions({ contents, brokers, maxStalenessMs: parts.maxStalenessMs }),
    new ElectionResults({ contents, brokers, maxStalenessMs: parts.maxStalenessMs }),
    new ForeignBrokers(parts),
    new LocalReads(),
    new Security(parts),
    new Settled(parts),
    new FeatureLevels(parts),
    new TokenInvariants(),
    new SafeMoves(),
    new NoThrottleLeft(),
    new StopImpacts(parts),
  ];
}
