/**
 * `node dist-test/test/sim/formation/planted.js [seeds]`: plants each bug of this folder, and prints which invariant
 * finds it.
 */
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Build } from '../mutants/build.ts';
import { readMutant } from '../mutants/mutant.ts';

const FOLDER = join('test', 'sim', 'formation');
const [seeds = '100'] = process.argv.slice(2);
const sound = Build.sound();
const build = sound.copy();
try {
  for (const file of readdirSync(FOLDER).filter((name) => name.endsWith('.patch'))) {
    const { name, path, killers } = readMutant(join(FOLDER, file));
    build.plant(path, sound);
    const main = join('dist-test', FOLDER, 'main.js');
    const { stdout } = spawnSync(process.execPath, [main, seeds], { cwd: build.directory, encoding: 'utf8' });
    const invariants = [...stdout.matchAll(/^seed (\d+): (F\d)/gm)].map(([, seed, invariant]) => ({
      seed,
      invariant: invariant ?? '',
    }));
    const isKilled = invariants.length > 0 && invariants.every(({ invariant }) => killers.includes(invariant));
    if (!isKilled) process.exitCode = 1;
    const found =
      invariants.length === 0
        ? 'nothing found it'
        : `${invariants[0]?.invariant}, first by seed ${invariants[0]?.seed}, by ${invariants.length} of ${seeds}`;
    process.stdout.write(`${isKilled ? 'killed' : 'SURVIVED'} ${name}: ${found}\n`);
    build.restore(sound);
  }
} finally {
  build.remove();
  sound.remove();
}
