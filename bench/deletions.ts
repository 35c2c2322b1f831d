/**
 * How long Kafka's brokers take to delete 1,000 topics under the working tree, which keeps their files, and under
 * release 0.5.0, which does not. The clusters take turns, because two of them do not fit on a small machine.
 */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ProduceAcks } from '@platformatic/kafka';
import { buildRelease, RELEASE_0_5_0 } from '../test/e2e/last-release.ts';
import { QUORATE } from '../test/e2e/program.ts';
import { until } from '../test/e2e/until.ts';
import { newAdmin, newProducer, withClient } from '../test/kafka/real/kafka-client.ts';
import { LINES, UndoCluster } from '../test/kafka/real/kept-topics/undo-cluster.ts';
import { MigratingCluster, STEP_MS } from '../test/kafka/real/migrating-cluster.ts';
import { positiveInteger } from './options.ts';
import { quantile, spread } from './table.ts';

type Note = (what: string, value: string, goal?: string) => void;

const TOPICS = 1_000;
/** After one that warms the brokers up. */
const ROUNDS = 3;
const POLL_MS = 50;
/** What the nodes still do for one round must not count for the next. */
const REST_MS = 8_000;
const CLIENT = { timeout: 60_000, requestTimeout: 60_000, retries: 20 };

interface Round {
  /** Until the client has the response. */
  readonly responseMs: number;
  /** Until each broker has given up all folders. */
  readonly doneMs: number;
}

export async function deletions(note: Note): Promise<void> {
  const variable = 'QUORATE_BENCH_STARTS';
  const starts = positiveInteger(variable, process.env[variable] ?? '2');
  const dir = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  const [current, released]: [Round[], Round[]] = [[], []];
  try {
    const sides = [[QUORATE, current] as const, [await buildRelease(dir, RELEASE_0_5_0), released] as const];
    for (let start = 0; start < starts; start++)
      for (const [program, rounds] of start % 2 === 0 ? sides : sides.toReversed())
        rounds.push(...(await measure(program)));
  } finally {
    rmSync(dir, { recursive: true });
  }
  for (const [key, what] of [
    ['responseMs', 'the response'],
    ['doneMs', 'the brokers are done'],
  ] as const) {
    const [own = [], old = []] = [current, released].map((rounds) => rounds.map((round) => round[key]));
    const ratio = (quantile(own, 0.5) / quantile(old, 0.5)).toFixed(2);
    note(
      `delete 1,000 topics, until ${what}, divided by that of 0.5.0`,
      `${ratio}: ${spread(own)} against ${spread(old)}`,
      '≤ 1.1',
    );
  }
}

async function measure(program: string): Promise<readonly Round[]> {
  const nodes = await MigratingCluster.format({ quorum: 'static', lines: LINES, heap: '768m', program });
  try {
    for (const id of nodes.ids) nodes.launchQuorate(id);
    await new UndoCluster(nodes).untilReady();
    const rounds: Round[] = [];
    for (let round = 0; round <= ROUNDS; round++) rounds.push(await deleteTopics(nodes, `round${round}-`));
    return rounds.slice(1);
  } finally {
    await nodes.destroy();
  }
}

function deleteTopics(nodes: MigratingCluster, prefix: string): Promise<Round> {
  const brokers = nodes.brokers.split(',');
  const topics = Array.from({ length: TOPICS }, (_, index) => `${prefix}${index}`);
  const folders = nodes.ids.flatMap((id) => topics.map((topic) => join(nodes.logDir(id), `${topic}-0`)));
  return withClient(newAdmin(brokers, CLIENT), async (admin) => {
    await admin.createTopics({ topics, partitions: 1, replicas: 3 });
    await until(() => folders.every((folder) => existsSync(folder)), 'the brokers to create the topics', STEP_MS);
    const messages = topics.map((topic) => ({ topic, value: topic }));
    await withClient(newProducer(brokers, CLIENT), (producer) => producer.send({ messages, acks: ProduceAcks.ALL }));
    await sleep(REST_MS / 4);
    const startedMs = performance.now();
    await admin.deleteTopics({ topics });
    const responseMs = performance.now() - startedMs;
    // A listing would cost more where there are kept files, and the broker cannot rename a folder while it runs.
    for (const folder of folders) while (existsSync(folder)) await sleep(POLL_MS);
    const doneMs = performance.now() - startedMs;
    await sleep(REST_MS);
    return { responseMs, doneMs };
  });
}
