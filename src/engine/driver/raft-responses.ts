/**
 * Passes the responses of consensus to the transport. Responses with parts of the log or of a snapshot are read from
 * the disk first.
 */

import { sometimes } from '../../base/coverage.ts';
import { type BoundUse, Limiter } from '../../base/limiter.ts';
import type { ReplyTo } from '../../raft/events.ts';
import type {
  FetchContent,
  FetchResponse,
  FetchSnapshotResponse,
  RaftResponse,
  SnapshotContent,
} from '../../raft/messages.ts';
import type { DriverContext } from './context.ts';
import type { SnapshotStore } from './snapshots/snapshot-store.ts';

type Dependencies = Pick<DriverContext, 'fatal' | 'isStopped' | 'log' | 'transport'>;

/**
 * The approximate size limit of one response, whatever the other node accepts: the receiver checks, copies and appends
 * it in one go, and does nothing else meanwhile. There is always at least one batch.
 */
const CHUNK_BYTES = 1024 * 1024;
/**
 * Number of snapshot chunks that are read for other controllers at once. A controller that is refused soon asks again.
 */
const MAX_SNAPSHOT_PIECES = 64;

export class RaftResponses {
  readonly #context: Dependencies;
  readonly #store: SnapshotStore;
  readonly #pieces = new Limiter('snapshot_pieces', MAX_SNAPSHOT_PIECES);
  #piecesInUse = 0;

  constructor(context: Dependencies, store: SnapshotStore) {
    this.#context = context;
    this.#store = store;
  }

  limitUse(): BoundUse {
    return this.#pieces.use(this.#piecesInUse);
  }

  respond(replyTo: ReplyTo, response: RaftResponse): void {
    if (response.kind === 'Fetch' && response.content.kind === 'records')
      this.#records(replyTo, response, response.content);
    else if (response.kind === 'FetchSnapshot' && response.content.kind === 'slice')
      this.#slice(replyTo, response, response.content);
    else this.#context.transport.respond(replyTo, response, []);
  }

  #records(
    replyTo: ReplyTo,
    response: FetchResponse,
    { fetchOffset, endOffset, maxBytes }: Extract<FetchContent, { kind: 'records' }>,
  ): void {
    const { transport, log, isStopped, fatal } = this.#context;
    log.read(fetchOffset, endOffset, Math.min(maxBytes, CHUNK_BYTES), (batches) => {
      if (isStopped()) return;
      if (!(batches instanceof Error)) transport.respond(replyTo, response, batches);
      else if (batches.code === 'POSITION_OUT_OF_RANGE') {
        sometimes('driver: log trimmed under a fetch');
        transport.respond(replyTo, { ...response, content: { kind: 'none' } }, []);
      } else fatal(batches);
    });
  }

  #slice(
    replyTo: ReplyTo,
    response: FetchSnapshotResponse,
    { snapshotId, position, maxBytes }: Extract<SnapshotContent, { kind: 'slice' }>,
  ): void {
    const { transport, isStopped } = this.#context;
    if (!this.#pieces.tryAdmit(this.#piecesInUse)) {
      transport.respond(replyTo, { ...response, error: 'OVERLOADED', content: { kind: 'none' } }, []);
      return;
    }
    this.#piecesInUse++;
    this.#store.read(snapshotId, position, Math.min(maxBytes, CHUNK_BYTES), (piece) => {
      this.#piecesInUse--;
      if (isStopped()) return;
      const message: FetchSnapshotResponse =
        'bytes' in piece
          ? { ...response, content: { kind: 'bytes', snapshotId, position, ...piece } }
          : { ...response, error: piece.code, content: { kind: 'none' } };
      transport.respond(replyTo, message, []);
    });
  }
}
