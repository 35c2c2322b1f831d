/** The disks of controllers forget, beside real brokers. The test mends the cluster by what health prints. */
import { cpSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { quorate } from '../../e2e/cluster.ts';
import { awaitHealthy, awaitProblem, runAdvised } from '../../e2e/health-advice.ts';
import { run } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { CombinedNodes } from './combined-nodes.ts';
import { readMessages, writeMessages } from './messages.ts';

const WAIT_MS = 240_000;
const TIMEOUT = { timeout: 900_000 };

class ForgettingNodes {
  readonly nodes: CombinedNodes;
  readonly config: string;

  private constructor(nodes: CombinedNodes) {
    this.nodes = nodes;
    this.config = nodes.file(1);
  }

  static async start(count: number): Promise<ForgettingNodes> {
    const factors = ['offsets.topic', 'transaction.state.log'].map((topic) => `${topic}.replication.factor=${count}`);
    const nodes = await CombinedNodes.create(() => factors, count);
    onTestFinished(async ({ task }) => {
      if (task.result?.state === 'fail') for (const id of nodes.ids) console.error(nodes.log(id).slice(-6_000));
      await nodes.destroy();
    });
    await nodes.formatByKafka((await quorate('storage', 'random-uuid')).trim());
    await Promise.all(nodes.ids.map((id) => nodes.adopt(id)));
    const cluster = new ForgettingNodes(nodes);
    cluster.launch(nodes.ids);
    await cluster.awaitEvent('kafka-broker-ready');
    return cluster;
  }

  logDir(id: number): string {
    return join(this.nodes.dir, `node-${id}`, 'kraft-combined-logs');
  }

  controllerDir(id: number): string {
    return join(this.logDir(id), '__cluster_metadata-1');
  }

  launch(ids: readonly number[]): void {
    for (const id of ids) this.nodes.startByQuorate(id);
  }

  async stop(ids: readonly number[], signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    await Promise.all(ids.map((id) => this.nodes.stop(id, signal)));
  }

  awaitEvent(event: string): Promise<void> {
    return until(() => this.nodes.ids.every((id) => this.nodes.log(id).includes(`"${event}"`)), event, WAIT_MS);
  }

  awaitHealthy(): Promise<void> {
    return until(() => awaitHealthy(this.config, 30).then(() => true), 'a healthy cluster', WAIT_MS);
  }

  async makeLeader(id: number): Promise<void> {
    const { code, stderr } = await run(['quorum', 'transfer-leader', '-c', this.config, '--to', `${id}`]);
    if (code !== 0) expect(stderr).toContain('already the leader');
  }

  async write(topic: string, replicas = this.nodes.ids.length): Promise<string[]> {
    await quorate('topics', 'create', '-c', this.config, '--topic', topic, '--replication-factor', `${replicas}`);
    const values = Array.from({ length: 100 }, (_, index) => `${topic}-${index}`);
    await writeMessages(this.nodes.brokers, topic, values);
    return values;
  }

  /** Copies a directory of a node. Returns the function that sets it back. */
  snapshot(id: number, dir: string): () => void {
    const copy = join(this.nodes.dir, `snapshot-${id}`);
    // Names are copied in any order, so a mark could be newer than the log. A snapshot of a machine has no such gap.
    cpSync(dir, copy, { recursive: true, filter: (path) => !path.endsWith('committed-offset') });
    return () => {
      rmSync(dir, { recursive: true });
      renameSync(copy, dir);
    };
  }

  async restoreAsAdvised(): Promise<void> {
    const { ids, dir } = this.nodes;
    const message = await awaitProblem(this.config, 'broker-history-differs', '--from-brokers', WAIT_MS);
    console.info(message);
    await this.stop(ids, 'SIGTERM');
    for (const id of ids) renameSync(this.controllerDir(id), join(dir, `moved-${id}`));
    const copies = ids.map((id) => this.logDir(id));
    const restore = (id: number, flags: readonly string[]): Promise<string> =>
      runAdvised(message, 'snapshot restore', { FILE: [this.nodes.file(id), ...flags], 'DIR…': copies });
    // Whether another broker follows the forgetful leader first is a race.
    for (const id of ids)
      await restore(id, []).catch((thrown: unknown) => {
        expect(String(thrown)).toContain('two histories');
        console.info(String(thrown));
        // The test knows that the controllers were set back, so it keeps the history of the broker that was refused.
        return restore(id, ['--history-of', must(/^broker (\d+)/.exec(message)?.[1], 'health names a broker')]);
      });
    this.launch(ids);
    await this.awaitHealthy();
  }
}

test.for([1, 3])('%i combined nodes lose no message when their controllers forget', TIMEOUT, async (count) => {
  const cluster = await ForgettingNodes.start(count);
  const { ids, brokers } = cluster.nodes;
  const early = await cluster.write('early');
  for (const log of ids.map((id) => join(cluster.controllerDir(id), '__cluster_metadata-0')))
    for (const name of readdirSync(log)) if (name.endsWith('.log')) rmSync(join(log, name));
  await cluster.awaitEvent('files-written-again');

  const setBacks = ids.map((id) => cluster.snapshot(id, cluster.controllerDir(id)));
  const late = await cluster.write('late');
  await cluster.stop(ids, 'SIGKILL');
  for (const setBack of setBacks) setBack();
  cluster.launch(ids);
  await cluster.restoreAsAdvised();
  expect(await readMessages(brokers, ['early', 'late'])).toEqual(new Set([...early, ...late]));
});

// If node 3 leads before its stop, node 2 forgets the election after it, and two leaders get the same epoch.
test.for([
  ['a follower', 1],
  ['the leader', 3],
] as const)('no message is lost when a voter forgets all since %s has stopped', TIMEOUT, async ([, leaderId]) => {
  const cluster = await ForgettingNodes.start(3);
  await cluster.makeLeader(leaderId);
  const early = await cluster.write('early');
  const setBack = cluster.snapshot(2, cluster.controllerDir(2));
  await cluster.stop([3], 'SIGTERM');
  const late = await cluster.write('late', 2);
  await cluster.stop([1, 2], 'SIGKILL');
  setBack();
  cluster.launch([2, 3]);
  await cluster.restoreAsAdvised();
  expect(await readMessages(cluster.nodes.brokers, ['early', 'late'])).toEqual(new Set([...early, ...late]));
});
