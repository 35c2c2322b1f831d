/**
 * Runs the broker in Go, which was written from proto/ and docs/ alone, in one cluster with a broker that uses the
 * TypeScript client. The tests are skipped, with a message, if `go` is not on the PATH.
 */

import { execFile, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { HELD_AFTER_MS } from '../../src/base/brokers/broker-evidence.ts';
import { isFailure, succeeded } from '../../src/base/error.ts';
import type { AdminClient } from '../../src/client/admin-client.ts';
import type { BrokerDescription, PartitionDescription } from '../../src/schema/commands/commands.ts';
import { Cluster, freePorts, quorate } from './cluster.ts';
import { createTopic } from './paper-broker.ts';
import { LOG_BROKER, Program } from './program.ts';
import { until } from './until.ts';

const FOLDER = join(process.cwd(), 'examples', 'go-broker');
const GO = 1;
const TYPESCRIPT = 2;
const SESSION_MS = 3_000;
const HOUR_MS = 3_600_000;
const YAML = `timers:\n  brokerSessionTimeoutMs: ${SESSION_MS}\n  brokerHeartbeatIntervalMs: 300\n`;
/** With this many partitions, a new broker starts from a snapshot and not from records of the log. */
const LARGE = 51_000;
/** The first build compiles gRPC. */
const BUILD_MS = 600_000;

const hasGo = spawnSync('go', ['version']).status === 0;
if (!hasGo) console.log('go-broker: skipped, as `go` is not on the PATH');

const runFile = promisify(execFile);
const go = async (...args: readonly string[]): Promise<string> =>
  (await runFile('go', [...args], { cwd: FOLDER })).stdout;

describe.skipIf(!hasGo)('go-broker', () => {
  let dir: string;
  let binary: string;
  let cluster: Cluster;
  let admin: AdminClient;
  let ports: readonly number[];
  const programs: Program[] = [];

  beforeAll(async () => {
    dir = mkdtempSync(join(tmpdir(), 'quorate-go-broker-'));
    binary = join(dir, 'go-broker');
    await go('build', '-mod=readonly', '-o', binary, '.');
  }, BUILD_MS);

  afterAll(() => rmSync(dir, { recursive: true, force: true }));

  beforeEach(async () => {
    cluster = await Cluster.create({ controllers: 3, yaml: YAML });
    ports = await freePorts(TYPESCRIPT + 1);
    cluster.startAll();
    admin = cluster.admin();
    await until(async () => (await cluster.activeController(admin)) > 0, 'an active controller', 50_000);
  });

  afterEach(async (context) => {
    if (context.task.result?.state === 'fail') {
      for (const { stdout, stderr } of programs) console.error(`--- broker\n${tail(stdout)}\n${tail(stderr)}`);
      console.error(cluster.logTails());
    }
    await Promise.all(programs.splice(0).map((program) => program.stop('SIGKILL')));
    await admin.close();
    await cluster.destroy();
  });

  const flags = (id: number): string[] => [
    ...['--id', `${id}`, '--bootstrap', cluster.bootstrap.join(',')],
    ...['--listener', `127.0.0.1:${ports[id]}`],
  ];

  function startGo(...more: readonly string[]): Program {
    const program = Program.shell([binary, ...flags(GO), ...more].join(' '));
    programs.push(program);
    return program;
  }

  function startTypeScript(): Program {
    // The Go broker stores and copies no data, so the other broker must not consider it lagging.
    const own = ['--dir', join(cluster.dir, 'log-broker'), '--replica-lag-ms', `${HOUR_MS}`];
    const program = Program.node([LOG_BROKER, 'run', ...flags(TYPESCRIPT), ...own]);
    programs.push(program);
    return program;
  }

  async function partitions(name: string): Promise<readonly PartitionDescription[]> {
    const [topic] = (await admin.describeTopics([{ name }])).topics;
    if (topic === undefined || isFailure(topic)) throw new Error(`topic ${name}: ${topic?.message}`);
    return topic.partitions;
  }

  /** Whether each partition has this ISR, and a leader that is in it. */
  async function haveIsr(name: string, isr: readonly number[]): Promise<boolean> {
    const all = await partitions(name);
    return all.every(
      (p) => p.isr.length === isr.length && isr.every((id) => p.isr.includes(id)) && isr.includes(p.leader),
    );
  }

  async function unfenced(): Promise<readonly number[]> {
    const { brokers } = await admin.describeBrokers();
    return brokers.flatMap((broker) => (isFailure(broker) || broker.fenced ? [] : [broker.brokerId])).sort();
  }

  test('is formatted, passes go vet and has current generated code', async () => {
    expect((await runFile('gofmt', ['-l', '.'], { cwd: FOLDER })).stdout).toBe('');
    await go('vet', '-mod=readonly', '.');
    await runFile(process.execPath, [join(FOLDER, 'generate.mjs'), '--check']);
  });

  test('is fenced for its closed listener after a kill, although it sends only unary heartbeats', async () => {
    const goBroker = startGo();
    const described = async (): Promise<BrokerDescription> =>
      succeeded(must((await admin.describeBrokers([GO])).brokers[0], 'one'));
    await goBroker.prints(/^broker 1: unfenced$/m);
    await until(async () => (await described()).lacks === undefined, 'the controller to watch its listener');
    const watchedMs = performance.now();
    await until(() => performance.now() - watchedMs > 2 * HELD_AFTER_MS, 'that connection to count');
    await goBroker.stop('SIGKILL');
    await until(async () => (await described()).fenced, 'the broker to be fenced');
    expect((await described()).fencedReason).toMatch(/stopped accepting connections/);
  });

  test('shares partitions with a TypeScript broker, survives failovers and shuts down cleanly', async () => {
    const goBroker = startGo();
    const first = startTypeScript();
    await goBroker.prints(/^broker 1: registered, epoch \d+$/m);
    await goBroker.prints(/^broker 1: unfenced$/m);
    await until(async () => (await unfenced()).length === 2, 'both brokers to be unfenced');

    await createTopic(admin, 't', 6, 2);
    expect(await haveIsr('t', [GO, TYPESCRIPT])).toBe(true);
    const leaders = (await partitions('t')).map(({ leader }) => leader);
    expect(leaders.filter((leader) => leader === GO)).toHaveLength(3);
    const [ledByGo, ledByOther] = [leaders.indexOf(GO), leaders.indexOf(TYPESCRIPT)];
    await goBroker.prints(new RegExp(`^broker 1: leads t-${ledByGo} leaderEpoch=0 `, 'm'));
    await goBroker.prints(new RegExp(`^broker 1: follows t-${ledByOther} leaderEpoch=0 .*leader=2$`, 'm'));

    await first.stop('SIGKILL');
    await until(() => haveIsr('t', [GO]), 'the Go broker to lead everything', SESSION_MS + 10_000);
    await goBroker.prints(new RegExp(`^broker 1: leads t-${ledByOther} leaderEpoch=1 isr=\\[1\\]`, 'm'));

    // Only the leader can request this ISR, and the Go broker leads all partitions.
    const second = startTypeScript();
    await until(() => haveIsr('t', [GO, TYPESCRIPT]), 'the Go broker to bring the other one back');
    expect((await partitions('t')).every(({ leader }) => leader === GO)).toBe(true);
    await second.prints(/follows t-0 leaderEpoch=/);

    const active = await cluster.activeController(admin);
    await cluster.kill(active);
    await createTopic(admin, 'after', 2, 2);
    await goBroker.prints(/^broker 1: (leads|follows) after-0 leaderEpoch=0 /m);
    // Its heartbeats reach the new controller: after more than a session it is still in all ISRs, and was never fenced.
    const [silentAtMs, session] = [performance.now(), 2 * SESSION_MS];
    await until(
      async () => {
        if (!(await haveIsr('after', [GO, TYPESCRIPT]))) throw new Error('an ISR is not whole');
        return performance.now() - silentAtMs > session;
      },
      'two sessions to pass with whole ISRs',
      session + 10_000,
    );
    expect(await haveIsr('t', [GO, TYPESCRIPT])).toBe(true);
    expect(goBroker.stdout).not.toMatch(/ fenced$/m);

    // The TypeScript broker takes over the partitions of the Go broker, and keeps the ISR without it.
    expect(await goBroker.stop('SIGTERM')).toEqual({ code: 0, signal: null });
    expect(goBroker.stdout).toMatch(/^broker 1: stopped\n$/m);
    expect(await haveIsr('t', [TYPESCRIPT])).toBe(true);
    await second.prints(/leads t-0 leaderEpoch=/);
    expect(await unfenced()).toEqual([TYPESCRIPT]);
  });

  test('leads all partitions of a topic that spans many frames, also after a restart from a snapshot', async () => {
    const led = (program: Program): number => program.stdout.match(/^broker 1: leads large-\d+ /gm)?.length ?? 0;
    const first = startGo();
    await first.prints(/unfenced/);
    await createTopic(admin, 'large', LARGE);
    await until(() => led(first) === LARGE, 'the broker to lead all its partitions');
    await first.stop('SIGKILL');

    const second = startGo();
    await second.prints(/unfenced/);
    await until(() => led(second) === LARGE, 'the next start to lead them all again');
    expect(cluster.ids.map((id) => readFileSync(cluster.logFile(id), 'utf8')).join('')).toContain('"snapshot-taken"');
    await admin.deleteTopics([{ name: 'large' }]);
    await until(
      () => second.stdout.match(/^broker 1: gives up large-/gm)?.length === LARGE,
      'the broker to give up what was deleted',
    );
    expect(await second.stop('SIGINT')).toEqual({ code: 0, signal: null });
  });

  test('prints one line and exits with 1 if the cluster id is wrong', async () => {
    const program = startGo('--cluster-id', (await quorate('storage', 'random-uuid')).trim());
    expect(await program.ended).toEqual({ code: 1, signal: null });
    expect(program.stdout).toBe('');
    expect(program.stderr.trimEnd().split('\n').at(-1)).toMatch(/^broker 1: INCONSISTENT_CLUSTER_ID: /);
  });

  test('finds the active controller through the hint of a standby', async () => {
    const active = await cluster.activeController(admin);
    const program = startGo('--bootstrap', cluster.bootstrap[active % cluster.ids.length] ?? '');
    await program.prints(/unfenced/);
    expect(await program.stop('SIGTERM')).toEqual({ code: 0, signal: null });
  });

  test('exits with 1 when it is unregistered, and registers again at its next start', async () => {
    const first = startGo();
    await first.prints(/unfenced/);
    await admin.unregisterBroker(GO);
    expect(await first.ended).toEqual({ code: 1, signal: null });
    expect(first.stderr.trimEnd().split('\n').at(-1)).toMatch(/^broker 1: STALE_BROKER_EPOCH: /);
    const second = startGo();
    await second.prints(/unfenced/);
  });
});

/** The last lines of a process's output. */
function tail(text: string): string {
  return text.split('\n').slice(-20).join('\n');
}
