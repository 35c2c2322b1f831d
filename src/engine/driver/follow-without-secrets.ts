/**
 * Lets clients that may only read follow the metadata: whatever protocol they use, they get records without secrets.
 */
import { type Failure, failure, QuorateError } from '../../base/error.ts';
import type { Offset, OffsetAndEpoch } from '../../base/ids.ts';
import { WithoutSecrets } from '../../schema/bytes/without-secrets.ts';
import type { LeaderAddress } from '../../schema/descriptions.ts';
import type { FollowHandle, FollowSink, ServiceForClients } from './ports.ts';

type Follows = Pick<ServiceForClients, 'follow'>;

export function followedWithoutSecrets(service: Follows): Follows {
  return {
    follow(request, sink) {
      const filter = new Filter(sink);
      // A client that may only read is not a broker, whatever id it names.
      filter.handle = service.follow({ ...request, brokerId: undefined }, filter);
      return filter.handle;
    },
  };
}

class Filter implements FollowSink {
  readonly #sink: FollowSink;
  readonly #batches = new WithoutSecrets();
  /** Null until it is set: the call that returns the handle sends no content. */
  handle: FollowHandle | null = null;

  constructor(sink: FollowSink) {
    this.#sink = sink;
  }

  snapshotBegin(id: OffsetAndEpoch): boolean {
    this.#batches.begin();
    // The size of the file would reveal the length of its secrets.
    return this.#sink.snapshotBegin(id, 0);
  }

  snapshotChunk(bytes: Uint8Array): boolean {
    return this.#attempt(() => {
      const whole = this.#batches.snapshotBytes(bytes);
      return whole.length === 0 || this.#sink.snapshotChunk(whole);
    });
  }

  snapshotEnd(): boolean {
    this.#batches.begin();
    return this.#sink.snapshotEnd();
  }

  batches(batches: readonly Uint8Array[], stableEndOffset: Offset, leader: LeaderAddress | null): boolean {
    return this.#attempt(() => {
      const shown = batches.map((bytes) => this.#batches.batch(bytes));
      return this.#sink.batches(shown, stableEndOffset, leader);
    });
  }

  failed(why: Failure): void {
    this.#sink.failed(why);
  }

  /** Bytes that cannot be decoded end the stream, not the node. */
  #attempt(send: () => boolean): boolean {
    try {
      return send();
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      this.handle?.cancel();
      this.#sink.failed(failure(thrown.code, thrown.message));
      return false;
    }
  }
}
