/** Tests `quorate server` with a fake broker: a shell script whose listener the test opens. */

import { once } from 'node:events';
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { loadKafkaBroker } from '../../../../src/config/kafka/kafka-broker.ts';
import { identityOfProcess, isAlive } from '../../../../src/engine/storage/directory-lock.ts';
import type { SupervisedProcess } from '../../../../src/node/children/child-process.ts';
import type { Registration } from '../../../../src/node/supervisor/broker/broker-process-state.ts';
import { BrokerSupervisor, type SupervisorOptions } from '../../../../src/node/supervisor/broker/broker-supervisor.ts';
import { noShutdown } from '../../../../src/node/supervisor/broker/socket-shutdown.ts';
import { run } from '../../../cli/run-in-process.ts';
import { freePorts } from '../../../e2e/cluster.ts';
import { type Outcome, Program, run as runProgram } from '../../../e2e/program.ts';
import { until } from '../../../e2e/until.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { useFakeRelease } from './fake-release.ts';

const CLUSTER = 'vPeOCWypqUOSepEvx0cbog';
const dir = scratchForEachTest();
const [file, data] = [join(dir, 'server.properties'), join(dir, 'data')];
let port = 0;

beforeEach(async () => {
  const [own = 0, controller] = await freePorts(2);
  port = own;
  const lines = [
    'process.roles=broker',
    'node.id=7',
    `controller.quorum.voters=1@127.0.0.1:${controller}`,
    `listeners=PLAINTEXT://127.0.0.1:${port}`,
    'controller.listener.names=CONTROLLER',
    `log.dirs=${data}`,
    'ssl.key.password=secret',
  ];
  writeFileSync(file, lines.join('\n'));
  await run(['storage', 'format', '-t', CLUSTER, '-c', file]);
});

function supervise(script: string, registration: () => Registration, more: Partial<SupervisorOptions> = {}) {
  const broker = loadKafkaBroker(file);
  if (broker === null) throw new Error('the file has a broker');
  const events: Readonly<Record<string, unknown>>[] = [];
  const logger = {
    log: (level: string, event: string, detail = {}) => void events.push({ level, event, ...detail }),
    setEpochSource: () => undefined,
  };
  const supervisor = new BrokerSupervisor({
    ...{ broker, logger, registration, registrationTimeoutMs: 600_000 },
    command: () => ['sh', '-c', script],
    sockets: noShutdown('not in this test'),
    onGone: () => void events.push({ event: 'gone' }),
    onChange: () => undefined,
    ...more,
  });
  onTestFinished(() => supervisor.stop());
  return { supervisor, events };
}

test('restarts a broker that dies, and stops it on request', async () => {
  const seen = join(dir, 'seen');
  const script = `[ -e ${seen} ] && { echo "[main] WARN again"; exec sleep 600; }; touch ${seen}; exit 3`;
  const { supervisor, events } = supervise(script, () => ({ kind: 'unregistered' }));
  await until(() => events.some(({ line }) => line === '[main] WARN again'), 'the second process');
  expect(events).toContainEqual(expect.objectContaining({ how: 'ended with exit code 3', startsAgainInMs: 1000 }));
  expect(events.filter(({ event }) => event === 'gone')).toHaveLength(2);
  expect(events.find(({ event }) => event === 'kafka-log')?.level).toBe('warn');
  await supervisor.stop();
  expect(events.at(-1)).toMatchObject({ event: 'kafka-broker-ended', how: 'was ended by SIGTERM' });
});

test('gives the broker its passwords in a private folder off the data disk, and removes that at the stop', async () => {
  const copy = join(data, 'broker.properties');
  writeFileSync(copy, 'ssl.key.password=secret');
  const files: string[] = [];
  const command = (written: string): readonly string[] => {
    files.push(written);
    return ['sh', '-c', files.length === 1 ? 'exit 3' : 'exec sleep 600'];
  };
  const { supervisor } = supervise('', () => ({ kind: 'unregistered' }), { command });
  await until(() => files.length === 2, 'the second start');
  const [first = '', second = ''] = files;
  expect(dirname(dirname(second))).toBe(existsSync('/dev/shm') ? '/dev/shm' : tmpdir());
  expect([second, dirname(second)].map((path) => statSync(path).mode & 0o777)).toEqual([0o600, 0o700]);
  expect(readFileSync(second, 'utf8')).toContain('ssl.key.password=secret');
  expect(readFileSync(copy, 'utf8')).toContain('\nnode.id=7\n');
  expect(readFileSync(copy, 'utf8')).not.toContain('=secret');
  expect(existsSync(dirname(first))).toBe(false);
  await supervisor.stop();
  expect(existsSync(dirname(second))).toBe(false);
});

test('kills a broker that takes longer to stop than its setting allows', async () => {
  appendFileSync(file, '\nquorate.timers.brokerStopTimeoutMs=1000');
  const { supervisor, events } = supervise('trap "" TERM; echo deaf; exec sleep 600', () => ({ kind: 'unregistered' }));
  await until(() => events.some(({ line }) => line === 'deaf'), 'the process');
  await supervisor.stop();
  expect(events).toContainEqual({ level: 'warn', event: 'kafka-broker-killed', afterMs: 1000 });
});

test('shuts down the sockets of a hung broker before it kills it, once, and starts it again', async () => {
  const wasRunning: boolean[] = [];
  const run = async ({ runningPid }: SupervisedProcess): Promise<void> => {
    await until(() => supervisor.problem?.includes('hung') === true, 'the problem');
    wasRunning.push(isAlive(identityOfProcess(runningPid ?? 0)));
  };
  const none = noShutdown('not in this test');
  const sockets: SupervisorOptions['sockets'] = {
    ...none,
    socketsOf: (child, log) => ({ ...none.socketsOf(child, log), shutDown: () => run(child) }),
  };
  const { supervisor, events } = supervise('exec sleep 600', () => ({ kind: 'unregistered' }), { sockets });
  const named = (name: string) => events.filter(({ event }) => event === name);
  await until(() => named('kafka-broker-started').length === 1, 'the process');
  supervisor.endHung('its disk hangs');
  supervisor.endHung('its disk still hangs');
  await until(() => named('kafka-broker-started').length === 2, 'the second process');
  expect(wasRunning).toEqual([true]);
  expect(named('kafka-broker-hung')).toMatchObject([{ reason: 'its disk hangs' }]);
  expect(named('kafka-broker-ended')).toMatchObject([{ how: 'was ended by SIGKILL' }]);
  expect(supervisor.problem).toBe('the broker is starting; previously it was killed because it hung (its disk hangs)');
});

test('kills a hung broker also if its sockets cannot be shut down, and logs why', async () => {
  const { supervisor, events } = supervise('exec sleep 600', () => ({ kind: 'unregistered' }));
  await until(() => events.some(({ event }) => event === 'kafka-broker-started'), 'the process');
  supervisor.endHung('its disk hangs');
  await until(() => events.some(({ how }) => how === 'was ended by SIGKILL'), 'the kill');
  const problem = 'not in this test';
  expect(events).toContainEqual({ level: 'warn', event: 'kafka-sockets-not-closed', means: 'none', problem });
});

test('lets a broker stop alone only while it is stopping and the controllers have no leader', async () => {
  const permitted = join(dir, 'permitted');
  let registration: Registration = { kind: 'unavailable', why: 'no leader' };
  let [queries, stops] = [0, 0];
  const { supervisor, events } = supervise(
    `trap "" TERM; echo waits; until [ -e ${permitted} ]; do sleep 0.1; done`,
    () => {
      queries++;
      return registration;
    },
    { leaderless: { waitMs: 1, onStopped: () => void stops++ } },
  );
  onTestFinished(() => writeFileSync(permitted, ''));
  const afterSomeChecks = async (): Promise<boolean> => {
    const before = queries;
    await until(() => queries > before + 4, 'further checks');
    return supervisor.mayStopAlone;
  };
  await until(() => events.some(({ line }) => line === 'waits'), 'the process');
  expect(await afterSomeChecks()).toBe(false);
  registration = { kind: 'registered', brokerEpoch: 1, fenced: false, inControlledShutdown: true };
  const stopped = supervisor.stop();
  expect(await afterSomeChecks()).toBe(false);
  registration = { kind: 'unavailable', why: 'no leader' };
  await until(() => supervisor.mayStopAlone, 'the end of the wait');
  expect(stops).toBe(0);
  writeFileSync(permitted, '');
  await stopped;
  expect(stops).toBe(1);
});

test('ready follows a broker through its start, its fencing and its stop', async () => {
  const untilReadySays = (text: string, exitCode: number): Promise<void> =>
    until(async () => {
      expect(await run(['ready', file])).toEqual({ exitCode, out: `broker 7 is ${text}\n`, err: '' });
      return true;
    }, text);
  let [brokerEpoch, fenced] = [1, false];
  const registration = (): Registration => ({ kind: 'registered', brokerEpoch, fenced, inControlledShutdown: false });
  const { supervisor, events } = supervise('exec sleep 600', registration);
  await until(() => events.some(({ event }) => event === 'kafka-broker-started'), 'the process');
  brokerEpoch = 2;
  await untilReadySays('not ready: the broker is starting', 10);
  const listener = createServer((socket) => socket.destroy()).listen(port, '127.0.0.1');
  onTestFinished(() => void listener.close());
  await once(listener, 'listening');
  await untilReadySays('ready', 0);
  utimesSync(join(data, 'broker.status'), 1, 1);
  await untilReadySays('ready', 0);
  fenced = true;
  await untilReadySays('not ready: the broker is fenced', 10);
  await supervisor.stop();
  await untilReadySays('not ready: `quorate server` is not running it on this machine', 10);
  expect(existsSync(join(data, 'broker.status'))).toBe(false);
});

test('ready ignores the status that a killed server has left', async () => {
  writeFileSync(join(data, 'broker.status'), '999999999 1\nready\n');
  expect(await run(['ready', file, '--json'])).toMatchObject({
    exitCode: 10,
    out: expect.stringContaining('is not running it'),
  });
});

test.each([
  ['refreshed\n', 'has stopped updating'],
  // The last release does not refresh the file.
  ['', 'the broker accepts no connections'],
])('ready believes an old status only if its writer does not refresh it: %j', async (mark, problem) => {
  writeFileSync(join(data, 'broker.status'), `${identityOfProcess(process.pid)}\nready\n${mark}`);
  utimesSync(join(data, 'broker.status'), 1, 1);
  expect(await run(['ready', file])).toMatchObject({ exitCode: 10, out: expect.stringContaining(problem) });
});

test("stops the server with the broker's error if the broker never starts", async () => {
  useFakeRelease(join(dir, 'release'), 'echo "[main] ERROR no way"; exit 1');
  expect(await run(['server', file])).toMatchObject({
    exitCode: 1,
    err: 'error: the Kafka broker failed to start 3 times. The last time it ended with exit code 1 (ERROR no way)\n',
  });
});

test('does not start a broker that is held back, and starts it when the obstacle is gone', async () => {
  let obstacle: string | null = 'its copy is damaged';
  const prepareStart = async (): Promise<string | null> => obstacle;
  const { supervisor } = supervise('exec sleep 600', () => ({ kind: 'unregistered' }), { prepareStart });
  await until(() => supervisor.hasFailedStart, 'the obstacle');
  expect([supervisor.pid, supervisor.problem]).toEqual([null, 'the broker is not started: its copy is damaged']);
  obstacle = null;
  await until(() => supervisor.pid !== null, 'the process');
  expect([supervisor.hasFailedStart, supervisor.problem]).toEqual([false, 'the broker is starting']);
});

test('formats no mount point whose volume has gone, and starts the broker when the volume is back', async () => {
  const [volume, mountPoint] = [join(dir, 'volume'), join(dir, 'mount-point')];
  renameSync(data, volume);
  mkdirSync(data);
  // Kafka does not start on a directory that is not formatted.
  const script = `[ -e ${data}/meta.properties ] || exit 1; echo serving; exec sleep 600`;
  const { supervisor, events } = supervise(script, () => ({ kind: 'unregistered' }), { isRestarted: true });
  await until(() => supervisor.hasFailedStart, 'a failed start');
  renameSync(data, mountPoint);
  renameSync(volume, data);
  await until(() => events.some(({ line }) => line === 'serving'), 'the broker');
  expect(readdirSync(mountPoint).filter((name) => !name.startsWith('broker.'))).toEqual([]);
});

test("keeps the controller of a node whose broker never starts, and health has the broker's error", async () => {
  useFakeRelease(join(dir, 'release'), 'echo "[main] ERROR no way"; exit 1');
  const [controller] = await freePorts(1);
  const lines = [
    ...['process.roles=broker,controller', 'node.id=1', `log.dirs=${join(dir, 'combined')}`],
    ...['controller.listener.names=CONTROLLER', `controller.quorum.voters=1@127.0.0.1:${controller}`],
    `listeners=PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:${controller}`,
  ];
  writeFileSync(file, lines.join('\n'));
  const server = Program.quorate(['server', file, '--format-if-empty', `-t=${CLUSTER}`]);
  onTestFinished(async () => void (await server.stop()));
  await server.prints(/"startsAgainInMs":4000/);
  const health = (): Promise<Outcome> => runProgram(['cluster', 'health', '--json', '-c', file]);
  await until(async () => (await health()).code === 10, 'the report of the node');
  expect(JSON.parse((await health()).stdout)).toMatchObject({
    proposal: { committed: true },
    problems: expect.arrayContaining([
      { code: 'broker-not-starting', message: expect.stringContaining('ERROR no way') },
    ]),
  });
});

test('a controller refuses the reports of a node whose directory belongs to another cluster', async () => {
  useFakeRelease(join(dir, 'release'), 'exec sleep 600');
  const address = /voters=1@(\S+)/.exec(readFileSync(file, 'utf8'))?.[1];
  const controllerFile = join(dir, 'controller.properties');
  const lines = [
    ...['process.roles=controller', 'node.id=1', `log.dirs=${join(dir, 'controller')}`],
    ...['controller.listener.names=CONTROLLER', `controller.quorum.voters=1@${address}`],
    `listeners=CONTROLLER://${address}`,
  ];
  writeFileSync(controllerFile, lines.join('\n'));
  const controller = Program.quorate(['server', controllerFile, '--format-if-empty', '-t=MV5spPMPRHaNLhuLlj3FrA']);
  onTestFinished(async () => void (await controller.stop()));
  const node = Program.quorate(['server', file]);
  onTestFinished(async () => void (await node.stop()));
  await node.prints(/node-report-failed.*node 7 belongs to another cluster/);
});
