/** Random commands and replies, derived from their declarations. */
import * as fc from 'fast-check';
import { SeededRandom } from '../../src/base/random.ts';
import { COMMANDS, type Command, declarationOf, type Reply } from '../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../src/schema/descriptions.ts';
import type { ValueCodec } from '../../src/schema/message.ts';

export const KINDS = Object.keys(COMMANDS) as Command['kind'][];

export function samples<T>({ sample }: Pick<ValueCodec<T>, 'sample'>): fc.Arbitrary<T> {
  return fc.nat(2 ** 32 - 1).map((seed) => sample(new SeededRandom(seed)));
}

const aKind = fc.constantFrom(...KINDS);
export const aCommand: fc.Arbitrary<Command> = aKind.chain((kind) => samples(declarationOf(kind).request));
export const aReply: fc.Arbitrary<Reply> = aKind.chain((kind) => samples(declarationOf(kind).reply));
export const aResult: fc.Arbitrary<CommandResult> = aReply.map((reply) => ({ kind: 'reply', reply }));
