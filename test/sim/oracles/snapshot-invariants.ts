/** Invariants on snapshots. */
import { crc32c } from '../../../src/base/crc32c.ts';
import type { NodeId, OffsetAndEpoch } from '../../../src/base/ids.ts';
import type { DiskOp } from '../../../src/engine/storage/disk.ts';
import { LOG_DIRECTORY, snapshotIdOf, snapshotPath } from '../../../src/engine/storage/layout.ts';
import { formatImageHash, imageHash } from '../../../src/metadata/image-hash.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { snapshotContent } from '../../../src/metadata/snapshot-content.ts';
import type { RaftResponse } from '../../../src/raft/messages.ts';
import { SnapshotDecoder, SnapshotEncoder } from '../../../src/schema/bytes/snapshot.ts';
import type { EqualImages } from './equal-images.ts';
import { type NodeView, Oracle, type Witness } from './oracle.ts';
import type { ReplayedConsensus } from './replayed-consensus.ts';

/** The state that the records of a snapshot produce. */
function loaded(records: readonly MetadataRecord[], endOffset: number): MetadataState {
  const state = new MetadataState();
  for (const record of records) state.applySnapshotRecord(record, endOffset);
  state.advanceTo(endOffset);
  return state;
}

/** Checks each snapshot file when it gets its final name. */
export class SnapshotFiles extends Oracle<{
  readonly witness: Witness;
  readonly images: EqualImages;
  readonly consensus?: ReplayedConsensus;
}> {
  readonly id = 'R12';
  readonly invariant =
    'a snapshot is whole, durable, of the committed log up to a place outside transactions that its node has, and the same everywhere';
  readonly #checksums = new Map<string, { readonly crc: number; readonly node: NodeId }>();

  /** Called before the operation is carried out. */
  diskOp(node: NodeId, op: DiskOp): void {
    if (op.kind !== 'rename' || !op.to.startsWith(`${LOG_DIRECTORY}/`)) return;
    const id = snapshotIdOf(op.to.slice(LOG_DIRECTORY.length + 1));
    if (id === null || id.offset === 0) return;
    const { names, mirror } = this.given.witness.disk(node);
    const file = names.file(op.from);
    const name = `the snapshot ${id.offset}-${id.epoch} of node ${node}`;
    if (file === undefined) this.fail(`${name} is given its name, and there is no file`);
    const bytes = file.volatile.read(0, file.volatile.size);
    if (!file.durable.holds(0, bytes)) this.fail(`${name} is given its name before it is durable`);
    const committed = this.given.witness.history.committedAt(id.offset);
    if (committed?.epoch !== id.epoch) {
      this.fail(
        `${name}: committed there is ${committed?.epoch ?? 'nothing'}, up to ${this.given.witness.history.committedEnd}`,
      );
    }
    const logEnd = mirror.durableEnd(names);
    // A received snapshot replaces the log. Only its sender needs the log up to there.
    const isOwn = !this.#checksums.has(keyOf(id));
    if (isOwn && !names.damaged && logEnd < id.offset)
      this.fail(`${name}: its own log is durable only up to ${logEnd}`);
    const records: MetadataRecord[] = [];
    const decoder = new SnapshotDecoder(id.epoch);
    for (const part of decoder.push(bytes)) {
      if (part.kind === 'records') records.push(...part.records);
      else this.given.consensus?.checkSnapshot(name, committed, part.head);
    }
    decoder.end();
    this.given.images.compareReplay(loaded(records, id.offset), id.epoch);
    this.#checkSame(node, id, crc32c(bytes));
  }

  override formatted(node: NodeId): void {
    for (const [path, file] of this.given.witness.disk(node).names.files()) {
      const id = path.startsWith(`${LOG_DIRECTORY}/`) ? snapshotIdOf(path.slice(LOG_DIRECTORY.length + 1)) : null;
      if (id !== null && id.offset > 0) this.#checkSame(node, id, crc32c(file.volatile.read(0, file.volatile.size)));
    }
  }

  #checkSame(node: NodeId, id: OffsetAndEpoch, crc: number): void {
    const other = this.#checksums.get(keyOf(id));
    if (other === undefined) this.#checksums.set(keyOf(id), { crc, node });
    else if (other.crc !== crc)
      this.fail(`the snapshot ${keyOf(id)} of node ${node} has other bytes than that of node ${other.node}`);
  }
}

function keyOf({ offset, epoch }: OffsetAndEpoch): string {
  return `${offset}-${epoch}`;
}

/** At the end of the run, writes the state of each healed node to a snapshot, and reads it back. */
export class SnapshotReplay extends Oracle {
  readonly id = 'M23';
  readonly invariant =
    'a state that goes through a snapshot and back is the same, and equal states make equal snapshots';
  readonly #checksums = new Map<number, { readonly crc: number; readonly node: NodeId }>();

  check({ id: node, state }: NodeView): void {
    if (state.openTransactionOffset !== null) return;
    const frozen = state.freeze();
    const encoder = new SnapshotEncoder({
      epoch: 1,
      metadataVersion: state.features.metadataVersion,
      lastContainedLogTimestampMs: 0,
      endOffset: 0,
      kraftVersion: null,
      voters: null,
    });
    const pieces = [encoder.start()];
    for (const slice of snapshotContent(frozen)) if (slice.length > 0) pieces.push(encoder.add(slice));
    pieces.push(encoder.finish());
    frozen.release();
    const decoder = new SnapshotDecoder(1);
    const records: MetadataRecord[] = [];
    let crc = 0;
    for (const bytes of pieces) {
      crc = (Math.imul(crc, 31) + crc32c(bytes)) >>> 0;
      for (const part of decoder.push(bytes)) if (part.kind === 'records') records.push(...part.records);
    }
    decoder.end();
    const end = state.appliedEndOffset;
    const [before, after] = [imageHash(state), imageHash(loaded(records, end))].map(formatImageHash);
    if (before !== after) this.fail(`node ${node} at ${end}: the image is ${before}, after a snapshot ${after}`);
    const other = this.#checksums.get(end);
    if (other === undefined) this.#checksums.set(end, { crc, node });
    else if (other.crc !== crc) this.fail(`at ${end} the snapshots of nodes ${node} and ${other.node} differ`);
  }
}

/** Slightly less than the product promises, because clocks differ. */
const KEPT_FETCH_TIMEOUTS = 20;

/** Watches which snapshots are offered and sent, and which files are removed. */
export class SentSnapshots extends Oracle<{
  readonly witness: Witness;
  readonly now: () => number;
  readonly fetchTimeoutMs: number;
}> {
  readonly id = 'R21';
  readonly invariant =
    `a snapshot that is offered is there, and stays for ${KEPT_FETCH_TIMEOUTS} fetch timeouts after a piece of it was sent, as long as its process lives`;
  readonly #keptMs = KEPT_FETCH_TIMEOUTS * this.given.fetchTimeoutMs;
  readonly #sentMs = new Map<NodeId, Map<string, number>>();

  override died(node: NodeId): void {
    this.#sentMs.delete(node);
  }

  override response(from: NodeId, _to: NodeId, response: RaftResponse): void {
    if (response.kind === 'Fetch' && response.content.kind === 'snapshot')
      this.#offered(from, response.content.snapshotId);
    if (response.kind !== 'FetchSnapshot' || response.content.kind !== 'bytes') return;
    const sent = this.#sentMs.get(from) ?? new Map<string, number>();
    this.#sentMs.set(from, sent.set(keyOf(response.content.snapshotId), this.given.now()));
  }

  #offered(node: NodeId, id: OffsetAndEpoch): void {
    const { names } = this.given.witness.disk(node);
    if (names.file(snapshotPath(id)) === undefined) this.fail(`node ${node} offers ${keyOf(id)}, which it has not`);
  }

  /** Called before the operation is carried out. */
  diskOp(node: NodeId, op: DiskOp): void {
    if (op.kind !== 'remove' || !op.path.startsWith(`${LOG_DIRECTORY}/`)) return;
    const id = snapshotIdOf(op.path.slice(LOG_DIRECTORY.length + 1));
    const sentMs = id === null ? undefined : this.#sentMs.get(node)?.get(keyOf(id));
    if (id === null || sentMs === undefined) return;
    const agoMs = this.given.now() - sentMs;
    if (agoMs < this.#keptMs) this.fail(`node ${node} removes ${keyOf(id)}, of which it sent a piece ${agoMs} ms ago`);
  }
}
