/** A controller without a broker, whose policy fails in every way. */
import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { AdminClient } from '../../../../src/client/admin-client.ts';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { freePorts, quorate } from '../../../e2e/cluster.ts';
import { run } from '../../../e2e/program.ts';
import { until } from '../../../e2e/until.ts';
import { scratchForAllTests } from '../../../fixtures/scratch.ts';
import { RealPrometheus } from '../../../server/metrics/real-prometheus.ts';
import { compileRules } from './compile-rules.ts';

const dir = scratchForAllTests();
const file = join(dir, 'controller.properties');

describe.skipIf(kafkaProblem() !== null)('a plug-in', { timeout: 120_000 }, () => {
  let node: ChildProcess;
  let admin: AdminClient;
  let url: string;
  let log = '';

  beforeAll(async () => {
    await compileRules(dir);
    vi.stubEnv('CLASSPATH', dir);
    const [port, http] = await freePorts(2);
    url = `http://127.0.0.1:${http}`;
    const lines = `process.roles=controller node.id=1 log.dirs=${dir}/data controller.listener.names=CONTROLLER
      listeners=CONTROLLER://127.0.0.1:${port} controller.quorum.voters=1@127.0.0.1:${port}
      quorate.http.listener=127.0.0.1:${http} alter.config.policy.class.name=Rules`;
    writeFileSync(file, lines.replace(/\s+/g, '\n'));
    await quorate('storage', 'format', '-t', 'MkU3OEVBNTcwNTJENDM2Qg', '-c', file);
    await expect(quorate('server', '-c', file)).rejects.toThrow(/Rules does not start: .*rules.file is missing/);
    node = spawn('bin/quorate', ['server', '-c', file, '--override', `rules.file=${dir}/requests`]);
    node.stdout?.on('data', (chunk) => {
      log += chunk;
    });
    await until(() => log.includes('plugin-started'), 'the policy');
    admin = await AdminClient.connect({ bootstrap: [`127.0.0.1:${port}`], silenceTimeoutMs: 60_000 });
  }, 120_000);

  afterAll(() => {
    admin?.close();
    node?.kill('SIGKILL');
  });

  const health = async (): Promise<string> => (await run(['cluster', 'health', '-c', file])).stdout;
  const jvmPids = (): readonly number[] => [...log.matchAll(/"jvmPid":(\d+)/g)].map(([, pid]) => Number(pid));
  const untilWorking = (): Promise<void> => until(async () => (await change('fine')) === 'done', 'the policy');

  async function change(resourceName: string): Promise<string> {
    const resources = [
      { resourceType: 'CLIENT_METRICS', resourceName, configs: [{ name: 'interval.ms', value: '5000' }] },
    ] as const;
    const reply = await admin.execute({ kind: 'AlterConfigs', resources, validateOnly: false }, { timeoutMs: 60_000 });
    return reply.resources[0]?.failure?.message ?? 'done';
  }

  test('that refuses is healthy, and what it prints is no response', async () => {
    expect(await change('forbidden')).toMatch(/^no: /);
    expect(await health()).toMatch(/Healthy: +yes/);
  });

  test('whose JVM has a wrong option is refused with that option', async () => {
    const { stdout, stderr } = await run(['config', 'validate', '-c', file], {
      wrapper: ['env', 'PLUGIN_JVM_OPTS=-Xmx1Q'],
    });
    expect(stdout + stderr).toContain('Invalid maximum heap size: -Xmx1Q');
  });

  test('that throws allows nothing, and health and an alert say so, but only the log has the text', async () => {
    const prometheus = await RealPrometheus.scraping(dir, [url]);
    onTestFinished(() => prometheus.stop());
    const problem = "the policy Rules has failed; the controller's log says why";
    expect(await change('throws')).toBe(problem);
    expect(await health()).toContain(`controller 1: ${problem}`);
    expect(await health()).not.toContain('a bug');
    expect(log).toContain('the policy Rules has thrown java.lang.IllegalStateException: a bug');
    await prometheus.untilFired('PluginFailing');
    expect(await change('fine')).toBe('done');
    expect(await health()).toMatch(/Healthy: +yes/);
    await prometheus.untilQuiet('PluginFailing');
  });

  test('that ends its JVM allows nothing, and is started again', async () => {
    expect(await change('dies')).toContain('the policy Rules is unavailable: its JVM has ended');
    await untilWorking();
    expect(log).toContain('the JVM of the plug-ins has ended with exit code 7');
    expect(jvmPids()).toHaveLength(2);
  });

  test('that is too slow allows nothing, but keeps its JVM', async () => {
    expect(await change('slow')).toBe('the policy Rules is unavailable: it gave no response in 30 s');
    expect(await health()).toContain('controller 1: the policy Rules is unavailable');
    await untilWorking();
    expect(jvmPids()).toHaveLength(2);
  });

  test('whose JVM is paused is named by health and started again, without any request', async () => {
    const paused = must(jvmPids().at(-1), 'no JVM');
    process.kill(paused, 'SIGSTOP');
    const problem = 'controller 1: the policy Rules is unavailable: its JVM does not respond';
    await until(async () => (await health()).includes(problem), 'the problem');
    await until(() => jvmPids().at(-1) !== paused, 'a new JVM');
    await untilWorking();
    expect(await health()).toMatch(/Healthy: +yes/);
  });

  test('ends when its node is killed', async () => {
    const command = `/proc/${jvmPids().at(-1)}/cmdline`;
    expect(readFileSync(command, 'utf8')).toContain('quorate.Host');
    node.kill('SIGKILL');
    await until(() => !existsSync(command) || readFileSync(command, 'utf8') === '', 'the end of the JVM');
  });
});
