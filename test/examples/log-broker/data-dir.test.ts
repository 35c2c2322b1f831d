import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { resolveReplicaOptions } from '../../../examples/log-broker/src/core/options.ts';
import { DataDir } from '../../../examples/log-broker/src/log/data-dir.ts';
import { ReplicaSet } from '../../../examples/log-broker/src/replica-set.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';

const ROOT = scratchForAllTests();

let directories = 0;
function newPath(): string {
  return join(ROOT, `${++directories}`, 'data');
}

test('a new data directory can be claimed by one broker in one cluster', () => {
  const path = newPath();
  const first = new DataDir(path, 1);
  expect(first.isNew).toBe(true);
  expect(first.clusterId()).toBeNull();
  first.claim('cluster-a');
  first.claim('cluster-b');
  const again = new DataDir(path, 1);
  expect(again.isNew).toBe(false);
  expect(again.clusterId()).toBe('cluster-a');
});

test('rejects the data directory of another broker, and names both ids', () => {
  const path = newPath();
  new DataDir(path, 1).claim('cluster-a');
  expect(() => new DataDir(path, 2).clusterId()).toThrow(`${path} holds the data of broker 1, not of broker 2`);
});

test('rejects a corrupt meta.json, and names the file', () => {
  const path = newPath();
  const dataDir = new DataDir(path, 1);
  writeFileSync(join(path, 'meta.json'), '{"brokerId":');
  expect(() => dataDir.clusterId()).toThrow(`${join(path, 'meta.json')} cannot be read`);
});

test('only the first start after a clean shutdown counts as clean', () => {
  const path = newPath();
  expect(new DataDir(path, 1).takeCleanShutdown()).toBeNull();
  new DataDir(path, 1).noteCleanShutdown(42);
  expect(new DataDir(path, 1).takeCleanShutdown()).toBe(42);
  expect(new DataDir(path, 1).takeCleanShutdown()).toBeNull();
});

test('finds replicas by their files, and removes a folder with its last replica', () => {
  const path = newPath();
  const dataDir = new DataDir(path, 1);
  dataDir.claim('cluster-a');
  for (const name of ['topic-x/0.log', 'topic-x/12.log', 'topic-x/notes.txt', 'topic-y/3.log']) {
    mkdirSync(join(path, name, '..'), { recursive: true });
    writeFileSync(join(path, name), '');
  }
  const byName = [...dataDir.replicas()].sort(
    (a, b) => a.topicId.localeCompare(b.topicId) || a.partition - b.partition,
  );
  expect(byName).toEqual([
    { topicId: 'topic-x', partition: 0 },
    { topicId: 'topic-x', partition: 12 },
    { topicId: 'topic-y', partition: 3 },
  ]);
  dataDir.remove({ topicId: 'topic-y', partition: 3 });
  dataDir.remove({ topicId: 'topic-x', partition: 0 });
  dataDir.remove({ topicId: 'topic-z', partition: 9 });
  expect(existsSync(join(path, 'topic-y'))).toBe(false);
  expect(dataDir.replicas()).toEqual([{ topicId: 'topic-x', partition: 12 }]);
  expect(existsSync(join(path, 'topic-x', 'notes.txt'))).toBe(true);
});

test('sets aside replicas that the metadata lacks, and restores them when they reappear', () => {
  const path = newPath();
  const dataDir = new DataDir(path, 1);
  const said: string[] = [];
  const set = new ReplicaSet(
    {
      brokerId: 1,
      dataDir,
      flush: 'os',
      replica: resolveReplicaOptions({}),
      report: (text) => said.push(text),
      onFatal: (error) => {
        throw error;
      },
    },
    () => {
      throw new Error('nobody asks the controllers here');
    },
  );
  const topicId = 'vPeOCWypqUOSepEvx0cbog' as Uuid;
  for (const partition of [0, 1, 2]) {
    mkdirSync(join(path, topicId), { recursive: true });
    writeFileSync(dataDir.logFile({ topicId, partition }), `messages ${partition}`);
  }
  set.stopped({ topic: 't', topicId, partition: 0, deleted: true, seen: true });
  set.stopped({ topic: 't', topicId, partition: 1, deleted: true, seen: false });
  set.setStraysAside();
  expect([...dataDir.replicas()]).toEqual([]);
  expect(existsSync(join(path, topicId))).toBe(false);
  const aside = [1, 2].map((partition) => join(path, 'set-aside', topicId, `${partition}.log`));
  expect(said).toEqual(aside.map((file) => expect.stringContaining(`its messages are kept in ${file}`)));
  expect(existsSync(join(path, 'set-aside', topicId, '0.log'))).toBe(false);
  dataDir.takeBack({ topicId, partition: 1 });
  expect(readFileSync(dataDir.logFile({ topicId, partition: 1 }), 'utf8')).toBe('messages 1');
});
