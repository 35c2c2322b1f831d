/** Compares the codec of each command with protobufjs, which reads the generated .proto files. */

import * as fc from 'fast-check';
import type { Type } from 'protobufjs';
import { describe, expect, test } from 'vitest';
import { SeededRandom } from '../../src/base/random.ts';
import { declarationOf } from '../../src/schema/commands/commands.ts';
import type { Message } from '../../src/schema/message.ts';
import { OF_SINGLE_CALLS } from '../../tools/proto/proto-files.mjs';
import { protoType } from './proto.ts';
import { KINDS, samples } from './samples.ts';

const COMMAND_MESSAGES = KINDS.flatMap((kind): [string, Message<unknown>][] => [
  [`${kind}Request`, declarationOf(kind).request as Message<unknown>],
  [`${kind}Response`, declarationOf(kind).reply as Message<unknown>],
]);

const MESSAGES = [...COMMAND_MESSAGES];
for (const [name, place] of Object.entries(OF_SINGLE_CALLS)) {
  // follow-messages.test.ts has the events of the follow stream.
  if (place === null || name === 'FollowResponse') continue;
  const exported = await import(`../../src/schema/${place[0]}.ts`);
  MESSAGES.push([name, exported[place[1]]]);
}

describe('declared messages', () => {
  test.each(MESSAGES)('any %s round-trips, also through protobufjs', async (name, message) => {
    const type = protoType(name);
    await fc.assert(
      fc.property(samples(message), (value) => {
        const bytes = message.encode(value);
        expect(message.decode(bytes)).toEqual(value);
        const theirs = type.decode(bytes);
        expect(unknownFields(type, theirs)).toEqual([]);
        expect(message.decode(type.encode(theirs).finish())).toEqual(value);
      }),
      { numRuns: 60 },
    );
  });

  test.each(MESSAGES)('%s declares every field of the .proto file', (name, message) => {
    const type = protoType(name);
    const seen = new Set<string>();
    for (let seed = 0; seed < 400; seed++)
      note(type, type.decode(message.encode(message.sample(new SeededRandom(seed)))), seen);
    expect(fieldsOf(type).filter((field) => !seen.has(field))).toEqual([]);
  });

  test('commands have the same field numbers as in the .proto files', () => {
    const streams = { commands: ['AdminCommand', 'AdminAnswer'], session: ['BrokerCall', 'BrokerAnswer'] };
    const ofFiles = Object.values(streams)
      .flat()
      .map((name) => [name, numbersOf(protoType(name))]);
    const declared = Object.entries(streams).flatMap(([stream, names]) => {
      const own = KINDS.map(declarationOf).filter((each) => each.stream === stream);
      const numbers = Object.fromEntries(own.map(({ kind, field }) => [kind, field]));
      return names.map((name) => [name, numbers]);
    });
    expect(Object.fromEntries(declared)).toEqual(Object.fromEntries(ofFiles));
  });
});

/** The kinds of a frame's items and their numbers. */
function numbersOf(type: Type): Readonly<Record<string, number>> {
  const kinds = type.fieldsArray.filter(({ name }) => name !== 'number' && name !== 'error');
  return Object.fromEntries(kinds.map(({ name, id }) => [name.charAt(0).toUpperCase() + name.slice(1), id]));
}

/** Reserved for listeners that pass requests on; and the leader, which only the error of a whole command has. */
const UNUSED = ['context', 'Error.leader'];

/** `message.field` of a type and of all that it holds. */
function fieldsOf(type: Type, found: Set<string> = new Set()): readonly string[] {
  for (const field of type.fieldsArray) {
    const name = `${type.name}.${field.name}`;
    if (found.has(name) || UNUSED.includes(field.name) || UNUSED.includes(name)) continue;
    found.add(name);
    if (field.resolvedType !== null && 'fieldsArray' in field.resolvedType) fieldsOf(field.resolvedType, found);
  }
  return [...found];
}

type Decoded = Readonly<Record<string, unknown>> & { readonly $unknowns?: readonly unknown[] };

function visit(type: Type, message: object, each: (type: Type, message: Decoded) => void): void {
  each(type, message as Decoded);
  for (const field of type.fieldsArray) {
    const value = Object.hasOwn(message, field.name) ? (message as Decoded)[field.name] : null;
    if (value === null || value === undefined || field.resolvedType === null || !('fieldsArray' in field.resolvedType))
      continue;
    for (const item of Array.isArray(value) ? value : [value]) visit(field.resolvedType, item, each);
  }
}

function note(type: Type, message: object, seen: Set<string>): void {
  visit(type, message, (own, fields) => {
    for (const name of Object.keys(fields)) seen.add(`${own.name}.${name}`);
  });
}

function unknownFields(type: Type, message: object): readonly string[] {
  const found: string[] = [];
  visit(type, message, (own, { $unknowns = [] }) => found.push(...$unknowns.map(() => own.name)));
  return found;
}
