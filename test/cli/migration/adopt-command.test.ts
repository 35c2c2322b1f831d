import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import { writeBaseSnapshot } from '../../../src/engine/storage/base-snapshot.ts';
import { lockDirectory } from '../../../src/engine/storage/directory-lock.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import { replayDirectory } from '../../../src/engine/storage/replayed-directory.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { partitionRecord, registerRecord } from '../../fixtures/records.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { topic } from '../../migration/kafka-files/kafka-files.ts';
import { LEVEL, stateOf } from '../../migration/kafka-files/kafka-log-files.ts';
import { NO_PRODUCER, writeSegment } from '../../node/broker-data/logs/written-segments.ts';
import { useFakeRelease } from '../../node/supervisor/broker/fake-release.ts';
import { run } from '../run-in-process.ts';
import { type KafkaNode, writeKafkaNode } from './kafka-node.ts';

const dir = scratchForEachTest();
let node: KafkaNode;

beforeEach(async () => {
  useFakeRelease(dir);
  const log = [LEVEL, topic('a')].map((record) => ({ epoch: 4, record }));
  node = writeKafkaNode(dir, { id: 1, ports: await freePorts(3), log, hasBroker: true });
});

describe.each([
  ['an adopted node', []],
  ['a stand-in', ['--rolling']],
])('%s', (_name, flags) => {
  test('passes the dry run of a hand-back while it runs, and is not handed back then', async () => {
    expect(await run(['adopt', node.file, ...flags])).toMatchObject({ exitCode: 0 });
    const lock = lockDirectory(join(node.home, '__cluster_metadata-1'));
    onTestFinished(() => lock.release());
    expect(await run(['adopt', '--back', '--dry-run', node.file])).toMatchObject({
      exitCode: 0,
      out: expect.stringMatching(/would continue[\s\S]*This node is running \(process \d+\)/),
    });
    expect((await run(['adopt', '--back', node.file])).exitCode).not.toBe(0);
  });

  test('learns from a dry run what will differ on a node like it', async () => {
    const dryRun = async (...more: string[]) => (await run(['adopt', '--dry-run', node.file, ...flags, ...more])).out;
    expect(await dryRun()).toMatch(/What will differ.*set LOG_DIR.*combined node/s);
    vi.stubEnv('LOG_DIR', dir);
    const { differences } = JSON.parse(await dryRun('--json'));
    expect(differences.join()).toContain('kafka-dump-log');
    expect(differences.join()).not.toMatch(/set LOG_DIR|without a broker|denials/);
  });

  test("learns from a dry run which topics have producers without idempotence, apart from Kafka's own", async () => {
    const dryRun = () => run(['adopt', '--dry-run', node.file, ...flags]);
    writeSegment(join(node.home, 'orders-0'), [7]);
    writeSegment(join(node.home, '__consumer_offsets-0'), [NO_PRODUCER]);
    expect((await dryRun()).out).toMatch(/enable\.idempotence=true.*quorate\.early\.failover\.topics=\S+\n$/);
    writeSegment(join(node.home, 'logs-0'), [NO_PRODUCER, 7]);
    mkdirSync(join(node.home, 'damaged-0', `${'0'.repeat(20)}.log`), { recursive: true });
    const { exitCode, out } = await dryRun();
    expect([exitCode, out]).toEqual([0, expect.stringMatching(/the topic 'logs'\.\n.*a log cannot be read/)]);
  });

  test('is warned of a topic with which a broker of Kafka 4 would not start', async () => {
    const small = {
      kind: 'Config',
      resourceType: 'TOPIC',
      resourceName: 'a',
      name: 'segment.bytes',
      value: '100000',
    } as const;
    const log = [LEVEL, topic('a'), small].map((record) => ({ epoch: 4, record }));
    const { file } = writeKafkaNode(join(dir, 'other'), { id: 1, ports: await freePorts(3), log, hasBroker: true });
    expect((await run(['adopt', '--dry-run', file, ...flags])).out).toContain('raise it for these topics: a.');
    expect((await run(['adopt', '--dry-run', node.file, ...flags])).out).not.toContain('segment.bytes');
  });

  test('is described only once without a terminal, on its way in and back', async () => {
    for (const step of [flags, ['--back']]) {
      const { exitCode, out, err } = await run(['adopt', node.file, ...step]);
      expect([exitCode, out === '', err]).toEqual([0, false, expect.not.stringContaining('Node 1')]);
    }
  });

  test('is not adopted without --yes if a confirmation is required', async () => {
    expect(await run(['adopt', node.file, ...flags], { mustConfirm: true })).toMatchObject({ exitCode: 2, out: '' });
  });
});

test('a node is not handed back while a fenced broker leads a partition', async () => {
  await run(['adopt', node.file]);
  const controller = join(node.home, '__cluster_metadata-1');
  const disk = new NodeDisk(controller);
  const { voters } = replayDirectory(disk);
  const partitions = [{ kind: 'Topic', name: 't', topicId: ONE_UUID } as const, partitionRecord({ replicas: [7] })];
  const records = [LEVEL, registerRecord({ brokerId: 7, fenced: true }), ...partitions];
  const state = stateOf(records.map((record) => ({ epoch: 4, record })));
  rmSync(join(controller, '__cluster_metadata-0'), { recursive: true });
  mkdirSync(join(controller, '__cluster_metadata-0'));
  const id = { offset: offset(2 ** 20 + 9), epoch: epoch(2005) };
  writeBaseSnapshot(disk, { id, voters, state, lastContainedLogTimestampMs: 1, tail: [] });
  expect(await run(['adopt', '--back', node.file])).toMatchObject({
    exitCode: 5,
    err: expect.stringContaining('broker 7 is fenced, but still leads partitions'),
  });
});
