/** Prints the results: which oracle found each mutant, after how many seeds, and what each oracle contributes. */
import type { Mutant } from './mutant.ts';
import type { Kill, Limits, Verdict } from './verdict.ts';

/** A mutant and its result. */
export interface Row {
  readonly mutant: Mutant;
  readonly verdict: Verdict;
  /** The limits of the search. */
  readonly limits: Limits;
}

/** One line for a result. */
export function formatVerdict(verdict: Verdict): string {
  if (verdict.kind === 'error') return `ERROR: ${verdict.why}`;
  const { kills } = verdict;
  const by = kills.length === 0 ? 'nobody' : oraclesOf(kills);
  return `${verdict.kind}: by ${by} after ${kills.map(formatSeeds).join(', ') || 'no'} seeds; fired: ${verdict.fired.join(', ') || 'none'}`;
}

/** Whether the result needs no attention. */
export function isGood({ verdict }: Row): boolean {
  return verdict.kind === 'killed';
}

export function formatTables(rows: readonly Row[]): string {
  return [killTable(rows), '', ablationTable(rows)].join('\n');
}

function killTable(rows: readonly Row[]): string {
  const killed = rows.filter(isGood).length;
  const modelled = rows.filter(({ mutant }) => mutant.after !== null).length;
  return [
    `${rows.length} mutants, ${modelled} of them after published bugs; ${killed} killed by an oracle that has to.`,
    '',
    'Seeds are lite unless it says otherwise; the median is over the places to begin at.',
    '',
    '| mutant | what it plants | killed by | median seeds | places | after |',
    '|---|---|---|---|---|---|',
    ...rows.map((row) => {
      const { name, plants, after } = row.mutant;
      const cells = [name, plants, ...outcomeCells(row), after ?? ''];
      return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
    }),
  ].join('\n');
}

/** The oracle, the number of seeds, and the number of starting points. */
function outcomeCells({ verdict, limits }: Row): string[] {
  const places = String(limits.bases);
  if (verdict.kind === 'error') return ['error', '', places];
  const by = oraclesOf(verdict.kills);
  const swarm = limits.maxSwarm === 0 ? '' : ` and ${limits.maxSwarm} swarm`;
  switch (verdict.kind) {
    case 'killed':
      return [by, formatMedian(verdict.kills), places];
    case 'wrong oracle':
      return [`${by}, which is not listed`, formatMedian(verdict.kills), places];
    case 'survived':
      return [`nobody yet${by === '' ? '' : ` everywhere (${by})`}`, `above ${limits.maxLite}${swarm}`, places];
  }
}

/** The mutants that would survive without one of the oracles. */
function ablationTable(rows: readonly Row[]): string {
  const alone = new Map<string, string[]>();
  const seen = new Map<string, number>();
  for (const { mutant, verdict } of rows) {
    if (verdict.kind === 'error') continue;
    const { fired } = verdict;
    for (const oracle of fired) seen.set(oracle, (seen.get(oracle) ?? 0) + 1);
    const [only] = fired;
    if (fired.length === 1 && only !== undefined) alone.set(only, [...(alone.get(only) ?? []), mutant.name]);
  }
  const oracles = [...seen].sort(([a], [b]) => (alone.get(b)?.length ?? 0) - (alone.get(a)?.length ?? 0));
  return [
    'What each oracle is good for: of how many mutants it would tell, and which would live without it.',
    '',
    '| oracle | sees | only it sees |',
    '|---|---|---|',
    ...oracles.map(([oracle, count]) => `| ${oracle} | ${count} | ${(alone.get(oracle) ?? []).join(', ')} |`),
  ].join('\n');
}

function oraclesOf(kills: readonly Kill[]): string {
  return [...new Set(kills.map(({ oracle }) => oracle))].join(', ');
}

function formatSeeds({ profile, seeds }: Kill): string {
  return profile === 'lite' ? String(seeds) : `${seeds} ${profile}`;
}

function formatMedian(kills: readonly Kill[]): string {
  const cost = ({ profile, seeds }: Kill): number => (profile === 'swarm' ? 1e6 + seeds : seeds);
  const middle = [...kills].sort((a, b) => cost(a) - cost(b))[Math.floor((kills.length - 1) / 2)];
  return middle === undefined ? '' : formatSeeds(middle);
}
