/**
 * The bugs that a separate world must find. Its folder has them in `bugs`, and has a `main.ts` that runs seeds. A
 * bundle with one of them takes a second, far less than a compiled copy.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { build } from 'vite';
import { type Mutant, readMutant } from './mutant.ts';

const MAX_SEEDS = 400;

export interface Bug extends Mutant {
  readonly folder: string;
  /** The one file that its patch changes. */
  readonly file: string;
  /** The search begins at this seed, which has found the bug before. */
  readonly seed: number;
}

/** `world`: the name of its folder. */
export function readBugs(world: string): Bug[] {
  const folder = join('test', 'sim', world);
  return readdirSync(join(folder, 'bugs')).map((name) => {
    const path = join(folder, 'bugs', name);
    const text = readFileSync(path, 'utf8');
    const file = /^\+\+\+ b\/(\S+)/m.exec(text)?.[1] ?? '';
    return { ...readMutant(path), folder, file, seed: Number(/^Seed: (\d+)/m.exec(text)?.[1] ?? 1) };
  });
}

/** All bugs of a world take minutes, so only the nightly workflow plants them. Other runs plant the `usual` ones. */
export function bugsToPlant(world: string, usual: readonly string[]): Bug[] {
  const all = readBugs(world);
  for (const name of usual)
    if (!all.some((bug) => bug.name === name)) throw new Error(`${world} has no planted bug ${name}`);
  return all.filter(({ name }) => process.env.QUORATE_ALL_BUGS === '1' || usual.includes(name));
}

/** Runs seeds with the bug until an invariant breaks. Returns its id, if one does, and all output. */
export async function findBug(bug: Bug): Promise<{ readonly killer: string | undefined; readonly output: string }> {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-planted-'));
  try {
    const args = [await plant(bug, directory), `${MAX_SEEDS}`, `${bug.seed}`, '--bail'];
    const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    return { killer: /^seed \d+: ([A-Z]\d+)/.exec(stdout)?.[1], output: stdout + stderr };
  } finally {
    rmSync(directory, { recursive: true });
  }
}

/** Bundles `main.ts` with the bug into an empty directory outside of any repository. Returns the program's path. */
async function plant({ path, folder, file }: Bug, directory: string): Promise<string> {
  cpSync(file, join(directory, file));
  const env = { ...process.env, GIT_CEILING_DIRECTORIES: dirname(directory) };
  execFileSync('git', ['apply', resolve(path)], { cwd: directory, env });
  const load = (id: string): string | null =>
    id === resolve(file) ? readFileSync(join(directory, file), 'utf8') : null;
  await build({
    configFile: false,
    logLevel: 'error',
    plugins: [{ name: 'plant', enforce: 'pre', load }],
    ssr: { noExternal: true },
    build: {
      ssr: join(folder, 'main.ts'),
      outDir: directory,
      emptyOutDir: false,
      rolldownOptions: { output: { entryFileNames: 'main.mjs' } },
    },
  });
  return join(directory, 'main.mjs');
}
