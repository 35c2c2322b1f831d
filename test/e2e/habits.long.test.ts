/** A node is started, stopped and asked for its threads as with Kafka. A script stands for the broker. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { scratchForEachTest } from '../fixtures/scratch.ts';
import { writeFakeRelease } from '../node/supervisor/broker/fake-release.ts';
import { freePorts } from './cluster.ts';
import { childrenOf, crash } from './crash.ts';
import { isAlive, Program, run } from './program.ts';
import { until } from './until.ts';

const dir = scratchForEachTest();
const file = join(dir, 'server.properties');
const FORMAT = ['--format-if-empty', '-t', 'vPeOCWypqUOSepEvx0cbog'];
const VARIABLES = { wrapper: ['env', `JAVA_HOME=${dir}`, `KAFKA_HOME=${dir}`, `LOG_DIR=${dir}`] };
const onLinux = test.runIf(process.platform === 'linux');
/** Like a JVM, it handles SIGQUIT only after its start, which lasts until the file `go` exists. */
const DUMPING_BROKER = `echo starting; until [ -e "${dir}/go" ]; do sleep 0.05; done
exec "${process.execPath}" -e 'process.on("SIGQUIT", () => console.log("Full thread dump"));
  console.log("handles signals"); setInterval(() => {}, 1000)'`;
const read = (name: string): string => readFileSync(join(dir, name), 'utf8');

async function writeFile(roles: string): Promise<void> {
  const [broker, controller] = await freePorts(2);
  const listener = (role: string): string =>
    role === 'broker' ? `PLAINTEXT://127.0.0.1:${broker}` : `CONTROLLER://127.0.0.1:${controller}`;
  const lines = [
    `process.roles=${roles}`,
    `node.id=${roles === 'broker' ? 2 : 1}`,
    `controller.quorum.voters=1@127.0.0.1:${controller}`,
    `listeners=${roles.split(',').map(listener)}`,
    'controller.listener.names=CONTROLLER',
    `log.dirs=${join(dir, 'data')}`,
  ];
  writeFileSync(file, lines.join('\n'));
}

async function startNode(roles: string): Promise<Program> {
  await writeFile(roles);
  const node = Program.quorate(['server', file, ...FORMAT], VARIABLES);
  onTestFinished(async () => void (await node.crash()));
  return node;
}

async function findChild(pid: number, command: RegExp): Promise<number> {
  const find = (): number | undefined =>
    childrenOf(pid).find((child) => command.test(readFileSync(`/proc/${child}/cmdline`, 'utf8').replaceAll('\0', ' ')));
  // A look fails if another child ends during it, so only `until` looks.
  let found: number | undefined;
  await until(() => {
    found = find();
    return found !== undefined;
  }, `a child ${command}`);
  return Number(found);
}

test.each(['broker', 'broker,controller'])(
  'a node with the roles %s ends when its broker is stopped',
  async (roles) => {
    writeFakeRelease(dir, 'trap "exit 143" TERM; echo "runs as $$"; while :; do sleep 0.1; done');
    const node = await startNode(roles);
    await node.prints(/runs as/);
    process.kill(Number(/runs as (\d+)/.exec(node.stdout)?.[1]), 'SIGTERM');
    await until(() => node.hasEnded, 'the end of the node');
    expect([(await node.ended).code, node.stdout.match(/kafka-broker-started/g)?.length]).toEqual([0, 1]);
  },
);

onLinux('a controller starts with -daemon, only once, and stops at a signal to kafka.Kafka', async () => {
  await writeFile('controller');
  const start = () => run(['server', '-daemon', file, ...FORMAT], VARIABLES);
  const { code, stderr } = await start();
  const pid = Number(/as process (\d+)/.exec(stderr)?.[1]);
  onTestFinished(() => void (isAlive(pid) && crash(pid)));
  expect(code).toBe(0);
  await until(() => read('controller.log').includes('active-controller'), 'the election');
  expect(await start()).toMatchObject({ code: 5, stderr: expect.stringContaining(`${pid}`) });
  expect(readdirSync(dir).filter((name) => name.includes('.out'))).toEqual(['kafkaServer.out']);

  process.kill(await findChild(pid, new RegExp(`java.* kafka\\.Kafka ${file} $`)), 'SIGTERM');
  await until(() => !isAlive(pid), 'the end of the node');
  for (const name of ['controller.log', 'kafkaServer.out']) expect(read(name)).toMatch(/process-stopped.*"exitCode":0/);
});

onLinux('a controller serves and stops while its log file hangs', async () => {
  execFileSync('mkfifo', [join(dir, 'controller.log')]);
  const node = await startNode('controller');
  await node.prints(/active-controller/);
  const writer = await findChild(node.pid, /quorate-log-writer/);
  onTestFinished(() => void process.kill(writer, 'SIGKILL'));
  expect(await run(['topics', 'list', '-c', file])).toMatchObject({ code: 0 });
  expect(await node.stop()).toMatchObject({ code: 0 });
  expect(node.stdout).toContain('log-file-failed');
});

test.each(['broker', 'broker,controller'])(
  'a node with the roles %s passes SIGQUIT on to its broker, and the signal does not end a broker that is starting',
  async (roles) => {
    writeFakeRelease(dir, DUMPING_BROKER);
    const node = await startNode(roles);
    await node.prints(/"line":"starting"/);
    process.kill(Number(/"kafka-broker-started","pid":(\d+)/.exec(node.stdout)?.[1]), 'SIGQUIT');
    writeFileSync(join(dir, 'go'), '');
    await node.prints(/"line":"handles signals"/);
    node.signal('SIGQUIT');
    await node.prints(/"line":"Full thread dump"/);
    expect(await node.stop()).toMatchObject({ code: 0 });
    expect(node.stdout.match(/kafka-broker-started/g)).toHaveLength(1);
    expect(node.stdout.includes('"event":"diagnostics"')).toBe(roles.includes('controller'));
  },
);

onLinux.each(['server', 'controller'])(
  'quorate %s logs its state at SIGQUIT, and opens no debugger',
  async (command) => {
    await writeFile('controller');
    const node = Program.quorate([command, file, ...FORMAT], VARIABLES);
    onTestFinished(async () => void (await node.crash()));
    await node.prints(/active-controller/);
    expect(await run(['topics', 'list', '-c', file])).toMatchObject({ code: 0 });
    for (const signal of ['SIGUSR1', 'SIGPIPE', 'SIGQUIT'] as const) node.signal(signal);
    await node.prints(/"event":"diagnostics".*"role":"leader"/);
    expect(await node.stop()).toMatchObject({ code: 0 });
    expect(node.stderr).not.toMatch(/debugger|inspector/i);
  },
);

/** Whether the process ignores or handles each of the signals. */
function survives(pid: number, signals: readonly NodeJS.Signals[]): boolean {
  const masks = readFileSync(`/proc/${pid}/status`, 'utf8').matchAll(/^Sig(?:Ign|Cgt):\s*(\w+)/gm);
  const mask = [...masks].reduce((all, [, hex]) => all | BigInt(`0x${hex}`), 0n);
  return signals.every((signal) => (mask >> BigInt(constants.signals[signal] - 1)) & 1n);
}

onLinux.each([
  { roles: 'controller', helpers: [/quorate-log-writer/, /quorate-stop-marker/] },
  { roles: 'broker,controller', helpers: [/quorate-guard/] },
])('the helpers of a node with the roles $roles survive a request for a thread dump', async ({ roles, helpers }) => {
  writeFakeRelease(dir, DUMPING_BROKER);
  const node = await startNode(roles);
  await node.prints(/active-controller/);
  for (const helper of helpers) {
    const pid = await findChild(node.pid, helper);
    await until(() => survives(pid, ['SIGQUIT', 'SIGUSR1', 'SIGUSR2']), `${helper} to ignore the signals`);
  }
});
