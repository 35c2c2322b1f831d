/** What is suggested at the end of a command line, and what the shells make of it. */

import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { QuorateError } from '../../src/base/error.ts';
import { COMPLETION_SCRIPTS, type Shell } from '../../src/cli/completion/completion-scripts.ts';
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

describe('complete', () => {
  test.each([
    ['commands', ['top'], ['topics']],
    ['commands of a group, after an option with its value', ['-o', 'json', 'topics', 'de'], ['delete', 'describe']],
    ['options', ['topics', 'create', '--rep'], ['--replication-factor', '--replica-assignment']],
    ['values of an option', ['topics', 'list', '-o', ''], ['text', 'json', 'yaml']],
    ['values behind =', ['topics', 'list', '--output=j'], ['--output=json']],
    ['values behind =, as bash parts them', ['topics', 'list', '--output', '=', 'j'], ['json']],
    ['the same before the value begins', ['topics', 'list', '--output', '='], ['text', 'json', 'yaml']],
    ['files', ['topics', 'list', '-c', ''], [':files']],
    ['arguments', ['completion', ''], ['bash', 'zsh', 'fish']],
    ['arguments that are files', ['config', 'validate', ''], [':files']],
    ['commands of the metadata shell', ['metadata', 'shell', 'c'], ['cat', 'cd']],
    ['what follows them', ['metadata', 'shell', 'cat', 'c'], []],
    ['a name that is new', ['topics', 'create', '--topic', ''], []],
    ['nothing hidden', ['com'], ['completion']],
  ])('%s', async (_what, words, expected) =>
    expect((await suggested(...words)).toSorted()).toEqual(expected.toSorted()),
  );

  test('topics: asked from the cluster that the line names', async () => {
    const asked: unknown[] = [];
    const openAdmin = async (options: unknown) => {
      asked.push(options);
      const topics = ['orders', 'other', 'users'].map((name) => ({ name, topicId: TOPIC_ID, partitions: 1 }));
      return new FakeAdmin({ ListTopics: () => ({ kind: 'ListTopics', topics }) });
    };
    const line = ['topics', 'describe', '--bootstrap-server', 'c1:9093', '--topic', 'o'];
    expect((await run(['complete', '--', ...line], { openAdmin })).out).toBe('orders\nother\n');
    expect(asked).toMatchObject([{ bootstrap: ['c1:9093'], timeoutMs: 1000 }]);
  });

  test('topics: nobody answers: no suggestion, and no noise', async () => {
    const openAdmin = () => Promise.reject(new QuorateError('UNREACHABLE', 'nobody answers'));
    const line = ['topics', 'describe', '--bootstrap-server', 'c1:9093', '--topic', 'o'];
    expect(await run(['complete', '--', ...line], { openAdmin })).toEqual({ exitCode: 0, out: '', err: '' });
  });
});

describe('completion scripts', () => {
  const dir = scratchForAllTests();
  // Notes what it was asked, and has two suggestions.
  writeFileSync(
    join(dir, 'quorate'),
    `#!/bin/sh\nprintf '%s|' "$@" >'${dir}/asked'\nprintf 'list\\tall\\nlog dump\\tb:c\\n'\n`,
  );
  chmodSync(join(dir, 'quorate'), 0o755);
  const isThere = (shell: Shell): boolean => spawnSync(shell, ['-c', 'true']).status === 0;

  /** What the shell makes of `source SCRIPT; commands`. */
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

  test('bash', () => {
    const line = `COMP_WORDS=(quorate topics '') COMP_CWORD=2; _quorate quorate; printf '%s;' "\${COMPREPLY[@]}"`;
    expect([inShell('bash', line), asked()]).toEqual(['list;log dump;', 'complete|--|topics||']);
  });

  test.skipIf(!isThere('fish'))('fish', () => {
    expect(inShell('fish', `complete -C 'quorate topics '`)).toBe('list\tall\nlog dump\tb:c\n');
    expect(asked()).toBe('complete|--|topics||');
  });

  test.skipIf(!isThere('zsh'))('zsh', () => {
    // Its own functions stand aside: only what they are given counts.
    const told = `_describe() { print -r -- "\${(@P)\${@[-1]}}" }; words=(quorate topics ''); CURRENT=3; _quorate`;
    expect(inShell('zsh', told, 'compdef() { true }')).toBe('list:all log dump:b:c\n');
    expect(asked()).toBe('complete|--|topics||');
  });
});
