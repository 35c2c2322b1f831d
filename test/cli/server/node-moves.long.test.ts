/** The files of a node move from Kafka's controller to Quorate's and back. */
import { describe, expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { readKafkaMetadata } from '../../../src/cli/migration/kafka-metadata.ts';
import { firstUsers } from '../../../src/cli/security/first-users.ts';
import { adoptNode, hasQuorateController, kafkaMetadataIn } from '../../../src/cli/server/adopt-node.ts';
import { exists, makeFolder, move, remove, writeFile } from '../../../src/cli/server/file-tree.ts';
import { handBackNode } from '../../../src/cli/server/hand-back-node.ts';
import { guardState, prepareGuardedBroker } from '../../../src/cli/server/kafka-guard.ts';
import type { NodeLayout } from '../../../src/cli/server/node-layout.ts';
import type { KafkaBroker } from '../../../src/config/kafka/kafka-broker.ts';
import { writeBaseSnapshot } from '../../../src/engine/storage/base-snapshot.ts';
import { readFormatted } from '../../../src/engine/storage/format.ts';
import { formatQuorumState, INITIAL_QUORUM_STATE } from '../../../src/engine/storage/quorum-state-file.ts';
import { replayDirectory } from '../../../src/engine/storage/replayed-directory.ts';
import { subDisk } from '../../../src/engine/storage/sub-disk.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { topic } from '../migration/kafka-files.ts';
import {
  adoptedNode,
  type Entry,
  LEVEL,
  segmentBytes,
  stateOf,
  writeKafkaFiles,
} from '../migration/kafka-log-files.ts';
import { Interrupted, MemoryFiles } from './memory-files.ts';

type Node = NodeLayout & { readonly files: MemoryFiles };

const LOG: readonly Entry[] = [LEVEL, topic('a'), topic('b')].map((record) => ({ epoch: 4, record }));
const KAFKA_LOG = '/home/__cluster_metadata-0';
const CHECKPOINT = '/home/bootstrap.checkpoint';
const ORIGINAL = 'what kafka-storage wrote';

function onKafka(dir = '/home/__cluster_metadata-1'): Node {
  const files = new MemoryFiles();
  makeFolder(files, '/home');
  writeKafkaFiles(subDisk(files, '/home'), 1, LOG, 2);
  writeFile(files, CHECKPOINT, ORIGINAL);
  return { files, home: '/home', dir };
}

function adopt(node: Node): Node {
  adoptNode(node, { node: adoptedNode(1), random: new SeededRandom(1), wallMs: 1, checkStopped: () => {} });
  return node;
}

function handBack(node: Node): Node {
  handBackNode(node, { ...adoptedNode(1), hasVoters: false });
  return node;
}

function enterEpoch({ files, dir }: Node, leaderEpoch: number): void {
  const quorumState = formatQuorumState({ ...INITIAL_QUORUM_STATE, leaderEpoch: epoch(leaderEpoch) });
  writeFile(files, `${dir}/__cluster_metadata-0/quorum-state`, quorumState);
}

/** A node that has fetched a snapshot with the topic c from a leader of Quorate. */
function onQuorate(): Node {
  const node = adopt(onKafka());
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

const textOf = ({ files }: Node, path: string): string => new TextDecoder().decode(files.readSync(path, 0, 1000));
const topicsOf = (state: MetadataState): string =>
  [...state.topics.all()]
    .map(({ name }) => name)
    .sort()
    .join('');

/** The topics that each program would start with; null: it cannot start. */
function whatStarts(node: Node): { readonly kafka: string | null; readonly quorate: string | null } {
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
function interrupt(node: Node, command: (node: Node) => unknown, steps: number): boolean {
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

describe('a move that is killed or loses power at any step', () => {
  test.each([
    ['adopts a node with a broker', () => onKafka(), adopt, 'ab'],
    ['adopts a controller without a broker', () => onKafka('/home'), adopt, 'ab'],
    ['adopts a node that Kafka has not used since a hand-back', () => handBack(onQuorate()), adopt, 'abc'],
    ['hands back a node that has run on Quorate', onQuorate, handBack, 'abc'],
    ['hands back a node that has not run on Quorate', () => adopt(onKafka()), handBack, 'ab'],
  ] as const)(
    '%s when it is run again',
    (_name, prepare, command, topics) => {
      const finished = command === adopt ? { kafka: null, quorate: topics } : { kafka: topics, quorate: null };
      let steps = 0;
      for (let isInterrupted = true; isInterrupted; steps++) {
        for (const powerLoss of ['none', 'at once', 'in the second run']) {
          const [node, random] = [prepare(), new SeededRandom(steps)];
          isInterrupted = interrupt(node, command, steps);
          if (powerLoss === 'in the second run') interrupt(node, command, random.nextInt(30));
          if (powerLoss !== 'none') node.files.losePower(random);
          for (const found of Object.values(whatStarts(node))) expect([null, topics]).toContain(found);
          command(node).files.losePower(random);
          expect(whatStarts(node), `step ${steps}, power loss: ${powerLoss}`).toEqual(finished);
        }
      }
      expect(steps).toBeGreaterThan(30);
    },
    120_000,
  );
});

test('keeps the users of a controller that Kafka has only formatted, wherever the adoption is interrupted', async () => {
  const records = [LEVEL, ...(await firstUsers(['SCRAM-SHA-256=[name=alice,password=a]']))];
  for (let steps = 0, isInterrupted = true; isInterrupted; steps++) {
    const node = onKafka('/home');
    remove(node.files, KAFKA_LOG);
    writeFile(node.files, CHECKPOINT, segmentBytes(records.map((record) => ({ epoch: 0, record }))));
    isInterrupted = interrupt(node, adopt, steps);
    node.files.losePower(new SeededRandom(steps));
    expect(hasQuorateController(node) || kafkaMetadataIn(node) !== null, `step ${steps}`).toBe(true);
    expect(readFormatted(subDisk(adopt(node).files, '/home')).bootstrapRecords).toEqual(records);
  }
});

test('adopts and hands back a node whose meta.properties has version 0', () => {
  const node = onKafka();
  const text = textOf(node, '/home/meta.properties').replace('version=1', 'version=0').replace('node.id', 'broker.id');
  writeFile(node.files, '/home/meta.properties', text);
  expect(whatStarts(adopt(node)).quorate).toBe('ab');
  expect(whatStarts(handBack(node)).kafka).toBe('ab');
});

test("restores Kafka's original log on a node that has no record from Quorate", () => {
  const node = handBack(adopt(onKafka()));
  expect(readKafkaMetadata(subDisk(node.files, '/home')).end).toEqual({ offset: 3, epoch: 4 });
  expect(textOf(node, `${KAFKA_LOG}/quorum-state`)).toBe('{"leaderEpoch":4}');
});

test("raises the epoch of Kafka's own log if the node has taken part in an election of Quorate", () => {
  const node = adopt(onKafka());
  enterEpoch(node, 2005);
  expect(textOf(handBack(node), `${KAFKA_LOG}/quorum-state`)).toContain('"leaderEpoch":3005');
});

test("restores Quorate's original log on a node that has no record from Kafka", () => {
  const node = adopt(handBack(onQuorate()));
  expect(replayDirectory(subDisk(node.files, node.dir)).end).toEqual({ offset: 2 ** 20 + 9, epoch: 2005 });
});

test('names its own voter by the id of the metadata directory, and guesses no other', () => {
  const { files } = handBack(onQuorate());
  const ids = readKafkaMetadata(subDisk(files, '/home')).voters?.map(({ directoryId }) => directoryId);
  expect(ids).toEqual(['zF_8HUlJSUKpO2C1fWeO1g', 'AAAAAAAAAAAAAAAAAAAAAA', 'AAAAAAAAAAAAAAAAAAAAAA']);
});

test("guards a node that an earlier release adopted, and keeps its broker's copy of the metadata", () => {
  const node = onQuorate();
  const { files } = node;
  move(files, `${CHECKPOINT}.kafka`, CHECKPOINT);
  remove(files, KAFKA_LOG);
  writeKafkaFiles(subDisk(files, '/home'), 1, LOG);
  const broker = { properties: new Uint8Array() } as KafkaBroker;
  const { properties } = prepareGuardedBroker(
    node,
    broker,
    { clusterId: 'the-cluster', nodeId: 1 },
    new SeededRandom(1),
  );
  expect(new TextDecoder().decode(properties)).toBe('metadata.log.dir=/home/__cluster_metadata-3\n');
  expect([whatStarts(node), exists(files, KAFKA_LOG)]).toEqual([{ kafka: null, quorate: 'abc' }, false]);
  expect(topicsOf(readKafkaMetadata(subDisk(files, '/home')).state)).toBe('ab');
});
