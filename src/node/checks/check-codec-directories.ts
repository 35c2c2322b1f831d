/** Checks where Java unpacks the native code of snappy and zstd. A broker starts without it, and fails at a message. */

import { accessSync, constants, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { systemCodeOf } from '../../base/error.ts';
import { IS_LINUX } from '../../base/platform.ts';
import { removeTree } from '../../base/remove-tree.ts';
import type { Environment } from '../../config/environment/placeholders.ts';
import { runtimeOptions, words } from '../../jvm/java-options.ts';
import { type Finding, problem, warning } from './doctor-finding.ts';
import type { CheckRules } from './purposes.ts';

/** Java ignores TMPDIR on Linux. */
const DEFAULT_DIRECTORY = '/tmp';
/** System properties: `directory` replaces java.io.tmpdir, and with one of `installed` nothing is unpacked. */
const CODECS = [
  {
    name: 'snappy',
    directory: 'org.xerial.snappy.tempdir',
    installed: ['org.xerial.snappy.lib.path', 'org.xerial.snappy.use.systemlib'],
  },
  { name: 'zstd', directory: 'ZstdTempFolder', installed: ['ZstdNativePath'] },
] as const;

export function checkCodecDirectories(env: Environment, rules: Pick<CheckRules, 'isRestart'>): readonly Finding[] {
  if (!IS_LINUX) return [];
  const properties = systemProperties(env);
  const unpacked = CODECS.filter(({ installed }) =>
    installed.every((key) => (properties.get(key) ?? 'false') === 'false'),
  );
  const keys = unpacked.map(({ directory }) => (properties.has(directory) ? directory : 'java.io.tmpdir'));
  return [...new Set(keys)].flatMap((key) => {
    const dir = properties.get(key) ?? DEFAULT_DIRECTORY;
    const why = whyUnusable(dir);
    if (why === null) return [];
    const names = unpacked.filter((_, index) => keys[index] === key).map(({ name }) => name);
    const what = `the broker cannot accept messages in ${names.join(' or ')}, because ${dir} ${why}`;
    // A restart must not spread a wrong option. But a cluster may have done without these codecs for years.
    const report = rules.isRestart && properties.has(key) ? problem : warning;
    return [report('codecs', `${what}: name another directory with -D${key}=DIR in KAFKA_OPTS`)];
  });
}

/** In the order in which Java reads them, so the last one counts. */
function systemProperties(env: Environment): ReadonlyMap<string, string> {
  const options = [
    ...[env.JAVA_TOOL_OPTIONS, env.JDK_JAVA_OPTIONS].flatMap(words),
    ...runtimeOptions(env),
    ...[env.KAFKA_OPTS, env._JAVA_OPTIONS].flatMap(words),
  ];
  return new Map([...options.join('\n').matchAll(/^-D(.+?)=(.*)$/gm)].map(([, key = '', value = '']) => [key, value]));
}

/** As the end of a sentence about the directory; null: code in it can run. */
function whyUnusable(dir: string): string | null {
  let trial: string | null = null;
  let isWritten = false;
  try {
    trial = mkdtempSync(join(dir, 'quorate-trial-'));
    writeFileSync(join(trial, 'code'), '\n', { mode: 0o700 });
    isWritten = true;
    accessSync(join(trial, 'code'), constants.X_OK);
    return null;
  } catch (thrown) {
    const code = systemCodeOf(thrown);
    if (code === null) throw thrown;
    return isWritten ? 'is mounted with noexec' : `cannot be written (${code})`;
  } finally {
    if (trial !== null) removeTree(trial);
  }
}
