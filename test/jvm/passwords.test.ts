/** Passwords for Java must reach neither a command line, which every user of the machine can read, nor a client. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { hostCommand } from '../../src/jvm/host-command.ts';
import { IMPLICIT_OPTIONS } from '../../src/jvm/java-options.ts';
import { PluginJvm } from '../../src/jvm/plugin-jvm.ts';
import { optionsProblem } from '../../src/node/checks/java-trial.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';

const dir = scratchForEachTest();

test.each(IMPLICIT_OPTIONS)('the JVM of the plug-ins gets the properties and agents of %s in that variable', (name) => {
  const agent = '-javaagent:/agent.jar=secret';
  const given = `-XX:+UseG1GC -Dpassword='a secret' --add-opens a/b=c ${agent}`;
  const { words, env } = hostCommand({ KAFKA_HOME: dir, [name]: given }, [agent]);
  expect(words.join(' ')).not.toContain('secret');
  expect(env[name]).toBe(`"-Dpassword=a secret" --add-opens=a/b=c ${agent}`);
});

test('a trial of Java shows a password neither in its command line nor in its result', async () => {
  mkdirSync(join(dir, 'bin'));
  const script = `echo "$@" >${dir}/args; echo "Picked up JAVA_TOOL_OPTIONS: $JAVA_TOOL_OPTIONS" | tee ${dir}/echo >&2`;
  writeFileSync(join(dir, 'bin', 'java'), `#!/bin/sh\n${script}; echo bad heap >&2; exit 1`, { mode: 0o755 });
  vi.stubEnv('JAVA_HOME', dir);
  onTestFinished(() => void vi.unstubAllEnvs());
  const problem = await optionsProblem({ JAVA_TOOL_OPTIONS: '-Dpassword=secret -Xmx1Q', KAFKA_OPTS: '-Xss1m' });
  expect(problem).toContain('(bad heap)');
  expect(readFileSync(join(dir, 'args'), 'utf8')).toBe('-Xss1m -version\n');
  expect(readFileSync(join(dir, 'echo'), 'utf8')).toContain('-Dpassword=secret -Xmx1Q');
});

test('a command shows why its own login fails, but a node, whose errors clients see, only logs it', () => {
  const jvm = new PluginJvm({});
  expect(jvm.errorText('it fails', 'it fails: secret')).toBe('it fails: secret');
  const log = vi.fn();
  jvm.log = log;
  for (const _attempt of [1, 2]) expect(jvm.errorText('it fails', 'it fails: secret')).not.toContain('secret');
  expect(log.mock.calls).toEqual([['warn', 'plugin-failed', { problem: 'it fails: secret' }]]);
});
