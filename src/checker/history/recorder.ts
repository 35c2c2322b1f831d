/** Records the history during a run. */

import type { ProcessEnd } from '../cluster/checked-process.ts';
import type {
  AppliedFault,
  FinalTopic,
  History,
  KeyOperation,
  PartitionName,
  ProduceAttempt,
  Reading,
  Stuck,
  TopicCreation,
} from './history.ts';
import { checksumOf, idOf } from './message-content.ts';

/** A message as a consumer received it. */
export interface ConsumedMessage {
  readonly offset: number;
  readonly leaderEpoch: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array;
}

/** A reading that grows. */
export class GrowingReading implements Reading {
  readonly consumer: string;
  readonly kind: 'live' | 'final';
  readonly partition: PartitionName;
  readonly offsets: number[] = [];
  readonly ids: number[] = [];
  readonly leaderEpochs: number[] = [];
  readonly contents: number[] = [];
  lastError = 'none';

  constructor(consumer: string, kind: 'live' | 'final', partition: PartitionName) {
    this.consumer = consumer;
    this.kind = kind;
    this.partition = partition;
  }

  /** The next offset to read. */
  get position(): number {
    return (this.offsets.at(-1) ?? -1) + 1;
  }

  add(message: ConsumedMessage): void {
    this.offsets.push(message.offset);
    this.ids.push(idOf(message));
    this.leaderEpochs.push(message.leaderEpoch);
    this.contents.push(checksumOf(message));
  }
}

export class Recorder implements History {
  readonly attempts: ProduceAttempt[] = [];
  readonly readings: GrowingReading[] = [];
  readonly operations: KeyOperation[] = [];
  readonly creations: TopicCreation[] = [];
  readonly faults: AppliedFault[] = [];
  readonly ends: readonly ProcessEnd[];
  readonly stuck: Stuck[] = [];
  topics: readonly FinalTopic[] = [];
  /** The clock of the run. */
  readonly nowMs: () => number;
  #nextId = 0;

  constructor(nowMs: () => number, ends: readonly ProcessEnd[]) {
    this.nowMs = nowMs;
    this.ends = ends;
  }

  /** Reserves `count` unused ids, and returns the first one. */
  takeIds(count: number): number {
    const first = this.#nextId;
    this.#nextId += count;
    return first;
  }

  reading(consumer: string, kind: 'live' | 'final', partition: PartitionName): GrowingReading {
    const reading = new GrowingReading(consumer, kind, partition);
    this.readings.push(reading);
    return reading;
  }
}
