/** The files of a node move from Kafka's controller to a stand-in, and then back or on to Quorate's controller. */
import { describe, expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { exists, makeFolder, writeFile } from '../../../src/directories/file-tree.ts';
import { replaceFileOps } from '../../../src/engine/storage/atomic-file.ts';
import { hasQuorateController, settleConversion } from '../../../src/migration/adoption/adopt-node.ts';
import { guardState } from '../../../src/migration/adoption/kafka-guard.ts';
import { brokerCopyOf } from '../../../src/migration/adoption/node-layout.ts';
import {
  handBackStandIn,
  isStandIn,
  keptKafkaDisk,
  makeStandIn,
} from '../../../src/migration/adoption/stand-in-files.ts';
import { readKafkaMetadata } from '../../../src/migration/kafka-files/kafka-metadata.ts';
import { topic } from '../kafka-files/kafka-files.ts';
import { segmentBytes } from '../kafka-files/kafka-log-files.ts';
import {
  adopt,
  handBack,
  interrupt,
  type Node,
  onKafka,
  onQuorate,
  textOf,
  topicsOf,
  whatStarts,
} from './memory-node.ts';

const COPY = ['first.log', 'second.log'];

function standIn(node: Node): Node {
  makeStandIn(node, () => {});
  return node;
}

function back(node: Node): Node {
  handBackStandIn(node);
  return node;
}

/** A stand-in that has fetched the topic s, and whose broker has a copy of the metadata. */
function afterFetching(node: Node): Node {
  const disk = keptKafkaDisk(standIn(node));
  const { offset, epoch } = readKafkaMetadata(disk).end;
  const segment = `__cluster_metadata-0/${String(offset).padStart(20, '0')}.log`;
  disk.runSync(replaceFileOps(segment, segmentBytes([{ epoch: epoch + 5000, record: topic('s') }], offset)));
  if (node.home === node.dir) return node;
  makeFolder(node.files, brokerCopyOf(node));
  for (const name of COPY) writeFile(node.files, `${brokerCopyOf(node)}/${name}`, 'records');
  return node;
}

/** The programs that can start, with their topics. There is never more than one. */
function programs(node: Node): Record<string, string> {
  const asStandIn = isStandIn(node) ? topicsOf(readKafkaMetadata(keptKafkaDisk(node)).state) : null;
  const found = Object.entries({ ...whatStarts(node), standIn: asStandIn }).filter(([, topics]) => topics !== null);
  expect(found.length).toBeLessThanOrEqual(1);
  if (asStandIn !== null) expect([[], COPY]).toContainEqual(node.files.list(brokerCopyOf(node)));
  return Object.fromEntries(found) as Record<string, string>;
}

const ENDS = [
  [standIn, 'standIn'],
  [back, 'kafka'],
  [adopt, 'quorate'],
] as const;

describe.each([
  ['a node with a broker', () => onKafka(), 'ab'],
  ['a controller without a broker', () => onKafka('/home'), 'ab'],
] as const)('%s', (_kind, create, before) => {
  test.each([
    ['becomes a stand-in', create, standIn, before],
    ['is handed back', () => afterFetching(create()), back, `${before}s`],
    ['takes over', () => afterFetching(create()), adopt, `${before}s`],
  ] as const)(
    'can go on in any direction if it is killed or loses power while it %s',
    (_name, prepare, command, topics) => {
      let steps = 0;
      for (let isInterrupted = true; isInterrupted; steps++) {
        for (const [next, program] of ENDS) {
          for (const powerLoss of ['none', 'at once', 'in the second run']) {
            const [node, random] = [prepare(), new SeededRandom(steps)];
            // Once the conversion is complete, the node is never a stand-in again.
            const goOn = (): Node => (hasQuorateController(node) ? adopt(node) : next(node));
            isInterrupted = interrupt(node, command, steps);
            if (powerLoss === 'in the second run') interrupt(node, goOn, random.nextInt(40));
            if (powerLoss !== 'none') node.files.losePower(random);
            for (const found of Object.values(programs(node))) expect(found).toBe(topics);
            const end = hasQuorateController(node) ? 'quorate' : program;
            goOn().files.losePower(random);
            expect(programs(node), `step ${steps}, ${program}, power loss: ${powerLoss}`).toEqual({ [end]: topics });
            expect(exists(node.files, `${node.dir}/incomplete`)).toBe(false);
            if (end === 'kafka')
              expect(textOf(node, '/home/meta.properties')).toBe(textOf(create(), '/home/meta.properties'));
          }
        }
      }
      expect(steps).toBeGreaterThan(15);
    },
    60_000,
  );
});

test('stays a stand-in until the last step of the conversion', () => {
  for (let steps = 0, isInterrupted = true; isInterrupted; steps++) {
    const node = afterFetching(onKafka());
    isInterrupted = interrupt(node, adopt, steps);
    expect(Object.keys(programs(node)), `step ${steps}`).toHaveLength(1);
  }
});

test('never becomes a stand-in again once its controller has started, even after a power loss', () => {
  for (let steps = 0, isInterrupted = true; isInterrupted; steps++) {
    for (const seed of [1, 2, 3, 4]) {
      const node = afterFetching(onKafka('/home'));
      isInterrupted = interrupt(node, adopt, steps);
      if (isStandIn(node)) continue;
      settleConversion(node);
      node.files.losePower(new SeededRandom(seed));
      expect(programs(node), `step ${steps}`).toEqual({ quorate: 'abs' });
    }
  }
});

test('adopts a node again that was adopted and handed back', () => {
  const node = afterFetching(handBack(onQuorate()));
  expect(programs(node)).toEqual({ standIn: 'abcs' });
  expect(programs(back(node))).toEqual({ kafka: 'abcs' });
  expect(programs(adopt(standIn(node)))).toEqual({ quorate: 'abcs' });
  expect(guardState(node)).toBe('adopted');
});

test("leaves nothing of Quorate's former files behind if their return is interrupted", () => {
  for (let steps = 0, isInterrupted = true; isInterrupted; steps++) {
    const node = standIn(handBack(onQuorate()));
    writeFile(node.files, `${node.dir}/quorate/election-history`, 'elections');
    isInterrupted = interrupt(node, adopt, steps);
    if (isStandIn(node)) expect(standIn(node).files.list(node.dir), `step ${steps}`).toEqual(['kafka', 'quorate']);
  }
});

test("does not move Kafka's log if Kafka has started meanwhile", () => {
  const node = onKafka();
  const checkStopped = (): void => {
    throw new Error('Kafka runs');
  };
  expect(() => makeStandIn(node, checkStopped)).toThrow('Kafka runs');
  expect([programs(node), node.files.isDirectory('/home/__cluster_metadata-0')]).toEqual([{}, true]);
  expect(programs(back(node))).toEqual({ kafka: 'ab' });
});
