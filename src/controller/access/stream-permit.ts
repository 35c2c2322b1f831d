/**
 * How much of the log a client that follows it may get. A stream sends stored records, which the node's state can be
 * behind (on a follower) or ahead of (on the active controller). So each verdict is noted with the offset of its state.
 *
 * Invariants:
 * 1. A record is sent only if the client has the right on a state that contains that record.
 * 2. A verdict counts only once its state is committed: an ACL that is not may be lost with the leadership.
 */
import type { Failure } from '../../base/error.ts';
import { authorizeRequest, FOLLOW } from './authorize-request.ts';
import type { AccessState, Client } from './client.ts';
import { UNDECIDED } from './plugin-rights.ts';

/** The newest state of a node, outside of transactions. It has the records below `endOffset`, and no others. */
export interface AppliedState {
  readonly state: AccessState;
  readonly endOffset: number;
}

export class StreamPermit {
  readonly #client: Client;
  readonly #wake: () => void;
  #endOffset: number | null = null;
  #refusal: Failure | null = null;
  /** A verdict whose state is not committed yet. */
  #pending: { readonly endOffset: number; readonly refusal: Failure | null } | null = null;
  #isAsking = false;

  /** `wake` is called when a Java authorizer has responded, and `update` can go on. */
  constructor(client: Client, wake: () => void) {
    this.#client = client;
    this.#wake = wake;
  }

  /** The client may get the records below this offset; null: nothing is known yet. */
  get endOffset(): number | null {
    return this.#endOffset;
  }

  /** Why the stream must end; null: it goes on. */
  get refusal(): Failure | null {
    return this.#refusal;
  }

  /** `newest` null: the node is within a transaction. `stableOffset`: the end of what is committed. */
  update(newest: AppliedState | null, stableOffset: number): void {
    this.#confirm(stableOffset);
    if (newest === null || newest.endOffset === this.#endOffset) return;
    if (this.#pending !== null || this.#refusal !== null || this.#isAsking) return;
    const refusal = authorizeRequest(this.#client, newest.state, FOLLOW);
    if (refusal === UNDECIDED) this.#askAgain();
    else this.#pending = { endOffset: newest.endOffset, refusal };
    this.#confirm(stableOffset);
  }

  /** The records that were not committed are gone. */
  rolledBack(): void {
    this.#pending = null;
  }

  #confirm(stableOffset: number): void {
    const pending = this.#pending;
    if (pending === null || pending.endOffset > stableOffset) return; // invariant 2
    this.#pending = null;
    if (pending.refusal === null) this.#endOffset = pending.endOffset;
    else this.#refusal = pending.refusal;
  }

  #askAgain(): void {
    const { rules } = this.#client;
    if (rules.kind !== 'plugin') return;
    this.#isAsking = true;
    rules.verdicts.askAgain((problem) => {
      this.#isAsking = false;
      this.#refusal = problem;
      this.#wake();
    });
  }
}
