/** Formats one record of the log for the console's table: a one-line summary, and its fields without secrets. */

import { counted } from '../../base/text/sentences.ts';
import type { Uuid } from '../../base/uuid.ts';
import { type MetadataRecord, NO_LEADER } from '../../metadata/records.ts';
import type { AnyControlRecord } from '../../schema/bytes/control-records.ts';
import { fieldsText, plain, recordData } from '../../schema/bytes/record-text.ts';

export type AnyRecord = MetadataRecord | AnyControlRecord;

/** The name of a topic; null: it was deleted, and its name is forgotten. */
export type NameOf = (topicId: Uuid) => string | null;

const MAX_ITEMS = 50;
const MAX_VALUE_LENGTH = 80;
const MAX_SUMMARY_LENGTH = 240;

/** Whether any field contains `text`, which is in lower case. A number must match as a whole. */
export function holdsText(value: unknown, text: string): boolean {
  if (typeof value === 'string') return value.toLowerCase().includes(text);
  if (typeof value === 'number') return String(value) === text;
  if (ArrayBuffer.isView(value)) return /^-?\d+$/.test(text) && (value as Int32Array).includes(Number(text));
  if (typeof value !== 'object' || value === null) return false;
  return Object.values(value).some((inner) => holdsText(inner, text));
}

/** The topics of a record, by name if that is known. */
export function topicsOf(record: AnyRecord, nameOf: NameOf): readonly string[] {
  const ids = 'topicIds' in record ? record.topicIds : 'topicId' in record ? [record.topicId] : [];
  return ids.map((id) => nameOf(id) ?? `topic ${id}`);
}

export function recordFields(record: AnyRecord, nameOf: NameOf): Record<string, unknown> {
  const topics = record.kind === 'Topic' ? [] : topicsOf(record, nameOf);
  const named = topics.length === 0 ? {} : topics.length === 1 ? { topic: topics[0] } : { topics };
  return plain({ ...named, ...recordData(record).data }, MAX_ITEMS) as Record<string, unknown>;
}

export function summaryOf(record: AnyRecord, nameOf: NameOf): string {
  const text = sentenceOf(record, nameOf).replace(/\s+/g, ' ');
  return text.length <= MAX_SUMMARY_LENGTH ? text : `${text.slice(0, MAX_SUMMARY_LENGTH)}…`;
}

function sentenceOf(record: AnyRecord, nameOf: NameOf): string {
  const [topic = ''] = topicsOf(record, nameOf);
  switch (record.kind) {
    case 'Topic':
      return record.name;
    case 'RemoveTopic':
      return topic;
    case 'Partition':
      return `${topic}-${record.partition}: ${leaderText(record.leader)}, replicas ${record.replicas.join(', ')}`;
    case 'Partitions': {
      const { count, firstPartition: first, replicationFactor } = record;
      const which = count === 1 ? `partition ${first}` : `partitions ${first} to ${first + count - 1}`;
      return `${topic}: ${which}, replication factor ${replicationFactor}`;
    }
    case 'PartitionChange': {
      const { partition, leader, isr, replicas } = record;
      const changes = [
        ...(leader === null ? [] : [leaderText(leader)]),
        ...(isr === null ? [] : [`ISR ${isr.join(', ') || 'empty'}`]),
        ...(replicas === null ? [] : [`replicas ${replicas.join(', ')}`]),
      ];
      return `${topic}-${partition}: ${changes.join('; ') || 'other changes'}`;
    }
    case 'PartitionChanges': {
      const { partitions, topicIds } = record;
      const others = topicIds.length === 1 ? '' : ` and ${counted(topicIds.length - 1, 'other topic')}`;
      return `${topic}${others}: ${counted(partitions.length, 'partition')} changed`;
    }
    case 'Config': {
      const { resourceType, resourceName, name, value } = record;
      const whose = `${resourceType.toLowerCase()} ${resourceName === '' ? '(default)' : resourceName}`;
      return `${whose}: ${value === null ? `${name} back to its default` : `${name}=${value}`}`;
    }
    case 'RegisterBroker': {
      const { brokerId, brokerEpoch, listeners, fenced } = record;
      const where = listeners.map(({ name, host, port }) => `${name}://${host}:${port}`).join(', ');
      return `broker ${brokerId} at ${where}, epoch ${brokerEpoch}${fenced ? ', fenced' : ''}`;
    }
    case 'BrokerRegistrationChange': {
      const { brokerId, fenced, inControlledShutdown, logDirs, cordonedLogDirs } = record;
      const changes = [
        ...(fenced === null ? [] : [fenced ? 'fenced' : 'unfenced']),
        ...(inControlledShutdown === null ? [] : ['shuts down']),
        ...(logDirs === null ? [] : [`directories ${logDirs.join(', ') || 'none'}`]),
        ...(cordonedLogDirs === null ? [] : [`cordoned directories ${cordonedLogDirs.join(', ') || 'none'}`]),
      ];
      return `broker ${brokerId}: ${changes.join('; ')}`;
    }
    case 'UnregisterBroker':
      return `broker ${record.brokerId}`;
    case 'FeatureLevel':
      return `${record.name} ${record.level}`;
    case 'LeaderChange':
      return `controller ${record.leaderId}, elected by ${record.grantingVoters.map(({ id }) => id).join(', ')}`;
    case 'Voters':
      return `controllers ${record.voters.map(({ id }) => id).join(', ')} vote`;
    default:
      return fieldsText(recordData(record).data, MAX_VALUE_LENGTH);
  }
}

function leaderText(leader: number): string {
  return leader === NO_LEADER ? 'no leader' : `leader ${leader}`;
}
