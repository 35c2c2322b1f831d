/**
 * Follows the log at any controller, active or not. Sometimes it continues at another one from its present position, or
 * starts from the beginning. Oracle C2 checks what it receives.
 */

import { epoch, type Offset, type OffsetAndEpoch, offset } from '../../../src/base/ids.ts';
import type { FollowSink } from '../../../src/engine/driver/ports.ts';
import { readBatchHeader } from '../../../src/schema/bytes/batch.ts';
import { Client } from './actor.ts';
import { chance, pick, uniform } from './random-streams.ts';
import type { RpcConnection } from './rpc.ts';

/** The longest time at one controller. */
const STAY_MS = 3_000;
const RESTART_PROBABILITY = 0.25;
const RETRY_MS = 300;

export class Observer extends Client {
  #position: OffsetAndEpoch | null = null;
  #connection: RpcConnection | null = null;
  /** The number of the present connection. Messages of others are ignored. */
  #stay = 0;

  /** Connects to a controller, and to another one after a while. */
  start(): void {
    if (chance(this.random, RESTART_PROBABILITY)) this.#position = null;
    this.#go(pick(this.random, this.world.controllers), this.#position);
  }

  /**
   * Connects with a false position: its own offset or `before`, with another epoch. Returns false if it has no position
   * yet.
   */
  stray(controller: number, epochsOff: number, before: Offset | null): boolean {
    const position = this.#position;
    if (position === null || position.offset === 0 || position.epoch + epochsOff < 0) return false;
    const from = before !== null && before > 0 && before < position.offset ? before : position.offset;
    this.#go(controller, { offset: from, epoch: epoch(position.epoch + epochsOff) });
    return true;
  }

  #go(controller: number, position: OffsetAndEpoch | null): void {
    const stay = ++this.#stay;
    this.#connection?.close();
    this.#connection = this.world.rpc.connect(this.process, controller, () => this.#leave(stay, RETRY_MS));
    this.#connection.follow(position, 'observer', this.#sink(stay));
    this.#leave(stay, uniform(this.random, 0.1, 1) * STAY_MS);
  }

  /** As if its process had died and lost all its data. */
  restart(): void {
    this.#position = null;
    this.start();
  }

  #leave(stay: number, delayMs: number): void {
    this.world.timeline.after(delayMs, 'observer.move', this.process.nodeId, () => {
      if (stay === this.#stay) this.start();
    });
  }

  #sink(stay: number): FollowSink {
    let snapshot: OffsetAndEpoch | null = null;
    return {
      snapshotBegin: (id) => {
        snapshot = id;
        return true;
      },
      snapshotChunk: () => true,
      snapshotEnd: () => {
        if (stay === this.#stay) this.#position = snapshot;
        return true;
      },
      batches: (batches) => {
        const last = batches.at(-1);
        if (last === undefined || stay !== this.#stay) return true;
        const header = readBatchHeader(last);
        this.#position = { offset: offset(header.endOffset), epoch: header.epoch };
        return true;
      },
      failed: () => this.#leave(stay, RETRY_MS),
    };
  }
}
