/** A plan with more moves than fit into one job, against a real controller. */
import { expect, onTestFinished, test } from 'vitest';
import type { JobPlan } from '../../../src/client/moves/plan-job.ts';
import { MAX_MOVES_PER_JOB } from '../../../src/schema/commands/move-jobs.ts';
import { Cluster } from '../../e2e/cluster.ts';
import { createTopic, PAPER_YAML, registerPaperBrokers } from '../../e2e/paper-broker.ts';
import { Program } from '../../e2e/program.ts';

const TOPICS = 11;
const PARTITIONS = 10_000;

test('carries out the first 100,000 moves, says so, and plans the rest when it is run again', async () => {
  const cluster = await Cluster.create({ controllers: 1, yaml: PAPER_YAML });
  onTestFinished(() => cluster.destroy());
  cluster.startAll();
  const admin = cluster.admin();
  await cluster.activeController(admin);
  await registerPaperBrokers(admin, cluster.clusterId, 2);
  for (let n = 0; n < TOPICS; n++) await createTopic(admin, `bulk-${n}`, PARTITIONS, 2);
  // A lower factor copies nothing, so the moves complete without the brokers.
  const alter = async (...more: readonly string[]): Promise<{ code: number | null; out: string }> => {
    const words = ['topics', 'alter', '--topic', 'bulk-.*', '--replication-factor', '1', ...more];
    const command = Program.quorate([...words, '--bootstrap-controller', cluster.bootstrap.join()]);
    onTestFinished(() => command.signal('SIGKILL'));
    return { code: (await command.ended).code, out: `${command.stderr}${command.stdout}` };
  };

  const first = await alter('--yes');
  expect(first.out).toContain('10000 more moves must wait for another job');
  expect(first.out).toContain(`Job 1 is complete: ${MAX_MOVES_PER_JOB} of ${MAX_MOVES_PER_JOB} moves`);
  expect([first.out.includes('Run the command again for the 10000 moves'), first.code]).toEqual([true, 10]);
  const { plan } = JSON.parse((await alter('--dry-run', '-o', 'json')).out) as { plan: JobPlan };
  expect([plan.moves.length, plan.movesLeftOut]).toEqual([TOPICS * PARTITIONS - MAX_MOVES_PER_JOB, 0]);
});
