/** A node with its files in memory, and the steps of a migration between Kafka's controller and Quorate's. */
import { expect } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { exists, makeFolder, writeFile } from '../../../src/directories/file-tree.ts';
import { writeBaseSnapshot } from '../../../src/engine/storage/base-snapshot.ts';
import { formatQuorumState, INITIAL_QUORUM_STATE } from '../../../src/engine/storage/quorum-state-file.ts';
import { replayDirectory } from '../../../src/engine/storage/replayed-directory.ts';
import { subDisk } from '../../../src/engine/storage/sub-disk.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { adoptNode, kafkaMetadataIn } from '../../../src/migration/adoption/adopt-node.ts';
import { handBackNode } from '../../../src/migration/adoption/hand-back-node.ts';
import { guardState } from '../../../src/migration/adoption/kafka-guard.ts';
import type { NodeLayout } from '../../../src/migration/adoption/node-layout.ts';
import { readKafkaMetadata } from '../../../src/migration/kafka-files/kafka-metadata.ts';
import { topic } from '../kafka-files/kafka-files.ts';
import { adoptedNode, type Entry, LEVEL, stateOf, writeKafkaFiles } from '../kafka-files/kafka-log-files.ts';
import { Interrupted, MemoryFiles } from './memory-files.ts';

export type Node = NodeLayout & { readonly files: MemoryFiles };

export const LOG: readonly Entry[] = [LEVEL, topic('a'), topic('b')].map((record) => ({ epoch: 4, record }));
export const KAFKA_LOG: string = '/home/__cluster_metadata-0';
export const CHECKPOINT = '/home/bootstrap.checkpoint';
export const ORIGINAL = 'what kafka-storage wrote';

export function onKafka(dir = '/home/__cluster_metadata-1'): Node {
  const files = new MemoryFiles();
  makeFolder(files, '/home');
  writeKafkaFiles(subDisk(files, '/home'), 1, LOG, 2);
  writeFile(files, CHECKPOINT, ORIGINAL);
  return { files, home: '/home', dir };
}

export function adopt(node: Node): Node {
  adoptNode(node, { node: adoptedNode(1), random: new SeededRandom(1), wallMs: 1, checkStopped: () => {} });
  return node;
}

export function handBack(node: Node): Node {
  handBackNode(node, { ...adoptedNode(1), hasVoters: false });
  return node;
}

export function enterEpoch({ files, dir }: Node, leaderEpoch: number): void {
  const quorumState = formatQuorumState({ ...INITIAL_QUORUM_STATE, leaderEpoch: epoch(leaderEpoch) });
  writeFile(files, `${dir}/__cluster_metadata-0/quorum-state`, quorumState);
}

/** A node that has fetched a snapshot with the topic c from a leader of Quorate. */
export function onQuorate(dir?: string): Node {
  const node = adopt(onKafka(dir));
  const disk = subDisk(node.files, node.dir);
  const { voters } = replayDirectory(disk);
  const state = stateOf([...LOG, { epoch: 4, record: topic('c') }]);
  node.files.removeAll(`${node.dir}/__cluster_metadata-0`);
  makeFolder(node.files, `${node.dir}/__cluster_metadata-0`);
  const id = { offset: offset(2 ** 20 + 9), epoch: epoch(2005) };
  writeBaseSnapshot(disk, { id, voters, state, lastContainedLogTimestampMs: 1, tail: [] });
  enterEpoch(node, 2005);
  return node;
}

export const textOf = ({ files }: Node, path: string): string =>
  new TextDecoder().decode(files.readSync(path, 0, 1000));
export const topicsOf = (state: MetadataState): string =>
  [...state.topics.all()]
    .map(({ name }) => name)
    .sort()
    .join('');

/** The topics that each program would start with; null: it cannot start. */
export function whatStarts(node: Node): { readonly kafka: string | null; readonly quorate: string | null } {
  const { files, home, dir } = node;
  // Without this file, a service script would format the directory, and replace the guard.
  expect(exists(files, '/home/meta.properties')).toBe(true);
  const canKafkaStart = textOf(node, CHECKPOINT) === ORIGINAL;
  const hasFiles = ['meta.properties', 'bootstrap.checkpoint'].every((name) => exists(files, `${dir}/${name}`));
  const canQuorateStart = hasFiles && (home !== dir || (!canKafkaStart && guardState(node) === null));
  const wouldFormat = !hasFiles && [null, 'adopted'].includes(guardState(node)) && kafkaMetadataIn(node) === null;
  expect([canKafkaStart && canQuorateStart, wouldFormat]).toEqual([false, false]);
  return {
    kafka: canKafkaStart ? topicsOf(readKafkaMetadata(subDisk(files, home)).state) : null,
    quorate: canQuorateStart ? topicsOf(replayDirectory(subDisk(files, dir)).state) : null,
  };
}

/** Returns false if the command has finished within the steps. */
export function interrupt(node: Node, command: (node: Node) => unknown, steps: number): boolean {
  node.files.stepsLeft = steps;
  try {
    command(node);
    return false;
  } catch (thrown) {
    if (!(thrown instanceof Interrupted)) throw thrown;
    return true;
  } finally {
    node.files.stepsLeft = Number.POSITIVE_INFINITY;
  }
}
