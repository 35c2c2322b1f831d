/** Reads a log backwards in whole batches. The log itself can only be read forwards. */
import { QuorateError } from '../../base/error.ts';
import { type Offset, offset } from '../../base/ids.ts';
import type { MetadataLog } from '../../engine/storage/log/log.ts';
import { readBatchHeader } from '../../schema/bytes/batch.ts';

const READ_BYTES = 256 * 1024;
/** How many offsets to read at once: the first number, and the largest. */
const FIRST_SPAN = 64;
const MAX_SPAN = 4_096;

type ReadLog = Pick<MetadataLog, 'read' | 'startOffset' | 'endOffset'>;

export class BackwardReader {
  readonly #log: ReadLog;
  #span = FIRST_SPAN;

  constructor(log: ReadLog) {
    this.#log = log;
  }

  /** The end of the batch that contains this offset. Throws QuorateError, as `before` does. */
  async endOfBatch(at: number): Promise<number> {
    const [batch] = await this.#read(at, this.#log.endOffset, 1);
    return batch === undefined ? at + 1 : readBatchHeader(batch).endOffset;
  }

  /**
   * The last batches before `end`, at least one, in log order. `end` must be the end of a batch, after the start of the
   * log.
   */
  async before(end: number): Promise<readonly Uint8Array[]> {
    for (;;) {
      const batches = await this.#read(Math.max(this.#log.startOffset, end - this.#span), offset(end), READ_BYTES);
      const last = batches.at(-1);
      const isWhole = last !== undefined && readBatchHeader(last).endOffset === end;
      if (isWhole) {
        this.#span = Math.min(MAX_SPAN, this.#span * 2);
        return batches;
      }
      // The batches exceeded READ_BYTES, or a segment ends between them.
      if (this.#span === 1)
        throw new QuorateError('POSITION_OUT_OF_RANGE', `no batch of the log ends at offset ${end}`);
      this.#span = Math.max(1, this.#span >> 2);
    }
  }

  #read(from: number, end: Offset, maxBytes: number): Promise<readonly Uint8Array[]> {
    return new Promise((resolve, reject) => {
      this.#log.read(offset(from), end, maxBytes, (result) => {
        if (result instanceof QuorateError) reject(result);
        else resolve(result);
      });
    });
  }
}
