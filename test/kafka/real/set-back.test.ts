/** The disks of controllers forget, beside real brokers. The test mends the cluster by what health prints. */
import { cpSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { quorate } from '../../e2e/cluster.ts';
import { awaitHealthy, awaitProblem, runAdvised } from '../../e2e/health-advice.ts';
import { until } from '../../e2e/until.ts';
import { CombinedNodes } from './combined-nodes.ts';
import { readMessages, writeMessages } from './messages.ts';

const WAIT_MS = 240_000;

test.for([1, 3])(
  '%i combined nodes lose no message when their controllers forget',
  { timeout: 900_000 },
  async (count) => {
    const factors = ['offsets.topic', 'transaction.state.log'].map((topic) => `${topic}.replication.factor=${count}`);
    const nodes = await CombinedNodes.create(() => factors, count);
    const { ids, brokers } = nodes;
    onTestFinished(async ({ task }) => {
      if (task.result?.state === 'fail') for (const id of ids) console.error(nodes.log(id).slice(-6_000));
      await nodes.destroy();
    });
    const config = nodes.file(1);
    const logDir = (id: number): string => join(nodes.dir, `node-${id}`, 'kraft-combined-logs');
    const controllerDir = (id: number): string => join(logDir(id), '__cluster_metadata-1');
    const startAll = (): void => {
      for (const id of ids) nodes.startByQuorate(id);
    };
    const awaitEvent = (event: string): Promise<void> =>
      until(() => ids.every((id) => nodes.log(id).includes(`"${event}"`)), event, WAIT_MS);
    const write = async (topic: string): Promise<string[]> => {
      await quorate('topics', 'create', '-c', config, '--topic', topic, '--replication-factor', `${count}`);
      const values = Array.from({ length: 100 }, (_, index) => `${topic}-${index}`);
      await writeMessages(brokers, topic, values);
      return values;
    };
    await nodes.formatByKafka((await quorate('storage', 'random-uuid')).trim());
    await Promise.all(ids.map((id) => nodes.adopt(id)));
    startAll();
    await awaitEvent('kafka-broker-ready');
    const early = await write('early');

    for (const log of ids.map((id) => join(controllerDir(id), '__cluster_metadata-0')))
      for (const name of readdirSync(log)) if (name.endsWith('.log')) rmSync(join(log, name));
    await awaitEvent('files-written-again');
    // Names are copied in any order, so a mark could be newer than the log. A snapshot of a machine has no such gap.
    const filter = (path: string): boolean => !path.endsWith('committed-offset');
    for (const id of ids) cpSync(controllerDir(id), join(nodes.dir, `snapshot-${id}`), { recursive: true, filter });
    const late = await write('late');
    await Promise.all(ids.map((id) => nodes.stop(id, 'SIGKILL')));
    for (const id of ids) {
      rmSync(controllerDir(id), { recursive: true });
      renameSync(join(nodes.dir, `snapshot-${id}`), controllerDir(id));
    }
    startAll();

    const message = await awaitProblem(config, 'records-lost', '--from-brokers', WAIT_MS);
    console.info(message);
    await Promise.all(ids.map((id) => nodes.stop(id, 'SIGTERM')));
    for (const id of ids) renameSync(controllerDir(id), join(nodes.dir, `moved-${id}`));
    for (const id of ids)
      await runAdvised(message, 'snapshot restore', { FILE: [nodes.file(id)], 'DIR…': ids.map(logDir) });
    startAll();
    await until(() => awaitHealthy(config, 30).then(() => true), 'a healthy cluster', WAIT_MS);
    expect(await readMessages(brokers, ['early', 'late'])).toEqual(new Set([...early, ...late]));
  },
);
