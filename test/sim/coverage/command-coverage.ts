/** How often controllers must receive each command in runs of many seeds. */
import type { Command } from '../../../src/schema/commands/commands.ts';
import type { CoverageMinimum } from './minimums.ts';

/** For 10,000 lite seeds. Missing commands are not sent by any workload yet. */
const MINIMUMS: Partial<Readonly<Record<Command['kind'], number>>> = {
  AllocateProducerIds: 1_000,
  AlterClientQuotas: 1_000,
  AlterConfigs: 500,
  AlterPartition: 10_000,
  AlterPartitionReassignments: 1_000,
  AlterUserScramCredentials: 1_000,
  AssignReplicasToDirs: 50,
  BrokerHeartbeat: 100_000,
  CheckHealth: 200,
  CreateAcls: 1_000,
  CreateDelegationToken: 1_000,
  CreatePartitions: 1_000,
  CreateTopics: 10_000,
  DeleteAcls: 1_000,
  DeleteTopics: 1_000,
  DescribeAcls: 200,
  DescribeBrokers: 1_000,
  DescribeClientQuotas: 200,
  DescribeConfigs: 200,
  DescribeDelegationToken: 200,
  DescribeFeatures: 200,
  DescribeTopics: 1_000,
  DescribeUserScramCredentials: 200,
  ElectLeaders: 1_000,
  ExpireDelegationToken: 200,
  Explain: 200,
  IncrementalAlterConfigs: 1_000,
  ListPartitionReassignments: 200,
  ListTopics: 1_000,
  RegisterBroker: 10_000,
  RenewDelegationToken: 1_000,
  UnregisterBroker: 800,
  UpdateFeatures: 1_000,
};

export const COMMAND_COVERAGE: readonly CoverageMinimum[] = Object.entries(MINIMUMS).map(([kind, min]) => ({
  name: `command.${kind}`,
  min,
}));
