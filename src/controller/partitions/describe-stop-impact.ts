/**
 * DescribeStopImpact: finds the partitions that would go offline or refuse writes if some brokers stopped now.
 *
 * Invariants:
 * 1. A partition counts only if the stop takes a replica from it: one in its ISR, or one on an unfenced broker, which
 *    may be catching up.
 * 2. Only replicas on active brokers that keep running can lead or acknowledge writes afterwards. A sick broker does
 *    not count, even if it is still in an ISR.
 * 3. The totals are complete, also if the list of topics is cut.
 */
import { assert } from '../../base/assert.ts';
import { type DefaultMinimums, minIsrOf, neededInSync } from '../../metadata/min-isr.ts';
import { maskSize } from '../../metadata/partitions/isr-mask.ts';
import type { StateView } from '../../metadata/state-view.ts';
import { partitionOf, type Topic } from '../../metadata/topics.ts';
import type { DescribeStopImpactCommand } from '../../schema/commands/commands.ts';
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
  { count: number; examples: number[] }
>;

interface Stop {
  readonly stopping: ReadonlySet<number>;
  readonly unfenced: ReadonlySet<number>;
  /** The active brokers that keep running, and are not sick. */
  readonly staying: ReadonlySet<number>;
  /** Those that are. */
  readonly sickBrokerIds: readonly number[];
}

export function* describeStopImpact(context: ReadContext, command: DescribeStopImpactCommand): QuerySteps {
  const { partitions, topics } = context.state;
  const stop = stopOf(context, command.brokerIds);
  const defaults = defaultsAfter(context, stop, command.brokerMinInsyncReplicas);
  const work = new StepWork(context.options);
  const totals = { offline: 0, underMinIsr: 0 };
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
    if (!listed.has(topic) && listed.size < MAX_TOPICS) listed.set(topic, noImpact(topic.name, minIsr));
    const affected = listed.get(topic)?.[harm];
    if (affected !== undefined && ++affected.count <= MAX_EXAMPLES) affected.examples.push(partitionOf(topic, row));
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
  };
  return null;
}

function stopOf({ state, sickness }: ReadContext, brokerIds: readonly number[]): Stop {
  const stopping = new Set(brokerIds);
  const unfenced = state.brokers.all().filter(({ fenced }) => !fenced);
  const running = unfenced.flatMap(({ brokerId, inControlledShutdown }) =>
    inControlledShutdown || stopping.has(brokerId) ? [] : [brokerId],
  );
  const isSick = (brokerId: number): boolean => hasSymptom(sickness.of(brokerId));
  return {
    stopping,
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

/** Any broker that keeps running may lead. `ofCaller`: a value that the caller has found for one of them. */
function defaultsAfter(context: ReadContext, { staying }: Stop, ofCaller: number): DefaultMinimums {
  const known = knownDefaults(context, (brokerId) => staying.has(brokerId));
  return { ...known, highest: Math.max(known.highest, ofCaller) };
}

function noImpact(name: string, minIsr: number): TopicImpact {
  return {
    name,
    minInsyncReplicas: minIsr,
    offline: { count: 0, examples: [] },
    underMinIsr: { count: 0, examples: [] },
  };
}
