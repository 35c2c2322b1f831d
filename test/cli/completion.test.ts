/** Tests the suggestions for a command line, and the completion scripts of the shells. */

import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { QuorateError } from '../../src/base/error.ts';
import { COMPLETION_SCRIPTS, FILES, type Shell } from '../../src/cli/completion/completion-scripts.ts';
import { scratchForAllTests } from '../fixtures/scratch.ts';
import { FakeAdmin, TOPIC_ID } from './fake-admin.ts';
import { run } from './run-in-process.ts';

/** The suggestions without their descriptions. */
async function suggested(...words: readonly string[]): Promise<readonly string[]> {
  const { exitCode, out, err } = await run(['complete', '--', ...words]);
  expect([exitCode, err]).toEqual([0, '']);
  return out
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => line.split('\t')[0] ?? '');
}

describe('shell completion', () => {
  test.each([
    ['commands', ['top'], ['topics']],
    ['the commands of a group after an option and its value', ['-o', 'json', 'topics', 'de'], ['delete', 'describe']],
    ['options', ['topics', 'create', '--rep'], ['--replication-factor', '--replica-assignment']],
    ['the values of an option', ['topics', 'list', '-o', ''], ['text', 'json', 'yaml']],
    ['the values of an option after =', ['topics', 'list', '--output=j'], ['--output=json']],
    ['the values of an option when bash splits the word at =', ['topics', 'list', '--output', '=', 'j'], ['json']],
    ['all values of an option when = is the last word', ['topics', 'list', '--output', '='], ['text', 'json', 'yaml']],
    ['files', ['topics', 'list', '-c', ''], [':files']],
    ['arguments', ['completion', ''], ['bash', 'zsh', 'fish']],
    ['file names for an argument that is a file', ['config', 'validate', ''], [':files']],
    ['nothing for the id of a broker', ['brokers', 'decommission', ''], []],
    ['nothing for a user', ['users', 'remove', ''], []],
    ['directories after the id of a broker', ['brokers', 'empty-disk', '1', ''], [':files']],
    ['the commands of the metadata shell', ['metadata', 'shell', 'c'], ['cat', 'cd']],
    ['nothing after a command of the metadata shell', ['metadata', 'shell', 'cat', 'c'], []],
    ['nothing for the name of a new topic', ['topics', 'create', '--topic', ''], []],
    ['no hidden commands', ['com'], ['completion']],
  ])('suggests %s', async (_what, words, expected) =>
    expect((await suggested(...words)).toSorted()).toEqual(expected.toSorted()),
  );

  test.for([['c1:9093'], ['c1', ':', '9093']])('suggests the topics of the cluster at %s', async (address) => {
    const asked: unknown[] = [];
    const openAdmin = async (options: unknown) => {
      asked.push(options);
      const topics = ['orders', 'other', 'users'].map((name) => ({ name, topicId: TOPIC_ID, partitions: 1 }));
      return new FakeAdmin({ ListTopics: () => ({ kind: 'ListTopics', topics }) });
    };
    const line = ['topics', 'describe', '--bootstrap-server', ...address, '--topic', 'o'];
    expect((await run(['complete', '--', ...line], { openAdmin })).out).toBe('orders\nother\n');
    expect(asked).toMatchObject([{ bootstrap: ['c1:9093'], timeoutMs: 1000 }]);
  });

  test('suggests no topics and prints no error if the cluster is unreachable', async () => {
    const openAdmin = () => Promise.reject(new QuorateError('UNREACHABLE', 'nobody answers'));
    const line = ['topics', 'describe', '--bootstrap-server', 'c1:9093', '--topic', 'o'];
    expect(await run(['complete', '--', ...line], { openAdmin })).toEqual({ exitCode: 0, out: '', err: '' });
  });
});

describe('completion scripts', () => {
  const dir = scratchForAllTests();
  // A fake program that records its arguments and prints two suggestions.
  writeFileSync(
    join(dir, 'quorate'),
    `#!/bin/sh\nprintf '%s|' "$@" >'${dir}/asked'\nprintf 'list\\tall\\nlog dump\\tb:c\\n'\n`,
  );
  chmodSync(join(dir, 'quorate'), 0o755);
  const isThere = (shell: Shell): boolean => spawnSync(shell, ['-c', 'true']).status === 0;

  /** The output of `source SCRIPT; commands` in the shell. */
  function inShell(shell: Shell, commands: string, before: string = 'true'): string {
    writeFileSync(join(dir, shell), COMPLETION_SCRIPTS[shell]);
    const env = { PATH: `${dir}:${process.env.PATH}`, HOME: dir };
    const { stdout, stderr } = spawnSync(shell, ['-c', `${before}; source ${join(dir, shell)}; ${commands}`], {
      encoding: 'utf8',
      env,
    });
    expect(stderr).toBe('');
    return stdout;
  }
  const asked = (): string => readFileSync(join(dir, 'asked'), 'utf8');

  test('the script for bash completes a command line', () => {
    const line = `COMP_WORDS=(quorate topics '') COMP_CWORD=2; _quorate quorate; printf '%s;' "\${COMPREPLY[@]}"`;
    expect([inShell('bash', line), asked()]).toEqual(['list;log dump;', 'complete|--|topics||']);
  });

  test('the script for bash completes the names of files without compopt, which macOS lacks', () => {
    const asksForFiles = `files() { echo '${FILES}'; }; enable -n compopt 2>/dev/null`;
    const line = `COMP_WORDS=(files ${dir}/quo) COMP_CWORD=1; _quorate files; printf '%s;' "\${COMPREPLY[@]}"`;
    expect(inShell('bash', line, asksForFiles)).toBe(`${dir}/quorate;`);
  });

  test.skipIf(!isThere('fish'))('the script for fish completes a command line', () => {
    expect(inShell('fish', `complete -C 'quorate topics '`)).toBe('list\tall\nlog dump\tb:c\n');
    expect(asked()).toBe('complete|--|topics||');
  });

  test.skipIf(!isThere('zsh'))('the script for zsh completes a command line', () => {
    // Stub zsh's own functions, because only their arguments matter.
    const reported = `_describe() { print -r -- "\${(@P)\${@[-1]}}" }; words=(quorate topics ''); CURRENT=3; _quorate`;
    expect(inShell('zsh', reported, 'compdef() { true }')).toBe('list:all log dump:b:c\n');
    expect(asked()).toBe('complete|--|topics||');
  });
});
