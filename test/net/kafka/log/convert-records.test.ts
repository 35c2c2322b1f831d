/** Records that Kafka's own classes wrote, read as records of this log. */
import { expect, test } from 'vitest';
import { metadataRecordOf } from '../../../../src/net/kafka/log/convert-records.ts';
import { WireReader } from '../../../../src/net/kafka/wire/reader.ts';
import { type KafkaRecord, readRecord } from '../../../../src/net/kafka/wire/records.ts';
import { VECTORS } from '../../../kafka/vectors/read-vectors.ts';

type Fields = Readonly<Record<string, unknown>>;

/**
 * The fields that have other names or types in Kafka's records, and what takes the place of the recorded random
 * numbers.
 */
const DIFFERENT: readonly (readonly [kind: string, known: Fields, read: (theirs: Fields) => Fields])[] = [
  [
    'RegisterBroker',
    {
      endPoints: [{ name: 'a', host: 'b', port: 1, securityProtocol: 3 }],
      features: [{ name: 'f', minSupportedVersion: 1, maxSupportedVersion: 2 }],
    },
    () => ({
      listeners: [{ name: 'a', host: 'b', port: 1, securityProtocol: 'SASL_SSL' }],
      features: [{ name: 'f', minVersion: 1, maxVersion: 2 }],
    }),
  ],
  [
    'BrokerRegistrationChange',
    { fenced: -1, inControlledShutdown: 1, logDirs: [] },
    () => ({ fenced: false, inControlledShutdown: true, logDirs: null }),
  ],
  [
    'Partition',
    { leaderRecoveryState: 1 },
    ({ partitionId, eligibleLeaderReplicas }) => {
      return { partition: partitionId, leaderRecoveryState: 'RECOVERING', elr: eligibleLeaderReplicas };
    },
  ],
  [
    'PartitionChange',
    { leaderRecoveryState: 0, leader: -2 },
    ({ partitionId, eligibleLeaderReplicas }) => {
      return { partition: partitionId, leader: null, leaderRecoveryState: 'RECOVERED', elr: eligibleLeaderReplicas };
    },
  ],
  ['Config', { resourceType: 4 }, () => ({ resourceType: 'BROKER' })],
  ['FeatureLevel', {}, ({ featureLevel }) => ({ level: featureLevel })],
  [
    'AccessControlEntry',
    { resourceType: 2, patternType: 3, operation: 8, permissionType: 3 },
    () => ({ resourceType: 'TOPIC', patternType: 'LITERAL', operation: 'DESCRIBE', permissionType: 'ALLOW' }),
  ],
  [
    'ClientQuota',
    { entity: [{ entityType: 'user', entityName: null }], remove: true },
    () => ({ entity: [{ type: 'user', name: null }], value: null }),
  ],
  ['UserScramCredential', { mechanism: 2 }, () => ({ mechanism: 'SCRAM-SHA-512' })],
  ['RemoveUserScramCredential', { mechanism: 1 }, () => ({ mechanism: 'SCRAM-SHA-256' })],
  [
    'DelegationToken',
    {},
    ({ issueTimestamp, expirationTimestamp, maxTimestamp }) => {
      return { issueTimestampMs: issueTimestamp, expiryTimestampMs: expirationTimestamp, maxTimestampMs: maxTimestamp };
    },
  ],
];

test.each(DIFFERENT)("converts every field of Kafka's %s record", (kind, known, read) => {
  const vector = VECTORS.findLast(({ name, isFilled }) => name === `${kind}Record` && isFilled);
  const record = readRecord(new WireReader(vector?.bytes ?? new Uint8Array()));
  const theirs: Fields = { ...record.fields, ...known };
  const own = metadataRecordOf({ ...record, fields: theirs } as KafkaRecord);
  const same = Object.entries(theirs).filter(([name]) => name in own);
  expect(own).toMatchObject({ ...Object.fromEntries(same), kind, ...read(theirs) });
});
