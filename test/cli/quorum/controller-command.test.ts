/** Tests start, shutdown and errors of `quorate controller` with a fake controller. */

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import type { NodeConfig } from '../../../src/config/config.ts';
import { anotherProcess } from '../../../src/engine/driver/another-process.ts';
import type { RunningController } from '../../../src/node/node-host.ts';
import type { QuorumDescription } from '../../../src/schema/descriptions.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { FakeAdmin } from '../fake-admin.ts';
import { run } from '../run-in-process.ts';

const dir = scratchForEachTest();
const file = join(dir, 'cluster.yaml');
let address: string;
beforeEach(async () => {
  address = `127.0.0.1:${await freePorts(1)}`;
  writeFileSync(file, `controllers: [{id: 1, dir: c1, listeners: {QUORATE: "${address}"}}]\n`);
});

const CLUSTER = 'vPeOCWypqUOSepEvx0cbog';
const format = () => run(['storage', 'format', '-t', CLUSTER, '-c', file, '--node-id', '1']);

/** Runs until it is stopped, and records the arguments of its start and stop. */
class FakeController implements RunningController {
  readonly address = '127.0.0.1:19091';
  readonly stopped: RunningController['stopped'];
  readonly reasons: string[] = [];
  started: NodeConfig | null = null;
  settle: (result: Awaited<RunningController['stopped']>) => void = () => undefined;

  constructor() {
    this.stopped = new Promise((resolve) => {
      this.settle = resolve;
    });
  }

  cutOff(): void {}
  noteBrokerEnded(): void {}

  haveAllVotersJoined(): boolean {
    return true;
  }
  readonly isReady = (): boolean => true;
  readonly registrationOf = (): null => null;
  readonly reportAccess = (): null => null;

  async stop(reason: string): Promise<void> {
    this.reasons.push(reason);
    this.settle({ exitCode: 0, problem: null });
  }
}

test('the controller shuts down cleanly on SIGTERM and exits with 0', async () => {
  await format();
  const controller = new FakeController();
  const interrupt = new AbortController();
  const running = run(['controller', '-c', file, '--node-id', '1'], {
    startController: async (config) => {
      controller.started = config;
      return controller;
    },
    interrupted: interrupt.signal,
  });
  interrupt.abort('SIGTERM');
  expect(await running).toMatchObject({ exitCode: 0, err: '' });
  expect(controller.started).toMatchObject({ nodeId: 1, dir: join(dir, 'c1') });
  expect(controller.reasons).toEqual(['SIGTERM']);
});

test('the controller exits with the code of its fatal error', async () => {
  await format();
  const controller = new FakeController();
  controller.settle({ exitCode: 1, problem: null });
  const outcome = await run(['controller', '-c', file, '--node-id', '1'], { startController: async () => controller });
  expect(outcome.exitCode).toBe(1);
});

test('the controller exits with 5 if another process runs on a copy of its directory', async () => {
  await format();
  const controller = new FakeController();
  const problem = anotherProcess(
    { nodeId: 2, directoryId: ONE_UUID },
    { kind: 'anotherProcess', leaderId: 3, refusedForMs: 1620.4 },
  );
  controller.settle({ exitCode: 1, problem });
  const outcome = await run(['controller', '-c', file, '--node-id', '1'], { startController: async () => controller });
  expect(outcome).toEqual({
    exitCode: 5,
    out: '',
    err:
      'error: another process is running as node 2 with the same directory (id AAAAAAAAAAAAAAAAAAAAAQ): leader 3 has served that process ' +
      'and rejected this one for 1620 ms. Was the directory copied while the original is still in use? Run only the ' +
      'process that is up to date. To add a controller, format an empty directory with a new node id ' +
      '(docs/change-the-quorum.md)\n',
  });
});

test("the controller reports that it runs on a copy of the leader's directory", () => {
  const effect = { kind: 'anotherProcess', leaderId: 2, refusedForMs: 1601 } as const;
  expect(anotherProcess({ nodeId: 2, directoryId: ONE_UUID }, effect).message).toContain(
    'with the same directory (id AAAAAAAAAAAAAAAAAAAAAQ): that process is the leader, and the other nodes have rejected this one for 1601 ms. Was',
  );
});

test('the controller rejects an unformatted directory, and prints the command that formats it', async () => {
  expect(await run(['controller', '-c', file, '--node-id', '1'])).toEqual({
    exitCode: 5,
    out: '',
    err: `error: ${join(dir, 'c1')} does not exist, so it is not formatted: run \`quorate storage format -t <cluster id> -c ${file} --node-id 1\`\n`,
  });
});

test('the controller rejects a directory of another cluster, and names both ids and the file', async () => {
  await format();
  writeFileSync(
    file,
    `clusterId: tbxQsAZZS_mF1CNrPQw4cA\ncontrollers: [{id: 1, dir: c1, listeners: {QUORATE: "${address}"}}]\n`,
  );
  const { exitCode, err } = await run(['controller', '-c', file, '--node-id', '1']);
  expect(exitCode).toBe(5);
  for (const part of [
    CLUSTER,
    'tbxQsAZZS_mF1CNrPQw4cA',
    join(dir, 'c1', 'meta.properties'),
    'If this is the right directory',
  ]) {
    expect(err).toContain(part);
  }
});

test('the controller prints in one line why it cannot start', async () => {
  await format();
  const startController = (): Promise<never> => {
    return Promise.reject(new QuorateError('INVALID_ARGUMENT', 'port 19091 on 127.0.0.1 is in use'));
  };
  const { exitCode, err } = await run(['controller', '-c', file, '--node-id', '1'], { startController });
  expect({ exitCode, err }).toEqual({ exitCode: 2, err: 'error: port 19091 on 127.0.0.1 is in use\n' });
});

/** Starts the controller on the current directory contents, and stops it at once. */
function startOnce(...args: readonly string[]) {
  const controller = new FakeController();
  controller.settle({ exitCode: 0, problem: null });
  return run(['controller', '-c', file, '--node-id', '1', ...args], { startController: async () => controller });
}

test('--format-if-empty formats on the first start only', async () => {
  const formatted = `Formatted ${join(dir, 'c1')} for controller 1 of cluster ${CLUSTER}.\n`;
  expect(await startOnce('--format-if-empty', '-t', CLUSTER)).toEqual({ exitCode: 0, out: '', err: formatted });
  expect(await startOnce('--format-if-empty', '-t', CLUSTER)).toEqual({ exitCode: 0, out: '', err: '' });
  expect(await startOnce('--format-if-empty')).toEqual({ exitCode: 0, out: '', err: '' });
  const other = await startOnce('--format-if-empty', '-t', 'tbxQsAZZS_mF1CNrPQw4cA');
  expect(other.exitCode).toBe(5);
  expect(other.err).toContain(`the cluster id is tbxQsAZZS_mF1CNrPQw4cA, but ${join(dir, 'c1')}`);
});

test('--format-if-empty does not generate a missing cluster id', async () => {
  const { exitCode, err } = await startOnce('--format-if-empty');
  expect(exitCode).toBe(5);
  expect(err).toContain('formatting it needs a cluster id: give -t or QUORATE_CLUSTER_ID');
  expect(existsSync(join(dir, 'c1'))).toBe(false);
});

test('rejects --cluster-id without --format-if-empty', async () => {
  expect((await startOnce('-t', CLUSTER)).exitCode).toBe(2);
});

describe('controller --format-if-empty with bootstrap servers instead of voters', () => {
  const kafkaFile = join(dir, 'controller.properties');
  beforeEach(() => {
    const servers = `controller.quorum.bootstrap.servers=${address},127.0.0.1:3`;
    const lines = ['process.roles=controller', 'node.id=1', `listeners=C://${address}`, 'controller.listener.names=C'];
    writeFileSync(kafkaFile, [...lines, servers, `log.dirs=${join(dir, 'c1')}`].join('\n'));
  });

  /** `clusterId` is the cluster that the other controller reports. */
  function start(clusterId: string, ...args: readonly string[]) {
    const controller = new FakeController();
    controller.settle({ exitCode: 0, problem: null });
    const quorum = { clusterId, leaderId: 2, leaderEpoch: 1, voters: [] } as unknown as QuorumDescription;
    const admin = Object.assign(new FakeAdmin(), { describeQuorum: async () => quorum });
    return run(['server', kafkaFile, '--format-if-empty', '-t', CLUSTER, ...args], {
      startController: async () => controller,
      openAdmin: async () => admin,
    });
  }

  test.each(['--standalone', '--no-initial-controllers', '--initial-controllers=1@h:1:tbxQsAZZS_mF1CNrPQw4cA'])(
    'formats with %s, and ignores that flag once the directory is formatted',
    async (flag) => {
      expect(await start('another')).toMatchObject({ exitCode: 2, err: expect.stringContaining('--standalone') });
      expect(await start('another', flag)).toMatchObject({ exitCode: 0, err: expect.stringContaining('Formatted') });
      expect(await start(CLUSTER, flag)).toMatchObject({ exitCode: 0, err: '' });
    },
  );

  test('does not start a second quorum while another one is running', async () => {
    expect(await start(CLUSTER, '--standalone')).toMatchObject({
      exitCode: 5,
      err: expect.stringContaining('a second quorum'),
    });
    expect(existsSync(join(dir, 'c1'))).toBe(false);
  });
});

describe('ready', () => {
  const ask = (isReady: boolean, ...args: readonly string[]) => {
    const asked: unknown[] = [];
    const isServing = async (query: unknown) => {
      asked.push(query);
      return isReady;
    };
    return run(['ready', '-c', file, '--node-id', '1', ...args], { isServing }).then((outcome) => ({ outcome, asked }));
  };

  test('reports in its output and exit code whether the controller is serving', async () => {
    const { outcome, asked } = await ask(true);
    expect(outcome).toEqual({ exitCode: 0, out: 'controller 1 is ready\n', err: '' });
    expect(asked).toEqual([{ address, tls: null, timeoutMs: 5000 }]);
    const { outcome: not } = await ask(false, '--json');
    expect(not).toEqual({ exitCode: 10, out: '{"nodeId":1,"ready":false}\n', err: '' });
  });

  test('connects locally to a controller that binds every interface, and uses its host name for TLS', async () => {
    const listeners = 'listeners: {QUORATE: ":19091"}, advertised: {QUORATE: "c1.example:9"}';
    writeFileSync(file, `controllers: [{id: 1, dir: c1, ${listeners}}]\n`);
    expect((await ask(true)).asked).toMatchObject([{ address: '127.0.0.1:19091', tls: null }]);
    const tls = 'protocol: tls, certificateFile: a.crt, keyFile: a.key, caFile: ca.crt';
    writeFileSync(file, `controllers: [{id: 1, dir: c1, ${listeners}}]\nsecurity: {listeners: {QUORATE: {${tls}}}}\n`);
    expect((await ask(true)).asked).toMatchObject([{ address: 'c1.example:9', tls: { caFile: join(dir, 'ca.crt') } }]);
  });
});
