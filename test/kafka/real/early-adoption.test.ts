/** An operator forgets `--rolling` in the middle of a rolling move. */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { kafkaProblem } from '../../../src/node/broker/kafka-release.ts';
import { run as runInProcess } from '../../cli/run-in-process.ts';
import { type Outcome, run } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { MOVE_TIMEOUT } from './move-fixture.ts';
import { MovingCluster, STEP_MS } from './moving-cluster.ts';
import { RollingMove } from './rolling-move.ts';

const WAY_OUT = /run `quorate adopt --back \S+`, then `quorate adopt --rolling \S+`/;

describe.skipIf(kafkaProblem() !== null)('a forgotten --rolling', MOVE_TIMEOUT, () => {
  test('is refused, and a node that was adopted all the same finds its way back into the move', async () => {
    const cluster = await MovingCluster.start({ quorum: 'static' });
    vi.stubEnv('KAFKA_HOME', cluster.environment.KAFKA_HOME);
    onTestFinished(async ({ task }) => {
      vi.unstubAllEnvs();
      if (task.result?.state === 'fail') for (const id of cluster.ids) console.error(cluster.logTail(id));
      await cluster.destroy();
    });
    const move = new RollingMove(cluster);
    const leader = await cluster.leader();
    const [first, early] = cluster.voterIds.filter((id) => id !== leader);
    const id = must(early, 'there are three voters');
    const file = cluster.file(id);
    const quorate = (line: string): Promise<Outcome> => run([...line.split(' '), file]);
    await move.exchange(must(first, 'there are three voters'));
    await move.untilMayStop(id);
    await cluster.stop(id);
    expect(await quorate('adopt')).toMatchObject({ code: 5, stderr: expect.stringContaining('is a stand-in') });

    // In this process no other voter responds, as behind a firewall.
    expect(await runInProcess(['adopt', file])).toMatchObject({ exitCode: 0 });
    expect(await quorate('adopt --status')).toMatchObject({ code: 10, stdout: expect.stringMatching(WAY_OUT) });
    cluster.launchQuorate(id);
    await until(() => WAY_OUT.test(cluster.log(id)), 'the advice in the log', STEP_MS);
    const probe = async (): Promise<string> => (await fetch(`http://${cluster.address(id, 'http')}/readyz`)).text();
    await until(async () => WAY_OUT.test(await probe()), 'the advice in the probe');
    for (const line of ['ready', 'doctor', 'cluster health -c', 'adopt --status'])
      expect.soft(await quorate(line), line).toMatchObject({ code: 10, stdout: expect.stringMatching(WAY_OUT) });
    for (const line of ['adopt', 'adopt --rolling'])
      expect.soft(await quorate(line), line).toMatchObject({ code: 5, stderr: expect.stringMatching(WAY_OUT) });
    expect(await move.status(leader)).toMatch(WAY_OUT);

    await cluster.stop(id);
    expect(await quorate('adopt --back')).toMatchObject({ code: 0, stdout: expect.stringContaining('--rolling') });
    await move.adoptAndStart(id);
    await move.untilSettled();
    await move.exchange(leader);
    await move.untilMoved();
  });
});
