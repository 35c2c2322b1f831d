/**
 * What the system must survive. A damaged disk counts as lost, because nothing can restore it yet. Damage to fewer than
 * a majority of the voters must cost neither data nor progress. With more damage, only safety is required. In any case,
 * a node that starts on a damaged disk, or reads damaged data, must stop with an error that names the file.
 *
 * Damage is generated only where the product can notice it. It cannot if the end of a log looks like a write that a
 * crash interrupted: each batch records what was durable before it, so nothing proves that the last ones were.
 *
 * A directory may be copied, and a second process run on the copy, as long as the copy has no influence: leaders reject
 * it, or it is one of several candidates. Then it claims nothing that the original could not claim, whose disk has
 * everything that is on the copy. Before it could claim more, the simulator ends it (see {@link COPY_ENDS}), and the
 * original continues as the replica. That a copy may win, and the original must stop, is tested in
 * test/raft/scripts/23-copied-directory.txt, and with real processes in test/e2e/copied-directory.long.test.ts.
 *
 * Two faults are not generated, because a node that forgets its vote can vote twice: an older state of a whole disk (a
 * backup, or a flush that was reported but not done), and a wiped voter that is formatted again before its old
 * directory id is recorded. Each has its own simulation: `forgetting/` and `formation/`.
 */
import { QuorateError } from '../../src/base/error.ts';
import type { NodeId } from '../../src/base/ids.ts';

/** One kind of damage to a disk. */
export interface Damage {
  /** The error code with which the node must stop. */
  readonly code: 'CORRUPT' | 'STORAGE_STATE';
  /** The file that the error must name. */
  readonly path: string;
  /** Whether the node would still read the damaged bytes. A truncation may have removed them. */
  isThere(): boolean;
  /** Whether the disk still proves that the damaged bytes had been durable. */
  isProvable(): boolean;
}

/**
 * When the simulator ends a second process on a copied directory that does not stop by itself, and what could go wrong
 * otherwise.
 */
export const COPY_ENDS = {
  served: 'a leader has taken it for the replica: what the original had vouched for before would be on a disk less',
  elected: 'it has come to lead: an epoch could have two leaders, or one without what the original had vouched for',
  originalCut:
    'the original has cut what is on the copy: the copy would vouch for what is on no other disk of its replica',
  healed: 'faults are over',
} as const;

export type CopyEnd = keyof typeof COPY_ENDS;

/** What should happen when a node starts. */
export type Start = 'go' | 'must stop' | 'never';

export class FaultTolerance {
  readonly #damage = new Map<NodeId, Damage>();
  /** Nodes that run on another node's disk. */
  readonly #misdirected = new Set<NodeId>();

  damaged(node: NodeId, damage: Damage): void {
    this.#damage.set(node, damage);
  }

  isDamaged(node: NodeId): boolean {
    const damage = this.#damage.get(node);
    if (damage === undefined) return false;
    if (damage.isThere()) return true;
    this.#damage.delete(node);
    return false;
  }

  swapped(nodes: readonly NodeId[]): void {
    for (const node of nodes) this.#misdirected.add(node);
  }

  swappedBack(nodes: readonly NodeId[]): void {
    for (const node of nodes) this.#misdirected.delete(node);
  }

  isMisdirected(node: NodeId): boolean {
    return this.#misdirected.has(node);
  }

  /**
   * 'never': the disk no longer proves the damage, so the node could not notice it. The simulator does not start such a
   * node.
   */
  atStart(node: NodeId): Start {
    if (this.#misdirected.has(node)) return 'must stop';
    if (!this.isDamaged(node)) return 'go';
    return this.#damage.get(node)?.isProvable() === true ? 'must stop' : 'never';
  }

  /** Whether a node had to stop with this error. */
  excuses(node: NodeId, error: unknown): boolean {
    if (!(error instanceof QuorateError)) return false;
    if (this.#misdirected.has(node)) return error.code === 'STORAGE_STATE';
    if (!this.isDamaged(node)) return false;
    const damage = this.#damage.get(node);
    if (damage === undefined || error.code !== damage.code || !error.message.includes(damage.path)) return false;
    return !damage.path.endsWith('.log') || /at byte \d+/.test(error.message);
  }

  /** Why the healed nodes need not make progress; null: they must. */
  whyNoProgress(core: readonly NodeId[], voters: readonly NodeId[]): string | null {
    const whole = voters.filter((id) => core.includes(id) && !this.isDamaged(id));
    if (whole.length * 2 > voters.length) return null;
    const lost = [...this.#damage.keys()].join(', ');
    return `the disks of ${lost} are lost: ${whole.length} of ${voters.length} voters are left`;
  }

  /** Like {@link whyNoProgress}, if one more voter may have been added or removed. */
  whyNoProgressInChange(core: readonly NodeId[], voters: readonly NodeId[]): string | null {
    const damaged = core.filter((id) => this.isDamaged(id));
    if (damaged.length === 0) return null;
    const whole = voters.filter((id) => core.includes(id) && !damaged.includes(id));
    if ((whole.length - 1) * 2 > voters.length + 1) return null;
    return `the disks of ${damaged.join(', ')} are lost, and voters may have come or gone`;
  }
}
