import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { checkCodecDirectories } from '../../../src/node/checks/check-codec-directories.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';

describe.skipIf(process.platform !== 'linux')("the check of Java's temporary directory", () => {
  const dir = scratchForEachTest();
  const [good, missing] = [`-Djava.io.tmpdir=${dir}`, `-Djava.io.tmpdir=${dir}/typo`];

  test('warns of a mount with noexec, and leaves no file there', ({ skip }) => {
    if (spawnSync('mount', ['-t', 'tmpfs', '-o', 'noexec,size=1m', 'tmpfs', dir]).status !== 0) skip('it needs root');
    onTestFinished(() => void execFileSync('umount', [dir]));
    const message = expect.stringContaining(`snappy or zstd, because ${dir} is mounted with noexec`);
    expect(checkCodecDirectories({ KAFKA_OPTS: good }, {})).toMatchObject([{ status: 'warning', message }]);
    expect(readdirSync(dir)).toEqual([]);
  });

  test('refuses a restart with a mistyped directory, for the codecs that use it', () => {
    const env = { JAVA_TOOL_OPTIONS: missing, KAFKA_OPTS: `-Dorg.xerial.snappy.tempdir=${dir}` };
    const message = expect.stringContaining(`in zstd, because ${dir}/typo cannot be written (ENOENT)`);
    expect(checkCodecDirectories(env, { isRestart: true })).toMatchObject([{ status: 'problem', message }]);
  });

  test('accepts a later option with a usable directory, and installed libraries', () => {
    for (const KAFKA_OPTS of [good, '-Dorg.xerial.snappy.use.systemlib=true -DZstdNativePath=/lib/zstd.so'])
      expect(checkCodecDirectories({ JAVA_TOOL_OPTIONS: missing, KAFKA_OPTS }, {})).toEqual([]);
  });
});
