/**
 * Moves that are given up when they are half done. A job adds several replicas to each partition, just after two
 * brokers have died, one of them unnoticed. So some partitions have one new replica in sync, wait for another, and lack
 * an old one.
 */
import type { Random } from '../../../src/base/random.ts';
import { pick, shuffled } from '../world/random-streams.ts';

const FACTOR = 4;
/** By then, living replicas have usually caught up. */
const CANCEL_AFTER_MS = 500;
const DOWN_MS = 700;

export function drawHalfDoneMoves(
  atMs: number,
  brokers: readonly number[],
  random: Random,
): { readonly ops: readonly object[]; readonly faults: readonly object[] } {
  if (brokers.length < FACTOR) return { ops: [], faults: [] };
  const crash = { kind: 'crash', atMs, trigger: { kind: 'now' }, power: null, downMs: DOWN_MS };
  const job = {
    type: 'REPLICATION_FACTOR',
    brokerId: pick(random, brokers),
    factor: FACTOR,
    throttleBytesPerSecond: 0,
  };
  return {
    ops: [
      { kind: 'startMoveJob', atMs, ...job, isTried: false },
      { kind: 'cancelMoveJob', atMs: atMs + CANCEL_AFTER_MS },
    ],
    faults: shuffled(random, brokers)
      .slice(0, 2)
      .map((node, at) => ({ ...crash, node, silent: at === 0 })),
  };
}
