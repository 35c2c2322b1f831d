/** The figures of a run of the mode `transactions`, and whether the clients did enough to prove anything. */
import { eventsOf, type History, transactionOutcomes } from '../history.ts';
import { lack } from '../progress.ts';
import { tally } from '../summary.ts';
import { type Evidence, type Finding, hasLostAllReplicas } from './findings.ts';
import { WRITERS } from './writers.ts';

/** For each minute. The limits are low, because the cluster has a failure most of the time. */
const MIN_COMMITS_OF_EACH_WRITER = 0.3;
const MIN_PLAIN_MESSAGES = 500;
const MIN_READS = 50;

export interface Figures extends Evidence {
  readonly findings: readonly Finding[];
  readonly plainMessages: number;
  /** Of controllers. */
  readonly elections: number;
}

export function summaryLines({
  history,
  incidents,
  outages,
  findings,
  plainMessages,
  elections,
}: Figures): readonly string[] {
  const version = eventsOf(history, 'start')[0]?.transactionVersion;
  const count = (kind: 'send' | 'logged' | 'stored'): number => eventsOf(history, kind).length;
  const unavoidable = outages.filter((outage) => hasLostAllReplicas(outage, incidents)).length;
  const findingsText = (counts: boolean): string => {
    const chosen = findings.filter((finding) => finding.counts === counts);
    return `${chosen.length} transactions, with anomalies of these kinds: ${tally(chosen.flatMap(({ kinds }) => kinds))}`;
  };
  return [
    `failures:       ${tally(incidents.flatMap(({ faults }) => faults.map(({ kind }) => kind)))}`,
    `elections:      ${elections} of controllers`,
    `no leader:      ${unavoidable} times after all in-sync replicas had failed, ${outages.length - unavoidable} other times`,
    `transactions:   ${tally([...transactionOutcomes(history).values()])}, with transaction.version ${version}`,
    `messages:       ${count('send')} sent, ${count('logged')} in the log, ${count('stored')} offsets, ${plainMessages} with acks=1`,
    `client errors:  ${tally(eventsOf(history, 'error').map(({ error }) => error))}`,
    `harmed:         ${findingsText(true)}`,
    `not counted:    ${findingsText(false)}`,
  ];
}

export function progressProblems(history: History, plainMessages: number, minutes: number): readonly string[] {
  const outcomes = transactionOutcomes(history);
  const committed = eventsOf(history, 'begin').filter(({ transaction }) => outcomes.get(transaction) === 'committed');
  const commitsOf = (name: string): number => committed.filter(({ client }) => client === name).length;
  return [
    ...WRITERS.flatMap(({ name }) => lack(`commits of ${name}`, commitsOf(name), MIN_COMMITS_OF_EACH_WRITER * minutes)),
    ...lack('messages with acks=1', plainMessages, MIN_PLAIN_MESSAGES * minutes),
    ...lack('messages read during the failures', eventsOf(history, 'read').length, MIN_READS * minutes),
  ];
}
