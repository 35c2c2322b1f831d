/**
 * Three controllers with 512 MiB each, logins, ACLs and a Kafka broker are flooded by clients without a login and by a
 * user without permissions. They must keep their leader and the broker, and serve commands and scrapes.
 */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { type RunOptions, seconds } from '../../../src/checker/run.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { QUORATE } from '../../e2e/program.ts';
import { pause } from '../../e2e/until.ts';
import { KafkaProcesses } from '../../kafka/real/kafka-processes.ts';
import {
  ACL_LINE,
  ADMIN_LOGIN,
  NODE_PASSWORD,
  saslLines,
  sslLines,
  writeCertificates,
} from '../../ports/setups/files.ts';
import { Findings } from '../invariants.ts';
import type { RunOutcome, Scenario } from '../scenario.ts';
import { FLOODS, type Target } from './floods.ts';
import { MemoryLimit } from './memory-limit.ts';

export const HOSTILE: Scenario = { run, runs: 1, minutes: 10, sideBySide: false };

const IDS = [1, 2, 3];
const CONTROLLERS = IDS.map((id) => `controller-${id}`);
const NODES = [...CONTROLLERS, 'broker-101'];
const MIB = 1024 * 1024;
const MEMORY_BYTES = 512 * MIB;
const PACE_MS = 3_000;
/** Prometheus waits as long. */
const SCRAPE_TIMEOUT_MS = 10_000;
const MAX_LINES_OF_EVENT = 1_000;
const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';

async function run(options: RunOptions): Promise<RunOutcome> {
  mkdirSync(options.dir, { recursive: true });
  writeCertificates(options.dir);
  const limits = IDS.map((id) => new MemoryLimit(`quorate-${process.pid}-${id}`, MEMORY_BYTES));
  const ports = await freePorts(2 * IDS.length);
  const targets: Target[] = [];
  const linesOf = (id: number, sasl: number): readonly string[] => {
    const [ssl = 0, http = 0] = ports.slice(2 * (id - 1));
    targets.push({ sasl, ssl, http });
    return controllerLines(options.dir, { sasl, ssl, http });
  };
  const wrapperOf = (id: number): readonly string[] => limits[id - 1]?.wrapper ?? [];
  const cluster = await KafkaProcesses.start(IDS.length, linesOf, 'quorate', [], { wrapperOf });
  // A signal ends this program without the clean-up below.
  const killAll = (): void => {
    for (const name of NODES.filter((each) => cluster.isRunning(each))) cluster.signal(name, 'SIGKILL');
  };
  process.once('exit', killAll);
  try {
    const login = `listener.name.controller.plain.sasl.jaas.config=${PLAIN} username="node" password="${NODE_PASSWORD}";`;
    const protocols = 'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT';
    await cluster.startBroker(101, { properties: [protocols, 'sasl.mechanism.controller.protocol=PLAIN', login] });
    return await watchFloods(options, cluster, targets);
  } finally {
    process.off('exit', killAll);
    await cluster.destroy();
    for (const limit of limits) limit.remove();
  }
}

/** Of two lines with the same key, the later one counts. */
function controllerLines(dir: string, { sasl, ssl, http }: Target): readonly string[] {
  return [
    ...sslLines(dir),
    ...saslLines(['PLAIN', 'SCRAM-SHA-256']),
    `listeners=CONTROLLER://127.0.0.1:${sasl},TOOLS://127.0.0.1:${ssl}`,
    'controller.listener.names=CONTROLLER,TOOLS',
    'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,TOOLS:SSL',
    ACL_LINE,
    'super.users=User:node;User:admin',
    'delegation.token.secret.key=key-of-tokens',
    `quorate.http.listener=127.0.0.1:${http}`,
  ];
}

async function watchFloods(
  options: RunOptions,
  cluster: KafkaProcesses,
  targets: readonly Target[],
): Promise<RunOutcome> {
  const { minutes, nowMs, report } = options;
  const command = commandAsAdmin(cluster);
  await command('topics', 'create', '--topic', 'large', '--partitions', '200');
  const electionsBefore = cluster.elections();
  const findings = new Findings();
  const slowest = { command: 0, scrape: 0 };
  const timed = async (what: keyof typeof slowest, work: () => Promise<unknown>): Promise<void> => {
    const startMs = nowMs();
    await work().catch((thrown: unknown) => {
      report(`a ${what} has failed: ${thrown}`);
      findings.add('others are served', `a ${what} has failed at ${seconds(startMs)}`);
    });
    slowest[what] = Math.max(slowest[what], nowMs() - startMs);
  };
  const stopFloods = startFloods(targets);
  const untilMs = nowMs() + minutes * 60_000;
  let [rounds, peakBytes] = [0, 0];
  for (; nowMs() < untilMs && CONTROLLERS.every((name) => cluster.isRunning(name)); rounds++) {
    await pause(PACE_MS);
    await timed('command', () => command('topics', 'create', '--topic', `topic-${rounds}`));
    await Promise.all(targets.map(({ http }) => timed('scrape', () => scrape(http))));
    const running = CONTROLLERS.filter((name) => cluster.isRunning(name));
    peakBytes = Math.max(peakBytes, ...running.map((name) => cluster.residentBytes(name)));
  }
  report(`connections of each flood: ${await stopFloods()}`);
  for (const problem of problemsOf(cluster, electionsBefore, report)) findings.add('others are served', problem);
  const stalls = cluster.events('loop-stalled').map((line) => Number(JSON.parse(line).maxStallMs));
  const summary = [
    `${rounds} commands, the slowest in ${seconds(slowest.command)}`,
    `${rounds * targets.length} scrapes, the slowest in ${seconds(slowest.scrape)}`,
    `at most ${Math.round(peakBytes / MIB)} MiB resident`,
    `longest stall ${Math.round(Math.max(0, ...stalls))} ms`,
  ];
  return { summary: summary.join('; '), violations: findings.violations };
}

function problemsOf(cluster: KafkaProcesses, electionsBefore: number, report: RunOptions['report']): readonly string[] {
  const ended = NODES.filter((name) => !cluster.isRunning(name));
  const counts = new Map<string, number>();
  for (const [, event = ''] of CONTROLLERS.flatMap((name) => [...cluster.log(name).matchAll(/"event":"([\w-]+)"/g)]))
    counts.set(event, (counts.get(event) ?? 0) + 1);
  report(`log lines: ${JSON.stringify(Object.fromEntries(counts))}`);
  return [
    ...ended.map((name) => `${name} has ended:\n${cluster.logTail(name, 8)}`),
    ...cluster
      .events('active-controller')
      .slice(electionsBefore)
      .map((line) => `a new leader: ${line}`),
    ...['broker-fenced', 'connection-failed', 'http-failed'].flatMap((event) => cluster.events(event)),
    ...[...counts].flatMap(([event, count]) => (count > MAX_LINES_OF_EVENT ? `${count} log lines of ${event}` : [])),
  ];
}

/** Returns a function that stops them, and says what they have done. `QUORATE_FLOODS` chooses some by name. */
function startFloods(targets: readonly Target[]): () => Promise<string> {
  const names = process.env.QUORATE_FLOODS?.split(',') ?? Object.keys(FLOODS);
  const program = fileURLToPath(new URL('flood-main.js', import.meta.url));
  const child = spawn(process.execPath, [program, JSON.stringify(targets), ...names], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const [output, exit] = [text(child.stdout), once(child, 'exit')];
  return async () => {
    child.stdin.end();
    const [code] = await exit;
    if (code !== 0) throw new Error(`the floods have ended with ${code}`);
    return output;
  };
}

/** Each command is a new process with new connections. */
function commandAsAdmin(cluster: KafkaProcesses): (...args: readonly string[]) => Promise<unknown> {
  const login = `sasl.jaas.config=${PLAIN} username="${ADMIN_LOGIN.name}" password="${ADMIN_LOGIN.password}";`;
  const file = cluster.writeFile(
    'admin.properties',
    `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n${login}\n`,
  );
  const connection = ['--bootstrap-controller', cluster.controllers, '--command-config', file];
  return (...args) => promisify(execFile)(QUORATE, [...args, ...connection]);
}

function scrape(port: number): Promise<void> {
  const auth = `${ADMIN_LOGIN.name}:${ADMIN_LOGIN.password}`;
  const options = {
    host: '127.0.0.1',
    port,
    path: '/metrics',
    auth,
    agent: false,
    signal: AbortSignal.timeout(SCRAPE_TIMEOUT_MS),
  };
  return new Promise((resolve, reject) => {
    get(options, (response) => {
      response.resume().on('error', reject);
      if (response.statusCode === 200) response.on('end', resolve);
      else reject(new Error(`the status is ${response.statusCode}`));
    }).on('error', reject);
  });
}
