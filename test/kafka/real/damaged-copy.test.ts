/** Three voters, of which node 1 has a real broker. Files in that broker's copy of the metadata are damaged. */
import { appendFileSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { type Outcome, run } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { CombinedNodes } from './combined-nodes.ts';
import { readMessages, writeMessages } from './messages.ts';

const START_MS = 120_000;
const MESSAGES = Array.from({ length: 100 }, (_, index) => `message ${index}`);

describe.skipIf(kafkaProblem() !== null)(
  "a node with a damaged copy of the broker's metadata",
  { timeout: 300_000 },
  () => {
    let nodes: CombinedNodes;
    const inHome = (...names: readonly string[]): string => join(nodes.dir, 'node-1', 'kraft-combined-logs', ...names);
    const inCopy = (name = ''): string => inHome('__cluster_metadata-3', '__cluster_metadata-0', name);
    const newest = (suffix: string): string | undefined =>
      readdirSync(inCopy()).findLast((name) => name.endsWith(suffix));
    const quorate = (line: string, id = 1): Promise<Outcome> => run([...line.split(' '), '-c', nodes.file(id)]);
    const timesLogged = (event: string): number => nodes.log(1).split(`"${event}"`).length - 1;

    async function untilHealthy(starts: number): Promise<void> {
      await until(() => timesLogged('kafka-broker-ready') >= starts, 'the broker', START_MS);
      await until(async () => (await quorate('cluster health')).code === 0, 'a healthy cluster', START_MS);
    }

    beforeAll(async () => {
      nodes = await CombinedNodes.create(() => ['metadata.log.max.snapshot.interval.ms=1000']);
      const voters = nodes.ids.map((id) => `${id}@${nodes.controller(id)}`).join(',');
      for (const id of nodes.ids) {
        const text = readFileSync(nodes.file(id), 'utf8')
          .replace(/bootstrap\.servers=.*/, `voters=${voters}`)
          .replace('replication.factor=3', 'replication.factor=1');
        writeFileSync(
          nodes.file(id),
          id === 1 ? text : text.replaceAll(/broker,|PLAINTEXT:\/\/[^,]*,|inter\.broker.*/g, ''),
        );
        expect(await quorate('storage format -t vPeOCWypqUOSepEvx0cbog', id)).toMatchObject({ code: 0 });
        nodes.startByQuorate(id);
      }
      await untilHealthy(1);
      expect(await quorate('topics create --topic orders --partitions 1 --replication-factor 1')).toMatchObject({
        code: 0,
      });
      await writeMessages(nodes.brokers.slice(0, 1), 'orders', MESSAGES);
      await until(() => newest('.checkpoint') !== undefined, 'a snapshot');
    }, 300_000);
    afterEach(({ task }) => {
      if (task.result?.state === 'fail') console.error(nodes.log(1).slice(-6_000));
    });
    afterAll(() => nodes.destroy());

    test("finds no damage in Kafka's own files, even with an incomplete end of the log", async () => {
      await nodes.stop(1, 'SIGKILL');
      const segment = inCopy(newest('.log'));
      appendFileSync(segment, readFileSync(segment).subarray(0, 40));
      expect(await quorate('log verify')).toMatchObject({ code: 0 });
    });

    test('names a snapshot that holds zeros in every check, and replaces the copy at its start', async () => {
      const snapshot = inCopy(newest('.checkpoint'));
      fillWithZeros(snapshot);
      fillWithZeros(inHome('__cluster_metadata-3', 'meta.properties'));
      for (const check of ['doctor', 'log verify', 'storage repair --dry-run'])
        expect((await quorate(check)).stdout, check).toContain(snapshot);
      nodes.startByQuorate(1);
      await untilHealthy(2);
      expect(readdirSync(inHome('__cluster_metadata-4'))).toEqual(['damaged-1']);
    });

    test('keeps voting while the copy must stay, and health says why', async () => {
      await nodes.stop(1, 'SIGKILL');
      await nodes.stop(3, 'SIGTERM');
      fillWithZeros(inCopy('quorum-state'));
      // This segment makes the copy reach beyond the controllers' log.
      const ahead = inCopy('00000000000009000000.log');
      writeFileSync(ahead, '');
      nodes.startByQuorate(1);
      await until(() => timesLogged('kafka-broker-not-started') > 2, 'three attempts', START_MS);
      const { code, stdout } = await quorate('cluster health --json');
      const message = expect.stringMatching(/quorum-state is damaged.*ends at offset 9000000.*move /);
      expect(JSON.parse(stdout)).toMatchObject({
        proposal: { committed: true },
        problems: expect.arrayContaining([{ code: 'broker-not-starting', message }]),
      });
      expect(code).toBe(10);
      rmSync(ahead);
      nodes.startByQuorate(3);
      await untilHealthy(3);
      expect(readdirSync(inHome('__cluster_metadata-4'))).toEqual(['damaged-1', 'damaged-2']);
      expect(await readMessages(nodes.brokers.slice(0, 1), ['orders'])).toEqual(new Set(MESSAGES));
    });
  },
);

/** Kafka's snapshots are read-only. */
function fillWithZeros(file: string): void {
  const { size } = statSync(file);
  rmSync(file);
  writeFileSync(file, Buffer.alloc(size));
}
