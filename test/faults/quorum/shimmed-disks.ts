/** Puts the shim below the file calls of each controller, and knows which errors of its disk excuse its end. */
import { join } from 'node:path';
import type { ProcessOptions } from '../../../src/checker/cluster/checked-process.ts';
import type { RunOptions } from '../../../src/checker/run.ts';
import { type BuiltShim, buildShim, ShimSide } from '../shim/shim.ts';

/** The exit code of a controller that cannot use its directory. */
const STORAGE_ERROR = 5;

export class ShimmedDisks {
  /** Controllers with a simulated failure of a flush. They may end by themselves if they log the reason. */
  readonly flushFailures = new Set<number>();
  /**
   * Controllers whose disk was full for a while. If they start then, they cannot lock their directory, and log that.
   */
  readonly spaceTaken = new Set<number>();
  readonly #run: RunOptions;
  readonly #sides = new Map<number, ShimSide>();
  #shim: BuiltShim | null = null;

  constructor(run: RunOptions) {
    this.#run = run;
  }

  /** null: there is no shim. */
  sideOf(id: number): ShimSide | null {
    return this.#sides.get(id) ?? null;
  }

  readonly controllerOptions = (id: number, dir: string): Pick<ProcessOptions, 'env' | 'mayEnd'> => {
    const shim = this.#built();
    if ('library' in shim) this.#sides.set(id, new ShimSide(shim.library, dir, join(this.#run.dir, `side-${id}`)));
    return {
      env: { ...process.env, ...this.sideOf(id)?.env },
      mayEnd: (code, lastWords) =>
        (code === 1 && this.flushFailures.has(id) && /EIO/.test(lastWords)) ||
        (code === STORAGE_ERROR && this.spaceTaken.has(id) && /cannot lock .*ENOSPC/.test(lastWords)),
    };
  };

  #built(): BuiltShim {
    if (this.#shim !== null) return this.#shim;
    this.#shim = buildShim(this.#run.dir);
    if ('reason' in this.#shim)
      this.#run.report(`no power loss and no errors of disks in this run: ${this.#shim.reason}`);
    return this.#shim;
  }
}
