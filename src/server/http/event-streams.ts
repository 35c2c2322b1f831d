/**
 * The open streams of server-sent events.
 *
 * Invariants:
 * 1. Their number is limited. At the limit, the principal or address that has the most gives way.
 * 2. The login and the right of each stream are checked again every second.
 * 3. A stream ends with its connection, even if it still waits behind another response there.
 */
import type { ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { setTimeout as after } from 'node:timers/promises';
import { FairLimiter } from '../../base/collections/fair-limiter.ts';
import { QuorateError } from '../../base/error.ts';
import type { BoundUse } from '../../base/limiter.ts';
import { accountOf } from '../../net/budget/connection-budget.ts';
import type { HttpEvents } from './http-route.ts';
import { SAFE_HEADERS } from './send-response.ts';

/** An event stream for one client. */
export interface CheckedEvents extends HttpEvents {
  /** Its principal, or else its address. */
  readonly owner: string;
  /** Whether the client may still read it. */
  isAllowed(): Promise<boolean>;
}

interface OpenStream {
  readonly socket: Duplex;
  /** Does nothing if it has ended. */
  end(): void;
}

const MAX_STREAMS = 100;
/** A client with this many unread event bytes is disconnected. It reconnects and gets the present state. */
const MAX_UNREAD_BYTES = 1024 * 1024;
/** How often a comment is sent, so that dead connections are noticed. */
const KEEP_ALIVE_MS = 15_000;
const CHECK_MS = 1_000;

export class EventStreams {
  readonly #open = new FairLimiter<OpenStream>('event_streams', MAX_STREAMS, (stream) => stream.end());

  use(): BoundUse {
    return this.#open.use();
  }

  /** Call this when a connection has closed. Node does not close the responses that wait there (invariant 3). */
  endAllOf(socket: Duplex): void {
    for (const stream of this.#open) if (stream.socket === socket) stream.end();
  }

  /** Throws OVERLOADED if the client has its share already. */
  serve({ events, owner, isAllowed }: CheckedEvents, response: ServerResponse): void {
    const { socket } = response.req;
    if (socket.destroyed) return;
    const { containment } = accountOf(socket);
    const write = containment.around((text: string): void => {
      if (response.writableEnded) return;
      if (response.writableLength > MAX_UNREAD_BYTES) socket.destroy();
      else response.write(text);
      accountOf(socket).noteWrite();
    });
    let stop: (() => void) | null = null;
    const stream: OpenStream = {
      socket,
      end: () => {
        this.#open.delete(stream);
        clearInterval(keepAlive);
        stop?.();
        stop = null;
        response.end();
      },
    };
    if (!this.#open.tryAdd(owner, stream))
      throw new QuorateError('OVERLOADED', `the limit of ${MAX_STREAMS} open console pages is reached; close one`);
    const keepAlive = setInterval(() => write(':\n\n'), KEEP_ALIVE_MS);
    response.writeHead(200, { ...SAFE_HEADERS, 'Content-Type': 'text/event-stream', 'Cache-Control': 'no-store' });
    response.flushHeaders();
    stop = events((event, data) => write(`event: ${event}\ndata: ${JSON.stringify(data)}\n\n`));
    this.#whileAllowed(stream, isAllowed).finally(stream.end).catch(containment.fail);
  }

  /** Invariant 2. The page connects again, and then gets the reason. */
  async #whileAllowed(stream: OpenStream, isAllowed: () => Promise<boolean>): Promise<void> {
    try {
      do await after(CHECK_MS, undefined, { ref: false });
      while (this.#open.has(stream) && (await isAllowed()));
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
    }
  }
}
