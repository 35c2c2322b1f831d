/** Tests `quorate partitions reassign …`: the files and output of Kafka's tool, the preview and the rollback. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import type { Replies } from '../../../src/schema/commands/commands.ts';
import type { World } from '../../controller/world.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { goldenTranscripts } from '../golden-transcripts.ts';
import { type Outcome, run } from '../run-in-process.ts';
import { catchUp, createTopic, WorldAdmin, worldWith } from '../world-admin.ts';

const dir = scratchForEachTest();
let world: World;
beforeEach(() => {
  world = worldWith(['a', 'a', 'b', 'b']);
  createTopic(world, 'orders', [
    [1, 2],
    [2, 1],
    [1, 2],
    [2, 1],
  ]);
  createTopic(world, 'users', [[1, 3]]);
});

describe('transcripts of the reassign commands', () => {
  goldenTranscripts(
    join(import.meta.dirname, '..', 'golden', 'reassign.txt'),
    () => dir,
    () => ({
      openAdmin: async () => new WorldAdmin(world),
      // While the command watches, the partitions catch up one after the other.
      onPause: () => {
        const { reply } = world.run({ kind: 'ListPartitionReassignments', topics: null });
        const [first] = (reply as Replies['ListPartitionReassignments']).topics;
        if (first !== undefined) catchUp(world, first.name, first.partitions[0]?.partition ?? 0);
      },
    }),
  );
});

function reassign(responses: string | null, ...args: string[]): Promise<Outcome> {
  const environment = {
    openAdmin: async () => new WorldAdmin(world),
    ...(responses === null ? {} : { inputs: responses }),
  };
  return run(['partitions', 'reassign', ...args, '--bootstrap-server', 'x:1'], environment);
}

const PLAN =
  '{\r\n  "version": 1,\r\n  "partitions": [{"topic": "users", "partition": 0, "replicas": [2, 4]}]\r\n}\r\n';

describe('a plan from another program', () => {
  test.each([
    ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${PLAN}`, 'utf8')],
    ['UTF-16, as PowerShell writes it', Buffer.from(`\ufeff${PLAN}`, 'utf16le')],
  ])('is read in %s', async (_what, bytes) => {
    const file = join(dir, 'plan.json');
    writeFileSync(file, bytes);
    const { exitCode, out } = await reassign(null, 'execute', '--dry-run', '--reassignment-json-file', file);
    expect({ exitCode, out }).toEqual({
      exitCode: 0,
      out: 'Partition  Now  Then  CopiedTo  RemovedFrom\nusers-0    1,3  2,4   2,4       1,3\n',
    });
  });
});

test('execute shows the changes at a terminal, and changes and writes nothing if declined', async () => {
  const file = join(dir, 'plan.json');
  writeFileSync(file, PLAN);
  const before = world.endOffset;
  const { exitCode, err } = await reassign('n', 'execute', '--reassignment-json-file', file);
  expect(exitCode).toBe(2);
  expect(err).toContain(
    'users-0    1,3  2,4   2,4       1,3\n1 partition(s) change, 2 replica(s) are copied. Go on? [y/N]',
  );
  expect(world.endOffset).toBe(before);
  expect(() => readFileSync(join(dir, 'plan.rollback.json'))).toThrow('ENOENT');
});

test.each(['execute', 'verify'])(
  '%s rejects a plan with log directories for native brokers, unless it is to ignore them',
  async (verb) => {
    const file = join(dir, 'plan.json');
    const partitions = [{ topic: 'users', partition: 0, replicas: [1, 3], log_dirs: ['any', '/data/second'] }];
    writeFileSync(file, JSON.stringify({ version: 1, partitions }));
    expect(await reassign(null, verb, '--reassignment-json-file', file)).toMatchObject({
      exitCode: 1,
      out: '',
      err: expect.stringMatching(/native brokers do not report their directories.*--ignore-log-dirs/),
    });
    expect((await reassign(null, verb, '--reassignment-json-file', file, '--ignore-log-dirs')).exitCode).toBe(0);
  },
);
