/** The headline on every page. Pure. */
import { sicknessText } from '../../../src/schema/sickness-text.ts';
import type { Overview, Tick } from '../../../src/server/console/api.ts';
import { type Alert, alertsOf, COUNTED_PROBLEMS } from './alerts.ts';
import { counted, duration } from './amounts.ts';

export interface Headline {
  readonly severity: 'well' | 'ill' | 'unsure';
  readonly text: string;
  /** Problems that are not in `alerts`. */
  readonly reasons: readonly string[];
  readonly alerts: readonly Alert[];
}

/** Replaces every other headline: the page shows old data, and the cluster may be healthy. */
export const LOGGED_OUT: Headline = {
  severity: 'unsure',
  text: 'Your login is no longer accepted.',
  reasons: ['The controller asks you to log in. The password may have been changed, or the user removed.'],
  alerts: [],
};

/** Replaces the verdict while the controller refuses to give one. Its message has the reason. */
export function refusedHeadline(message: string): Headline {
  return {
    severity: 'unsure',
    text: 'The controller cannot show you the cluster.',
    reasons: [sentence(message)],
    alerts: [],
  };
}

/** The beginning of a message that the headline already says. */
const NO_LEADER = /^no leader(( \(.*?\))?: (?=\d+ of the )| of Kafka's controllers answers: )/;

/**
 * The last tick and the counts are newer than the verdict, so they win: a lost leader or a fenced broker shows at once.
 */
export function headlineOf(overview: Overview | null, tick: Tick | null, goneMs: number | null): Headline {
  const alerts = overview === null ? [] : alertsOf(overview);
  if (goneMs !== null) return { ...gone(tick, goneMs), alerts };
  if (overview === null) return { severity: 'unsure', text: 'Asking the controller…', reasons: [], alerts };
  if (tick !== null && tick.leaderId === null) return { ...withoutLeader(overview, tick), alerts };
  const { verdict } = overview;
  const others = (verdict?.problems ?? []).filter(
    ({ code, causedBy }) => !COUNTED_PROBLEMS.has(code) && causedBy === undefined,
  );
  const reasons = others.map(({ message, brokerId, sickness }) =>
    sentence(sickness === undefined ? message : `broker ${brokerId} ${sicknessText(sickness)}`),
  );
  const problems = alerts.length + reasons.length;
  if (problems > 0) return { severity: 'ill', text: `Not healthy: ${counted(problems, 'problem')}.`, reasons, alerts };
  if (verdict === null) return { severity: 'unsure', text: 'Checking the cluster…', reasons, alerts };
  return { severity: 'well', text: `Healthy. ${spare(verdict.canLose)}`, reasons, alerts };
}

function gone(tick: Tick | null, goneMs: number): Omit<Headline, 'alerts'> {
  if (tick?.followsKafkaAs === 'shadow') {
    const advice = 'This page shows its last data, and tries again every second. The cluster does not need the shadow.';
    return { severity: 'unsure', text: `The shadow has not answered for ${duration(goneMs)}.`, reasons: [advice] };
  }
  const who = tick === null ? 'The controller that serves this page' : `Controller ${tick.nodeId}`;
  const text = `${who} has not answered for ${duration(goneMs)}.`;
  const advice =
    'This page shows its last data, and tries again every second. The other controllers serve the same page.';
  return { severity: 'ill', text, reasons: [advice] };
}

function withoutLeader({ verdict }: Overview, { epoch, followsKafkaAs }: Tick): Omit<Headline, 'alerts'> {
  const noLeader = verdict?.problems.find(({ code }) => code === 'no-leader');
  if (followsKafkaAs !== undefined) {
    const reasons = [
      ...(noLeader === undefined ? [] : [sentence(noLeader.message.replace(NO_LEADER, ''))]),
      'This page shows the last known metadata.',
    ];
    return { severity: 'ill', text: "No leader of Kafka's controllers answers.", reasons };
  }
  const election = `There is no leader in epoch ${epoch} yet. Until there is one, nothing can be changed, and brokers keep running with the metadata that they have.`;
  return {
    severity: 'ill',
    text: 'No controller leads.',
    reasons: [noLeader === undefined ? election : sentence(noLeader.message.replace(NO_LEADER, ''))],
  };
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
