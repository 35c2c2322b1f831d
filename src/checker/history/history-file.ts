/** A history as a file of JSON. docs/check-a-broker.md describes the format. */
import { writeFileSync } from 'node:fs';
import { z } from 'zod';
import { usageError } from '../../base/common-errors.ts';
import { messageOf } from '../../base/error.ts';
import { readUserFile } from '../../base/io/user-file.ts';
import { fileText } from '../../config/file-text.ts';
import { parseJson } from '../../config/json-source.ts';
import { check, ONE_WRITE } from './checker.ts';
import type { History } from './history.ts';
import type { Violation } from './invariants.ts';

const text = z.string();
const whole = z.int();
const wholes = z.array(whole);
const call = { calledMs: z.number(), endedMs: z.number() };
const result = { outcome: z.enum(['acked', 'refused', 'unknown']), code: text.default('') };
const listOf = <Shape extends z.ZodRawShape>(shape: Shape) =>
  z.array(z.object(shape).refine(endsAfterStart, 'endedMs is a time, and must not be before the start')).default([]);

function endsAfterStart({ calledMs, startedMs = calledMs, endedMs }: Readonly<Record<string, unknown>>): boolean {
  return typeof startedMs !== 'number' || typeof endedMs !== 'number' || endedMs >= startedMs;
}

const HISTORY: z.ZodType<History> = z.strictObject({
  attempts: listOf({
    ...{ producer: text, partition: text, acks: z.enum(['all', 'leader']), firstId: whole.min(0), contents: wholes },
    ...call,
    outcome: z.discriminatedUnion('kind', [
      z.object({ kind: z.literal('acked'), baseOffset: whole, leaderEpoch: whole }),
      z.object({ kind: z.literal('refused'), code: text }),
      z.object({ kind: z.literal('unknown'), code: text }),
    ]),
  }),
  readings: listOf({
    ...{ consumer: text, kind: z.enum(['live', 'final']), partition: text },
    ...{ offsets: wholes, ids: wholes, leaderEpochs: wholes, contents: wholes },
  }),
  operations: listOf({
    ...{ client: text, partition: text, key: text, op: z.enum(['put', 'get']), value: text.nullable() },
    ...call,
    ...result,
  }),
  creations: listOf({ name: text, partitions: whole, replicationFactor: whole, ...call, ...result }),
  topics: listOf({
    name: text,
    partitions: z.array(z.object({ partition: whole, leader: whole, replicas: wholes, isr: wholes })),
  }),
  faults: listOf({ kind: text, detail: text, startedMs: z.number(), endedMs: z.number() }),
  ends: listOf({
    ...{ process: text, atMs: z.number(), code: whole.nullable(), signal: text.nullable() },
    ...{ cause: z.enum(['by itself', 'told to stop']), excused: z.boolean(), lastWords: text },
  }),
  stuck: listOf({ what: text, state: text }),
});

export function writeHistory(file: string, history: History): void {
  const { attempts, readings, operations, creations, topics, faults, ends, stuck } = history;
  const lists = Object.entries({ attempts, readings, operations, creations, topics, faults, ends, stuck });
  // One entry on each line, for grep.
  const parts = lists.map(([name, list]) => `"${name}": [\n${list.map((one) => JSON.stringify(one)).join(',\n')}\n]`);
  writeFileSync(file, `{\n${parts.join(',\n')}\n}\n`);
}

/** The invariants that the history in this file violates. Throws INVALID_ARGUMENT if the file has none. */
export function checkHistoryFile(file: string): readonly Violation[] {
  const reject = (why: string): Error => usageError(`${file} is not a history: ${why}; see docs/check-a-broker.md`);
  let data: unknown;
  try {
    data = parseJson(fileText(readUserFile(file, 'json'), 'latin1') ?? '');
  } catch (thrown) {
    throw reject(messageOf(thrown));
  }
  const parsed = HISTORY.safeParse(data);
  if (!parsed.success) throw reject(firstIssue(parsed.error));
  try {
    return check(parsed.data, ONE_WRITE);
  } catch (thrown) {
    // An id or a value was sent twice.
    throw thrown instanceof RangeError ? reject(thrown.message) : thrown;
  }
}

/** Where data differs from its schema, and how. */
export function firstIssue({ issues: [issue] }: z.ZodError): string {
  return [issue?.path.join('.'), issue?.message].filter(Boolean).join(': ');
}
