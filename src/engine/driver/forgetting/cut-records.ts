/**
 * Saves the records that a follower cuts off its log. Usually they were never committed. But a node learns of a commit
 * only a moment later, so if another voter's disk has forgotten them, this may be the last copy of a committed change.
 *
 * Invariants:
 * 1. The copy is written in the lane of the log, so it is durable before the log is cut.
 * 2. If the disk has no space for the copy, the log is cut all the same.
 */
import type { Offset } from '../../../base/ids.ts';
import type { DiskOp } from '../../storage/disk.ts';
import { cutBaseOffset, cutPath, FLUSH_LOG_DIRECTORY, LOG_DIRECTORY } from '../../storage/layout.ts';
import type { DriverContext } from '../context.ts';

type Dependencies = Pick<DriverContext, 'disk' | 'fatal' | 'log' | 'report'>;

/** How many copies a node keeps. */
const MAX_FILES = 10;

export class CutRecords {
  readonly #context: Dependencies;
  /** Oldest first. */
  #paths: readonly string[];

  constructor(context: Dependencies) {
    this.#context = context;
    const names = context.disk.list(LOG_DIRECTORY).filter((name) => cutBaseOffset(name) !== null);
    this.#paths = names.map((name) => `${LOG_DIRECTORY}/${name}`);
  }

  /** Saves the records from `endOffset` on before they are cut. `epoch`: that of the leader that lacks them. */
  save(endOffset: Offset, epoch: number): void {
    const { disk, fatal, log, report } = this.#context;
    const path = cutPath(endOffset, epoch);
    const paths = [...this.#paths.filter((other) => other !== path), path];
    this.#paths = paths.slice(-MAX_FILES);
    const ops: DiskOp[] = [
      ...paths.slice(0, -MAX_FILES).map((old): DiskOp => ({ kind: 'remove', path: old })),
      { kind: 'write', path, position: 0, chunks: log.readToEndSync(endOffset) },
      { kind: 'flush', path },
      FLUSH_LOG_DIRECTORY,
    ];
    disk.run('log', ops, (error) => {
      if (error?.code === 'NO_SPACE') report('warn', 'cut-records-not-saved', { endOffset, reason: error.message });
      else if (error !== null) fatal(new Error(`the disk failed: ${error.message}`));
    });
    report('info', 'log-truncated', { endOffset, records: log.endOffset - endOffset, copy: path });
  }
}
