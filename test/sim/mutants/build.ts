/**
 * Builds of the simulator outside of the checkout: one without bugs, and one into which bugs are planted in turn. Only
 * the files that a patch changes are compiled again. They are type-checked like all others.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/** Places of the planted code in a compiled file: new or changed lines, or those next to removed ones. */
export interface PlantedLines {
  readonly file: string;
  /** The lines of each hunk. The run must reach at least one of each. */
  readonly hunks: readonly (readonly number[])[];
}

/** The patch is not a valid mutant: it does not apply, the result does not compile, or the program is unchanged. */
export class NotPlanted extends Error {
  override readonly name = 'NotPlanted';
}

const COPIED = ['src', 'test', 'package.json', 'tsconfig.base.json'];

/** The options of the tests, but faster, and unused variables are allowed, because a bug may leave some. */
const TSCONFIG = {
  extends: './tsconfig.base.json',
  compilerOptions: {
    rootDir: '.',
    outDir: 'dist-test',
    tsBuildInfoFile: 'dist-test/.tsbuildinfo',
    composite: false,
    declaration: false,
    incremental: true,
    noUnusedLocals: false,
    noUnusedParameters: false,
    skipLibCheck: true,
    paths: { quorate: ['./src/index.ts'] },
  },
  include: ['src/**/*.ts', 'test/sim/**/*.ts'],
  exclude: ['**/*.test.ts'],
};

/** A directory with a compiled simulator. */
export class Build {
  readonly directory: string;

  private constructor(directory: string) {
    this.directory = directory;
  }

  /** A build of the present checkout. */
  static sound(): Build {
    const directory = mkdtempSync(join(tmpdir(), 'quorate-mutants-'));
    for (const name of COPIED) cpSync(name, join(directory, name), { recursive: true });
    symlinkSync(resolve('node_modules'), join(directory, 'node_modules'));
    writeFileSync(join(directory, 'tsconfig.json'), JSON.stringify(TSCONFIG));
    const build = new Build(directory);
    build.#compile();
    return build;
  }

  /** A copy in another directory. */
  copy(): Build {
    const directory = mkdtempSync(join(tmpdir(), 'quorate-mutants-'));
    cpSync(this.directory, directory, { recursive: true, verbatimSymlinks: true });
    return new Build(directory);
  }

  /** Plants the bug of a patch in this copy of `sound`. Throws {@link NotPlanted}. */
  plant(patch: string, sound: Build): PlantedLines[] {
    const touched = this.#apply(resolve(patch));
    this.#compile();
    const planted = touched.flatMap((source) => {
      const compiled = join('dist-test', source.replace(/\.ts$/, '.js'));
      const hunks = changedLines(join(sound.directory, compiled), join(this.directory, compiled));
      return hunks.length === 0 ? [] : [{ file: join(this.directory, compiled), hunks }];
    });
    if (planted.length === 0) throw new NotPlanted('it changes nothing that is executed');
    return planted;
  }

  /** Removes the planted bug. */
  restore(sound: Build): void {
    rmSync(join(this.directory, 'src'), { recursive: true });
    cpSync(join(sound.directory, 'src'), join(this.directory, 'src'), { recursive: true, preserveTimestamps: true });
  }

  remove(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }

  /** Applies the patch, and returns the files of `src` that it changes. */
  #apply(patch: string): string[] {
    const touched = [...readFileSync(patch, 'utf8').matchAll(/^\+\+\+ b\/(\S+)/gm)].map(([, path]) => path ?? '');
    const foreign = touched.filter((path) => !/^src\/\S+\.ts$/.test(path));
    if (touched.length === 0 || foreign.length > 0) throw new NotPlanted('a bug is planted in .ts files of src');
    // Outside of a repository, git applies the patch to the files themselves, or fails.
    const env = { ...process.env, GIT_CEILING_DIRECTORIES: resolve(this.directory, '..') };
    this.#tool('git', ['apply', patch], env, 'it does not apply');
    return touched;
  }

  #compile(): void {
    mkdirSync(join(this.directory, 'dist-test'), { recursive: true });
    this.#tool(resolve('node_modules', '.bin', 'tsc'), ['-p', '.'], process.env, 'it does not compile');
  }

  #tool(command: string, args: readonly string[], env: NodeJS.ProcessEnv, otherwise: string): void {
    const { status, stdout, stderr } = spawnSync(command, args, { cwd: this.directory, env, encoding: 'utf8' });
    if (status !== 0) throw new NotPlanted(`${otherwise}:\n${stdout ?? ''}${stderr ?? ''}`);
  }
}

/** Changed lines of the second file, by hunk. If lines were only removed: the two lines around the gap. */
function changedLines(before: string, after: string): number[][] {
  const diff = spawnSync('git', ['diff', '--no-index', '-U0', before, after], { encoding: 'utf8' }).stdout;
  return [...diff.matchAll(/^@@ -\S+ \+(\d+)(?:,(\d+))? @@/gm)].map(([, start, count]) => {
    const [first, lines] = [Number(start), Number(count ?? 1)];
    return lines === 0 ? [first, first + 1] : Array.from({ length: lines }, (_, index) => first + index);
  });
}
