/** Reads and writes the file in which a broker caches where each leader epoch of a log begins. The calls block. */
import { readFileSync } from 'node:fs';
import type { DataBatch } from '../../../net/kafka/log/data-batch.ts';
import { unlessMissing } from '../logs/segments.ts';

export interface EpochStart {
  readonly epoch: number;
  readonly startOffset: number;
}

/** Empty: the file is missing or damaged. */
export function epochsIn(path: string): readonly EpochStart[] {
  const text = unlessMissing(() => readFileSync(path, 'latin1')) ?? '';
  const epochs = Array.from(text.matchAll(/^(\d{1,10}) (\d{1,15})$/gm), ([, epoch, startOffset]) => ({
    epoch: Number(epoch),
    startOffset: Number(startOffset),
  }));
  const ascends = epochs.every(({ epoch, startOffset }, at) => {
    const next = epochs[at + 1];
    return next === undefined || (epoch < next.epoch && startOffset <= next.startOffset);
  });
  return ascends && text === epochsText(epochs) ? epochs : [];
}

export function epochsText(epochs: readonly EpochStart[]): string {
  return `${[0, epochs.length, ...epochs.map(({ epoch, startOffset }) => `${epoch} ${startOffset}`)].join('\n')}\n`;
}

/**
 * The epochs that have messages from `startOffset` up to `endOffset`. `batches` begin at that start, and are read only
 * until the cache begins. A follower without epochs would cut off its whole log.
 */
export function epochsBetween(
  cached: readonly EpochStart[],
  batches: Iterable<DataBatch>,
  { startOffset, endOffset }: { readonly startOffset: number; readonly endOffset: number },
): readonly EpochStart[] {
  const cachedFrom = cached[0]?.startOffset ?? endOffset;
  const missing: EpochStart[] = [];
  for (const { epoch, baseOffset } of cachedFrom > startOffset ? batches : []) {
    if (baseOffset >= cachedFrom) break;
    if (epoch > (missing.at(-1)?.epoch ?? -1)) missing.push({ epoch, startOffset: baseOffset });
  }
  return [...missing, ...cached.filter(({ epoch }) => epoch > (missing.at(-1)?.epoch ?? -1))]
    .map(({ epoch, startOffset: own }) => ({ epoch, startOffset: Math.max(own, startOffset) }))
    .filter((each, at, all) => each.startOffset < Math.min(endOffset, all[at + 1]?.startOffset ?? endOffset));
}
