/** The invariant on what consensus takes from a snapshot. */
import type { NodeId } from '../../../src/base/ids.ts';
import type { KRaftVersionRecord, VotersRecord } from '../../../src/raft/records.ts';
import { decodeBatch, readBatchHeader } from '../../../src/schema/bytes/batch.ts';
import type { SnapshotHead } from '../../../src/schema/bytes/snapshot.ts';
import type { History, KnownBatch } from './history.ts';
import { type NodeView, Oracle } from './oracle.ts';

/** The newest records of a log; null: it has none, or they are before a gap. */
interface Replayed {
  readonly voters: VotersRecord | null;
  readonly kraftVersion: KRaftVersionRecord | null;
}

const NOTHING: Replayed = { voters: null, kraftVersion: null };

/** Compares with a replay of the whole log: every snapshot file, and every node that starts or replaces its log. */
export class ReplayedConsensus extends Oracle<History> {
  readonly id = 'R31';
  readonly invariant =
    'voters, removed voters and kraft.version are the same after a snapshot as after a replay of the log';
  readonly #replayed = new WeakMap<KnownBatch, Replayed>();
  readonly #generations = new Map<NodeId, number>();

  override started(node: NodeView): void {
    this.#checkNode(node);
  }

  override afterEvent(node: NodeView): void {
    if (this.#generations.get(node.id) !== node.raft.generation) this.#checkNode(node);
  }

  /** Checks the head of a snapshot that ends with the batch `last`. */
  checkSnapshot(name: string, last: KnownBatch, { voters, kraftVersion }: SnapshotHead): void {
    this.#compare(name, last, voters ?? { voters: [], removed: [] }, kraftVersion?.kraftVersion ?? 0);
  }

  #checkNode({ id, raft }: NodeView): void {
    this.#generations.set(id, raft.generation);
    const last = this.given.find(raft.logEndOffset, raft.logEndEpoch);
    if (last === null) return;
    this.#compare(`node ${id}`, last, { voters: raft.voters, removed: raft.removedVoters }, raft.kraftVersion);
  }

  #compare(who: string, last: KnownBatch, voters: Omit<VotersRecord, 'kind'>, kraftVersion: number): void {
    const replayed = this.#replay(last);
    if (replayed.voters === null) return;
    this.countCheck('R31: voters are compared with a replay');
    const actual = `${textOf(voters)}, kraft.version ${kraftVersion}`;
    const expected = `${textOf(replayed.voters)}, kraft.version ${replayed.kraftVersion?.kraftVersion ?? kraftVersion}`;
    if (actual !== expected) this.fail(`${who} has ${actual}; the log up to ${last.end} has ${expected}`);
  }

  #replay(last: KnownBatch): Replayed {
    const unread: KnownBatch[] = [];
    let at: KnownBatch | null = last;
    for (; at !== null && !this.#replayed.has(at); at = at.before) unread.push(at);
    let replayed = at === null ? NOTHING : (this.#replayed.get(at) ?? NOTHING);
    for (const batch of unread.reverse()) {
      replayed = applyBatch(replayed, batch);
      this.#replayed.set(batch, replayed);
    }
    return replayed;
  }
}

function applyBatch(before: Replayed, { bytes }: KnownBatch): Replayed {
  if (bytes.length === 0) return NOTHING;
  const decoded = readBatchHeader(bytes).control ? decodeBatch(bytes) : null;
  if (decoded?.kind !== 'control') return before;
  let { voters, kraftVersion } = before;
  for (const record of decoded.records) {
    if (record.kind === 'Voters') voters = record;
    if (record.kind === 'KRaftVersion') kraftVersion = record;
  }
  return { voters, kraftVersion };
}

function textOf({ voters, removed }: Omit<VotersRecord, 'kind'>): string {
  const voting = voters.map(({ id, directoryId, endpoints, kraftVersion: { min, max } }) => {
    const addresses = endpoints.map(({ name, host, port }) => `${name}://${host}:${port}`);
    return `${id}/${directoryId} at ${addresses.join('+')} (${min}-${max})`;
  });
  return `voters [${voting.join(', ')}], removed [${removed.map((key) => `${key.id}/${key.directoryId}`).join(', ')}]`;
}
