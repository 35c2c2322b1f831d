/** Builds the program of a release from the history of this clone. */
import { execFile } from 'node:child_process';
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual, promisify } from 'node:util';
import { messageOf } from '../../src/base/error.ts';

const LAST_RELEASE = '9f537ec5c1d54678e732d94eb0c5c49eba1f10b5';
/** The benchmarks of access checks and of kept topics compare with the release before those. */
export const RELEASE_0_5_0 = '5ea5c5b2e3a333e80356549912ee81e754a78579';

const run = promisify(execFile);

/** Builds only the bundle, which takes seconds, in the empty directory `dir`. Returns the path of its bin/quorate. */
export function buildLastRelease(dir: string): Promise<string> {
  return buildRelease(dir, LAST_RELEASE);
}

/** The same for the release at any commit. */
export async function buildRelease(dir: string, commit: string): Promise<string> {
  await unpackRelease(dir, commit);
  const own = lockedPackages(process.cwd());
  if (Object.entries(lockedPackages(dir)).every(([path, locked]) => isDeepStrictEqual(locked, own[path])))
    symlinkSync(join(process.cwd(), 'node_modules'), join(dir, 'node_modules'));
  else await run('npm', ['ci', '--ignore-scripts', '--include=dev'], { cwd: dir });
  const vite = join(dir, 'node_modules', '.bin', 'vite');
  await run(vite, ['build', '--config', 'tools/program.config.mjs'], { cwd: dir });
  return join(dir, 'bin', 'quorate');
}

/** Writes the files of a release into the empty directory `dir`. */
export async function unpackRelease(dir: string, commit: string = LAST_RELEASE): Promise<void> {
  await fetchIfMissing(commit);
  const archive = join(dir, 'release.tar');
  await run('git', ['archive', '--output', archive, commit]);
  await run('tar', ['-xf', archive], { cwd: dir });
}

async function fetchIfMissing(commit: string): Promise<void> {
  const look = (): Promise<unknown> => run('git', ['cat-file', '-e', `${commit}^{commit}`]);
  try {
    await look().catch(async (missing) => {
      const { stdout } = await run('git', ['rev-parse', '--is-shallow-repository']);
      if (stdout.trim() !== 'true') throw missing;
      await run('git', ['fetch', '--depth=1', 'origin', commit]);
    });
  } catch (thrown) {
    const what = `this test builds an earlier release, but its commit ${commit} is not in the history of this clone`;
    throw new Error(`${what}. Run the test in a clone with the whole history. ${messageOf(thrown)}`);
  }
}

/** The dependencies in the lock file, without the entry of Quorate itself. */
function lockedPackages(dir: string): Readonly<Record<string, unknown>> {
  const { packages } = JSON.parse(readFileSync(join(dir, 'package-lock.json'), 'utf8'));
  return { ...packages, '': null };
}
