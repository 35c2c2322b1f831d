/** The bugs that this world must find. A bundle with one of them takes a second, far less than a compiled copy. */
import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { build } from 'vite';
import { type Mutant, readMutant } from '../mutants/mutant.ts';

const FOLDER = join('test', 'sim', 'rolling-migration');

export interface Bug extends Mutant {
  /** The one file that its patch changes. */
  readonly file: string;
  /** The search begins at this seed, which has found the bug before. */
  readonly seed: number;
}

export function readBugs(): Bug[] {
  return readdirSync(join(FOLDER, 'bugs')).map((name) => {
    const path = join(FOLDER, 'bugs', name);
    const text = readFileSync(path, 'utf8');
    const file = /^\+\+\+ b\/(\S+)/m.exec(text)?.[1] ?? '';
    return { ...readMutant(path), file, seed: Number(/^Seed: (\d+)/m.exec(text)?.[1] ?? 1) };
  });
}

/** Bundles `main.ts` with the bug into an empty directory outside of any repository. Returns the program's path. */
export async function plant({ path, file }: Bug, directory: string): Promise<string> {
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
      ssr: join(FOLDER, 'main.ts'),
      outDir: directory,
      emptyOutDir: false,
      rolldownOptions: { output: { entryFileNames: 'main.mjs' } },
    },
  });
  return join(directory, 'main.mjs');
}
