/**
 * Keeps a copy of the running cluster's metadata: loads all of it once, and then applies every change. Readers see only complete
 * transactions.
 */
import { QuorateError } from '../../base/error.ts';
import { epoch, offset } from '../../base/ids.ts';
import type { FollowedRecord } from '../../client/follow-records.ts';
import { StateFold } from '../../metadata/state-fold.ts';
import { SnapshotDecoder } from '../../schema/bytes/snapshot.ts';
import type { Question } from '../../schema/commands/commands.ts';
import type { CliIo } from '../cli-io.ts';
import type { Admin } from '../connection/admin.ts';
import type { ShownMetadata, ShownVoter } from '../shell/metadata-tree.ts';
import type { MetadataSource } from './metadata-source.ts';

/** How long to wait before the next attempt if the cluster did not answer. */
const RETRY_MS = 1_000;
/** How long an answer about the voters is used. */
const VOTERS_MS = 1_000;

interface Folded {
  readonly fold: StateFold;
  /** Offset of the last record. */
  readonly offset: number;
  readonly epoch: number;
  readonly appendTimeMs: number | null;
}

export class LiveMetadata implements MetadataSource {
  readonly #io: CliIo;
  readonly #admin: Admin;
  readonly #question: Question;
  readonly #end = new AbortController();
  #folded: Folded;
  #voters: readonly ShownVoter[];
  #trouble: string | null = null;
  /** When the voters were last requested. */
  #askedMs: number;

  /** Throws QuorateError if the cluster does not send its metadata. */
  static async open(io: CliIo, admin: Admin, question: Question): Promise<LiveMetadata> {
    return new LiveMetadata(io, admin, question, await foldedNow(admin, question), await votersNow(admin));
  }

  private constructor(io: CliIo, admin: Admin, question: Question, folded: Folded, voters: readonly ShownVoter[]) {
    this.#io = io;
    this.#admin = admin;
    this.#question = question;
    this.#folded = folded;
    this.#voters = voters;
    this.#askedMs = io.monotonicMs();
  }

  current(): ShownMetadata {
    const { fold, ...position } = this.#folded;
    return { state: fold.state, ...position, voters: this.#voters };
  }

  trouble(): string | null {
    return this.#trouble;
  }

  /** Follows the cluster until {@link close}. Retries after errors. */
  async follow(): Promise<void> {
    const { signal } = this.#end;
    let isTooOld = false;
    while (!signal.aborted) {
      try {
        if (isTooOld) this.#folded = await foldedNow(this.#admin, this.#question);
        isTooOld = await this.#followOn(signal);
        if (!isTooOld && !signal.aborted) await this.#io.pause(RETRY_MS);
      } catch (thrown) {
        if (!(thrown instanceof QuorateError)) throw thrown;
        isTooOld ||= thrown.code === 'POSITION_OUT_OF_RANGE';
        if (signal.aborted) return;
        this.#trouble = thrown.message;
        await this.#io.pause(RETRY_MS);
      }
    }
  }

  /** Requests the voters, which are not in the metadata. Called before each command, but a script's commands share an answer. */
  async refresh(): Promise<void> {
    const nowMs = this.#io.monotonicMs();
    // While no controller answers, each request would take seconds.
    if (this.#trouble !== null || nowMs - this.#askedMs < VOTERS_MS) return;
    try {
      this.#voters = await votersNow(this.#admin);
      this.#askedMs = nowMs;
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      this.#trouble = thrown.message;
    }
  }

  close(): void {
    this.#end.abort();
  }

  /** Returns true if the cluster has deleted the log from here on, so that everything must be loaded again. */
  async #followOn(signal: AbortSignal): Promise<boolean> {
    const { offset: last, epoch: ofEpoch } = this.#folded;
    const position = { offset: offset(last + 1), epoch: epoch(ofEpoch) };
    for await (const followed of this.#admin.follow({ position, signal })) {
      if (followed.fromSnapshot) return true;
      this.#take(followed);
      this.#trouble = null;
    }
    return false;
  }

  #take({ offset: at, epoch: ofEpoch, record }: FollowedRecord): void {
    const { fold } = this.#folded;
    const [baseOffset, endOffset] = [offset(at), offset(at + 1)];
    const { metadataVersion } = fold.state.features;
    fold.batch({ baseOffset, endOffset, epoch: ofEpoch, appendTimeMs: 0, metadataVersion, records: [record] });
    this.#folded = { fold, offset: at, epoch: ofEpoch, appendTimeMs: null };
  }
}

async function foldedNow(admin: Admin, question: Question): Promise<Folded> {
  const { bytes, endOffset, epoch: ofEpoch, lastContainedLogTimestampMs } = await admin.snapshot(question);
  const [fold, decoder] = [new StateFold(), new SnapshotDecoder(ofEpoch)];
  for (const piece of bytes) {
    for (const part of decoder.push(piece)) if (part.kind === 'records') fold.snapshotRecords(part.records, endOffset);
  }
  decoder.end();
  fold.snapshotEnd(endOffset);
  return { fold, offset: endOffset - 1, epoch: ofEpoch, appendTimeMs: lastContainedLogTimestampMs };
}

/** The voters, according to any controller. */
async function votersNow(admin: Admin): Promise<readonly ShownVoter[]> {
  const { voters } = await admin.describeQuorum({ consistency: 'local' });
  return voters.map(({ id, directoryId, endpoints }) => ({ id, directoryId, endpoints }));
}
