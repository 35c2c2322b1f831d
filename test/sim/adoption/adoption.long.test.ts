/**
 * Kafka's controllers have different snapshots, uncommitted tails and a history of leaders. They are adopted by the
 * production code, and then run on simulated disks and network. No committed record may be lost.
 */
import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import { formatDirectory } from '../../../src/engine/storage/format.ts';
import { adoptionRequest } from '../../../src/migration/kafka-files/kafka-adoption.ts';
import {
  type KafkaMetadata,
  readKafkaMetadata,
  splitKafkaLog,
} from '../../../src/migration/kafka-files/kafka-metadata.ts';
import { MemoryDisk } from '../../engine/storage/memory-disk.ts';
import { topic } from '../../migration/kafka-files/kafka-files.ts';
import {
  adoptedNode,
  type Entry,
  kafkaVoter,
  LEVEL,
  writeKafkaFiles,
} from '../../migration/kafka-files/kafka-log-files.ts';
import { FormationWorld } from '../formation/formation-world.ts';
import { drawPlan } from '../formation/plan.ts';
import { SimDiskPort } from '../world/disk.ts';
import { SimProcess } from '../world/process.ts';

const IDS = [1, 2, 3];
const SEEDS = Array.from({ length: 40 }, (_, index) => index + 1);

interface History {
  readonly logs: ReadonlyMap<number, readonly Entry[]>;
  readonly committed: readonly Entry[];
}

/** Each leader commits its first record and some more with one follower, and may then go on alone. */
function drawHistory(random: SeededRandom): History {
  const logs = new Map<number, readonly Entry[]>(IDS.map((id) => [id, []]));
  const pick = (ids: readonly number[]): number => ids[random.nextInt(ids.length)] ?? 0;
  const voters = { kind: 'Voters', voters: IDS.map(kafkaVoter), removed: [] } as const;
  let committed: readonly Entry[] = [];
  let leader = pick(IDS);
  for (let epoch = 1, last = 1 + random.nextInt(5); epoch <= last; epoch++) {
    const log = [...(logs.get(leader) ?? [])];
    const append = (record: Entry['record']): number => log.push({ epoch, record });
    const appendSome = (): void => {
      for (let count = random.nextInt(7); count > 0; count--) {
        const kind = random.nextInt(6);
        append(
          kind === 0 ? voters : kind === 1 ? { kind: 'ClearElr', topicName: '' } : topic(`t${epoch}.${log.length}`),
        );
      }
    };
    append({ kind: 'LeaderChange', leaderId: leader, voters: [], grantingVoters: [] });
    if (epoch === 1) append(LEVEL);
    appendSome();
    committed = [...log];
    const follower = pick(IDS.filter((id) => id !== leader));
    const third = pick(IDS.filter((id) => id !== leader && id !== follower));
    logs.set(follower, committed);
    if (random.nextInt(2) === 0) logs.set(third, committed.slice(0, 1 + random.nextInt(committed.length)));
    appendSome();
    logs.set(leader, log);
    leader = pick([leader, follower, follower]);
  }
  return { logs, committed };
}

function adoptAll(world: FormationWorld, { logs, committed }: History, random: SeededRandom): void {
  for (const [id, log] of logs) {
    const kafka = new MemoryDisk();
    const common = log.filter((entry, at) => entry === committed[at]).length;
    writeKafkaFiles(kafka, id, log, common < 2 ? 0 : pickSnapshotEnd(common, random));
    // A stand-in has applied some committed records, perhaps fewer than its snapshot holds.
    const applied = random.nextInt(2) === 0 ? null : replayed(id, log.slice(0, random.nextInt(common + 1)));
    const { found, base } = splitKafkaLog(kafka, applied, false);
    const options = { directoryId: randomUuid(random), wallMs: 0, base };
    const { disk } = world.node(id);
    disk.names.clear();
    const port = new SimDiskPort(world.timeline, new SimProcess(world.timeline, id, 0), disk);
    formatDirectory(port, adoptionRequest(kafka, found, adoptedNode(id), options));
  }
}

function replayed(id: number, log: readonly Entry[]): KafkaMetadata {
  const disk = new MemoryDisk();
  writeKafkaFiles(disk, id, log);
  return readKafkaMetadata(disk);
}

function pickSnapshotEnd(committedCount: number, random: SeededRandom): number {
  return random.nextInt(4) === 0 ? 0 : 2 + random.nextInt(committedCount - 1);
}

function playUntilAgreed(world: FormationWorld, ids: readonly number[], wanted: readonly string[]): void {
  const view = (id: number): string[] =>
    [...(world.node(id).driver?.inspect().state.topics.all() ?? [])].map(({ name }) => name).sort();
  for (const endMs = world.timeline.nowMs + 5_000; world.violation === null && world.timeline.nowMs < endMs;)
    world.timeline.step();
  expect(world.violation).toBeNull();
  const statuses = ids.map((id) => world.node(id).driver?.status());
  const leader = ids[statuses.findIndex((status) => status?.active)] ?? 0;
  const ends = ids.map((id) => world.node(id).driver?.inspect().log.endOffset ?? 0);
  // The last record may still be on its way to a follower.
  expect(Math.max(...ends) - Math.min(...ends)).toBeLessThanOrEqual(1);
  const roles = ids.map((id) => world.node(id).driver?.status().role);
  expect(roles).toEqual(ids.map((id) => (id === leader ? 'leader' : 'follower')));
  expect(view(leader)).toEqual(expect.arrayContaining([...wanted]));
  for (const id of ids) expect(view(id)).toEqual(view(leader));
}

test.each(SEEDS)('keeps every record that Kafka has committed (seed %i)', (seed) => {
  const random = new SeededRandom(seed);
  const history = drawHistory(random);
  const world = new FormationWorld({ ...drawPlan(seed), voters: 3, firstStartsMs: [0, 0, 0] });
  adoptAll(world, history, random);
  const wanted = history.committed.flatMap(({ record }) => (record.kind === 'Topic' ? [record.name] : []));
  const late = 1 + random.nextInt(3);
  const first = IDS.filter((id) => id !== late);
  for (const id of first) world.node(id).start();
  playUntilAgreed(world, first, wanted);
  world.node(late).start();
  playUntilAgreed(world, IDS, wanted);
  for (const id of IDS) world.node(id).kill('lost', false);
  for (const id of IDS) world.node(id).start();
  playUntilAgreed(world, IDS, wanted);
});
