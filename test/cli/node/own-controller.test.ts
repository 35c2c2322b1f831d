/** The broker of a node depends on the controller beside it to find the leader. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readProperties } from '../../../src/config/kafka/properties-text.ts';
import type { RunningController } from '../../../src/node/node-host.ts';
import { until } from '../../e2e/until.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { useFakeRelease } from '../../node/broker/fake-release.ts';
import { run } from '../run-in-process.ts';

const dir = scratchForEachTest();
const [file, data] = [join(dir, 'server.properties'), join(dir, 'data')];
const [started, asked] = [join(dir, 'started'), join(dir, 'asked to stop')];

/** Runs node 2 until its broker has started. Then its controller ends in this way. */
async function runNode(end: Awaited<RunningController['stopped']>): Promise<void> {
  useFakeRelease(dir, `trap 'touch "${asked}"; exit 0' TERM; touch "${started}"; while :; do sleep 0.05; done`);
  const lines = [
    'process.roles=broker,controller',
    'node.id=2',
    'controller.quorum.voters=1@127.0.0.1:1,2@127.0.0.1:2,3@127.0.0.1:3',
    'listeners=PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:2',
    'controller.listener.names=CONTROLLER',
    `log.dirs=${data}`,
  ];
  writeFileSync(file, lines.join('\n'));
  await run(['storage', 'format', '-t', 'vPeOCWypqUOSepEvx0cbog', '-c', file]);
  const startController = async (): Promise<RunningController> => ({
    address: '',
    cutOff: () => {},
    isReady: () => false,
    noteBrokerEnded: () => {},
    haveAllVotersJoined: () => true,
    registrationOf: () => null,
    reportAccess: () => null,
    stop: async () => {},
    stopped: until(() => existsSync(started), 'the broker').then(() => end),
  });
  expect(await run(['server', file], { startController })).toMatchObject({ exitCode: end.exitCode });
}

test('lets the broker ask only the controller of its own node who leads', async () => {
  await runNode({ exitCode: 0, problem: null });
  const lines = readProperties(readFileSync(join(data, 'broker.properties'), 'latin1'));
  const keys = new Map(lines.map(({ key, value }) => [key, value]));
  expect(keys.get('controller.quorum.bootstrap.servers')).toBe('127.0.0.1:2');
  expect(keys.get('controller.quorum.voters')).toBe('');
});

test('stops the broker in order if its controller fails as a follower', async () => {
  await runNode({ exitCode: 1, problem: null });
  expect(existsSync(asked)).toBe(true);
});

test('kills the broker if its controller fails as the leader, because it cannot find the next one', async () => {
  await runNode({ exitCode: 1, problem: null, failedAsLeader: true });
  expect(existsSync(asked)).toBe(false);
});
