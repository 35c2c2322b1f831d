/** The real JVM of the plug-ins, without a controller. Its service is in a folder in `libs`. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import {
  KAFKA_VERSION,
  kafkaClassPath,
  kafkaProblem,
  log4jClassPath,
  mavenClassPath,
  projectOf,
} from '../../../../src/jvm/kafka-release.ts';
import { PluginJvm } from '../../../../src/jvm/plugin-jvm.ts';
import { until } from '../../../e2e/until.ts';
import { scratchForAllTests } from '../../../fixtures/scratch.ts';

const RELOAD4J =
  '<dependency><groupId>org.slf4j</groupId><artifactId>slf4j-reload4j</artifactId><version>1.7.36</version></dependency>';
const home = scratchForAllTests();
const libs = join(home, 'libs');

async function start(variables: NodeJS.ProcessEnv = {}) {
  const jvm = new PluginJvm({ ...process.env, KAFKA_HOME: home, ...variables });
  onTestFinished(() => jvm.stop());
  const log: string[] = [];
  jvm.log = (_level, event, detail) => log.push(`${event} ${JSON.stringify(detail)}`);
  const service = jvm.open({ className: 'Probe', title: 'the probe', options: () => null });
  await service.ready;
  return { service, log, pid: must(jvm.pid, 'there is no JVM') };
}

describe.skipIf(kafkaProblem() !== null)('the JVM of the plug-ins', { timeout: 120_000 }, () => {
  beforeAll(async () => {
    const release = dirname(await kafkaClassPath(KAFKA_VERSION));
    mkdirSync(join(libs, 'probe'), { recursive: true });
    for (const jar of readdirSync(release)) symlinkSync(join(release, jar), join(libs, jar));
    const flags = ['-proc:none', '-cp', `bin/host.jar:${release}/*`, '-d', join(libs, 'probe')];
    execFileSync('javac', [...flags, 'test/kafka/real/plugin-jvm/Probe.java']);
  }, 120_000);

  test.each(['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', '_JAVA_OPTIONS'])(
    'gets a password in %s, which is neither in its command line nor in the log',
    async (name) => {
      const { service, log, pid } = await start({ [name]: `-XX:+UseG1GC -Dpassword="it's a "'"secret"'` });
      expect(await service.call('property', 'password')).toBe(`it's a "secret"`);
      expect(`${readFileSync(`/proc/${pid}/cmdline`)} ${log.join()}`).not.toContain('secret');
    },
  );

  test.each([
    ['the logger of a fetched release', async () => ''],
    ['Log4j 2', () => log4jClassPath(must(/log4j-core-([\d.]+)\.jar/.exec(readdirSync(libs).join())?.[1], 'no Log4j'))],
    ['reload4j', () => mavenClassPath('slf4j-reload4j-1.7.36', projectOf([RELOAD4J]))],
  ])('logs a whole audit trail at INFO with %s', async (_name, classPath) => {
    const { service, log } = await start({ CLASSPATH: await classPath() });
    await service.call('audit', 1_000);
    await until(() => log.some((line) => line.includes('entry 1000')), 'the last entry', 20_000);
    expect(log.filter((line) => /^plugin-output .*INFO +audit - entry/.test(line))).toHaveLength(1_000);
  });

  test("passes only the message of Kafka's own exceptions to the client", async () => {
    const { service, log } = await start();
    await expect(service.call('refuse', 'ask the team')).rejects.toThrow('the probe has failed: ask the team');
    await expect(service.call('throw', 'secret')).rejects.toThrow(
      /^the probe has failed; the controller's log says why$/,
    );
    expect(log.at(-1)).toContain('IllegalStateException: secret');
  });

  test('is started again when a plug-in runs out of memory', async () => {
    const { service, log } = await start();
    await expect(service.call('allocate', 2 ** 30)).rejects.toThrow('its JVM has ended');
    expect(log.join()).toContain('has ended with exit code 3');
    await until(() => !service.isDown, 'the next JVM', 60_000);
  });

  test('is not down while all threads are busy, but soon after it is paused', async () => {
    const { service, pid } = await start();
    let outages = 0;
    service.onDown(() => outages++);
    await Promise.all(Array.from({ length: 300 }, () => service.call('sleep', 2_000)));
    expect(outages).toBe(0);
    process.kill(pid, 'SIGSTOP');
    const [startMs, waiting] = [performance.now(), service.call('sleep', 0)];
    await until(() => outages === 1 && service.isDown, 'the outage');
    console.info(`the pause was noticed after ${Math.round(performance.now() - startMs)} ms`);
    process.kill(pid, 'SIGCONT');
    await waiting;
    expect(service.isDown).toBe(false);
  });
});
