/** `doctor` in a shell that lacks the variables of the service. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { identityOfProcess } from '../../../src/engine/storage/directory-lock.ts';
import { run } from '../../cli/run-in-process.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { useFakeRelease } from '../supervisor/broker/fake-release.ts';

describe.skipIf(process.platform !== 'linux')('doctor', () => {
  const dir = scratchForEachTest();
  const [file, variables] = [join(dir, 'server.properties'), join(dir, 'environment')];
  const unwritable = join(file, 'logs');
  const doctor = async (): Promise<string> => (await run(['doctor', file])).out;

  beforeEach(async () => {
    const [own, controller] = await freePorts(2);
    const lines = [
      ...['process.roles=broker', 'node.id=7', `log.dirs=${dir}/data`, `listeners=PLAINTEXT://127.0.0.1:${own}`],
      ...['controller.listener.names=CONTROLLER', `controller.quorum.voters=1@127.0.0.1:${controller}`],
    ];
    writeFileSync(file, lines.join('\n'));
    mkdirSync(join(dir, 'data'));
    useFakeRelease(join(dir, 'release'));
    vi.stubEnv('LOG_DIR', unwritable);
  });

  async function startNode(): Promise<void> {
    const env = { ...process.env, KAFKA_HOME: 'release', LOG_DIR: dir, QUORATE_ENVIRONMENT_FILE: variables };
    const node = spawn('cat', { cwd: dir, env });
    onTestFinished(() => void node.kill());
    // At the event `spawn`, Linux may not show the variables yet. It does once the program runs.
    node.stdin.write('running');
    await once(node.stdout, 'data');
    writeFileSync(join(dir, 'data', 'broker.status'), `${identityOfProcess(node.pid ?? 0)}\nready\n`);
  }

  test('uses the variables of the running node, and the changes that await its restart', async () => {
    await startNode();
    const out = await doctor();
    expect(out).toContain(`the broker is Kafka 4.0.0 in ${dir}/release`);
    expect(out).not.toContain('would not start');
    expect(process.env.LOG_DIR).toBe(unwritable);
    writeFileSync(variables, `SERVER_ARGS=server.properties\nKAFKA_HOME=${dir}/typo\n`);
    expect(await doctor()).toMatch(/problem +kafka +KAFKA_HOME is \S+typo/);
  });

  test("checks the temporary directory of the node's Java", async () => {
    await startNode();
    writeFileSync(variables, `KAFKA_OPTS=-Djava.io.tmpdir=${unwritable}\n`);
    expect(await doctor()).toMatch(/warning +codecs .*cannot be written/);
  });

  test('takes no variables from another user, and then only warns', async () => {
    await startNode();
    const user = vi.spyOn(process as { geteuid(): number }, 'geteuid').mockReturnValue(54_321);
    onTestFinished(() => user.mockRestore());
    expect(await doctor()).toMatch(/warning +kafka .*would not start.*run doctor as its user/);
  });

  test('says whose variables it has used if the node is down', async () => {
    expect(await doctor()).toMatch(/problem +kafka .*would not start.*first export its variables/);
  });
});
