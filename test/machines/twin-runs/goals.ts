/** Says whether Quorate has reached the goals of a case. */
import { quantile } from '../../../bench/table.ts';
import type { Case, Goals } from './cases.ts';
import type { Figures, Outcome } from './figures.ts';
import { acksOf, type Load } from './loads.ts';
import { mayActEarly, type Twins, valuesOf } from './verdict.ts';

export interface GoalResult {
  /** `unclear`: the goal is missed, but Kafka's own runs differ by more than that. */
  readonly verdict: 'reached' | 'unclear' | 'missed';
  /** The figures of all runs, the limit and the verdict. */
  readonly line: string;
  /** The goal limits how long applications wait. */
  readonly isWait: boolean;
}

interface Rule {
  readonly title: string;
  /** Which of Quorate's runs counts. */
  readonly run: 'median' | 'worst';
  readonly isWait?: true;
  figureOf(run: Outcome, loads: readonly Load[]): number;
  /** The limit, if it depends on Kafka's figure. */
  limitOf?(goal: number, kafka: number): number;
}

function figuresIn(run: Outcome, loads: readonly Load[], figure: keyof Figures): readonly number[] {
  return loads.flatMap((load) => valuesOf([run], load, figure));
}

function lostIn(run: Outcome, loads: readonly Load[]): number {
  return figuresIn(run, loads, 'lost').reduce((sum, one) => sum + one, 0);
}

const WAIT: Rule = {
  title: 'the wait of the slowest application, without the return (ms)',
  run: 'median',
  isWait: true,
  figureOf: (run, loads) => Math.max(...figuresIn(run, loads, 'outageMs')),
};

const percentOf = (goal: number, kafka: number): number => (kafka * goal) / 100;

/** A case's own load comes after the steady ones. */
function latencyOfLoad(name: string, figure: keyof Figures): Rule {
  const figureOf: Rule['figureOf'] = (run, loads) => figuresIn(run, loads.slice(-1), figure)[0] ?? Number.NaN;
  return {
    title: `the ${name} of the producer that makes the load (ms)`,
    run: 'median',
    figureOf,
    limitOf: percentOf,
  };
}

const RULES: Readonly<Record<keyof Goals, Rule>> = {
  waitMs: WAIT,
  wholeWaitMs: {
    title: 'the wait of the slowest application, with the return (ms)',
    run: 'median',
    isWait: true,
    figureOf: (run, loads) => Math.max(...figuresIn(run, loads, 'longestMs')),
  },
  overKafkaMs: { ...WAIT, limitOf: (goal, kafka) => kafka + goal },
  waitPercent: { ...WAIT, limitOf: percentOf },
  loadMeanPercent: latencyOfLoad('mean latency', 'meanMs'),
  loadP99Percent: latencyOfLoad('p99', 'p99Ms'),
  inSyncMs: {
    title: 'the time from the mend until all replicas are in sync (ms)',
    run: 'median',
    figureOf: ({ inSyncMs = Number.NaN }) => inSyncMs,
  },
  fencings: { title: 'fencings', run: 'worst', figureOf: ({ fencings }) => fencings },
  lost: { title: 'lost messages', run: 'worst', figureOf: lostIn },
  lostAcks1Percent: {
    title: 'lost messages with acks=1',
    run: 'median',
    figureOf: (run, loads) =>
      lostIn(
        run,
        loads.filter((load) => acksOf(load) === '1'),
      ),
    limitOf: percentOf,
  },
};

/** Leaves out a goal for which a side has no run. */
export function goalResults(
  { goals, earlyGoals, lateGoals }: Pick<Case, 'goals' | 'earlyGoals' | 'lateGoals'>,
  loads: readonly Load[],
  twins: Twins,
): readonly GoalResult[] {
  const all = { ...goals, ...(mayActEarly(loads, twins) ? earlyGoals : lateGoals) };
  return (Object.entries(all) as [keyof Goals, number][]).flatMap(([name, goal]) => {
    const { title, run, figureOf, limitOf, isWait = false } = RULES[name];
    const [kafka = [], quorate = []] = [twins.kafka, twins.quorate].map((runs) =>
      runs.map((one) => figureOf(one, loads)),
    );
    if (quorate.length === 0 || (limitOf !== undefined && kafka.length === 0)) return [];
    const value = quorate.some(Number.isNaN) ? Number.NaN : quantile(quorate, run === 'median' ? 0.5 : 1);
    const limitAt = (share: number): number => limitOf?.(goal, quantile(kafka, share)) ?? goal;
    let verdict: GoalResult['verdict'] = 'missed';
    if (value <= limitAt(0.5)) verdict = 'reached';
    else if (value <= limitAt(1)) verdict = 'unclear';
    const runs = `kafka ${kafka.map(Math.round).join(' ') || 'none'}, quorate ${quorate.map(Math.round).join(' ')}`;
    const figures = `the ${run} is ${Math.round(value)}, and the limit is ${Math.round(limitAt(0.5))}`;
    return { verdict, line: `goal ${verdict}: ${title}: ${runs}; ${figures}`, isWait };
  });
}
