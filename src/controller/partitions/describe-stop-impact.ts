/**
 * DescribeStopImpact: finds the partitions that would go offline or refuse writes if some brokers stopped now.
 *
 * Invariants:
 * 1. A partition counts only if the stop takes a replica from it: one in its ISR, or one on an unfenced broker, which
 *    may be catching up.
 * 2. Only replicas on active brokers that keep running can lead or acknowledge writes afterwards. A sick broker does
 *    not count, even if it is still in an ISR.
 * 3. The totals are complete, also if the list of topics is cut.
 * 4. Harm is lasting only if it would remain with all replicas in sync, and with the silent brokers back. A move may
 *    end it, so the harm to a partition that is being moved is not.
 * 5. A partition counts as without a spare only if it is as well as it can be: the stop takes one replica, and all
 *    others are in sync and keep running. An operator may accept that harm, so it must never hide a further one.
 */
import { assert } from '../../base/assert.ts';
import { type DefaultMinimums, hasReplicaToSpare, minIsrOf, neededInSync } from '../../metadata/min-isr.ts';
import { maskSize } from '../../metadata/partitions/isr-mask.ts';
import type { StateView } from '../../metadata/state-view.ts';
import { partitionOf, type Topic } from '../../metadata/topics.ts';
import type { DescribeStopImpactCommand, LastingHarm } from '../../schema/commands/commands.ts';
import { hasSymptom } from '../../schema/sickness-text.ts';
import { knownDefaults, topicMinimum } from '../configs/known-minimums.ts';
import { type QuerySteps, type ReadContext, StepWork } from '../query-steps.ts';

const MAX_TOPICS = 1_000;
const MAX_EXAMPLES = 10;
/** The work to check one row. */
const ROW_COST = 16;

type Harm = 'offline' | 'underMinIsr';
type TopicImpact = { readonly name: string; readonly minInsyncReplicas: number } & Record<
  Harm,
  { count: number; examples: number[]; withoutSpare: number }
>;

interface Stop {
  readonly stopping: ReadonlySet<number>;
  /** Those that are meant to stop, and are not only silent. */
  readonly planned: ReadonlySet<number>;
  readonly unfenced: ReadonlySet<number>;
  /** The active brokers that keep running, and are not sick. */
  readonly staying: ReadonlySet<number>;
  /** Those that are. */
  readonly sickBrokerIds: readonly number[];
}

export function* describeStopImpact(context: ReadContext, command: DescribeStopImpactCommand): QuerySteps {
  const { partitions, topics } = context.state;
  const stop = stopOf(context, command);
  const defaults = defaultsAfter(context, stop, command.brokerMinInsyncReplicas);
  const work = new StepWork(context.options);
  const totals = { offline: 0, underMinIsr: 0 };
  const lasting = { offline: noLastingHarm(), underMinIsr: noLastingHarm() };
  const listed = new Map<Topic, TopicImpact>();
  let topic: Topic | undefined;
  let minIsr = 0;
  for (let row = 0; row < partitions.rowEnd; row++) {
    if (work.spend(ROW_COST)) yield null;
    if (!partitions.isLive(row)) continue;
    const remaining = remainingReplicas(context.state, row, stop);
    if (remaining === null) continue;
    if (topic?.number !== partitions.topicNumberOf(row)) {
      topic = topics.byNumber(partitions.topicNumberOf(row));
      assert(topic !== undefined, 'a live row has no topic');
      minIsr = minIsrOf(topicMinimum(context.state, topic.name), defaults);
    }
    const harm = harmOf(context.state, row, remaining, minIsr);
    if (harm === null) continue;
    totals[harm]++;
    const cause = lastingCauseOf(context.state, row, stop, remaining, minIsr);
    if (cause !== null) lasting[harm][cause]++;
    if (!listed.has(topic) && listed.size < MAX_TOPICS) listed.set(topic, noImpact(topic.name, minIsr));
    const affected = listed.get(topic)?.[harm];
    if (affected === undefined) continue;
    if (++affected.count <= MAX_EXAMPLES) affected.examples.push(partitionOf(topic, row));
    if (cause === 'withoutSpare') affected.withoutSpare++;
  }
  const impacts = [...listed.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
  for (const { examples } of impacts.flatMap(({ offline, underMinIsr }) => [offline, underMinIsr]))
    examples.sort((a, b) => a - b);
  yield {
    kind: 'DescribeStopImpact',
    offlinePartitions: totals.offline,
    underMinIsrPartitions: totals.underMinIsr,
    topics: impacts,
    sickBrokerIds: stop.sickBrokerIds,
    lastingOffline: lasting.offline,
    lastingUnderMinIsr: lasting.underMinIsr,
  };
  return null;
}

function stopOf({ state, sickness }: ReadContext, { brokerIds, silentBrokerIds }: DescribeStopImpactCommand): Stop {
  const [stopping, silent] = [new Set(brokerIds), new Set(silentBrokerIds)];
  const unfenced = state.brokers.all().filter(({ fenced }) => !fenced);
  const running = unfenced.flatMap(({ brokerId, inControlledShutdown }) =>
    inControlledShutdown || stopping.has(brokerId) ? [] : [brokerId],
  );
  const isSick = (brokerId: number): boolean => hasSymptom(sickness.of(brokerId));
  return {
    stopping,
    planned: new Set(brokerIds.filter((brokerId) => !silent.has(brokerId))),
    unfenced: new Set(unfenced.map(({ brokerId }) => brokerId)),
    staying: new Set(running.filter((brokerId) => !isSick(brokerId))),
    sickBrokerIds: running.filter(isSick),
  };
}

/** The replicas that keep running, as a mask; null: the stop takes no replica from this partition (invariant 1). */
function remainingReplicas({ partitions }: StateView, row: number, stop: Stop): number | null {
  let remaining = 0;
  let losesReplica = false;
  for (let position = partitions.replicaCountOf(row) - 1; position >= 0; position--) {
    const broker = partitions.replicaAt(row, position);
    if (stop.staying.has(broker)) remaining |= 1 << position;
    else if (stop.stopping.has(broker)) losesReplica ||= stop.unfenced.has(broker) || partitions.isInIsr(row, broker);
  }
  return losesReplica ? remaining : null;
}

function harmOf({ partitions, brokers }: StateView, row: number, remaining: number, minIsr: number): Harm | null {
  const inSync = maskSize(partitions.isrMaskOf(row) & remaining);
  if (inSync === 0 && (partitions.elrMaskOf(row) & remaining) === 0) return 'offline';
  return inSync < neededInSync(brokers, minIsr, partitions.replicaCountOf(row)) ? 'underMinIsr' : null;
}

/** Why waiting does not help a harmed partition; null: it may help (invariants 4 and 5). */
function lastingCauseOf(
  { partitions, brokers }: StateView,
  row: number,
  { planned }: Stop,
  remaining: number,
  minIsr: number,
): keyof LastingHarm | null {
  if (partitions.addingOf(row).length + partitions.removingOf(row).length > 0) return null;
  const replicas = partitions.replicaCountOf(row);
  let lost = 0;
  for (let position = 0; position < replicas; position++) if (planned.has(partitions.replicaAt(row, position))) lost++;
  if (lost > 1) return replicas - lost < neededInSync(brokers, minIsr, replicas) ? 'losingSeveral' : null;
  const areOthersWell = maskSize(partitions.isrMaskOf(row) & remaining) === replicas - 1;
  return lost === 1 && areOthersWell && !hasReplicaToSpare(minIsr, replicas) ? 'withoutSpare' : null;
}

/** Any broker that keeps running may lead. `ofCaller`: a value that the caller has found for one of them. */
function defaultsAfter(context: ReadContext, { staying }: Stop, ofCaller: number): DefaultMinimums {
  const known = knownDefaults(context, (brokerId) => staying.has(brokerId));
  return { ...known, highest: Math.max(known.highest, ofCaller) };
}

function noImpact(name: string, minIsr: number): TopicImpact {
  return {
    name,
    minInsyncReplicas: minIsr,
    offline: { count: 0, examples: [], withoutSpare: 0 },
    underMinIsr: { count: 0, examples: [], withoutSpare: 0 },
  };
}

function noLastingHarm(): Record<keyof LastingHarm, number> {
  return { withoutSpare: 0, losingSeveral: 0 };
}
