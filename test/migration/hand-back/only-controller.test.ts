/** The hand-back of a node without a broker, where Kafka's controller and Quorate's use the same directory. */
import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { remove } from '../../../src/directories/file-tree.ts';
import { replayDirectory } from '../../../src/engine/storage/replayed-directory.ts';
import { subDisk } from '../../../src/engine/storage/sub-disk.ts';
import { becomeStandIn } from '../../../src/migration/adoption/hand-back-node.ts';
import { makeStandIn } from '../../../src/migration/adoption/stand-in-files.ts';
import { adopt, handBack, interrupt, onKafka, onQuorate, textOf, whatStarts } from '../adoption/memory-node.ts';
import { adoptedNode } from '../kafka-files/kafka-log-files.ts';

test('is finished after a kill or a power loss at any step, and no program ever starts with old metadata', () => {
  const identity = textOf(onKafka('/home'), '/home/meta.properties');
  let steps = 0;
  for (let isInterrupted = true; isInterrupted; steps++) {
    const [node, random] = [onQuorate('/home'), new SeededRandom(steps)];
    isInterrupted = interrupt(node, handBack, steps);
    if (steps % 2 === 0) interrupt(node, handBack, random.nextInt(30));
    node.files.losePower(random);
    for (const topics of Object.values(whatStarts(node))) expect([null, 'abc'], `step ${steps}`).toContain(topics);
    handBack(node).files.losePower(random);
    expect(whatStarts(node), `step ${steps}`).toEqual({ kafka: 'abc', quorate: null });
    expect(textOf(node, '/home/meta.properties')).toBe(identity);
  }
  expect(steps).toBeGreaterThan(30);
});

test("takes over with Quorate's own log if Kafka has not come, and can be handed back again", () => {
  const node = onQuorate('/home');
  const { end, metaProperties } = replayDirectory(subDisk(node.files, node.dir));
  becomeStandIn(node, { ...adoptedNode(1), hasVoters: true });
  makeStandIn(node, () => {});
  expect(replayDirectory(subDisk(adopt(node).files, node.dir))).toMatchObject({ end, metaProperties });
  expect(whatStarts(handBack(node))).toEqual({ kafka: 'abc', quorate: null });
});

test("does not need the files that were kept from Kafka's controller", () => {
  const node = onQuorate('/home');
  remove(node.files, '/home/kafka');
  expect(whatStarts(handBack(node))).toEqual({ kafka: 'abc', quorate: null });
});

test('gives Kafka its own log if no leader of Quorate has written to the node', () => {
  expect(whatStarts(handBack(adopt(onKafka('/home'))))).toEqual({ kafka: 'ab', quorate: null });
});
