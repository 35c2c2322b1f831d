/** Reads each voter's files as Quorate's commands do, and compares the results with Kafka's own replay. */
import { mkdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { must } from '../../../../../src/base/assert.ts';
import { caught, messageOf, QuorateError } from '../../../../../src/base/error.ts';
import { SeededRandom } from '../../../../../src/base/random.ts';
import { randomUuid } from '../../../../../src/base/uuid.ts';
import { formatDirectory } from '../../../../../src/engine/storage/format.ts';
import { snapshotPath } from '../../../../../src/engine/storage/layout.ts';
import { NodeDisk } from '../../../../../src/engine/storage/node-disk.ts';
import { replayDirectory } from '../../../../../src/engine/storage/replayed-directory.ts';
import { formatImageHash, imageHash } from '../../../../../src/metadata/image-hash.ts';
import { CommittedReplay } from '../../../../../src/migration/follower/committed-replay.ts';
import { KafkaFiles } from '../../../../../src/migration/follower/kafka-files.ts';
import { newestSnapshotId } from '../../../../../src/migration/follower/kafka-log.ts';
import type { ReplayedLog } from '../../../../../src/migration/follower/kafka-replayer.ts';
import { adoptionRequest } from '../../../../../src/migration/kafka-files/kafka-adoption.ts';
import { writeForKafka, writeLogForKafka } from '../../../../../src/migration/kafka-files/kafka-controller.ts';
import { splitKafkaLog } from '../../../../../src/migration/kafka-files/kafka-metadata.ts';
import { levelObstacles } from '../../../../../src/migration/verdict.ts';
import type { MemoryDisk } from '../../../../engine/storage/memory-disk.ts';
import { violations } from '../../../../metadata/invariants.ts';
import { adoptedNode } from '../../../../migration/kafka-files/kafka-log-files.ts';
import { type RunPlan, type RunReport, VOTER_IDS, voterDirectory } from '../run-plan.ts';
import { type Facts, factsOf, partsOf } from './facts.ts';
import { Findings } from './findings.ts';
import { causeInKafka, type KafkaState, unusablePartitions } from './known-differences.ts';
import { kafkaFacts } from './oracle.ts';
import { filesUpTo, type Reading, readingsOf } from './readings.ts';
import { runController } from './run-controller.ts';

/** The names under which the findings count each check. */
export const CHECKS = {
  follow: 'a stand-in follows the log',
  read: 'adopt reads the files',
  adopt: 'a controller starts on the adopted files',
  takeOver: "a controller starts on a stand-in's state",
  lead: 'the controller works on the state',
  export: 'Kafka reads the exported snapshot',
  handBack: 'Kafka reads the log that is handed back',
  obstacle: 'an unusable partition is named',
} as const;

/** Every point of a reading is followed. The end of the log, and one of this many other points, are adopted too. */
const POINTS_PER_ADOPTION = 20;
const NO_FACTS: Facts = new Map();
const DIRECTORY_ID = randomUuid(new SeededRandom(1));

/** Files that Quorate has written for Kafka, with the state that they should have. */
interface Written {
  readonly check: string;
  readonly where: string;
  readonly reading: Reading;
  readonly facts: Facts;
}

export async function compareWithKafka(plan: RunPlan, report: RunReport): Promise<Findings> {
  const comparison = new Comparison(plan, report);
  await comparison.readVoters();
  await comparison.letKafkaReadExports();
  return comparison.findings;
}

class Comparison {
  readonly findings = new Findings();
  readonly #plan: RunPlan;
  readonly #wideTopicEnd: number;
  readonly #exports: string;
  readonly #written: Written[] = [];

  constructor(plan: RunPlan, { wideTopicEnd }: RunReport) {
    this.#plan = plan;
    this.#wideTopicEnd = wideTopicEnd;
    this.#exports = join(plan.directory, 'exports');
    rmSync(this.#exports, { recursive: true, force: true });
    mkdirSync(this.#exports);
  }

  async readVoters(): Promise<void> {
    const readings = VOTER_IDS.flatMap((id) => readingsOf(voterDirectory(this.#plan, id), this.#wideTopicEnd));
    const oracle = kafkaFacts(this.#plan.release, readings, this.#plan.directory);
    let points = 0;
    for (const reading of readings) {
      const logEnd = readings.find(({ directory }) => directory === reading.directory)?.ends.at(-1);
      const followed = follow(reading);
      let atStart = NO_FACTS;
      for (const end of reading.ends) {
        const now = await nextOf(oracle);
        if (end === reading.start) atStart = new Map(now);
        const where = `${basename(reading.directory)}, offsets ${reading.start} to ${end}`;
        points++;
        const isAdopted = end === logEnd || points % POINTS_PER_ADOPTION === 0;
        try {
          // After an error, the stand-in's replay has ended.
          const { done, value: log } = followed.next();
          if (done === true) continue;
          const unusable = unusablePartitions(now);
          if (unusable.length > 0) this.#checkObstacle(where, filesUpTo(reading, end), log, unusable);
          else {
            this.#checkState(where, log, { now, atStart });
            if (isAdopted) this.#checkAdoption(where, filesUpTo(reading, end), log, { now, atStart });
          }
        } catch (thrown) {
          this.findings.fault(where, messageOf(thrown));
        }
      }
    }
  }

  async letKafkaReadExports(): Promise<void> {
    const readings = this.#written.map(({ reading }) => reading);
    const oracle = kafkaFacts(this.#plan.release, readings, this.#exports);
    for (const { check, where, facts } of this.#written)
      this.findings.compare(check, where, facts, { now: await nextOf(oracle), atStart: NO_FACTS });
  }

  /** `unusable`: the ids of Kafka's partitions that cause it. */
  #checkObstacle(where: string, files: MemoryDisk, followed: ReplayedLog, unusable: readonly string[]): void {
    const names = unusable.map(partsOf).map(([, topic, index]) => `partition ${index} of topic ${topic} `);
    const adopted = caught(() => adopt(files, null, join(this.#exports, 'rejected')));
    for (const problem of [followed.unusable?.problem, adopted instanceof QuorateError ? adopted.message : undefined])
      if (!names.some((name) => problem?.includes(name)))
        this.findings.fault(where, `${names[0]}is unusable, but the obstacle is ${problem}`);
    this.findings.count(CHECKS.obstacle);
  }

  #checkState(where: string, { state, unusable }: ReplayedLog, kafka: KafkaState): void {
    if (unusable !== null) this.findings.fault(where, unusable.problem);
    this.findings.compare(CHECKS.follow, where, factsOf(state), kafka);
    for (const violation of violations(state)) {
      const cause = causeInKafka(violation, kafka.now);
      if (cause === null) this.findings.fault(where, violation, violation.replace(/: .*?: |\[.*?\]|\d+\b(?!:)/g, ''));
      else this.findings.count(`known: ${cause}`);
    }
  }

  /** Adopts the files both as a stopped node does, and as a stand-in does, which puts its state into a snapshot. */
  #checkAdoption(where: string, files: MemoryDisk, followed: ReplayedLog, kafka: KafkaState): void {
    const { found } = splitKafkaLog(files, null, false);
    this.findings.compare(CHECKS.read, where, factsOf(found.state), kafka);
    if (levelObstacles(found).length > 0) return;
    const adopted = adopt(files, null, join(this.#exports, 'adopted'));
    const takenOver = adopt(files, followed, join(this.#exports, 'taken-over'));
    for (const [check, disk] of [
      [CHECKS.adopt, adopted],
      [CHECKS.takeOver, takenOver],
    ] as const) {
      const { state } = replayDirectory(disk);
      this.findings.compare(check, where, factsOf(state), kafka);
      if (formatImageHash(imageHash(state)) !== formatImageHash(imageHash(followed.state)))
        this.findings.fault(where, `${check}: the hash of the state has changed`);
    }
    const { state, end } = replayDirectory(adopted);
    const written = { where, facts: factsOf(state), end: end.offset };
    this.#writeForKafka(CHECKS.export, written, (disk) =>
      writeForKafka(disk, { id: end, state, lastContainedLogTimestampMs: 1, voters: null }),
    );
    this.#writeForKafka(CHECKS.handBack, written, (disk) => writeLogForKafka(disk, adopted, null, []));
    runController(state, end.offset);
    this.findings.count(CHECKS.lead);
  }

  #writeForKafka(
    check: string,
    { where, facts, end }: { readonly where: string; readonly facts: Facts; readonly end: number },
    write: (disk: NodeDisk) => readonly string[],
  ): void {
    const directory = join(this.#exports, `${this.#written.length}`);
    mkdirSync(directory, { recursive: true });
    const disk = new NodeDisk(directory);
    for (const what of write(disk)) this.findings.fault(where, `${check}: left out: ${what}`);
    const id = must(newestSnapshotId(disk), 'an export has a snapshot');
    const reading = { directory, snapshot: snapshotPath(id), start: id.offset, ends: [end] };
    this.#written.push({ check, where, reading, facts });
  }
}

/** What a stand-in or a shadow has applied at each end of the reading. */
function* follow(reading: Reading): Generator<ReplayedLog, void> {
  const { snapshot, batches } = KafkaFiles.open(filesUpTo(reading, reading.ends.at(-1) ?? 0)).stored;
  const replay = new CommittedReplay();
  if (snapshot !== null) replay.load(snapshot);
  let position = reading.start;
  for (const end of reading.ends) {
    replay.add(batches.filter(({ endOffset }) => endOffset > position && endOffset <= end));
    while (!replay.isIdle) replay.step();
    position = end;
    yield must(replay.current, 'the replay has applied something');
  }
}

/** Replaces `directory` by that of Quorate's controller. `committed`: what a stand-in has applied. */
function adopt(files: MemoryDisk, committed: ReplayedLog | null, directory: string): NodeDisk {
  const { found, base } = splitKafkaLog(files, committed, false);
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory);
  const disk = new NodeDisk(directory);
  const options = { directoryId: DIRECTORY_ID, wallMs: 1, base };
  formatDirectory(disk, adoptionRequest(files, found, adoptedNode(found.nodeId), options));
  return disk;
}

async function nextOf(oracle: AsyncGenerator<Facts>): Promise<Facts> {
  const { done, value } = await oracle.next();
  if (done === true) throw new Error("Kafka's replay has printed too few states");
  return value;
}
