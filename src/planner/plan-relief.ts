/**
 * Plans moves that take replicas away from nearly full disks.
 *
 * Invariants:
 * 1. It moves only replicas on a nearly full disk, and none without which that disk would reach its goal too.
 * 2. A target has no nearly full disk. After all copies it has more free space than the goal, so nothing moves back.
 * 3. A move replaces one replica, and leaves the partition spread over racks at least as evenly as before.
 * 4. A broker keeps at least one replica. An empty one would count as new, and get its share again.
 * 5. A partition leaves the rack that should lead it only if no broker there can take the replica.
 */
import { isNearlyFull, spareBytesOf } from '../base/disk-reserve.ts';
import { rankIn } from '../base/settings/leader-racks.ts';
import { BrokerSpace, type DiskReport, isSameDisk, type LogDirectory } from './broker-space.ts';
import type { Steps } from './draft.ts';
import { inOrderOfRanks } from './rack-ranks.ts';

/** How much more than the reserve a disk should have free after its relief, in percent of its size. */
export const GOAL_MARGIN_PERCENT = 5;
/** The same for a disk that gets the copies. */
export const TARGET_MARGIN_PERCENT = 10;
/** A replica that frees less than this part of what is needed is not worth a move. This also limits the moves. */
const MIN_USEFUL_PART = 0.001;
const REPLICAS_PER_STEP = 20;

export interface ReliefBroker {
  readonly report: DiskReport;
  /** A `source` is relieved if it has a nearly full disk. */
  readonly role: 'source' | 'target';
  /** The names and sizes of partitions that other reassignments are copying to it. */
  readonly incoming: ReadonlyMap<string, number>;
}

export interface ReliefInput {
  readonly brokers: readonly ReliefBroker[];
  readonly reservePercent: number;
  /** null: the broker has none. */
  rackOf(brokerId: number): string | null;
  /** The brokers of a partition (`topic-partition`), and the size of a copy; null: it must not move. */
  movable(name: string): { readonly replicas: readonly number[]; readonly bytes: number } | null;
  /** The racks that should lead a partition, the best first. If left out, there are none. */
  leaderRacksOf?(name: string): readonly string[];
}

export interface ReliefMove {
  readonly name: string;
  readonly from: readonly number[];
  readonly to: readonly number[];
  readonly bytes: number;
}

/**
 * Why a disk stays nearly full. `no-replicas`: all that may move are not enough. `no-broker`: no other broker could
 * take them without breaking invariant 3. `no-space`: some could, but they lack the space.
 */
export interface Unrelieved {
  readonly brokerId: number;
  readonly path: string;
  readonly cause: 'no-replicas' | 'no-broker' | 'no-space';
}

export interface ReliefPlan {
  readonly moves: readonly ReliefMove[];
  readonly unrelieved: readonly Unrelieved[];
}

interface Candidate {
  readonly name: string;
  /** Its size on the nearly full disk. */
  readonly freedBytes: number;
}

interface Choice extends Candidate {
  readonly move: ReliefMove;
  readonly release: () => void;
}

export function* planRelief(input: ReliefInput): Steps<ReliefPlan> {
  const relief = new Relief(input);
  const unrelieved: Unrelieved[] = [];
  for (const { report, role } of input.brokers) {
    if (role !== 'source') continue;
    for (const [at, directory] of report.directories.entries()) {
      const isFirstOfDisk = !report.directories.slice(0, at).some((other) => isSameDisk(other, directory));
      if (!isFirstOfDisk || !isNearlyFull(directory, input.reservePercent)) continue;
      const cause = yield* relief.relieve(report, directory);
      if (cause !== null) unrelieved.push({ brokerId: report.brokerId, path: directory.path, cause });
    }
  }
  return { moves: [...relief.moves.values()], unrelieved };
}

class Relief {
  /** By the name of the partition. */
  readonly moves = new Map<string, ReliefMove>();
  readonly #input: ReliefInput;
  /** By broker. null: it has a nearly full disk. */
  readonly #targets = new Map<number, BrokerSpace | null>();

  constructor(input: ReliefInput) {
    this.#input = input;
    const { brokers, reservePercent } = input;
    for (const { report, role, incoming } of brokers) {
      const space = new BrokerSpace(report, reservePercent + TARGET_MARGIN_PERCENT);
      for (const [name, bytes] of incoming) space.book(bytes, name);
      const isFull = role === 'source' || report.directories.some((one) => isNearlyFull(one, reservePercent));
      this.#targets.set(report.brokerId, isFull ? null : space);
    }
  }

  /** Adds moves for one disk. Returns why they are not enough to end its being nearly full, or null. */
  *relieve(report: DiskReport, disk: LogDirectory): Steps<Unrelieved['cause'] | null> {
    const { reservePercent } = this.#input;
    const goalBytes = -spareBytesOf(disk, reservePercent + GOAL_MARGIN_PERCENT);
    const maxChoices = report.replicas.size - this.#movesFrom(report.brokerId) - 1;
    const causes = new Set<Unrelieved['cause']>();
    const choices: Choice[] = [];
    let [lacking, tried] = [goalBytes, 0];
    const tryToMove = (candidate: Candidate): void => {
      const choice = choices.length < maxChoices ? this.#choose(report.brokerId, candidate) : 'no-replicas';
      if (typeof choice === 'string') causes.add(choice);
      else [choices[choices.length], lacking] = [choice, lacking - choice.freedBytes];
    };
    // First the largest that do not overshoot the goal, then the smallest that does.
    const tooLarge: Candidate[] = [];
    for (const candidate of candidatesOn(report, disk, MIN_USEFUL_PART * goalBytes)) {
      if (candidate.freedBytes > lacking) tooLarge.push(candidate);
      else tryToMove(candidate);
      if (++tried % REPLICAS_PER_STEP === 0) yield null;
    }
    for (const candidate of tooLarge.reverse()) {
      if (lacking <= 0) break;
      tryToMove(candidate);
      if (++tried % REPLICAS_PER_STEP === 0) yield null;
    }
    for (const { name, freedBytes, move, release } of choices) {
      if (lacking + freedBytes > 0) this.moves.set(name, move);
      else {
        lacking += freedBytes;
        release();
      }
    }
    if (spareBytesOf(disk, reservePercent) + goalBytes - lacking >= 0) return null;
    return (['no-space', 'no-broker'] as const).find((cause) => causes.has(cause)) ?? 'no-replicas';
  }

  /** Books a copy on the target that has the most space, among those that leave the best rack to lead. */
  #choose(source: number, candidate: Candidate): Choice | Unrelieved['cause'] {
    const { name } = candidate;
    const partition = this.moves.has(name) ? null : this.#input.movable(name);
    if (partition === null || !partition.replicas.includes(source)) return 'no-replicas';
    const { replicas: from } = partition;
    const bytes = Math.max(partition.bytes, candidate.freedBytes);
    const racks = from.filter((brokerId) => brokerId !== source).map((brokerId) => this.#input.rackOf(brokerId));
    const othersInRackOf = (brokerId: number): number =>
      racks.filter((rack) => rack === this.#input.rackOf(brokerId)).length;
    const maxInRack = othersInRackOf(source);
    const leaderRacks = this.#input.leaderRacksOf?.(name) ?? [];
    const rankOf = (brokerId: number): number => rankIn(leaderRacks, this.#input.rackOf(brokerId));
    const rankWith = (brokerId: number): number => Math.min(...from.map((id) => rankOf(id === source ? brokerId : id)));
    let best: { readonly brokerId: number; readonly space: BrokerSpace } | null = null;
    let cause: Unrelieved['cause'] = 'no-broker';
    for (const [brokerId, space] of this.#targets) {
      if (from.includes(brokerId) || othersInRackOf(brokerId) > maxInRack) continue;
      cause = 'no-space';
      if (!space?.fits(bytes)) continue;
      if (
        best === null ||
        (rankWith(best.brokerId) - rankWith(brokerId) || space.spareBytes - best.space.spareBytes) > 0
      )
        best = { brokerId, space };
    }
    if (best === null) return cause;
    const { brokerId: target, space } = best;
    const booking = space.book(bytes);
    const replaced = from.map((brokerId) => (brokerId === source ? target : brokerId));
    const to = inOrderOfRanks(replaced, rankOf, (brokerId) => this.#targets.has(brokerId));
    return { ...candidate, move: { name, from, to, bytes }, release: () => space.release(booking) };
  }

  #movesFrom(brokerId: number): number {
    return [...this.moves.values()].filter(({ from, to }) => from.includes(brokerId) && !to.includes(brokerId)).length;
  }
}

/** The replicas on the disk of this directory that have at least `minBytes`, the largest first. */
function candidatesOn({ directories, replicas }: DiskReport, disk: LogDirectory, minBytes: number): Candidate[] {
  const isOnDisk = directories.map((directory) => directory === disk || isSameDisk(disk, directory));
  return [...replicas]
    .flatMap(([name, { bytes, directory }]) =>
      isOnDisk[directory] && bytes >= minBytes ? { name, freedBytes: bytes } : [],
    )
    .sort((a, b) => b.freedBytes - a.freedBytes);
}
