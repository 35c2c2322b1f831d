/** Cuts and reads the logs of stopped brokers. Each log has one segment, without compression. */
import { readFileSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import type { Random } from '../../../../src/base/random.ts';
import { between, chance } from '../../../sim/world/random-streams.ts';

const FIRST_SEGMENT = '00000000000000000000.log';
/** A batch begins with its offset in 8 bytes, and the length of the rest in 4. */
const LENGTH_AT = 8;
const HEAD_BYTES = 12;
const CUT_SHARE = 0.75;

export class ReplicaFile {
  readonly #path: string;
  #flushedBytes = 0;

  constructor(logDir: string, topic: string, partition: number) {
    this.#path = join(logDir, `${topic}-${partition}`, FIRST_SEGMENT);
  }

  /** Most logs end at a random byte of what was written since the last loss of power, so also within a batch. */
  cutTail(random: Random): void {
    const { size } = statSync(this.#path);
    const cutAt = between(random, Math.min(size, this.#flushedBytes), size);
    this.#flushedBytes = chance(random, CUT_SHARE) ? cutAt : size;
    truncateSync(this.#path, this.#flushedBytes);
  }

  /** The numbers of the messages in whole batches. */
  numbers(): readonly number[] {
    const bytes = readFileSync(this.#path);
    let end = 0;
    while (end + HEAD_BYTES <= bytes.length) {
      const next = end + HEAD_BYTES + bytes.readUInt32BE(end + LENGTH_AT);
      if (next > bytes.length) break;
      end = next;
    }
    return [...bytes.toString('latin1', 0, end).matchAll(/message (\d+);/g)].map(([, number]) => Number(number));
  }
}
