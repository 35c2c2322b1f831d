/**
 * Shrinking is a deterministic tree below each scenario. So a path of child numbers identifies each smaller scenario.
 */
import type { Scenario } from '../scenario.ts';
import type { Removal } from './list-removal.ts';
import { PASSES } from './passes.ts';

/** Where the search below a scenario continues. */
interface Cursor {
  readonly pass: number;
  readonly from: Removal | null;
  /** Something became smaller since the first pass, so another round may help. */
  readonly changed: boolean;
}

interface TreeNode {
  readonly scenario: Scenario;
  readonly cursor: Cursor;
}

const START: Cursor = { pass: 0, from: null, changed: false };
/** Every path begins with the number of the only root. */
const ROOT = 0;

function* smaller({ scenario, cursor: { pass: first, from, changed } }: TreeNode): Generator<TreeNode> {
  const self = JSON.stringify(scenario);
  const rounds = changed ? [first, 0] : [first];
  for (const [round, begin] of rounds.entries()) {
    for (let pass = begin; pass < PASSES.length; pass++) {
      const start = round === 0 && pass === first ? from : null;
      for (const candidate of PASSES[pass]?.(scenario, start) ?? []) {
        if (JSON.stringify(candidate.scenario) === self) continue;
        yield { scenario: candidate.scenario, cursor: { pass, from: candidate.resume, changed: true } };
      }
    }
  }
}

/** Moves to the first smaller scenario that still fails, until there is none or the time is up. Returns the path. */
export function descend(scenario: Scenario, fails: (smaller: Scenario) => boolean, isTimeUp: () => boolean): string {
  const path = [ROOT];
  const firstFailingChild = (parent: TreeNode): TreeNode | null => {
    let number = 0;
    for (const child of smaller(parent)) {
      if (isTimeUp()) break;
      if (fails(child.scenario)) {
        path.push(number);
        return child;
      }
      number++;
    }
    return null;
  };
  let at: TreeNode | null = { scenario, cursor: START };
  while (at !== null) at = firstFailingChild(at);
  return path.join(':');
}

/** The scenario at the end of a path; '' is the scenario itself. */
export function followPath(scenario: Scenario, path: string): Scenario {
  let at: TreeNode = { scenario, cursor: START };
  for (const step of path.split(':').slice(1).map(Number)) {
    const [child] = smaller(at).drop(step);
    if (child === undefined) throw new TypeError(`the path ${path} leads nowhere: the shrinking has changed`);
    at = child;
  }
  return at.scenario;
}
