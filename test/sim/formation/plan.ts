/**
 * Generates the events of a run in advance: the start of the cluster, a stop of all controllers, lost disks that are
 * formatted again in the same way, and the time at which each controller returns.
 */
import type { NodeId } from '../../../src/base/ids.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { between, chance, pick, shuffled, uniform } from '../world/random-streams.ts';

/** How long empty voters wait for silent ones. */
export const WAIT_MS = 1_500;

export interface Plan {
  readonly seed: number;
  readonly voters: number;
  /** Voters are formatted with each other's directory ids. */
  readonly knownDirectories: boolean;
  /** When each controller is started at first, in order of id. */
  readonly firstStartsMs: readonly number[];
  /** How often the leader is lost after the first start, so that the log has more epochs. */
  readonly leadersLost: number;
  /** The controllers that lose their disks. */
  readonly emptied: readonly NodeId[];
  /** Their new directories are formatted with the old directory ids. */
  readonly sameDirectoryIds: boolean;
  /** When each controller is started again, counted from the stop of all; null: never. */
  readonly startsMs: readonly (number | null)[];
}

export function drawPlan(seed: number): Plan {
  const random = new SeededRandom(seed, 'formation');
  const voters = pick(random, [3, 3, 3, 5]);
  const ids = Array.from({ length: voters }, (_, index) => index + 1);
  const late = chance(random, 0.2) ? pick(random, ids) : null;
  const knownDirectories = chance(random, 0.25);
  const count = chance(random, 0.1) ? 0 : chance(random, 0.08) ? voters : between(random, 1, voters - 1);
  const emptied = shuffled(random, ids).slice(0, count);
  const isMinority = emptied.length * 2 < voters;
  // When the controllers with the log return, relative to the start of the empty ones.
  const tooLateMs = uniform(random, 2, 4) * WAIT_MS;
  const inTimeMs = [0, uniform(random, -3_000, 0), uniform(random, 0, 0.6) * WAIT_MS];
  const lagMs = chance(random, 0.5) ? tooLateMs : pick(random, inTimeMs);
  const startsMs = ids.map((id) => {
    const isFull = !emptied.includes(id);
    if (isFull && !isMinority && chance(random, 0.1)) return null;
    return 3_000 + uniform(random, 0, 200) + (isFull ? lagMs : 0);
  });
  return {
    seed,
    voters,
    knownDirectories,
    firstStartsMs: ids.map((id) => (id === late ? uniform(random, 1, 3) * WAIT_MS : uniform(random, 0, 200))),
    leadersLost: between(random, 0, 2),
    emptied,
    // With a majority of such directories, nothing would distinguish the new cluster from the old one, so nothing is
    // guaranteed.
    sameDirectoryIds: knownDirectories && isMinority && chance(random, 0.5),
    startsMs,
  };
}
