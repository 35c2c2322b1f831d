/** The files of a running node move from Quorate's controller to a stand-in. */
import { expect, test, vi } from 'vitest';
import { offset } from '../../../src/base/ids.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { makeFolder, writeFile } from '../../../src/directories/file-tree.ts';
import { segmentPath } from '../../../src/engine/storage/layout.ts';
import { replayDirectory } from '../../../src/engine/storage/replayed-directory.ts';
import { subDisk } from '../../../src/engine/storage/sub-disk.ts';
import { becomeStandIn } from '../../../src/migration/adoption/hand-back-node.ts';
import { guardState, refuseInterruptedStep } from '../../../src/migration/adoption/kafka-guard.ts';
import {
  handBackStandIn,
  isStandIn,
  keptKafkaDisk,
  makeStandIn,
  rollingHandBackEpoch,
} from '../../../src/migration/adoption/stand-in-files.ts';
import { hasBrokerForgottenLeader, standInProgress } from '../../../src/migration/hand-back/waiting-stand-in.ts';
import { readKafkaLog } from '../../../src/migration/kafka-files/kafka-metadata.ts';
import { idForBroker } from '../../../src/net/kafka/log/control-records.ts';
import {
  adopt,
  handBack,
  interrupt,
  type Node,
  onQuorate,
  textOf,
  topicsOf,
  whatStarts,
} from '../adoption/memory-node.ts';
import { adoptedNode, segmentBytes } from '../kafka-files/kafka-log-files.ts';

const BROKER_LOG = '/home/__cluster_metadata-3/__cluster_metadata-0';
const END = { offset: 2 ** 20 + 9, epoch: 2005 };
const FIRST_KAFKA_EPOCH = 3005;

function setBrokerEpoch({ files }: Node, leaderEpoch: number): void {
  const fields = { leaderId: -1, leaderEpoch, votedId: -1, data_version: 0 };
  writeFile(files, `${BROKER_LOG}/quorum-state`, JSON.stringify(fields));
}

function withBroker(): Node {
  const node = onQuorate();
  makeFolder(node.files, '/home/__cluster_metadata-3');
  makeFolder(node.files, BROKER_LOG);
  setBrokerEpoch(node, END.epoch);
  return node;
}

function turn(node: Node): Node {
  becomeStandIn(node, { ...adoptedNode(1), hasVoters: false });
  return node;
}

test("is finished after a kill or a power loss at any step, and leaves the broker's files alone", () => {
  let steps = 0;
  for (let isInterrupted = true; isInterrupted; steps++) {
    const [node, random] = [withBroker(), new SeededRandom(steps)];
    isInterrupted = interrupt(node, turn, steps);
    if (steps % 2 === 0) interrupt(node, turn, random.nextInt(30));
    node.files.losePower(random);
    expect(whatStarts(node).kafka).toBeNull();
    if (guardState(node) === 'handingBackToStandIn')
      expect(() => refuseInterruptedStep(node, 'f')).toThrow('start `quorate server`');
    turn(node).files.losePower(random);
    makeStandIn(node, () => {});
    const { state, end } = readKafkaLog(keptKafkaDisk(node));
    expect([isStandIn(node), topicsOf(state), end], `step ${steps}`).toEqual([true, 'abc', END]);
    expect(rollingHandBackEpoch(node)).toBe(FIRST_KAFKA_EPOCH);
    expect(textOf(node, `${BROKER_LOG}/quorum-state`)).toContain('"leaderEpoch":2005');
  }
  expect(steps).toBeGreaterThan(30);
}, 60_000);

test('gives Kafka the log, and waits for no Kafka in a later migration', () => {
  const node = turn(withBroker());
  handBackStandIn(node);
  expect(whatStarts(node)).toEqual({ kafka: 'abc', quorate: null });
  makeStandIn(node, () => {});
  expect(rollingHandBackEpoch(node)).toBeNull();
});

test("takes over with Quorate's own log if Kafka has not come, and can become a stand-in again", () => {
  const node = adopt(turn(withBroker()));
  expect(replayDirectory(subDisk(node.files, node.dir)).end).toEqual(END);
  expect(readKafkaLog(keptKafkaDisk(turn(node))).end).toEqual(END);
  expect(rollingHandBackEpoch(node)).toBeGreaterThan(FIRST_KAFKA_EPOCH);
});

test("says that the broker has forgotten its leader only when it has stored Kafka's epoch", () => {
  const node = turn(withBroker());
  expect(hasBrokerForgottenLeader(node, FIRST_KAFKA_EPOCH)).toBe(false);
  setBrokerEpoch(node, FIRST_KAFKA_EPOCH);
  expect(hasBrokerForgottenLeader(node, FIRST_KAFKA_EPOCH)).toBe(true);
});

test('waits for a broker whose quorum state is damaged, but not for one that has none', () => {
  const node = withBroker();
  writeFile(node.files, `${BROKER_LOG}/quorum-state`, '{');
  expect(hasBrokerForgottenLeader(node, FIRST_KAFKA_EPOCH)).toBe(false);
  expect(hasBrokerForgottenLeader(onQuorate(), FIRST_KAFKA_EPOCH)).toBe(true);
});

function standInOn(node: Node, awaitedEpoch: number | null) {
  const follower = { awaitKafka: vi.fn(), status: () => ({ end: END }) };
  const prepare = standInProgress({ identity: { clusterId: 'c' }, awaitedEpoch, follower } as never, node);
  return { follower, ask: (dryRun: boolean, clusterId = 'c') => prepare({ clusterId, voterIds: [1, 2, 3], dryRun }) };
}

test('reports a stand-in as ready only when its broker has forgotten the leader', () => {
  const node = withBroker();
  const { ask } = standInOn(node, FIRST_KAFKA_EPOCH);
  setBrokerEpoch(node, FIRST_KAFKA_EPOCH - 1);
  expect(ask(false)).toEqual({ step: 'STAND_IN', endOffset: END.offset, endEpoch: END.epoch });
  setBrokerEpoch(node, FIRST_KAFKA_EPOCH + 1);
  expect(ask(false)).toMatchObject({ step: 'READY' });
});

test('renews the wait for Kafka with each request, but not for a dry run or another cluster', () => {
  const { ask, follower } = standInOn(withBroker(), FIRST_KAFKA_EPOCH);
  ask(true);
  expect(() => ask(false, 'other')).toThrow('it belongs to cluster c, and not to other');
  expect(follower.awaitKafka).not.toHaveBeenCalled();
  ask(false);
  expect(follower.awaitKafka).toHaveBeenCalledOnce();
});

test('refuses to prepare a hand-back at a stand-in that follows Kafka', () => {
  expect(() => standInOn(withBroker(), null).ask(true)).toThrow("it is a stand-in in Kafka's quorum");
});

test.each([
  ['Quorate', idForBroker(1, 1), true],
  ['Kafka', 1, false],
] as const)(
  'adopts a node whose Kafka has followed a leader of %s since its hand-back',
  (_program, ownId, isRestored) => {
    const node = handBack(onQuorate());
    const voters = [ownId, 2, 3].map((id) => ({ id, directoryId: null }));
    const record = { kind: 'LeaderChange', leaderId: 2, voters, grantingVoters: voters } as const;
    writeFile(
      node.files,
      `/home/${segmentPath(offset(END.offset))}`,
      segmentBytes([{ epoch: 6000, record }], END.offset),
    );
    // A converted copy of Quorate's own log would be newer than the log of its leader.
    const { end } = replayDirectory(subDisk(adopt(node).files, node.dir));
    expect(end.offset === END.offset).toBe(isRestored);
  },
);
