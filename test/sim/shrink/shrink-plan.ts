/** Shrinks a failure in a separate world: removes parts of its plan for as long as the same invariant breaks. */
import type { KeepPart, SeparateRun, SeparateWorld } from '../separate-worlds.ts';
import { type Removal, removals } from './list-removal.ts';

export interface ShrunkPlan {
  readonly run: SeparateRun;
  /** All that the seed draws. */
  readonly parts: readonly object[];
  /** The positions of those that are left. */
  readonly kept: readonly number[];
}

/** Keeps the parts at these positions; null: all. Valid for one run. */
export function keepOnly(positions: readonly number[] | null): KeepPart {
  let next = 0;
  return () => positions?.includes(next++) ?? true;
}

/** null: the seed breaks no invariant. */
export async function shrinkPlan(
  runWorld: SeparateWorld,
  seed: number,
  hasTime: () => boolean,
): Promise<ShrunkPlan | null> {
  const parts: object[] = [];
  const collect: KeepPart = (part) => {
    parts.push(part);
    return true;
  };
  const whole = await runWorld(seed, collect, null);
  if (whole.violation === null) return null;
  const { oracle } = whole.violation;
  const shrinkFrom = async (best: ShrunkPlan, from: Removal | null): Promise<ShrunkPlan> => {
    for (const { left, resume } of removals(best.kept, from)) {
      if (!hasTime()) break;
      const run = await runWorld(seed, keepOnly(left), null);
      if (run.violation?.oracle === oracle) return shrinkFrom({ run, parts, kept: left }, resume);
    }
    return best;
  };
  return shrinkFrom({ run: whole, parts, kept: [...parts.keys()] }, null);
}
