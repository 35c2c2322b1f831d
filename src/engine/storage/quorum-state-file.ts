/**
 * The `quorum-state` file, which a voter must never lose: epoch, vote and leader. One line of JSON with Kafka's names,
 * data_version 1, and a checksum. It is replaced as a whole, so that a crash leaves the old or the new one.
 *
 * Invariants:
 * 1. There is only one way to write a given content, byte for byte, so no other bytes pass the check.
 * 2. A line without a checksum, as in earlier releases, is accepted.
 */

import { assert } from '../../base/assert.ts';
import { sometimes } from '../../base/coverage.ts';
import { crc32c } from '../../base/crc32c.ts';
import { QuorateError } from '../../base/error.ts';
import type { Epoch } from '../../base/ids.ts';
import { MAX_INT32 } from '../../base/ids.ts';
import { parseUuid, ZERO_UUID } from '../../base/uuid.ts';
import type { QuorumState } from '../../raft/events.ts';
import { replaceFileOps } from './atomic-file.ts';
import type { Disk, DiskError, DiskReader } from './disk.ts';
import { QUORUM_STATE } from './layout.ts';

const KEYS = ['data_version', 'leaderEpoch', 'leaderId', 'votedDirectoryId', 'votedId'];
/** CRC-32C of the line without this field, line end included, as eight hexadecimal digits. */
const CHECKSUM = 'crc32c';
const MAX_BYTES = 64 * 1024;

/** The state of a node that has never voted. */
export const INITIAL_QUORUM_STATE: QuorumState = {
  leaderId: null,
  leaderEpoch: 0 as Epoch,
  votedId: null,
  votedDirectoryId: null,
};

/** What the file reports to its owner. Never called from within `save`. */
export interface QuorumStateEvents {
  /** The state saved with this version, or a later one, is durable. */
  onSaved(version: number): void;
  /** The disk failed: a voter that cannot remember its vote must stop. */
  onError(error: DiskError): void;
  /**
   * There is no space for the file: nothing is saved, and so no vote is given, until
   * {@link QuorumStateFile.retrySpace}.
   */
  onNoSpace(): void;
}

/** Reads and replaces the file. During a write, only the latest state waits. */
export class QuorumStateFile {
  readonly #disk: Disk;
  readonly #events: QuorumStateEvents;
  #busy = false;
  #hasSpace = true;
  #waiting: { readonly version: number; readonly state: QuorumState } | null = null;
  #newest: { readonly version: number; readonly state: QuorumState };

  /** `stored`: what the file contains now. */
  constructor(disk: Disk, events: QuorumStateEvents, stored: QuorumState = INITIAL_QUORUM_STATE) {
    this.#newest = { version: 0, state: stored };
    this.#disk = disk;
    this.#events = events;
  }

  /** Writes the state; `onSaved` follows, for this version or a later one. */
  save(version: number, state: QuorumState): void {
    assert(version > (this.#waiting?.version ?? -1), 'the version of the quorum state must increase');
    this.#newest = { version, state };
    this.writeAgain();
  }

  /** Writes the newest state, also if it was saved before. */
  writeAgain(): void {
    this.#waiting = this.#newest;
    if (!this.#busy && this.#hasSpace) this.#next();
  }

  get isWriting(): boolean {
    return this.#busy || this.#waiting !== null;
  }

  /** Whether the last attempt found space. */
  get hasSpace(): boolean {
    return this.#hasSpace;
  }

  /** Tries again to write the state that waits for space. */
  retrySpace(): void {
    if (!this.#busy && !this.#hasSpace) this.#next();
  }

  #next(): void {
    const next = this.#waiting;
    if (next === null) return;
    this.#waiting = null;
    this.#busy = true;
    this.#disk.run('state', replaceFileOps(QUORUM_STATE, formatQuorumState(next.state)), (error) => {
      if (error !== null && error.code !== 'NO_SPACE') {
        this.#events.onError(error);
        return;
      }
      this.#busy = false;
      this.#hasSpace = error === null;
      if (error !== null) {
        // A later state replaces this one.
        sometimes('storage: no space for the quorum state');
        this.#waiting ??= next;
        this.#events.onNoSpace();
        return;
      }
      this.#events.onSaved(next.version);
      if (!this.#busy) this.#next();
    });
  }
}

/**
 * The state in the file; null: there is no file, although format has written one. Throws CORRUPT with the file's name.
 */
export function loadQuorumState(disk: DiskReader): QuorumState | null {
  const text = textOf(disk);
  return text === null ? null : parseQuorumState(text);
}

/** Whether the file says that this node has never voted. */
export function isInitialQuorumState(disk: DiskReader): boolean {
  return textOf(disk) === formatQuorumState(INITIAL_QUORUM_STATE);
}

function textOf(disk: DiskReader): string | null {
  const size = disk.size(QUORUM_STATE);
  return size === null ? null : new TextDecoder().decode(disk.readSync(QUORUM_STATE, 0, Math.min(size, MAX_BYTES)));
}

/**
 * Why the state (null: no file) is wrong for a node whose log ends with a batch of `lastEpoch` (null: no batch); null:
 * it is right. Format writes the file, and a node saves an epoch before it stores a record of it. So if there is no
 * file, or the log has a later epoch, the file was lost or restored from an earlier time, perhaps together with a vote.
 * A node that votes twice in an epoch can help to elect two leaders.
 */
export function quorumStateProblem(state: QuorumState | null, lastEpoch: Epoch | null): string | null {
  if (state === null && lastEpoch === null) {
    const unused = 'if this node has never run, format it again in an empty directory (quorate storage format)';
    return `${QUORUM_STATE} is missing, so a vote may be lost; ${unused}`;
  }
  if (state === null) return `${QUORUM_STATE} is missing, so a vote may be lost`;
  if (lastEpoch === null || state.leaderEpoch >= lastEpoch) return null;
  const what = `${QUORUM_STATE} is at epoch ${state.leaderEpoch}, but the log has records of epoch ${lastEpoch}`;
  return `${what}: the file was lost or is outdated, so a vote may be lost`;
}

/** The text of the file. */
export function formatQuorumState(state: QuorumState): string {
  const { leaderId, leaderEpoch, votedId, votedDirectoryId } = state;
  assert(votedId !== null || votedDirectoryId === null, 'the quorum state has a voted directory but no voted id');
  const fields = {
    leaderId: leaderId ?? -1,
    leaderEpoch,
    votedId: votedId ?? -1,
    votedDirectoryId: votedDirectoryId ?? ZERO_UUID,
    data_version: 1,
  };
  return `${JSON.stringify({ ...fields, [CHECKSUM]: checksumOf(`${JSON.stringify(fields)}\n`) })}\n`;
}

function checksumOf(line: string): string {
  return crc32c(new TextEncoder().encode(line)).toString(16).padStart(8, '0');
}

/** Reads the text of the file; throws CORRUPT. */
export function parseQuorumState(text: string): QuorumState {
  const fields = fieldsOf(text);
  if (fields.data_version !== 1) fail(`data_version is ${JSON.stringify(fields.data_version)}, not 1`);
  const isChecked = CHECKSUM in fields;
  const keys = Object.keys(fields)
    .filter((key) => key !== CHECKSUM)
    .sort()
    .join(', ');
  if (keys !== KEYS.join(', ')) fail(`it has the keys ${keys}, not ${KEYS.join(', ')}`);
  const leaderId = numberIn(fields, 'leaderId', -1, MAX_INT32);
  const leaderEpoch = numberIn(fields, 'leaderEpoch', 0, Number.MAX_SAFE_INTEGER) as Epoch;
  const votedId = numberIn(fields, 'votedId', -1, MAX_INT32);
  const directory = fields.votedDirectoryId;
  const votedDirectoryId = typeof directory === 'string' ? parseUuid(directory) : null;
  if (votedDirectoryId === null) fail(`votedDirectoryId is ${JSON.stringify(directory)}, not a uuid`);
  if (votedId === -1 && votedDirectoryId !== ZERO_UUID) fail('it has a votedDirectoryId but no votedId');
  const state: QuorumState = {
    leaderId: leaderId === -1 ? null : leaderId,
    leaderEpoch,
    votedId: votedId === -1 ? null : votedId,
    votedDirectoryId: votedDirectoryId === ZERO_UUID ? null : votedDirectoryId,
  };
  if (isChecked && text !== formatQuorumState(state)) {
    fail(`its checksum ${JSON.stringify(fields[CHECKSUM])} does not match its content: it was damaged or edited`);
  }
  return state;
}

function fieldsOf(text: string): Readonly<Record<string, unknown>> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (thrown) {
    return fail(`it is not JSON`, thrown);
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return fail('it is not a JSON object');
  return value as Readonly<Record<string, unknown>>;
}

function numberIn(fields: Readonly<Record<string, unknown>>, key: string, min: number, max: number): number {
  const value = fields[key];
  if (typeof value !== 'number' || !Number.isSafeInteger(value) || value < min || value > max) {
    return fail(`${key} is ${JSON.stringify(value)}, not a whole number within ${min} … ${max}`);
  }
  return value;
}

function fail(what: string, cause?: unknown): never {
  throw new QuorateError('CORRUPT', `${QUORUM_STATE} cannot be read: ${what}`, { cause });
}
