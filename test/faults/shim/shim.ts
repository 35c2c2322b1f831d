/**
 * Builds the libraries between a process and its system, if there is a compiler, and has the environment that loads
 * them.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const SOURCES = join(process.cwd(), 'test', 'faults', 'shim');

/** The path of the library, or why there is none. */
export type BuiltShim = { readonly library: string } | { readonly reason: string };

/** `source`: shim.c watches changes of files, hanging-names.c simulates DNS names whose lookups hang. */
export function buildShim(dir: string, source: 'shim' | 'hanging-names' = 'shim'): BuiltShim {
  if (process.platform !== 'linux') return { reason: `it is made for Linux, not for ${process.platform}` };
  const library = join(dir, `${source}.so`);
  const line = ['-shared', '-fPIC', '-O2', '-o', library, join(SOURCES, `${source}.c`), '-ldl'];
  const { error, status, stderr } = spawnSync('cc', line, { encoding: 'utf8' });
  if (error !== undefined) return { reason: `no C compiler: ${error.message}` };
  if (status !== 0) return { reason: `it does not compile here:\n${stderr}` };
  return { library };
}

/** The notes about one watched directory, and requests to the process that writes them. */
export class ShimSide {
  readonly root: string;
  readonly dir: string;
  readonly #library: string;

  constructor(library: string, root: string, dir: string) {
    this.#library = library;
    this.root = root;
    this.dir = dir;
    mkdirSync(dir, { recursive: true });
  }

  get env(): NodeJS.ProcessEnv {
    return {
      LD_PRELOAD: this.#library,
      QUORATE_SHIM_ROOT: this.root,
      QUORATE_SHIM_SIDE: this.dir,
      UV_USE_IO_URING: '0',
    };
  }

  /** The n-th flush of a file from now on fails with EIO, once. */
  failFlush(nth: number): void {
    writeFileSync(join(this.dir, 'fail-flush'), `${nth}\n`);
  }

  /** Cancels {@link failFlush}. Returns false if the flush has failed already. */
  allowFlush(): boolean {
    const order = join(this.dir, 'fail-flush');
    const isPending = existsSync(order);
    rmSync(order, { force: true });
    return isPending;
  }

  /** `overwriting`: the file system needs space even to overwrite, reserved or not. */
  takeSpace({ overwriting = false }: { readonly overwriting?: boolean } = {}): void {
    writeFileSync(join(this.dir, 'no-space'), '');
    if (overwriting) writeFileSync(join(this.dir, 'no-overwriting'), '');
  }

  giveSpace(): void {
    for (const order of ['no-space', 'no-overwriting']) rmSync(join(this.dir, order), { force: true });
  }
}
