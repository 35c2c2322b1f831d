/**
 * Offsets, epochs and node ids. Offsets and epochs are branded numbers, so that one cannot be passed for the other.
 * Both are rejected beyond 2^53, where JavaScript numbers are no longer exact.
 */
import { broken } from './assert.ts';

/** A position in the log. End offsets are exclusive. */
export type Offset = number & { readonly __brand: 'Offset' };
/** A leader epoch. 0 is the epoch of an empty log that nobody has led yet. */
export type Epoch = number & { readonly __brand: 'Epoch' };
/** A controller's or broker's id: 0 … 2^31 − 1. */
export type NodeId = number;

/** The largest id, partition number or other 32-bit field of Kafka. */
export const MAX_INT32 = 0x7fff_ffff;

/** A position that a client may keep. An offset alone may refer to other records after a fail-over. */
export interface OffsetAndEpoch {
  readonly offset: Offset;
  readonly epoch: Epoch;
}

export function offset(value: number): Offset {
  if (!Number.isSafeInteger(value) || value < 0) broken(`not an offset: ${value}`);
  return value as Offset;
}

export function epoch(value: number): Epoch {
  if (!Number.isSafeInteger(value) || value < 0) broken(`not an epoch: ${value}`);
  return value as Epoch;
}

/** The highest epoch. Epochs are 32-bit integers, as in KRaft. */
export const MAX_EPOCH: number = 2 ** 31 - 1;

export const ZERO_OFFSET: Offset = offset(0);
export const ZERO_EPOCH: Epoch = epoch(0);

/** Orders by epoch first, then offset: Raft's "at least as up to date" is `compare(candidate, voter) >= 0`. */
export function compareOffsetAndEpoch(a: OffsetAndEpoch, b: OffsetAndEpoch): number {
  return a.epoch !== b.epoch ? a.epoch - b.epoch : a.offset - b.offset;
}
