/**
 * The connections that wait at one listener, because of `max.connections` or `max.connection.creation.rate`.
 *
 * 1. Addresses take turns, so a client that reconnects without a pause delays another by one place.
 * 2. A connection whose client has left is closed, and gets no turn.
 * 3. Their number is limited. At the limit, the address that has the most loses its oldest.
 */
import type { Socket } from 'node:net';
import { must } from '../../base/assert.ts';
import type { Account } from '../../net/budget/connection-budget.ts';

export interface MayWait {
  readonly address: string;
  readonly account: Pick<Account, 'close'>;
}

interface Waiting {
  readonly sinceMs: number;
  readonly proceed: () => void;
}

export const MAX_WAITING = 1_000;
/** Kafka's clients have given up by then. */
const MAX_WAIT_MS = 30_000;
/** A client that has sent more is not read any further, so its end is noticed only when it has its turn. */
const MAX_READ_AHEAD_BYTES = 16 * 1024;

export class WaitingConnections<C extends MayWait> {
  /** By address, in the order of their turns. The connections of an address are in the order of their arrival. */
  readonly #queues = new Map<string, Map<C, Waiting>>();
  #count = 0;

  get isEmpty(): boolean {
    return this.#count === 0;
  }

  /** `reader` has the client's bytes, and has them all again when `proceed` is called. */
  add(connection: C, reader: Socket, proceed: () => void, nowMs: number): void {
    const putBack = readAhead(reader, () => this.#close(connection)); // invariant 2
    const queue = this.#queues.getOrInsertComputed(connection.address, () => new Map());
    queue.set(connection, {
      sinceMs: nowMs,
      proceed: () => {
        putBack();
        proceed();
      },
    });
    if (++this.#count <= MAX_WAITING) return;
    const longest = this.#queues.values().reduce((one, other) => (other.size > one.size ? other : one));
    this.#close(firstOf(longest)[0]); // invariant 3
  }

  /** Call this only if one waits. */
  takeNext(): { readonly connection: C; readonly proceed: () => void } {
    const [address, queue] = firstOf(this.#queues);
    const [connection, { proceed }] = firstOf(queue);
    this.delete(connection);
    if (this.#queues.delete(address)) this.#queues.set(address, queue); // invariant 1
    return { connection, proceed };
  }

  delete(connection: C): void {
    const queue = this.#queues.get(connection.address);
    if (queue?.delete(connection) !== true) return;
    this.#count--;
    if (queue.size === 0) this.#queues.delete(connection.address);
  }

  closeOverdue(nowMs: number): void {
    for (const queue of this.#queues.values())
      for (const [connection, { sinceMs }] of queue) if (nowMs - sinceMs >= MAX_WAIT_MS) this.#close(connection);
  }

  #close(connection: C): void {
    this.delete(connection);
    connection.account.close();
  }
}

function firstOf<K, V>(map: ReadonlyMap<K, V>): readonly [K, V] {
  return must(map.entries().next().value, 'a connection must be waiting');
}

/** Node reports the end of a socket only when all its bytes are read. Returns the function that puts them back. */
function readAhead(socket: Socket, ended: () => void): () => void {
  let bytes: Buffer = Buffer.alloc(0);
  const read = (): void => {
    while (bytes.length < MAX_READ_AHEAD_BYTES) {
      const chunk: Buffer | null = socket.read();
      if (chunk === null) return;
      bytes = Buffer.concat([bytes, chunk]);
    }
  };
  socket.on('readable', read).on('end', ended);
  read();
  return () => {
    socket.off('readable', read).off('end', ended);
    if (bytes.length > 0) socket.unshift(bytes);
  };
}
