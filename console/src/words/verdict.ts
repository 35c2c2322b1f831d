/** The headline on every page, and the one list of what stands behind it. Pure. */
import { type HealthProblemCode, rankOf } from '../../../src/client/health/health-problems.ts';
import { sicknessText } from '../../../src/schema/sickness-text.ts';
import type { Overview, Tick, Verdict } from '../../../src/server/console/api.ts';
import { alertsOf, COUNTED_PROBLEMS, nameOf } from './alerts.ts';
import { counted, duration } from './amounts.ts';

export interface Reason {
  /** `ill`: a problem. `warn`: nothing has failed yet, but an operator must act. */
  readonly severity: 'ill' | 'warn' | 'note';
  /** The first words, if a page lists what they are about. */
  readonly link?: { readonly name: string; readonly href: string };
  readonly text: string;
}

export interface Headline {
  readonly severity: 'well' | 'warn' | 'ill' | 'unsure';
  readonly text: string;
  /** What the headline means, if it is not about the problems in `reasons`. */
  readonly explanation?: string;
  /** The problems in the order of `cluster health`, then the warnings, then the other remarks. */
  readonly reasons: readonly Reason[];
}

/** Replaces every other headline: the page shows old data, and the cluster may be healthy. */
export const LOGGED_OUT: Headline = {
  severity: 'unsure',
  text: 'Your login is no longer accepted.',
  explanation: 'The controller asks you to log in. The password may have been changed, or the user removed.',
  reasons: [],
};

/** Replaces the verdict while the controller refuses to give one. Its message has the reason. */
export function refusedHeadline(message: string): Headline {
  return {
    severity: 'unsure',
    text: 'The controller cannot show you the cluster.',
    explanation: sentence(message),
    reasons: [],
  };
}

/** The beginning of a message that the headline already says. */
const NO_LEADER = /^no leader(( \(.*?\))?: (?=\d+ of the )| of Kafka's controllers answers: )/;

/**
 * The last tick and the counts are newer than the verdict, so they win: a lost leader or a fenced broker shows at once.
 */
export function headlineOf(overview: Overview | null, tick: Tick | null, goneMs: number | null): Headline {
  const lastKnown = overview === null ? [] : problemsOf(overview, []);
  if (goneMs !== null) return { ...gone(tick, goneMs), reasons: lastKnown };
  if (overview === null) return { severity: 'unsure', text: 'Asking the controller…', reasons: [] };
  const { verdict } = overview;
  const remarks = verdict === null ? [] : remarksOf(verdict);
  if (tick !== null && tick.leaderId === null)
    return { ...withoutLeader(overview, tick), reasons: [...lastKnown, ...remarks] };
  const problems = problemsOf(overview, verdict?.problems ?? []);
  const reasons = [...problems, ...remarks];
  if (problems.length > 0)
    return { severity: 'ill', text: `Not healthy: ${counted(problems.length, 'problem')}.`, reasons };
  if (verdict === null) return { severity: 'unsure', text: 'Checking the cluster…', reasons };
  if (verdict.warnings.length > 0)
    return { severity: 'warn', text: `Healthy, but it needs attention. ${spare(verdict.canLose)}`, reasons };
  return { severity: 'well', text: `Healthy. ${spare(verdict.canLose)}`, reasons };
}

/** The problems that the overview counts, and the others of `checked`. */
function problemsOf(overview: Overview, checked: Verdict['problems']): readonly Reason[] {
  const fromCounts = alertsOf(overview).map((alert) => ({
    code: alert.code,
    link: { name: nameOf(alert), href: alert.href },
    text: alert.meaning,
  }));
  const others = checked
    .filter(({ code, causedBy }) => !COUNTED_PROBLEMS.has(code) && causedBy === undefined)
    .map(({ code, message, brokerId, sickness }) => ({
      code: code as HealthProblemCode,
      text: sentence(sickness === undefined ? message : `broker ${brokerId} ${sicknessText(sickness)}`),
    }));
  return [...fromCounts, ...others]
    .sort((a, b) => rankOf(a.code) - rankOf(b.code))
    .map(({ code: _, ...words }) => ({ severity: 'ill', ...words }));
}

function remarksOf({ remarks, warnings }: Verdict): readonly Reason[] {
  const notes = remarks.filter((remark) => !warnings.includes(remark));
  return [
    ...warnings.map((text): Reason => ({ severity: 'warn', text: sentence(text) })),
    ...notes.map((text): Reason => ({ severity: 'note', text: sentence(text) })),
  ];
}

function gone(tick: Tick | null, goneMs: number): Omit<Headline, 'reasons'> {
  if (tick?.followsKafkaAs === 'shadow') {
    const explanation =
      'This page shows its last data, and tries again every second. The cluster does not need the shadow.';
    return { severity: 'unsure', text: `The shadow has not answered for ${duration(goneMs)}.`, explanation };
  }
  const who = tick === null ? 'The controller that serves this page' : `Controller ${tick.nodeId}`;
  const text = `${who} has not answered for ${duration(goneMs)}.`;
  const explanation =
    'This page shows its last data, and tries again every second. The other controllers serve the same page.';
  return { severity: 'ill', text, explanation };
}

function withoutLeader({ verdict }: Overview, { epoch, followsKafkaAs }: Tick): Omit<Headline, 'reasons'> {
  const noLeader = verdict?.problems.find(({ code }) => code === 'no-leader');
  const why = noLeader && sentence(noLeader.message.replace(NO_LEADER, ''));
  if (followsKafkaAs !== undefined) {
    const explanation = `${why ?? ''} This page shows the last known metadata.`.trim();
    return { severity: 'ill', text: "No leader of Kafka's controllers answers.", explanation };
  }
  const election = `There is no leader in epoch ${epoch} yet. Until there is one, nothing can be changed, and brokers keep running with the metadata that they have.`;
  return { severity: 'ill', text: 'No controller leads.', explanation: why ?? election };
}

function spare(canLose: number | null): string {
  if (canLose === null) return '';
  if (canLose === 0) return 'If one more controller fails, nothing can be changed.';
  return `${counted(canLose, 'more controller')} can be lost.`;
}

/** Turns a message of the command line into a sentence. Such messages follow a name, and begin in lower case. */
export function sentence(message: string): string {
  const text = message.trim();
  const end = /[.!?…]$/.test(text) ? '' : '.';
  return `${text.slice(0, 1).toUpperCase()}${text.slice(1)}${end}`;
}
