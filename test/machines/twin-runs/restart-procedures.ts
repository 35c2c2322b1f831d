/** What an operator does with `cluster restart`, and by hand with Kafka. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import {
  appendFileSync,
  chmodSync,
  cpSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { KAFKA_VERSION, kafkaClassPath } from '../../../src/jvm/kafka-release.ts';
import { installLastRelease, installQuorate } from '../../e2e/installed-copy.ts';
import { QUORATE } from '../../e2e/program.ts';
import { pause, until } from '../../e2e/until.ts';
import { NODE_IDS, type NodeId } from '../addresses.ts';
import type { KafkaNodes } from '../kafka-nodes.ts';
import { operate } from '../operator-commands.ts';
import type { Setup, Stage } from './cases.ts';

const FIRST_RELEASE = '3.9.2';
const TIMEOUT_MS = 480_000;
const POLL_MS = 250;
const STARTED = 'Kafka Server started';

/** Installs what an upgrade begins with. */
export async function withOldRelease(
  outdated: NonNullable<Setup['outdated']>,
  use: (old: { readonly program: string } | { readonly release: string }) => Promise<unknown>,
): Promise<unknown> {
  if (outdated === 'kafka') return use({ release: FIRST_RELEASE });
  const dir = mkdtempSync(join(tmpdir(), 'quorate-installed-'));
  chmodSync(dir, 0o755);
  try {
    return await use({ program: await installLastRelease(dir) });
  } finally {
    rmSync(dir, { recursive: true });
  }
}

export async function changeSetting({ nodes, order }: Stage): Promise<void> {
  // Each run needs another value.
  const value = 1000 + Math.max(...counts(nodes, STARTED));
  for (const id of NODE_IDS) appendFileSync(nodes.file(id), `\nqueued.max.requests=${value}\n`);
  const turns = [...(await restart(nodes, 0)).matchAll(/Turn \d: +node (\d)/g)].map(([, id]) => Number(id));
  assert.deepEqual(turns, order);
  assert.ok(!counts(nodes, `queued.max.requests = ${value}`).includes(0));
  assert.match(await operate(nodes, 'audit'), /restart \d/);
}

export async function upgradeQuorate({ nodes, program }: Stage): Promise<void> {
  installQuorate(join(program, '..', '..', '..'), '9.1.0');
  assert.match(await restart(nodes, 0, '--dry-run'), /Quorate 9.1.0 is installed in place of \d/);
  assert.match(await operate(nodes, 'cluster', 'health'), /nodes 1, 2, 3 are outdated/);
  await restart(nodes, 0);
  assert.doesNotMatch(await operate(nodes, 'cluster', 'health'), /outdated/);
}

export async function installNewKafka({ nodes }: Stage): Promise<void> {
  const libs = join(nodes.machines.dir, 'kafka', 'libs');
  cpSync(dirname(await kafkaClassPath(KAFKA_VERSION)), `${libs}.new`, { recursive: true });
  renameSync(libs, `${libs}.old`);
  renameSync(`${libs}.new`, libs);
}

export async function upgradeKafka(stage: Stage): Promise<void> {
  const { nodes } = stage;
  await installNewKafka(stage);
  assert.ok((await restart(nodes, 0)).includes(`Kafka ${KAFKA_VERSION} is installed in place of ${FIRST_RELEASE}`));
  assert.ok(!counts(nodes, `Kafka version: ${KAFKA_VERSION}`).includes(0));
}

/** First the file is broken before the job, and then during it. */
export async function breakFile({ nodes, order: [first = 1, second = 2] }: Stage): Promise<void> {
  const [sound, before] = [readFileSync(nodes.file(second)), counts(nodes, 'node-restarting')];
  const addBadLine = (): void => appendFileSync(nodes.file(second), '\nlog.retention.hours=7d\n');
  const why = new RegExp(`node ${second} would not start again: .*log.retention.hours`);
  addBadLine();
  assert.match(await restart(nodes, 10), why);
  assert.deepEqual(counts(nodes, 'node-restarting'), before);
  writeFileSync(nodes.file(second), sound);
  const [output] = await Promise.all([restart(nodes, 10), untilNext(nodes, first, 'node-restarting').then(addBadLine)]);
  assert.match(output, why);
  assert.deepEqual(
    counts(nodes, 'node-restarting'),
    before.map((count, at) => count + Number(NODE_IDS[at] === first)),
  );
  writeFileSync(nodes.file(second), sound);
}

/** No check can know this before the broker starts. */
export async function failStart({ nodes, order: [first = 1] }: Stage): Promise<void> {
  const [sound, before] = [readFileSync(nodes.file(first)), counts(nodes, 'node-restarting')];
  appendFileSync(nodes.file(first), '\nmetric.reporters=com.example.Missing\n');
  assert.match(await restart(nodes, 10), new RegExp(`node ${first} does not start: .*com.example.Missing`));
  assert.deepEqual(
    counts(nodes, 'node-restarting'),
    before.map((count, at) => count + Number(NODE_IDS[at] === first)),
  );
  writeFileSync(nodes.file(first), sound);
  await restart(nodes, 0, '--id', `${first}`);
}

/** The node dies while the second one is demoted, and its service manager starts it again. */
export async function killController({ nodes, order: [, second = 2, active = 3] }: Stage): Promise<void> {
  const before = counts(nodes, STARTED);
  const kill = async (): Promise<void> => {
    await untilNext(nodes, active, `"brokerId":${second},"by":"CONTROLLER"`);
    const failure = { kind: 'killed-node', node: active } as const;
    nodes.machines.inject(failure);
    await nodes.machines.mend(failure);
  };
  await Promise.all([restart(nodes, 0), kill()]);
  assert.deepEqual(
    counts(nodes, STARTED),
    before.map((count) => count + 1),
  );
}

export async function killControllerByHand(stage: Stage): Promise<void> {
  const { nodes, order, untilWhole } = stage;
  const [first = 1, second = 2, active = 3] = order;
  await restartByHand({ ...stage, order: [first] });
  const failure = { kind: 'killed-node', node: active } as const;
  nodes.machines.inject(failure);
  await Promise.all([untilNext(nodes, active, STARTED), nodes.machines.mend(failure)]);
  await untilWhole();
  await restartByHand({ ...stage, order: [second] });
}

export async function restartByHand({ nodes, order, untilWhole }: Stage): Promise<void> {
  const { machines } = nodes;
  for (const node of order) {
    const failure = { kind: 'stopped-node', node } as const;
    machines.inject(failure);
    await until(() => !machines.isRunning(node), `node ${node} to stop`, TIMEOUT_MS);
    await Promise.all([untilNext(nodes, node, STARTED), machines.mend(failure)]);
    await untilWhole();
  }
}

/** Runs the command on the clients' machine, and returns its output. */
function restart(nodes: KafkaNodes, exitCode: number, ...flags: readonly string[]): Promise<string> {
  const [program = '', ...args] = [...nodes.machines.wrapper('clients'), QUORATE, 'cluster', 'restart', ...flags];
  return new Promise((resolve, reject) => {
    const child = execFile(program, [...args, '-c', nodes.file(1)], { timeout: TIMEOUT_MS }, (error, out, errors) =>
      (error?.code ?? 0) === exitCode ? resolve(out) : reject(new Error(`exit code ${error?.code ?? 0}: ${errors}`)),
    );
    child.stdout?.on('data', (text: string) => process.stdout.write(text));
  });
}

/** How often each node has logged the text. */
function counts({ machines }: KafkaNodes, text: string): readonly number[] {
  return NODE_IDS.map((id) => machines.log(id).split(text).length - 1);
}

async function untilNext({ machines }: KafkaNodes, node: NodeId, text: string): Promise<void> {
  const from = machines.log(node).length;
  // Reading a long log more often would be a load itself.
  for (const endMs = Date.now() + TIMEOUT_MS; !machines.log(node).includes(text, from); await pause(POLL_MS))
    assert.ok(Date.now() < endMs, `node ${node} has not logged ${text}`);
}
