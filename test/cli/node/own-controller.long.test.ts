/** The broker of a node depends on the controller beside it to find the leader. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { FETCH_TIMEOUT, REQUEST_TIMEOUT } from '../../../src/config/kafka/kafka-settings.ts';
import { readProperties } from '../../../src/config/kafka/properties-text.ts';
import type { RunningController } from '../../../src/node/node-host.ts';
import { freePortBlock } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { useFakeRelease } from '../../node/supervisor/broker/fake-release.ts';
import { run } from '../run-in-process.ts';

const own = `127.0.0.1:${await freePortBlock(1)}`;
const dir = scratchForEachTest();
const [file, data] = [join(dir, 'server.properties'), join(dir, 'data')];
const [started, asked] = [join(dir, 'started'), join(dir, 'asked to stop')];

/** Runs node 2 until its broker has started. Then its controller ends in this way. */
async function runNode(end: Awaited<RunningController['stopped']>, ...moreLines: string[]): Promise<void> {
  useFakeRelease(dir, `trap 'touch "${asked}"; exit 0' TERM; touch "${started}"; while :; do sleep 0.05; done`);
  const lines = [
    'process.roles=broker,controller',
    'node.id=2',
    `controller.quorum.voters=1@127.0.0.1:1,2@${own},3@127.0.0.1:3`,
    `listeners=PLAINTEXT://127.0.0.1:0,CONTROLLER://${own}`,
    'controller.listener.names=CONTROLLER',
    `log.dirs=${data}`,
    ...moreLines,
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

/** Runs the node with these lines in its file, and returns the values that its broker has got. */
async function brokerValues(...moreLines: string[]): Promise<ReadonlyMap<string, string>> {
  await runNode({ exitCode: 0, problem: null }, ...moreLines);
  const lines = readProperties(readFileSync(join(data, 'broker.properties'), 'latin1'));
  return new Map(lines.map(({ key, value }) => [key, value]));
}

test('lets the broker ask only the controller and the relay of its own node who leads', async () => {
  const keys = await brokerValues();
  expect(keys.get('controller.quorum.bootstrap.servers')).toMatch(new RegExp(`^${own}(,127.0.0.1:\\d{4,5}){4}$`));
  expect(keys.get('controller.quorum.voters')).toBe(`2147483645@${own}`);
});

test('lets the broker look for another leader after a second of silence', async () => {
  const keys = await brokerValues();
  expect([keys.get(FETCH_TIMEOUT), keys.get(REQUEST_TIMEOUT)]).toEqual(['1000', '1000']);
});

test.each([
  [`${FETCH_TIMEOUT}=300`, '300', undefined],
  [`${REQUEST_TIMEOUT}=5000`, undefined, '5000'],
  ['quorate.timers.fetchTimeoutMs=2000', undefined, undefined],
])("leaves the broker's timeouts alone if the file has %s", async (line, fetch, request) => {
  const keys = await brokerValues(line);
  expect([keys.get(FETCH_TIMEOUT), keys.get(REQUEST_TIMEOUT)]).toEqual([fetch, request]);
});

test('stops the broker in order if its controller fails as a follower', async () => {
  await runNode({ exitCode: 1, problem: null });
  expect(existsSync(asked)).toBe(true);
});

test('kills the broker if its controller fails as the leader, because it cannot find the next one', async () => {
  await runNode({ exitCode: 1, problem: null, failedAsLeader: true });
  expect(existsSync(asked)).toBe(false);
});
