/**
 * What an idle node that is broker and controller in one costs, with Quorate and with Kafka alone. The clusters have
 * three nodes each, with the same files and JVM flags. They run at the same time, so other work affects them alike.
 */
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { kafkaProblem } from '../src/jvm/kafka-release.ts';
import { until } from '../test/e2e/until.ts';
import { newAdmin, withClient } from '../test/kafka/real/kafka-client.ts';
import { MigratingCluster, RARE_SNAPSHOTS, STEP_MS } from '../test/kafka/real/migrating-cluster.ts';
import { comparedClones } from './fixture.ts';
import { idleMs } from './options.ts';
import { costsOfTrees, type ProcessCost } from './process-cost.ts';
import { mib, quantile } from './table.ts';

type Note = (what: string, value: string, goal?: string) => void;
type Costs = ReadonlyMap<number, ProcessCost>;
type Figure = Exclude<keyof ProcessCost, 'commandLine'>;
/** The processes of one cluster, in each round. */
type Rounds = readonly (readonly ProcessCost[])[];

const ROUNDS = 5;
/** V8 and the JVM compile the code of an idle node for minutes. In its second minute, that is a third of V8's work. */
const SETTLING_PERIODS = 3;
const NODES = 3;
const PARTITIONS = 100;
const SHAPE = { quorum: 'static', voters: NODES, heap: '256m', lines: [RARE_SNAPSHOTS] } as const;
/** The processes of a node, each with a part of its command line. */
const PARTS: Readonly<Record<string, string>> = {
  'broker JVM': 'kafka.Kafka',
  'quorate server': 'quorate server',
  relay: 'relay-worker',
  'reader of logs': 'log-reader-worker',
  'probe shells': 'quorate-disk-probe',
};

export async function nodeCost(note: Note): Promise<void> {
  const periodMs = idleMs(100);
  const problem = kafkaProblem();
  if (problem !== null) return note('idle node', `left out: ${problem}`);
  const clones = comparedClones();
  const clusters = [await MigratingCluster.start(SHAPE)];
  try {
    for (const clone of clones) {
      const ours = await MigratingCluster.format({ ...SHAPE, program: join(clone, 'bin', 'quorate') });
      clusters.push(ours);
      for (const id of ours.ids) ours.launchQuorate(id);
      await until(() => ours.ids.every((id) => ours.log(id).includes('"kafka-broker-ready"')), 'the brokers', STEP_MS);
    }
    for (const cluster of clusters) await createTopic(cluster);
    await sleep(SETTLING_PERIODS * periodMs);
    const [kafka = [], ...releases] = await Promise.all(clusters.map((cluster) => measureRounds(cluster, periodMs)));
    note(`idle node with ${PARTITIONS} replicas, median of ${ROUNDS} rounds: Kafka`, costText(kafka));
    for (const [at, clone] of clones.entries())
      noteCosts(at === 0 ? 'Quorate' : basename(clone), releases[at] ?? [], kafka, note);
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.destroy()));
  }
}

async function createTopic(cluster: MigratingCluster): Promise<void> {
  await withClient(newAdmin(cluster.brokers.split(',')), (admin) =>
    admin.createTopics({ topics: ['idle'], partitions: PARTITIONS, replicas: NODES }),
  );
}

async function measureRounds(cluster: MigratingCluster, totalMs: number): Promise<Rounds> {
  const rounds = [];
  while (rounds.length < ROUNDS) rounds.push(await measure(cluster, totalMs / ROUNDS));
  return rounds;
}

/** Returns the memory at the end, and the other figures for one second. */
async function measure(cluster: MigratingCluster, durationMs: number): Promise<readonly ProcessCost[]> {
  const read = (): Costs => costsOfTrees(cluster.ids.map((id) => cluster.pid(id)));
  const [startMs, before] = [performance.now(), read()];
  await sleep(durationMs);
  const seconds = (performance.now() - startMs) / 1000;
  return [...read()].map(([pid, last]) => {
    const first = before.get(pid);
    if (first === undefined) throw new Error(`a node was not idle, because it has started ${last.commandLine}`);
    const rate = (figure: Figure): number => (last[figure] - first[figure]) / seconds;
    return { ...last, processorMs: rate('processorMs'), wakeUps: rate('wakeUps'), writtenBytes: rate('writtenBytes') };
  });
}

function noteCosts(name: string, quorate: Rounds, kafka: Rounds, note: Note): void {
  const ratio = (figure: Figure): string => (perNode(quorate, figure) / perNode(kafka, figure)).toFixed(2);
  note(`the same with ${name}`, costText(quorate));
  for (const [part, mark] of Object.entries(PARTS))
    note(`  ${part}`, costText(quorate.map((costs) => costs.filter(({ commandLine }) => commandLine.includes(mark)))));
  note(`${name} : Kafka, CPU time`, ratio('processorMs'), '≤ 1.6');
  note(`${name} : Kafka, memory`, ratio('memoryBytes'), '≤ 1.15');
  note(`${name} : Kafka, writes`, ratio('writtenBytes'), '≤ 1.5');
}

function costText(rounds: Rounds): string {
  return [
    `${(perNode(rounds, 'processorMs') / 10).toFixed(2)} % of a core`,
    `${Math.round(perNode(rounds, 'wakeUps'))} wake-ups/s`,
    mib(perNode(rounds, 'memoryBytes')),
    `${(perNode(rounds, 'writtenBytes') / 1024).toFixed(1)} KiB/s written`,
  ].join(', ');
}

function perNode(rounds: Rounds, figure: Figure): number {
  const sums = rounds.map((costs) => costs.reduce((sum, cost) => sum + cost[figure], 0));
  return quantile(sums, 0.5) / NODES;
}
