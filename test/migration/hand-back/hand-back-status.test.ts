import { expect, test } from 'vitest';
import { type Failure, failure } from '../../../src/base/error.ts';
import { ZERO_EPOCH, ZERO_OFFSET } from '../../../src/base/ids.ts';
import {
  type HandBackStatus,
  handBackStatus,
  handBackText,
} from '../../../src/migration/hand-back/hand-back-status.ts';
import { awaitedProblem, problemOf } from '../../../src/migration/status/status-result.ts';
import type { HandBackProgress } from '../../../src/schema/hand-back.ts';
import { MadeUpMigration } from '../status/made-up-migration.ts';

/** `programs`: see MadeUpMigration. Stand-ins wait for Kafka while there is no leader. */
async function statusOf(programs: string, leaderId: number | null, refusal?: Failure): Promise<HandBackStatus> {
  const at = (step: HandBackProgress['step']): HandBackProgress => ({
    step,
    endOffset: ZERO_OFFSET,
    endEpoch: ZERO_EPOCH,
  });
  const responses = new Map<number, HandBackProgress | Failure>();
  for (const [index, program] of [...programs].entries()) {
    if (program === 'Q') responses.set(index + 1, at('CONTROLLER'));
    if (program === 'S')
      responses.set(index + 1, leaderId === null ? at('READY') : failure('INVALID_REQUEST', 'it follows'));
  }
  if (refusal !== undefined) responses.set(3, refusal);
  return handBackStatus(await new MadeUpMigration(programs, leaderId, true).inspect(), responses);
}

test('names the next node at each step, and never one that runs Kafka', async () => {
  const steps = [
    await statusOf('QQQ', 2),
    await statusOf('KSS', 1),
    await statusOf('KKS', 1),
    await statusOf('KKK', 1),
  ];
  expect(steps.map(({ handBack, nextId, nodes }) => [handBack, nextId, nodes.map(({ okToStop }) => okToStop)])).toEqual(
    [
      ['not-started', 1, [true, true, true]],
      ['under-way', 2, [false, true, true]],
      ['under-way', 3, [false, false, true]],
      ['done', null, [false, false, false]],
    ],
  );
  expect(steps.map((status) => problemOf(status, {}))).toEqual(Array(4).fill(undefined));
  expect(steps.map(handBackText)).toEqual([
    "The hand-back has not begun. Quorate's node 2 leads in epoch 5.",
    "The hand-back is under way: 1 of 3 nodes run Kafka. Kafka's node 1 leads in epoch 5.",
    "The hand-back is under way: 2 of 3 nodes run Kafka. Kafka's node 1 leads in epoch 5.",
    'All nodes run Kafka: node 1 leads in epoch 5.',
  ]);
});

test('advises the node that was asked about, on both ways', async () => {
  const back = handBackStatus(await new MadeUpMigration('KSS', 1, true).inspect(), new Map(), 3);
  expect(back.advice[0]).toContain('Hand back node 3 next');
  const { advice } = await new MadeUpMigration('KKK', 1, true).inspect([], 3);
  expect(advice[0]).toContain('Adopt node 3 next');
});

test.each([
  ['QSS', 'run `quorate adopt --back --rolling server.properties` again'],
  ['SSS', 'run `quorate adopt --back --rolling server.properties` again'],
  ['KSS', 'Kafka is starting'],
])('says that Kafka is starting only if a node runs it (%s)', async (programs, text) => {
  expect((await statusOf(programs, null)).advice).toEqual([expect.stringContaining(text)]);
});

test('says no at once to the first stop if another node cannot become a stand-in', async () => {
  const status = await statusOf('QQQ', 2, failure('UNSUPPORTED_VERSION', 'no such method'));
  expect(problemOf(status, { id: 1 })).toContain('node 3 runs a release without the rolling hand-back');
  expect(awaitedProblem(status, { id: 1 })).toBeUndefined();
});

test('waits for a voter that does not respond to the dry run', async () => {
  const status = await statusOf('QQQ', 2, failure('UNREACHABLE', 'closed'));
  expect(awaitedProblem(status, { id: 1 })).toContain('node 3 does not respond');
});

test("does not take an election among Quorate's controllers for a hand-back", async () => {
  expect(await statusOf('QQQ', null, failure('UNREACHABLE', 'closed'))).toMatchObject({
    handBack: 'unknown',
    nextId: null,
  });
});

test('lets no stand-in stop while the quorum needs it', async () => {
  const { nodes, advice } = await statusOf('KS-', 1);
  expect(nodes[1]?.okToStop).toBe(false);
  expect(advice).toEqual([expect.stringContaining('Start node 3'), 'Node 2 is next, but may not be stopped yet.']);
});

test('prefers a node that may stop, and ignores obstacles on the way to Quorate', async () => {
  const status = await new MadeUpMigration('KSS', 1, true).inspect();
  const nodes = status.nodes.map((node) => {
    const code = node.id === 2 ? 'cannot-hand-back' : 'cannot-move';
    return { ...node, objections: [{ code, message: 'no', isLasting: true } as const] };
  });
  expect(handBackStatus({ ...status, nodes }, new Map()).nextId).toBe(3);
});

test('does not advise to begin while a node is down', async () => {
  expect((await statusOf('QQQQ-', 2)).advice[0]).toBe('A rolling hand-back begins when all nodes run Quorate.');
});

test('waits for a voter that is down, although the quorum could spare another one', async () => {
  expect(awaitedProblem(await statusOf('QQQQ-', 2), { id: 1 })).toBe("node 5 does not run Quorate's controller");
});

test('says where Kafka must start while the stand-ins wait', async () => {
  const { handBack, advice } = await statusOf('-SS', null);
  expect([handBack, advice]).toEqual([
    'waiting-for-kafka',
    [
      expect.stringMatching(
        /^On node 1, run `quorate adopt --back --rolling .* After 2 minutes, Quorate takes over again/,
      ),
    ],
  ]);
});
