/**
 * `npm run bench -- migration`: what a rolling migration from Kafka's controllers costs, and the way back.
 * docs/performance.md has the method.
 */
import { kafkaProblem } from '../../src/jvm/kafka-release.ts';
import { Applications, type Outcome, TOPIC } from '../../test/kafka/real/applications.ts';
import { LoadProcess } from '../../test/kafka/real/load/load-process.ts';
import { type ClusterShape, MigratingCluster, RARE_SNAPSHOTS } from '../../test/kafka/real/migrating-cluster.ts';
import { RollingMigration } from '../../test/kafka/real/rolling-migration.ts';
import { ms, quantile } from '../table.ts';
import { measureTakeOver, PARTITIONS } from './take-over.ts';

type Note = (what: string, value: string, goal?: string) => void;

const ROUNDS = 3;
const IDLE_PARTITIONS = 4_000;
/** Each fetch of a follower then costs much more, so the producer sends less often. */
const LARGE_ROUND_MS = 500;

interface Round {
  /** The longest wait of the producer. */
  readonly restartMs: number;
  readonly migrationMs: number;
  readonly handBackMs: number;
  readonly outcome: Outcome;
}

export async function migration(note: Note): Promise<void> {
  const problem = kafkaProblem();
  if (problem !== null) {
    note('rolling migration', `left out: ${problem}`);
    return;
  }
  const rounds: Round[] = [];
  for (let round = 0; round < ROUNDS; round++)
    rounds.push(await restartAndMigrate({ quorum: 'dynamic' }, Applications.start));
  noteRounds(note, rounds);

  const { acknowledgedMs, visibleMs } = await measureTakeOver();
  const what = `take-over with ${PARTITIONS.toLocaleString('en')} partitions: longest wait until a new topic is`;
  note(`${what} acknowledged`, ms(acknowledgedMs), '≤ 5 s');
  note(`${what} known to the broker`, ms(visibleMs), '≤ 5 s');
}

/** One round with thousands of replicas on each broker. */
export async function largeMigration(note: Note): Promise<void> {
  const shape = { quorum: 'dynamic', heap: '800m', lines: [RARE_SNAPSHOTS] } as const;
  const round = await restartAndMigrate(shape, async (brokers) => {
    const load = await LoadProcess.java(brokers, [], TOPIC);
    // The brokers have created these once the later topics have leaders.
    await load.execute('create', 'idle', IDLE_PARTITIONS);
    return Applications.startLight(load, LARGE_ROUND_MS);
  });
  noteRounds(note, [round]);
}

function noteRounds(note: Note, rounds: readonly Round[]): void {
  const [restarts, migrations] = [
    rounds.map(({ restartMs }) => restartMs),
    rounds.map(({ migrationMs }) => migrationMs),
  ];
  const withAll = (values: readonly number[]): string => `${ms(quantile(values, 0.5))} (${values.join(', ')})`;
  const sum = (count: (outcome: Outcome) => number): number =>
    rounds.reduce((total, { outcome }) => total + count(outcome), 0);
  note("rolling restart of Kafka: the producer's longest wait, median", withAll(restarts));
  note("rolling migration: the producer's longest wait, median", withAll(migrations));
  note('migration / restart', (quantile(migrations, 0.5) / quantile(restarts, 0.5)).toFixed(2), '≤ 2');
  const handBacks = rounds.map(({ handBackMs }) => handBackMs);
  note("rolling hand-back: the producer's longest wait, median", withAll(handBacks));
  note('hand-back / restart', (quantile(handBacks, 0.5) / quantile(restarts, 0.5)).toFixed(2), '≤ 2');
  const counts = (['acknowledged', 'lost', 'failed'] as const).map((key) => sum(({ messages }) => messages[key]));
  note('messages: acknowledged / lost / failed', counts.join(' / '));
}

/** Restarts the nodes of a new cluster, adopts them, and hands them back. All passes take the leader last. */
async function restartAndMigrate(
  shape: ClusterShape,
  startApplications: (brokers: string) => Promise<Applications>,
): Promise<Round> {
  const cluster = await MigratingCluster.start(shape);
  const steps = new RollingMigration(cluster);
  let applications: Applications | null = null;
  try {
    const running = await startApplications(cluster.brokers);
    applications = running;
    const pass = async (start: (id: number) => Promise<void>, isBack = false): Promise<number> => {
      const leader = await running.untilBalanced();
      await running.longestWaitMs();
      for (const id of [...cluster.voterIds.filter((each) => each !== leader), leader]) {
        await (isBack ? steps.untilMayHandBack(id) : steps.untilMayStop(id));
        await cluster.stop(id);
        await start(id);
      }
      await steps.untilSettled();
      const waitMs = await running.longestWaitMs();
      console.error(`a pass has ended; the longest wait was ${waitMs} ms`);
      return waitMs;
    };
    const restartMs = await pass((id) => cluster.startKafka(id));
    const migrationMs = await pass((id) => steps.adoptAndStart(id));
    await steps.untilMigrated();
    const handBackMs = await pass(async (id) => {
      await steps.runHandBack(id);
      await cluster.startKafka(id);
    }, true);
    return { restartMs, migrationMs, handBackMs, outcome: await running.verify() };
  } finally {
    applications?.stop();
    await cluster.destroy();
  }
}
