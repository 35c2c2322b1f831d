/** Reads the use of a JVM's heap from its file of counters, as `jstat` does. That costs the JVM nothing. */
import type { LimitUse } from '../../../schema/machine-limits.ts';
import { knownUse } from './kernel-files.ts';

/** The magic number, little-endian order, and version 2. */
const SIGNATURE = 'cafec0c00102';
/** Offsets in the file's header, and in that of each counter. */
const FILE = { firstCounter: 24, end: 32 };
const COUNTER = { length: 0, name: 4, value: 16, end: 20 };

/** Empty unless the collector is G1, Kafka's default. Others let garbage fill the heap, so its use says nothing. */
export function jvmHeapOf(file: Buffer): readonly LimitUse[] {
  const counters = countersOf(file);
  if (textOf(counters.get('sun.gc.policy.name')) !== 'GarbageFirst') return [];
  const ofOldGeneration = (name: string): number | null => {
    const value = counters.get(`sun.gc.generation.1.${name}`);
    return value === undefined || value.length < 8 ? null : Number(value.readBigInt64LE());
  };
  return knownUse('broker-heap', ofOldGeneration('space.0.used'), ofOldGeneration('maxCapacity'));
}

function countersOf(file: Buffer): ReadonlyMap<string, Buffer> {
  const counters = new Map<string, Buffer>();
  if (file.length < FILE.end || file.toString('hex', 0, SIGNATURE.length / 2) !== SIGNATURE) return counters;
  for (let at = file.readUInt32LE(FILE.firstCounter); at + COUNTER.end <= file.length;) {
    const counter = file.subarray(at, at + file.readUInt32LE(at + COUNTER.length));
    if (counter.length < COUNTER.end) break;
    const part = (offset: number): Buffer => counter.subarray(counter.readUInt32LE(offset));
    counters.set(textOf(part(COUNTER.name)), part(COUNTER.value));
    at += counter.length;
  }
  return counters;
}

function textOf(bytes: Buffer | undefined): string {
  return bytes?.toString('latin1', 0, bytes.indexOf(0)) ?? '';
}
