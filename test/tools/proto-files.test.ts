import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { declarationsIn } from '../../tools/command-table.mjs';
import { withMessages } from '../../tools/proto/proto-files.mjs';
import { SourceFiles } from '../../tools/proto/source-files.mjs';

const FILE = 'src/schema/commands/racks.ts';

const SOURCE = `
import { failed } from '../failures.ts';
import { absentAs, enumOf, int32, localOnly, optional, repeated, repeatedMessage, string } from '../fields.ts';
import { message } from '../message.ts';
import { change } from './declared.ts';

/** A rack with its size. */
export interface Rack {
  /** The number of its brokers; −1: not known. */
  readonly brokerCount: number;
}
const rack = message<Rack>({ brokerCount: [1, absentAs(-1, int32)] });

/** Renames a {@link Rack} to \`newName\`. */
export interface RenameRackCommand {
  /** null: the name of its zone. */
  readonly newName: string | null;
}

/** The reply to {@link RenameRackCommand}. */
export interface RenameRackReply {
  readonly moves: readonly {
    /** Whose rack it was. */
    readonly brokerId: number;
  }[];
}

export const renameRack = change<RenameRackCommand, RenameRackReply>('RenameRack', {
  field: 2,
  request: { newName: [1, optional(string)], client: localOnly },
  reply: {
    /** Said at the declaration. */
    racks: [2, repeated(rack)],
    moves: [1, repeatedMessage({ brokerId: [1, int32], pace: [2, enumOf({ SLOW: 1 })], failure: [3, optional(failed)] })],
  },
});
`;

const SERVICE = `service AdminService {
  // An old comment.
  rpc RenameRack(RenameRackRequest) returns (RenameRackResponse);
}
`;

function generated(source: string, text: string = SERVICE): string {
  const sources = new SourceFiles((file) => (file === FILE ? source : readFileSync(file, 'utf8')));
  return withMessages([text], sources, declarationsIn('racks.ts', source)).join('');
}

test('writes the messages of a command, with the comments of its interfaces in the terms of the file', () => {
  expect(generated(SOURCE).replace(/^\/\/ The (rest|value) .*\n/gm, '')).toBe(`service AdminService {
  // Renames a Rack to \`new_name\`.
  rpc RenameRack(RenameRackRequest) returns (RenameRackResponse);
}


message RenameRackRequest {
  // Left out: the name of its zone.
  optional string new_name = 1;
  RequestContext context = 15;
}

// A rack with its size.
message Rack {
  // The number of its brokers; left out: not known.
  optional int32 broker_count = 1;
}

message RenameRackResponse {
  repeated Move moves = 1;
  // Said at the declaration.
  repeated Rack racks = 2;

  message Move {
    // Whose rack it was.
    int32 broker_id = 1;
    Pace pace = 2;
    // Left out: it has succeeded.
    Error error = 3;
  }

  enum Pace {
    PACE_UNSPECIFIED = 0;
    PACE_SLOW = 1;
  }
}
`);
});

test('replaces what was edited by hand, and leaves a current file as it is', () => {
  const current = generated(SOURCE);
  expect(generated(SOURCE, current)).toBe(current);
  expect(generated(SOURCE, current.replace('new_name = 1', 'name = 7'))).toBe(current);
});

test('names the line of a declaration that it cannot evaluate', () => {
  const source = SOURCE.replace('optional(string)', 'isNew ? string : int32');
  expect(() => generated(source)).toThrow(/racks\.ts:30: .* cannot evaluate this ConditionalExpression/);
});

test('rejects two different messages with one name', () => {
  const source = SOURCE.replace('client: localOnly', 'old: [2, message<Rack>({ name: [1, string] })]');
  expect(() => generated(source)).toThrow('two declarations are called Rack, and differ in number 1');
});

test('rejects a field of a request that has the number of the context', () => {
  const source = SOURCE.replace('[1, optional(string)]', '[15, optional(string)]');
  expect(() => generated(source)).toThrow('RenameRackRequest cannot have the field 15');
});
