/** The records that Kafka's active controller writes in the model. */
import type { Random } from '../../../../src/base/random.ts';
import { randomUuid } from '../../../../src/base/uuid.ts';
import type { SingleRecord } from '../../../../src/metadata/records.ts';
import { named } from '../../../controller/requests.ts';
import { partitionRecord, registerRecord } from '../../../fixtures/records.ts';
import { chance } from '../../world/random-streams.ts';
import type { Image } from './image.ts';
import type { Release } from './node.ts';

export const METADATA_VERSIONS: Readonly<Record<Release, number>> = { '3.9.2': 21, '4.4.0': 27 };
/** They hold the partitions, and send no heartbeats. */
const REPLICAS = [111, 112];
const DIRECTORIES = REPLICAS.map((id) => named(`directory of ${id}`));

const BEGIN: SingleRecord = { kind: 'BeginTransaction', name: null };
const END: SingleRecord = { kind: 'EndTransaction' };

/** The first batches of a leader that has applied all earlier epochs. */
export function activation(image: Image, release: Release): SingleRecord[][] {
  const batches: SingleRecord[][] = image.isInTransaction ? [[{ kind: 'AbortTransaction', reason: null }]] : [];
  if (!image.isEmpty) return batches;
  const level = METADATA_VERSIONS[release];
  const features = [
    { name: 'metadata.version', minVersion: 7, maxVersion: level },
    { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
  ];
  const brokers = REPLICAS.map((brokerId, at) =>
    registerRecord({ brokerId, features, fenced: false, logDirs: DIRECTORIES.slice(at, at + 1) }),
  );
  return [...batches, [BEGIN, { kind: 'FeatureLevel', name: 'metadata.version', level }, ...brokers, END]];
}

/** The batches that create a topic: one, or a transaction of several. */
export function topicCreation(name: string, release: Release, random: Random): SingleRecord[][] {
  const topicId = randomUuid(random);
  const topic: SingleRecord = { kind: 'Topic', name, topicId };
  const hasElr = release === '4.4.0';
  const [isr, elr] = [REPLICAS.slice(0, 1), hasElr && chance(random, 0.3) ? REPLICAS.slice(1) : []];
  const partition = partitionRecord({ topicId, replicas: REPLICAS, directories: DIRECTORIES, isr, elr });
  if (chance(random, 0.2)) return [[BEGIN, topic], [partition], [{ kind: 'NoOp' }, END]];
  if (hasElr && chance(random, 0.15)) return [[topic, partition, { kind: 'ClearElr', topicName: '' }]];
  return [[topic, partition]];
}
