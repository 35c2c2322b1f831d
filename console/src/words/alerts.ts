/** Problems of partitions and brokers, the worst first. Pure. */
import type { HealthProblemCode } from '../../../src/client/health/health-problems.ts';
import type { Overview, PartitionRow } from '../../../src/server/console/api.ts';
import { counted } from './amounts.ts';

type Problem = NonNullable<PartitionRow['trouble']>;

/** What can be wrong with a partition, the worst first: its name in responses, its text, and its colour. */
export const PROBLEMS: readonly (readonly [name: Problem, text: string, tone: string])[] = [
  ['offline', 'offline', 'bad'],
  ['underMinIsr', 'under min ISR', 'bad'],
  ['recovering', 'recovering', 'warn'],
  ['underReplicated', 'under-replicated', 'warn'],
  ['notPreferred', 'not preferred', ''],
];

export interface Alert {
  readonly code: HealthProblemCode;
  readonly count: number;
  /** Follows the count: `partitions offline`. */
  readonly what: string;
  readonly meaning: string;
  /** Lists the partitions or brokers concerned. */
  readonly href: string;
}

/** Problems of the verdict that are left out, because the counts of the overview are newer. */
export const COUNTED_PROBLEMS: ReadonlySet<string> = new Set([
  'offline-partitions',
  'under-min-isr-partitions',
  'under-replicated-partitions',
  'broker-fenced',
]);

/** Leaves out what a sick broker has caused, because the verdict names that broker. */
export function alertsOf({ partitions, brokers, verdict }: Overview): readonly Alert[] {
  const { offline, underMinIsr } = partitions;
  const caused = (verdict?.problems ?? []).flatMap(({ code, causedBy }) => (causedBy === undefined ? [] : [code]));
  const fenced = brokers.fenced > caused.filter((code) => code === 'broker-fenced').length ? brokers.fenced : 0;
  const underReplicated =
    fenced === 0 && caused.includes('under-replicated-partitions') ? 0 : partitions.underReplicated;
  const all: readonly Alert[] = [
    {
      code: 'offline-partitions',
      count: offline,
      what: `${partition(offline)} offline`,
      meaning: 'No in-sync replica is available, so clients can neither read nor write there.',
      href: '/topics?only=offline',
    },
    {
      code: 'under-min-isr-partitions',
      count: underMinIsr,
      what: `${partition(underMinIsr)} may refuse writes`,
      meaning: 'Fewer replicas are in sync than min.insync.replicas requires, so writes with acks=all can fail.',
      href: '/topics?only=under-min-isr',
    },
    {
      code: 'broker-fenced',
      count: fenced,
      what: `${fenced === 1 ? 'broker' : 'brokers'} fenced`,
      meaning: fencedText(brokers),
      href: '/brokers?state=fenced',
    },
    {
      code: 'under-replicated-partitions',
      count: underReplicated,
      what: `${partition(underReplicated)} with replicas out of sync`,
      meaning: 'If further brokers fail, these partitions go offline sooner.',
      href: '/topics?only=under-replicated',
    },
  ];
  return all.filter(({ count }) => count > 0);
}

/** `3 partitions offline` */
export function nameOf({ count, what }: Alert): string {
  return counted(count, what, what);
}

function fencedText({ fenced, fencedIds }: Overview['brokers']): string {
  const ids = `${fencedIds.join(', ')}${fenced > fencedIds.length ? ' and more' : ''}`;
  return fenced === 1
    ? `Broker ${ids} leads no partitions and serves no clients.`
    : `Brokers ${ids} lead no partitions and serve no clients.`;
}

function partition(count: number): string {
  return count === 1 ? 'partition' : 'partitions';
}
