/** A plan with more moves than fit into one job, against a real controller. */
import { expect, onTestFinished, test } from 'vitest';
import type { JobPlan } from '../../../src/client/moves/plan-job.ts';
import { MAX_MOVES_PER_JOB, type MoveJobDescription } from '../../../src/schema/commands/move-jobs.ts';
import { Cluster } from '../../e2e/cluster.ts';
import { createTopic, PAPER_YAML, registerPaperBrokers } from '../../e2e/paper-broker.ts';
import { Program } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';

const TOPICS = 11;
const PARTITIONS = 10_000;

test('starts the first 100,000 moves, says so, and plans the rest when it is run again', async () => {
  const cluster = await Cluster.create({ controllers: 1, yaml: PAPER_YAML });
  onTestFinished(() => cluster.destroy());
  cluster.startAll();
  const admin = cluster.admin();
  await cluster.activeController(admin);
  await registerPaperBrokers(admin, cluster.clusterId, 2);
  for (let n = 0; n < TOPICS; n++) await createTopic(admin, `bulk-${n}`, PARTITIONS, 2);
  // A lower factor copies nothing, so the moves complete without the brokers.
  const alter = async (...more: readonly string[]): Promise<string> => {
    const words = ['topics', 'alter', '--topic', 'bulk-.*', '--replication-factor', '1', ...more];
    const command = Program.quorate([...words, '--bootstrap-controller', cluster.bootstrap.join()]);
    onTestFinished(() => command.signal('SIGKILL'));
    await command.ended;
    return `${command.stderr}${command.stdout}`;
  };

  const running = alter('--yes');
  const newest = async (): Promise<MoveJobDescription | undefined> =>
    (await admin.execute({ kind: 'DescribeMoveJobs' })).jobs[0];
  await until(async () => ((await newest())?.completedMoves ?? 0) > 0, 'the first moves');
  // All of them would take a minute.
  await admin.execute({ kind: 'CancelMoveJob', jobId: 1, validateOnly: false });
  const out = await running;
  expect(out).toContain('10000 more moves must wait for another job');
  expect(out).toContain('Run the command again for the 10000 moves');
  const job = await newest();
  expect(job).toMatchObject({ state: 'CANCELLED', plannedMoves: MAX_MOVES_PER_JOB, skippedMoves: 0 });

  const { plan } = JSON.parse(await alter('--dry-run', '-o', 'json')) as { plan: JobPlan };
  expect(plan.moves.length + plan.movesLeftOut).toBe(TOPICS * PARTITIONS - (job?.completedMoves ?? 0));
});
