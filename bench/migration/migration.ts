/**
 * `npm run bench -- migration`: what a rolling migration from Kafka's controllers costs, and the way back.
 * docs/performance.md has the method.
 */
import { kafkaProblem } from '../../src/node/broker/kafka-release.ts';
import { Applications, type Outcome } from '../../test/kafka/real/applications.ts';
import { MigratingCluster } from '../../test/kafka/real/migrating-cluster.ts';
import { RollingMigration } from '../../test/kafka/real/rolling-migration.ts';
import { ms, quantile } from '../table.ts';
import { measureTakeOver, PARTITIONS } from './take-over.ts';

type Note = (what: string, value: string, goal?: string) => void;

const ROUNDS = 3;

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
  for (let round = 0; round < ROUNDS; round++) rounds.push(await restartAndMigrate());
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

  const { acknowledgedMs, visibleMs } = await measureTakeOver();
  const what = `take-over with ${PARTITIONS.toLocaleString('en')} partitions: longest wait until a new topic is`;
  note(`${what} acknowledged`, ms(acknowledgedMs), '≤ 5 s');
  note(`${what} known to the broker`, ms(visibleMs), '≤ 5 s');
}

/** Restarts the nodes of a new cluster, adopts them, and hands them back. All passes take the leader last. */
async function restartAndMigrate(): Promise<Round> {
  const cluster = await MigratingCluster.start({ quorum: 'dynamic' });
  const steps = new RollingMigration(cluster);
  let applications: Applications | null = null;
  try {
    const running = await Applications.start(cluster.brokers);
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
      return running.longestWaitMs();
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
