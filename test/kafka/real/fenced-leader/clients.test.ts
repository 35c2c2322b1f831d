/** What clients do while the metadata names a leader that it does not list among the brokers. */
import { afterAll, beforeAll, describe, expect, onTestFailed, test } from 'vitest';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { pause, until } from '../../../e2e/until.ts';
import { ClientProgram, clientsProblem, commandOf, LIBRARIES, type Library, type Step } from './client-programs.ts';
import { FROZEN, FrozenLeader } from './frozen-leader.ts';

const PROBLEM = kafkaProblem() ?? clientsProblem();
if (PROBLEM !== null) console.warn(`clients of a fenced leader are not tested: ${PROBLEM}`);

const OUTAGE_MS = 60_000;
/** A longer time without a message counts as a stall. A group needs some seconds to find its next coordinator. */
const STALL_MS = 10_000;
const PARTITIONS = [0, 1, 2];
const OTHERS = [1, 2];

describe.skipIf(PROBLEM !== null)('clients of a fenced leader', { timeout: 400_000 }, () => {
  let nodes: FrozenLeader;
  const programs = new Map<Library, ClientProgram>();

  /** Waits until all partitions take new messages, and each group has read all that were acknowledged before. */
  async function untilAllWork(): Promise<void> {
    const sinceMs = Date.now();
    for (const [library, program] of programs) {
      const works = (one: number): boolean =>
        program.worksSince(sinceMs, one) && program.unreadBefore(sinceMs, one) === 0;
      await until(() => PARTITIONS.every(works), `${library} to write and read all partitions`);
    }
    console.info(`all clients work after ${Date.now() - sinceMs} ms`);
  }

  /** Names the producers and consumers that stall on the other partitions during the next `forMs`. */
  async function stalledDuring(forMs: number): Promise<readonly string[]> {
    const fromMs = Date.now();
    await pause(forMs);
    const gaps = [...programs].flatMap(([library, program]) => {
      const gapMs = (step: Step): number => program.longestGapMs(step, OTHERS, fromMs, fromMs + forMs);
      return [[`${library} producer`, gapMs('acknowledged')] as const, [`${library} consumer`, gapMs('read')] as const];
    });
    console.info(`the longest gaps in ms: ${gaps.map((gap) => gap.join(' ')).join(', ')}`);
    return gaps.filter(([, gapMs]) => gapMs >= STALL_MS).map(([name]) => name);
  }

  function showLogs(): void {
    for (const id of nodes.cluster.ids) console.error(`node ${id}:\n${nodes.cluster.logTail(id)}`);
    for (const [library, { errors }] of programs) console.error(`${library}:\n${errors}`);
  }

  beforeAll(async () => {
    nodes = await FrozenLeader.start(2 * OUTAGE_MS);
    const commands = await Promise.all(LIBRARIES.map((library) => commandOf(library, nodes.cluster.dir)));
    await nodes.prepare();
    // Each group loses its coordinator too.
    await nodes.quorate('topics create --topic __consumer_offsets --replica-assignment 3:1:2,3:2:1,3:1:2');
    for (const [at, library] of LIBRARIES.entries()) {
      await nodes.createTopic(library);
      programs.set(library, new ClientProgram(commands[at] ?? [], nodes.cluster.brokers, library, PARTITIONS.length));
    }
    await untilAllWork();
  }, 600_000);

  afterAll(async () => {
    for (const program of programs.values()) program.stop();
    await nodes?.cluster.destroy();
  });

  test('go on with their other partitions for a minute, except the consumer of KafkaJS, and all recover', async () => {
    onTestFailed(showLogs);
    await nodes.freeze(LIBRARIES.length);
    const stalled = await stalledDuring(OUTAGE_MS);
    expect(await nodes.describe()).toMatchObject({ fenced: true, leaderCount: LIBRARIES.length });
    nodes.signal('SIGCONT');
    await untilAllWork();
    expect(stalled.filter((name) => name !== 'kafkajs consumer')).toEqual([]);
  });

  test('fare no better without a leader: the consumer of KafkaJS stalls then too', async () => {
    onTestFailed(showLogs);
    await nodes.cluster.stop(FROZEN);
    expect(await stalledDuring(2 * STALL_MS)).toContain('kafkajs consumer');
  });
});
