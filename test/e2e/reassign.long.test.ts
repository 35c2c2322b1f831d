/** Moves a topic with messages to another broker by the command line, and back with the saved file. */

import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { isFailure } from '../../src/base/error.ts';
import type { AdminClient } from '../../src/client/admin-client.ts';
import { Cluster, freePorts, quorate } from './cluster.ts';
import { LOG_BROKER, Program } from './program.ts';

let cluster: Cluster;
let admin: AdminClient;
const brokers: Program[] = [];

beforeAll(async () => {
  cluster = await Cluster.create({ controllers: 1 });
  cluster.startAll();
  admin = cluster.admin();
  const ports = await freePorts(3);
  for (const [index, port] of ports.entries()) {
    const id = index + 1;
    const args = ['--id', `${id}`, '--listener', `127.0.0.1:${port}`, '--dir', join(cluster.dir, `broker-${id}`)];
    brokers.push(Program.node([LOG_BROKER, 'run', ...args, '--bootstrap', cluster.bootstrap.join(',')]));
  }
  await Promise.all(brokers.map((broker) => broker.prints(/: unfenced/)));
});

afterAll(async () => {
  for (const broker of brokers) await broker.stop('SIGKILL');
  await admin?.close();
  await cluster?.destroy();
});

afterEach(({ task }) => {
  if (task.result?.state !== 'fail') return;
  for (const { stdout, stderr } of brokers) process.stderr.write(`--- broker\n${stdout}${stderr}`);
  process.stderr.write(cluster.logTails());
});

const partitions = (command: string, ...args: readonly string[]): Promise<string> =>
  quorate('partitions', ...command.split(' '), ...args, '--bootstrap-server', cluster.bootstrap.join(','));

async function logBroker(...args: readonly string[]): Promise<string> {
  const program = Program.node([LOG_BROKER, ...args, '--bootstrap', cluster.bootstrap.join(',')]);
  const { code } = await program.ended;
  if (code !== 0) throw new Error(program.stderr);
  return program.stdout;
}

async function leaders(): Promise<readonly number[]> {
  const topic = (await admin.describeTopics([{ name: 't' }])).topics[0];
  if (topic === undefined || isFailure(topic)) throw new Error('there is no topic t');
  return topic.partitions.map(({ leader }) => leader);
}

test('a topic moves to other brokers with its messages, and the move can be rolled back', async () => {
  const assignments = [1, 2].map((id, partition) => ({ partition, replicas: [id] }));
  await admin.createTopic({ name: 't', assignments });
  await logBroker('produce', '--topic', 't', '--count', '20');
  const before = (await logBroker('consume', '--topic', 't', '--exit-at-end')).trim().split('\n').sort();
  expect(before).toHaveLength(20);

  const plan = join(cluster.dir, 'plan.json');
  await partitions('reassign generate', '--topic', 't', '--broker-list', '3', '--save', plan);
  await partitions('reassign execute', '--reassignment-json-file', plan);
  await partitions('reassign verify', '--reassignment-json-file', plan, '--watch');
  expect(await leaders()).toEqual([3, 3]);
  expect(await partitions('explain t-0')).toContain(
    'Partition t-0 is led by broker 3, and its only replica is in sync',
  );
  const moved = (await logBroker('consume', '--topic', 't', '--exit-at-end')).trim().split('\n').sort();
  expect(moved).toEqual(before);

  const back = join(cluster.dir, 'plan.rollback.json');
  await partitions('reassign execute', '--reassignment-json-file', back);
  await partitions('reassign verify', '--reassignment-json-file', back, '--watch');
  expect(await leaders()).toEqual([1, 2]);
  const again = (await logBroker('consume', '--topic', 't', '--exit-at-end')).trim().split('\n').sort();
  expect(again).toEqual(before);
});
