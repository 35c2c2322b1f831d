/** Follows docs/disaster.md with three nodes that are broker and controller in one. */
import { randomBytes } from 'node:crypto';
import { cpSync, readdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Admin } from '@platformatic/kafka';
import { expect, onTestFinished, test } from 'vitest';
import { quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { CombinedNodes } from './combined-nodes.ts';
import { hasKafkaError } from './kafka-client.ts';
import { readMessages, writeMessages } from './messages.ts';

const WAIT_MS = 180_000;

/** Creates the topic and writes 100 messages, each acknowledged by all replicas in sync. Returns them. */
async function write(bootstrapBrokers: string[], topic: string, replicas: number): Promise<string[]> {
  const admin = new Admin({ clientId: 'writer', bootstrapBrokers });
  const values = Array.from({ length: 100 }, (_, index) => `${topic}-${index}`);
  try {
    const create = async (): Promise<boolean> => {
      await admin.createTopics({ topics: [topic], partitions: 2, replicas }).catch((thrown) => {
        // An attempt that has timed out may have created it.
        if (!hasKafkaError(thrown, 'TOPIC_ALREADY_EXISTS')) throw thrown;
      });
      return true;
    };
    await until(create, `topic ${topic}`, WAIT_MS);
    await writeMessages(bootstrapBrokers, topic, values, 2);
    return values;
  } finally {
    await admin.close();
  }
}

test("all controllers are lost, and every message is read after a restore from the brokers' copies", async () => {
  const nodes = await CombinedNodes.create();
  onTestFinished(() => nodes.destroy());
  const { ids, brokers } = nodes;
  const root = dirname(nodes.file(1));
  const logDir = (id: number): string => join(root, `node-${id}`, 'kraft-combined-logs');
  await nodes.formatByKafka(randomBytes(16).toString('base64url').replace(/^-/, 'a'));
  await Promise.all(ids.map((id) => nodes.adopt(id)));
  for (const id of ids) nodes.startByQuorate(id);
  const early = await write(brokers, 'early', 3);
  // Node 1 stops first, so its copy lacks the second topic.
  await nodes.stop(1, 'SIGTERM');
  const late = await write(brokers.slice(1), 'late', 2);
  await Promise.all(ids.map((id) => nodes.stop(id, 'SIGKILL')));
  for (const id of ids) rmSync(join(logDir(id), '__cluster_metadata-1'), { recursive: true });

  const copies = ids.map((id) => {
    const copy = join(root, 'copies', `${id}`);
    const names = readdirSync(logDir(id)).filter((name) => /^(meta\.properties$|__cluster_metadata-)/.test(name));
    for (const name of names) cpSync(join(logDir(id), name), join(copy, name), { recursive: true });
    return copy;
  });
  const restore = (id: number) => quorate('snapshot', 'restore', '-c', nodes.file(id), '--from-brokers', ...copies);
  const printed = await Promise.all(ids.map(restore));
  expect(printed[0]).toMatch(/copies\/[23] \(newest\)/);
  expect(new Set(printed.map((text) => /The log begins at .*voters: 1, 2, 3/.exec(text)?.[0] ?? text)).size).toBe(1);

  for (const id of ids) nodes.startByQuorate(id);
  const acknowledged = [...early, ...late, ...(await write(brokers, 'after', 3))];
  const isComplete = async (): Promise<boolean> => {
    const read = await readMessages(brokers, ['early', 'late', 'after']);
    return acknowledged.every((value) => read.has(value));
  };
  await until(isComplete, 'all acknowledged messages', WAIT_MS);
}, 600_000);
