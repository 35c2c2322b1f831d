/** Helpers for tests of oracles: disks with their log books, nodes as oracles see them, and messages. */

import { expect } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import type { DiskOp } from '../../../src/engine/storage/disk.ts';
import { LOG_DIRECTORY, QUORUM_STATE, segmentPath } from '../../../src/engine/storage/layout.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import type { RaftStatus } from '../../../src/raft/status.ts';
import { fetchRequest, voteRequest as request } from '../../fixtures/raft-messages.ts';
import { sealed } from '../../fixtures/stored.ts';
import { SimDirectory } from '../world/sim-directory.ts';
import { History } from './history.ts';
import { LogMatching } from './log-invariants.ts';
import { LogMirror } from './log-mirror.ts';
import type { NodeView, Witness } from './oracle.ts';

export const SEGMENT = segmentPath(offset(0));

/** Three disks with their log books, which tests write directly. */
export class Fixture implements Witness {
  readonly history = new History();
  readonly matching = new LogMatching(this.history);
  readonly #disks = new Map([1, 2, 3].map((id) => [id, { names: new SimDirectory(), mirror: this.#mirror(id) }]));
  readonly #ends = new Map<number, { position: number; crc: number }>();

  disk(node: number): { names: SimDirectory; mirror: LogMirror } {
    const disk = this.#disks.get(node);
    if (disk === undefined) throw new RangeError(`no disk ${node}`);
    return disk;
  }

  /** Writes a batch of one record at a node. */
  write(node: number, base: number, batchEpoch: number, content = 1, flush = true): void {
    const { names, mirror } = this.disk(node);
    const end = this.#ends.get(node) ?? { position: 0, crc: 0 };
    const bytes = sealed({
      baseOffset: base,
      epoch: batchEpoch,
      prevBodyCrc: end.crc,
      payload: new Uint8Array([content]),
    });
    const op: DiskOp = { kind: 'write', path: SEGMENT, position: end.position, chunks: [bytes] };
    mirror.note(op);
    names.makeDirectory(LOG_DIRECTORY);
    names.flushed('', names.mark());
    const file = names.file(SEGMENT) ?? names.create(SEGMENT);
    file.write(end.position, bytes);
    const crc = new DataView(bytes.buffer).getUint32(16, true);
    this.#ends.set(node, { position: end.position + bytes.length, crc });
    if (!flush) return;
    file.flushed(file.mark());
    names.flushed(LOG_DIRECTORY, names.mark());
  }

  /** Writes the quorum-state file durably. */
  saveEpoch(node: number, value: number, votedId = -1): void {
    const { names } = this.disk(node);
    const file = names.file(QUORUM_STATE) ?? names.create(QUORUM_STATE);
    file.write(0, new TextEncoder().encode(JSON.stringify({ leaderEpoch: value, votedId })));
    file.flushed(file.mark());
    names.flushed(LOG_DIRECTORY, names.mark());
  }

  #mirror(id: number): LogMirror {
    return new LogMirror(
      (batch, before) => this.matching.written(id, batch, before),
      (end) => this.history.committedAt(end),
    );
  }
}

export const VOTERS = [1, 2, 3].map((id) => ({
  id,
  directoryId: null,
  endpoints: [],
  kraftVersion: { min: 0, max: 1 },
}));

export function node(id: number, raft: Partial<RaftStatus>, epochs: readonly number[] = [], incarnation = 1): NodeView {
  const status: RaftStatus = {
    role: 'follower',
    epoch: epoch(1),
    leader: null,
    votedId: null,
    votedDirectoryId: null,
    logStartOffset: offset(0),
    logEndOffset: offset(epochs.length),
    logEndEpoch: epoch(0),
    durableEndOffset: offset(epochs.length),
    highWatermark: null,
    epochStartOffset: null,
    removedVoters: [],
    votersOffset: null,
    voters: [...VOTERS],
    isVoter: true,
    kraftVersion: 1,
    generation: 0,
    timeoutFactor: 1,
    nextDeadlineMs: 0,
    ...raft,
  };
  return {
    id,
    incarnation,
    raft: status,
    epochAt: (at) => epochs[at] ?? null,
    state: new MetadataState(),
    stableOffset: 0,
    active: false,
    directoryId: () => null,
    isDue: false,
    pausedUntilMs: 0,
    load: () => {
      return {
        requests: 0,
        held: 0,
        parked: 0,
        readOffsets: 0,
        uncommittedBytes: 0,
        commands: 0,
        replies: 0,
        reads: 0,
        streams: 0,
        undoEntries: 0,
      };
    },
  };
}

export function fetch(from: number, fetchOffset: number, inEpoch = 1): RaftRequest {
  return fetchRequest({
    replica: { id: from, directoryId: ONE_UUID },
    epoch: epoch(inEpoch),
    fetchOffset: offset(fetchOffset),
  });
}

export function voteRequest(from: number, inEpoch: number): RaftRequest {
  return request({
    replica: { id: from, directoryId: ONE_UUID },
    epoch: epoch(inEpoch),
    voter: { id: 2, directoryId: null },
  });
}

/** Node 1 ends epoch 1, and names its successors. */
export function endOfEpoch(successors: readonly number[]): RaftRequest {
  const { clusterId, replica, incarnationId } = fetch(1, 0);
  const preferredCandidates = successors.map((id) => ({ id, directoryId: null }));
  return { kind: 'EndQuorumEpoch', clusterId, replica, incarnationId, epoch: epoch(1), preferredCandidates };
}

export function vote(inEpoch: number, granted: boolean): RaftResponse {
  return { kind: 'Vote', error: 'NONE', epoch: epoch(inEpoch), leader: null, preVote: false, voteGranted: granted };
}

export function breaks(invariant: string, run: () => void): void {
  expect(run).toThrow(expect.objectContaining({ name: 'Violation', oracle: invariant }));
}
