/** The calls of AdminClient, and the commands of `quorate`, that a mock responds to. */
import type { AdminClient } from '../../../src/index.ts';
import { KNOWN_TOPIC } from '../generate/values.ts';

/** A stream of the log goes on until its reader ends it. */
const STREAM_MS = 700;

async function follow(admin: AdminClient): Promise<unknown> {
  const records: unknown[] = [];
  for await (const record of admin.follow({ fromBeginning: true, signal: AbortSignal.timeout(STREAM_MS) }))
    records.push(record);
  return records;
}

export const CALLS = {
  listTopics: (admin) => admin.listTopics(),
  'listTopics, locally': (admin) => admin.listTopics({ consistency: 'local' }),
  describeTopics: (admin) => admin.describeTopics(),
  createTopic: (admin) => admin.createTopic({ name: KNOWN_TOPIC }),
  describeBrokers: (admin) => admin.describeBrokers(),
  describeQuorum: (admin) => admin.describeQuorum(),
  describeCluster: (admin) => admin.describeCluster(),
  describeFeatures: (admin) => admin.describeFeatures(),
  describeElectionHistory: (admin) => admin.describeElectionHistory(),
  describeAuditLog: (admin, address) => admin.describeAuditLog(address),
  describeNode: (admin, address) => admin.describeNode(address),
  transferLeadership: (admin) => admin.transferLeadership(),
  setPassword: (admin) => admin.setPassword('alice', 'a new password'),
  checkHealth: (admin) => admin.checkHealth(),
  snapshot: (admin) => admin.snapshot(),
  follow,
} satisfies Record<string, (admin: AdminClient, address: string) => Promise<unknown>>;
export type CallName = keyof typeof CALLS;

export const COMMANDS: readonly string[] = [
  'topics list',
  'topics describe',
  `topics create ${KNOWN_TOPIC}`,
  'brokers list',
  'brokers explain 1',
  'cluster health',
  'cluster health --json',
  'quorum describe',
  `configs describe --topic ${KNOWN_TOPIC}`,
  'acls list',
  'users list',
  'quotas describe',
  'tokens list',
  'features describe',
  'audit',
];
/** It speaks Kafka's protocol. */
export const KAFKA_COMMAND = 'shadow --check';
