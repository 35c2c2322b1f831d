/** Counts what the clients got done. A run in which they did little has no anomalies, but proves nothing. */
import { eventsOf, groupBy, type History, MEMBERS, type Outcome, PRODUCERS, transactionOutcomes } from './history.ts';

/** For each client and minute. The limits are low, because failures may keep transactions waiting most of the time. */
const MIN_MESSAGES = 50;
/** For each minute. */
const MIN_TRANSACTIONS = { committed: 10, aborted: 2 } as const;

export interface Progress {
  readonly sent: number;
  /** By producer. */
  readonly acknowledged: ReadonlyMap<string, number>;
  /** By member of the group. */
  readonly read: ReadonlyMap<string, number>;
  readonly transactions: Readonly<Record<Outcome, number>>;
}

export function progressOf(history: History): Progress {
  const sends = eventsOf(history, 'send');
  const acknowledged = new Set(eventsOf(history, 'ack').map(({ id }) => id));
  const outcomes = groupBy(transactionOutcomes(history).values(), (outcome) => outcome);
  const count = (outcome: Outcome): number => outcomes.get(outcome)?.length ?? 0;
  return {
    sent: sends.length,
    acknowledged: countByClient(
      PRODUCERS,
      sends.filter(({ id }) => acknowledged.has(id)),
    ),
    read: countByClient(MEMBERS, eventsOf(history, 'read')),
    transactions: { committed: count('committed'), aborted: count('aborted'), unknown: count('unknown') },
  };
}

export function progressProblems(progress: Progress, minutes: number): readonly string[] {
  const { acknowledged, transactions } = progress;
  const tuned = [...acknowledged].filter(([client]) => client !== 'default');
  return [
    ...loadProblems(progress, minutes),
    ...tuned.flatMap(([client, count]) => lack(`messages of ${client} acknowledged`, count, MIN_MESSAGES * minutes)),
    ...lack('transactions committed', transactions.committed, MIN_TRANSACTIONS.committed * minutes),
    ...lack('transactions aborted', transactions.aborted, MIN_TRANSACTIONS.aborted * minutes),
  ];
}

/** Only the default producer and the group. Beside busy loops, producers with short timeouts may give up often. */
export function loadProblems({ acknowledged, read }: Progress, minutes: number): readonly string[] {
  return [
    ...lack('messages of default acknowledged', acknowledged.get('default') ?? 0, MIN_MESSAGES * minutes),
    ...[...read].flatMap(([client, count]) => lack(`messages read by ${client}`, count, MIN_MESSAGES * minutes)),
  ];
}

export function lack(what: string, count: number, min: number): readonly string[] {
  return count >= min ? [] : [`too little progress: ${count} ${what}, but the run needs ${Math.ceil(min)}`];
}

function countByClient(
  clients: readonly string[],
  events: readonly { readonly client: string }[],
): ReadonlyMap<string, number> {
  return new Map(clients.map((name) => [name, events.filter(({ client }) => client === name).length]));
}
