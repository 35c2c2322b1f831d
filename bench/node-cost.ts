/**
 * What an idle node that is broker and controller in one costs, with Quorate and with Kafka alone. Two clusters of
 * three nodes have the same files and JVM flags. They run at the same time, so that other work affects them alike.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { kafkaProblem } from '../src/jvm/kafka-release.ts';
import { until } from '../test/e2e/until.ts';
import { newAdmin, withClient } from '../test/kafka/real/kafka-client.ts';
import { MigratingCluster, RARE_SNAPSHOTS, STEP_MS } from '../test/kafka/real/migrating-cluster.ts';
import { idleMs } from './options.ts';
import { costsOfTrees, type ProcessCost } from './process-cost.ts';
import { mib } from './table.ts';

type Note = (what: string, value: string, goal?: string) => void;
type Costs = ReadonlyMap<number, ProcessCost>;
type Figure = Exclude<keyof ProcessCost, 'commandLine'>;

const NODES = 3;
const PARTITIONS = 100;
const SHAPE = { quorum: 'static', voters: NODES, heap: '256m', lines: [RARE_SNAPSHOTS] } as const;
/** The processes of a node, each with a part of its command line. */
const PARTS: Readonly<Record<string, string>> = {
  'broker JVM': 'kafka.Kafka',
  'quorate server': 'quorate server',
  relay: 'relay-worker',
  'probe shells': 'quorate-disk-probe',
};

export async function nodeCost(note: Note): Promise<void> {
  const periodMs = idleMs(70);
  const problem = kafkaProblem();
  if (problem !== null) {
    note('idle node', `left out: ${problem}`);
    return;
  }
  const ours = await MigratingCluster.format(SHAPE);
  let theirs: MigratingCluster | null = null;
  try {
    theirs = await MigratingCluster.start(SHAPE);
    for (const id of ours.ids) ours.launchQuorate(id);
    await until(() => ours.ids.every((id) => ours.log(id).includes('"kafka-broker-ready"')), 'the brokers', STEP_MS);
    for (const cluster of [ours, theirs]) await createTopic(cluster);
    await sleep(periodMs);
    const [quorate, kafka] = await Promise.all([measure(ours, periodMs), measure(theirs, periodMs)]);
    noteCosts(quorate, kafka, note);
  } finally {
    await Promise.all([ours.destroy(), theirs?.destroy()]);
  }
}

async function createTopic(cluster: MigratingCluster): Promise<void> {
  await withClient(newAdmin(cluster.brokers.split(',')), (admin) =>
    admin.createTopics({ topics: ['idle'], partitions: PARTITIONS, replicas: NODES }),
  );
}

/** Returns processor time and writes for one second, and the memory at the end. */
async function measure(cluster: MigratingCluster, durationMs: number): Promise<readonly ProcessCost[]> {
  const read = (): Costs => costsOfTrees(cluster.ids.map((id) => cluster.pid(id)));
  const [startMs, before] = [performance.now(), read()];
  await sleep(durationMs);
  const seconds = (performance.now() - startMs) / 1000;
  return [...read()].map(([pid, last]) => {
    const first = before.get(pid);
    if (first === undefined) throw new Error(`a node was not idle, because it has started ${last.commandLine}`);
    const rate = (figure: Figure): number => (last[figure] - first[figure]) / seconds;
    return { ...last, processorMs: rate('processorMs'), writtenBytes: rate('writtenBytes') };
  });
}

function noteCosts(quorate: readonly ProcessCost[], kafka: readonly ProcessCost[], note: Note): void {
  const mean = (costs: readonly ProcessCost[], figure: Figure): number =>
    costs.reduce((sum, cost) => sum + cost[figure], 0) / NODES;
  const text = (costs: readonly ProcessCost[]): string =>
    [
      `${(mean(costs, 'processorMs') / 10).toFixed(2)} % of a core`,
      mib(mean(costs, 'memoryBytes')),
      `${(mean(costs, 'writtenBytes') / 1024).toFixed(1)} KiB/s written`,
    ].join(', ');
  const ratio = (figure: Figure): string => (mean(quorate, figure) / mean(kafka, figure)).toFixed(2);
  note(`idle node with ${PARTITIONS} replicas, mean of ${NODES}: Kafka`, text(kafka));
  note('the same with Quorate', text(quorate));
  for (const [part, mark] of Object.entries(PARTS))
    note(`  ${part}`, text(quorate.filter(({ commandLine }) => commandLine.includes(mark))));
  note('Quorate : Kafka, processor time', ratio('processorMs'), '≤ 1');
  note('Quorate : Kafka, memory', ratio('memoryBytes'), '≤ 1');
  note('Quorate : Kafka, writes', ratio('writtenBytes'));
}
