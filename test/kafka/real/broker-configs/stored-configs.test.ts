/** What becomes of stored configs that a real broker cannot apply. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { KAFKA_VERSION, kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { until } from '../../../e2e/until.ts';
import { SingleNode } from './single-node.ts';

const ALTER = 'configs alter --broker-defaults';
const DELETE_REPORTERS = `${ALTER} --delete-config metric.reporters`;
const MISSING = 'com.example.Missing';
const RETENTION = 'log.retention.ms=2592000000';

describe.skipIf(kafkaProblem() !== null)('a real broker', { timeout: 300_000 }, () => {
  test.each([KAFKA_VERSION, '3.9.2'])(
    'of Kafka %s that ignores its configs after a start is reported',
    async (version) => {
      const node = await SingleNode.create(version);
      const refused = await node.quorate(`${ALTER} --add-config num.io.threads=32`);
      expect(refused.err).toMatch(/broker 1 cannot apply the change: .*double the current value 8/);
      // The broker reports each of these in another spelling.
      const spelled =
        'log.preallocate=FALSE,log.cleaner.min.cleanable.ratio=.50,log.cleanup.policy=[delete,compact],log.roll.ms=+0900000';
      for (const configs of ['num.io.threads=16', 'num.io.threads=32', RETENTION, spelled])
        expect(await node.quorate(`${ALTER} --add-config ${configs}`)).toMatchObject({ exitCode: 0, err: '' });
      expect(await node.quorate('cluster health')).toMatchObject({ exitCode: 0 });

      await node.stop();
      node.start();
      await node.untilLogged('kafka-broker-ready');
      const health = await node.quorate('cluster health');
      expect(health.out).toMatch(/broker 1 does not use the stored values of .*log.retention.ms, .*num.io.threads/);
      expect(health.exitCode).toBe(10);
      const described = await node.quorate('configs describe --broker 1 --all');
      expect(described.err).toContain('broker 1 uses num.io.threads=8, and not the stored 32');
      const restart = await node.quorate('cluster restart --dry-run');
      expect(restart.out).toMatch(/Problem: +broker 1 does not use the stored values/);
      console.info(refused.err, health.out, described.err, restart.out);

      expect(await node.quorate(`${ALTER} --delete-config num.io.threads`)).toMatchObject({ exitCode: 0 });
      expect(await node.quorate('cluster health')).toMatchObject({ exitCode: 0 });
    },
  );

  test('of Kafka 4 that a config in its snapshot keeps from starting comes back after one command', async () => {
    const { node, snapshot } = await stoppedWithMissingClass(KAFKA_VERSION);
    // This is what a node leaves that is killed while it corrects the snapshot.
    const part = `${snapshot}.part`;
    writeFileSync(part, 'half a snapshot');
    node.start();
    await node.untilLogged('kafka-broker-config-suspected');
    const [, command = ''] = /run: quorate (configs alter [\w .-]+)/.exec(node.log) ?? [];
    expect(command).toBe(DELETE_REPORTERS);
    expect((await node.quorate(command)).exitCode).toBe(0);
    await node.untilLogged('kafka-broker-ready');
    expect(existsSync(part)).toBe(false);
    await expectUsesItsConfigs(node);
  });

  test("whose cleaner's buffer is larger than its heap comes back by the command that health prints", async () => {
    const node = await SingleNode.create(KAFKA_VERSION, ['metadata.log.max.snapshot.interval.ms=1000']);
    const name = 'log.cleaner.dedupe.buffer.size';
    expect((await node.quorate(`${ALTER} --add-config ${RETENTION},${name}=1000000000`)).exitCode).toBe(0);
    await stopAfterSnapshotWith(node, name);
    node.start();
    await node.untilLogged('kafka-broker-config-suspected');
    const command = `${ALTER} --delete-config ${name}`;
    await until(async () => (await node.quorate('cluster health --json')).out.includes(command), 'the command');
    expect((await node.quorate(command)).exitCode).toBe(0);
    await node.untilLogged('kafka-broker-ready');
    await expectUsesItsConfigs(node);
  });

  // This release reads no configs from its snapshot before it has started.
  test('of Kafka 3.9 starts with such a config, and is reported until the same command has run', async () => {
    const { node } = await stoppedWithMissingClass('3.9.2');
    node.start();
    await node.untilLogged('kafka-broker-ready');
    expect((await node.quorate('cluster health')).out).toMatch(/broker 1 does not use the stored values/);
    expect((await node.quorate(DELETE_REPORTERS)).exitCode).toBe(0);
    await expectUsesItsConfigs(node);
  });
});

/** A node whose broker has a snapshot that names a missing class. */
async function stoppedWithMissingClass(version: string): Promise<{ node: SingleNode; snapshot: string }> {
  const node = await SingleNode.create(version, ['metadata.log.max.snapshot.interval.ms=1000']);
  expect((await node.quorate(`${ALTER} --add-config metric.reporters=${MISSING}`)).exitCode).not.toBe(0);
  const stored = await node.quorate(
    `${ALTER} --add-config ${RETENTION},metric.reporters=${MISSING} --skip-broker-check`,
  );
  expect(stored.exitCode).toBe(0);
  return { node, snapshot: await stopAfterSnapshotWith(node, MISSING) };
}

/** Returns the file of the newest snapshot that has this text. */
async function stopAfterSnapshotWith(node: SingleNode, text: string): Promise<string> {
  const copy = join(node.dir, 'data', '__cluster_metadata-3', '__cluster_metadata-0');
  const hasIt = (name: string): boolean =>
    name.endsWith('.checkpoint') && readFileSync(join(copy, name)).includes(text);
  await until(() => readdirSync(copy).some(hasIt), 'a snapshot with the config');
  await node.stop();
  return join(copy, `${readdirSync(copy).filter(hasIt).sort().at(-1)}`);
}

async function expectUsesItsConfigs(node: SingleNode): Promise<void> {
  await until(async () => (await node.quorate('cluster health')).exitCode === 0, 'a healthy cluster');
  expect(await node.quorate('configs describe --broker 1 --all')).toMatchObject({
    out: expect.stringContaining(RETENTION),
    err: '',
  });
}
