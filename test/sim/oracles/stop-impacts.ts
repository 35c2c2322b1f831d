/** Checks the replies to DescribeStopImpact, on which `cluster ok-to-stop` relies. */
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import type { DescribeStopImpactCommand } from '../../../src/schema/commands/commands.ts';
import { allPartitions, type CompletedCommand, type ReceivedCommand, RecordOracle } from './oracle.ts';

const MIN_ISR = 'min.insync.replicas';

/** The states before a query are not kept, so this applies only if reads are confirmed by the quorum. */
export class StopImpacts extends RecordOracle<{ readonly maxStalenessMs: number }> {
  readonly id = 'M35';
  readonly invariant = 'the impact of a stop is that on a state which was committed while the query was in progress';
  /** By the number of a query: its correct results, as text, for each state since it was asked. */
  readonly #open = new Map<number, { readonly command: DescribeStopImpactCommand; readonly correct: Set<string> }>();
  #state: MetadataState | null = null;

  override asked({ command, number }: ReceivedCommand): void {
    if (command.kind !== 'DescribeStopImpact' || this.#state === null || this.given.maxStalenessMs > 0) return;
    this.#open.set(number, { command, correct: new Set([impactText(this.#state, command)]) });
  }

  override unit(_records: readonly MetadataRecord[], state: MetadataState): void {
    this.#state = state;
    for (const { command, correct } of this.#open.values()) correct.add(impactText(state, command));
  }

  override completed({ number, result }: CompletedCommand): void {
    const open = this.#open.get(number);
    this.#open.delete(number);
    if (open === undefined || result.kind !== 'reply' || result.reply.kind !== 'DescribeStopImpact') return;
    const { topics, offlinePartitions, underMinIsrPartitions } = result.reply;
    const offline = topics.flatMap(({ name, offline }) => offline.examples.map((number) => `${name}-${number}`));
    const under = topics.flatMap(({ name, underMinIsr }) => underMinIsr.examples.map((number) => `${name}-${number}`));
    const said = textOf(offlinePartitions, offline, underMinIsrPartitions, under);
    if (!open.correct.has(said))
      this.fail(`without [${open.command.brokerIds.join()}]: ${said}; correct is ${[...open.correct].join(', or ')}`);
  }
}

/** The scenarios that ask have so few partitions that a reply names them all. */
function impactText(state: MetadataState, { brokerIds }: DescribeStopImpactCommand): string {
  const { partitions, brokers, configs } = state;
  const stays = (brokerId: number): boolean => brokers.isActive(brokerId) && !brokerIds.includes(brokerId);
  const offline: string[] = [];
  const under: string[] = [];
  for (const { topic, partition, row } of allPartitions(state)) {
    const [replicas, isr] = [partitions.replicasOf(row), partitions.isrOf(row)];
    const isUsed = (brokerId: number): boolean => isr.includes(brokerId) || brokers.get(brokerId)?.fenced === false;
    if (!replicas.some((brokerId) => brokerIds.includes(brokerId) && isUsed(brokerId))) continue;
    const minIsr = Number(configs.valueOf('TOPIC', topic.name, MIN_ISR) ?? configs.valueOf('BROKER', '', MIN_ISR) ?? 1);
    const needed = brokers.clusterKind() === 'kafka' ? Math.min(minIsr, replicas.length) : minIsr;
    if (![...isr, ...partitions.elrOf(row)].some(stays)) offline.push(`${topic.name}-${partition}`);
    else if (isr.filter(stays).length < needed) under.push(`${topic.name}-${partition}`);
  }
  return textOf(offline.length, offline, under.length, under);
}

function textOf(offlineCount: number, offline: string[], underCount: number, under: string[]): string {
  return `${offlineCount} offline [${offline.sort().join()}] and ${underCount} refusing [${under.sort().join()}]`;
}
