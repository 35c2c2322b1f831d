/** The figures of a run, as lines of text. */
import { eventsOf, groupBy, type History } from './history.ts';
import type { Injected } from './injector.ts';
import type { NodeEvent } from './node-events.ts';
import type { Progress } from './progress.ts';

export function clusterLines(
  faults: readonly Injected[],
  operations: readonly string[],
  events: readonly NodeEvent[],
): readonly string[] {
  const details = (name: NodeEvent['event'], detailOf: (one: NodeEvent) => unknown): string =>
    tally(events.filter(({ event }) => event === name).map((one) => `${detailOf(one)}`));
  return [
    `failures:       ${tally(faults.map(({ kind }) => kind))}`,
    `operations:     ${tally(operations)}`,
    `broker-sick:    ${details('broker-sick', ({ symptom, stage }) => `${symptom} ${stage}`)}`,
    `broker-fenced:  ${details('broker-fenced', ({ cause }) => cause)}`,
    `brokers ended:  ${details('kafka-broker-ended', ({ how }) => how)}`,
  ];
}

export function clientLines(history: History, { sent, acknowledged, read, transactions }: Progress): readonly string[] {
  const version = eventsOf(history, 'start')[0]?.transactionVersion;
  return [
    `messages:       ${sent} sent, ${eventsOf(history, 'logged').length} in the log`,
    `acknowledged:   ${countsText([...acknowledged])}`,
    `read:           ${countsText([...read])}`,
    `transactions:   ${countsText(Object.entries(transactions))}, with transaction.version ${version}`,
    `client errors:  ${tally(eventsOf(history, 'error').map(({ client, error }) => `${error} of ${client}`))}`,
  ];
}

export function tally(names: readonly string[]): string {
  return countsText([...groupBy(names.toSorted(), (name) => name)].map(([name, same]) => [name, same.length]));
}

function countsText(counts: readonly (readonly [name: string, count: number])[]): string {
  const total = counts.reduce((sum, [, count]) => sum + count, 0);
  return counts.length === 0 ? '0' : `${total} (${counts.map(([name, count]) => `${name}: ${count}`).join(', ')})`;
}
