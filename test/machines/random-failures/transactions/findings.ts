/**
 * Groups the anomalies by transaction, says what happened around each, and decides whether it counts.
 *
 * From Kafka 4.3 on, a coordinator drops the marker for a partition that has no leader (KAFKA-20734). No controller can
 * prevent that when all in-sync replicas have failed. Every other anomaly counts.
 */
import type { Anomaly, Case } from '../anomalies.ts';
import { eventsOf, groupBy, type History, transactionOutcomes } from '../history.ts';
import type { Injected } from '../injector.ts';
import { clockText } from '../schedule.ts';
import type { Outage } from './outages.ts';

/** What a missing marker can cause. */
const OF_MARKERS: readonly Anomaly['kind'][] = [
  'lost',
  'aborted but read',
  'torn transaction',
  'hanging transaction',
  'offset disagrees with its transaction',
];

/** Wall times. */
interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** It lasts from its first fault until the cluster has recovered. */
export interface Incident extends Span {
  readonly faults: readonly Injected[];
}

export interface Evidence {
  readonly history: History;
  readonly incidents: readonly Incident[];
  readonly outages: readonly Outage[];
}

/** All that is wrong with one transaction, or outside of any. */
export interface Finding {
  /** false: a missing marker explains it, for a partition that had lost all its in-sync replicas. */
  readonly counts: boolean;
  readonly kinds: readonly Anomaly['kind'][];
  readonly lines: readonly string[];
}

type KindOfCase = Case & Pick<Anomaly, 'kind'>;

export function findingsOf(anomalies: readonly Anomaly[], evidence: Evidence): readonly Finding[] {
  const all = anomalies.flatMap(({ kind, cases }) => cases.map((one) => ({ ...one, kind })));
  return Array.from(
    groupBy(all, (one) => one.transaction),
    ([transaction, cases]) => {
      const kinds = [...new Set(cases.map(({ kind }) => kind))];
      const texts = cases.map(({ kind, text }) => `${kind}: ${text}`);
      if (transaction === null) return { counts: true, kinds, lines: ['outside of any known transaction', ...texts] };
      const { title, life, markers } = courseOf(transaction, evidence.history);
      const outages = evidence.outages.filter((outage) => overlaps(outage, markers));
      const faults = evidence.incidents
        .filter((incident) => overlaps(incident, life))
        .flatMap((incident) => incident.faults);
      const partitions = new Set(cases.flatMap((one) => one.partitions));
      const lines = [
        title,
        ...texts,
        ...(faults.length === 0 ? ['no failure at that time'] : faults.map(faultText)),
        ...[...partitions].flatMap((partition) => leaderLines(partition, outages, evidence.incidents)),
      ];
      return { counts: !cases.every((one) => isExcused(one, outages, evidence.incidents)), kinds, lines };
    },
  );
}

/** The log alone is not trusted here, because a controller may have fenced a broker that was well. */
export function hasLostAllReplicas({ fromMs, isr, candidates }: Outage, incidents: readonly Incident[]): boolean {
  const faults = incidents.find((incident) => overlaps(incident, { fromMs, toMs: fromMs }))?.faults ?? [];
  const hit: readonly number[] = faults.flatMap((fault) => (fault.fromMs <= fromMs ? fault.nodes : []));
  return candidates.length === 0 && isr.every((id) => hit.includes(id));
}

export function outageText(outage: Outage, incidents: readonly Incident[]): string {
  const { partition, fromMs, toMs, isr, candidates } = outage;
  const end = Number.isFinite(toMs) ? `for ${((toMs - fromMs) / 1000).toFixed(2)} s` : 'to the end';
  const excuse = hasLostAllReplicas(outage, incidents) ? 'all had failed' : 'not all had failed';
  const state = candidates.length > 0 ? `not fenced: ${candidates.join(', ')}` : excuse;
  return `${partition} had no leader from ${clockText(fromMs)} ${end} (in sync before: ${isr.join(', ')}; ${state})`;
}

function isExcused(
  { kind, partitions }: KindOfCase,
  outages: readonly Outage[],
  incidents: readonly Incident[],
): boolean {
  const own = outages.filter(({ partition }) => partitions.includes(partition));
  return OF_MARKERS.includes(kind) && own.length > 0 && own.every((outage) => hasLostAllReplicas(outage, incidents));
}

/** `markers`: when the coordinator may have sent them. Without a request for the end, that can be at any time. */
function courseOf(
  transaction: number,
  history: History,
): { readonly title: string; readonly life: Span; readonly markers: Span } {
  const own = history.filter((event) => 'transaction' in event && event.transaction === transaction);
  const [begin] = eventsOf(own, 'begin');
  if (begin === undefined) throw new Error(`the history lacks the beginning of transaction ${transaction}`);
  const end = own.find(({ kind }) => kind === 'commit' || kind === 'abort');
  const [completed] = eventsOf(own, 'completed');
  if (completed === undefined) throw new Error(`the history lacks the completion of transaction ${transaction}`);
  const steps = [begin, ...(end === undefined ? [] : [end]), completed].map(
    ({ kind, atMs }) => `${kind} ${clockText(atMs)}`,
  );
  const outcome = transactionOutcomes(own).get(transaction);
  return {
    title: `transaction ${transaction} of ${begin.client}, outcome ${outcome}: ${steps.join(', ')}`,
    life: { fromMs: begin.atMs, toMs: completed.atMs },
    markers: { fromMs: (end ?? begin).atMs, toMs: completed.atMs },
  };
}

function leaderLines(partition: string, outages: readonly Outage[], incidents: readonly Incident[]): readonly string[] {
  const own = outages.filter((outage) => outage.partition === partition);
  if (own.length === 0) return [`${partition} always had a leader while the transaction ended`];
  return own.map((outage) => outageText(outage, incidents));
}

function faultText({ text, fromMs, mendedMs }: Injected): string {
  return `failure: ${text}, from ${clockText(fromMs)} to ${clockText(mendedMs)}`;
}

function overlaps(a: Span, b: Span): boolean {
  return a.fromMs <= b.toMs && b.fromMs <= a.toMs;
}
