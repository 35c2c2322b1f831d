import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import type { NodeConfig } from '../../../src/config/config.ts';
import { commandLine } from '../../../src/server/console/command-line.ts';

function config(protocol: 'plaintext' | 'mtls'): NodeConfig {
  const endpoints = [{ name: 'QUORATE', host: '::1', port: 9093 }];
  return {
    file: '/etc/my quorum/cluster.yaml',
    endpoints,
    security: { listeners: { QUORATE: { protocol } } },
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
