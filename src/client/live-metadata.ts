/**
 * Keeps a copy of the running cluster's metadata: loads all of it once, and then applies every change. Readers see only
 * complete transactions.
 */

import { QuorateError } from '../base/error.ts';
import type { Host } from '../base/host.ts';
import { epoch, offset } from '../base/ids.ts';
import { StateReplayer } from '../metadata/state-replayer.ts';
import { SnapshotDecoder } from '../schema/bytes/snapshot.ts';
import type { Query } from '../schema/commands/commands.ts';
import type { Admin } from './admin.ts';
import type { FollowedRecord } from './follow/follow-records.ts';
import type { MetadataSource, ShownMetadata, ShownVoter } from './metadata-source.ts';

/** How long to wait before the next attempt if the cluster did not answer. */
const RETRY_MS = 1_000;
/** How long the list of voters is cached. */
const VOTERS_MS = 1_000;

interface Replayed {
  readonly replayer: StateReplayer;
  /** Offset of the last record. */
  readonly offset: number;
  readonly epoch: number;
  readonly appendTimeMs: number | null;
}

export class LiveMetadata implements MetadataSource {
  readonly #io: Host;
  readonly #admin: Admin;
  readonly #query: Query;
  readonly #end = new AbortController();
  #replayed: Replayed;
  #voters: readonly ShownVoter[];
  #problem: string | null = null;
  /** When the voters were last requested. */
  #askedMs: number;

  /** Throws QuorateError if the cluster does not send its metadata. */
  static async open(io: Host, admin: Admin, query: Query): Promise<LiveMetadata> {
    return new LiveMetadata(io, admin, query, await replayCurrent(admin, query), await votersNow(admin));
  }

  private constructor(io: Host, admin: Admin, query: Query, replayed: Replayed, voters: readonly ShownVoter[]) {
    this.#io = io;
    this.#admin = admin;
    this.#query = query;
    this.#replayed = replayed;
    this.#voters = voters;
    this.#askedMs = io.monotonicMs();
  }

  current(): ShownMetadata {
    const { replayer, ...position } = this.#replayed;
    return { state: replayer.state, ...position, voters: this.#voters };
  }

  problem(): string | null {
    return this.#problem;
  }

  /** Follows the cluster until {@link close}. Retries after errors. */
  async follow(): Promise<void> {
    const { signal } = this.#end;
    let isTooOld = false;
    while (!signal.aborted) {
      try {
        if (isTooOld) this.#replayed = await replayCurrent(this.#admin, this.#query);
        isTooOld = await this.#followOn(signal);
        if (!isTooOld && !signal.aborted) await this.#io.pause(RETRY_MS);
      } catch (thrown) {
        if (!(thrown instanceof QuorateError)) throw thrown;
        isTooOld ||= thrown.code === 'POSITION_OUT_OF_RANGE';
        if (signal.aborted) return;
        this.#problem = thrown.message;
        await this.#io.pause(RETRY_MS);
      }
    }
  }

  /**
   * Requests the voters, which are not in the metadata. Called before each command, but a script's commands share one
   * result.
   */
  async refresh(): Promise<void> {
    const nowMs = this.#io.monotonicMs();
    // While no controller answers, each request would take seconds.
    if (this.#problem !== null || nowMs - this.#askedMs < VOTERS_MS) return;
    try {
      this.#voters = await votersNow(this.#admin);
      this.#askedMs = nowMs;
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      this.#problem = thrown.message;
    }
  }

  close(): void {
    this.#end.abort();
  }

  /** Returns true if the cluster has deleted the log from here on, so that everything must be loaded again. */
  async #followOn(signal: AbortSignal): Promise<boolean> {
    const { offset: last, epoch: ofEpoch } = this.#replayed;
    const position = { offset: offset(last + 1), epoch: epoch(ofEpoch) };
    for await (const followed of this.#admin.follow({ position, signal })) {
      if (followed.fromSnapshot) return true;
      this.#take(followed);
      this.#problem = null;
    }
    return false;
  }

  #take({ offset: at, epoch: ofEpoch, record }: FollowedRecord): void {
    const { replayer } = this.#replayed;
    const [baseOffset, endOffset] = [offset(at), offset(at + 1)];
    const { metadataVersion } = replayer.state.features;
    replayer.batch({ baseOffset, endOffset, epoch: ofEpoch, appendTimeMs: 0, metadataVersion, records: [record] });
    this.#replayed = { replayer, offset: at, epoch: ofEpoch, appendTimeMs: null };
  }
}

async function replayCurrent(admin: Admin, query: Query): Promise<Replayed> {
  const { bytes, endOffset, epoch: ofEpoch, lastContainedLogTimestampMs } = await admin.snapshot(query);
  const [replayer, decoder] = [new StateReplayer(), new SnapshotDecoder(ofEpoch)];
  for (const piece of bytes) {
    for (const part of decoder.push(piece))
      if (part.kind === 'records') replayer.snapshotRecords(part.records, endOffset);
  }
  decoder.end();
  replayer.snapshotEnd(endOffset);
  return { replayer, offset: endOffset - 1, epoch: ofEpoch, appendTimeMs: lastContainedLogTimestampMs };
}

/** The voters, according to any controller. */
async function votersNow(admin: Admin): Promise<readonly ShownVoter[]> {
  const { voters } = await admin.describeQuorum({ consistency: 'local' });
  return voters.map(({ id, directoryId, endpoints }) => ({ id, directoryId, endpoints }));
}
