import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import type { NodeConfig } from '../../../src/config/config.ts';
import { commandLine, toolLine } from '../../../src/server/console/command-line.ts';

function config(protocol: 'plaintext' | 'mtls', sasl: object | null = null, user: object | null = null): NodeConfig {
  const endpoints = [{ name: 'QUORATE', host: '::1', port: 9093 }];
  return {
    file: '/etc/my quorum/cluster.yaml',
    endpoints,
    security: { listeners: { QUORATE: { protocol, sasl } }, client: { sasl: user } },
  } as unknown as NodeConfig;
}

test('quotes any user input so that a shell reads it as one word', () => {
  const words = ['a b', "it's", '$(id)', '`id`', '"x"', '*', '', 'new\nline', '--flag', 'plain-1.2_3'];
  const line = commandLine(config('plaintext'), ...words);
  // `quorate` is a function here that prints its arguments, each with a zero byte behind it.
  const printed = execFileSync('sh', ['-c', `quorate() { printf '%s\\0' "$@"; }; ${line}`], { encoding: 'utf8' });
  expect(printed.split('\0').slice(0, -1)).toEqual([...words, '--bootstrap-server', '[::1]:9093']);
});

test('includes the configuration file in the command if the cluster uses certificates', () => {
  expect(commandLine(config('mtls'), 'topics', 'list')).toBe("quorate -c '/etc/my quorum/cluster.yaml' topics list");
});

test('names a file with the login if the cluster has passwords', () => {
  const line = "quorate -c '/etc/my quorum/cluster.yaml' audit";
  expect(commandLine(config('plaintext', {}, { name: 'admin' }), 'audit')).toBe(line);
  expect(commandLine(config('plaintext', {}), 'audit')).toBe(`${line} --command-config client.properties`);
});

test.each([
  ['kafka-consumer-groups', '--command-config'],
  ['kafka-console-consumer', '--consumer.config'],
])('gives %s a file with the login only if the brokers need one', (tool, option) => {
  const open = { brokers: [{ id: 1, host: 'one', port: 9092 }], tls: null, users: [] };
  const users = [{ mechanism: 'PLAIN', name: 'ann', password: 'secret' }] as const;
  expect(toolLine(open, tool)).toBe(`${tool} --bootstrap-server one:9092`);
  expect(toolLine({ ...open, users }, tool)).toBe(`${tool} --bootstrap-server one:9092 ${option} client.properties`);
});
