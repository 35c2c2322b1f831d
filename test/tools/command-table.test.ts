import { expect, test } from 'vitest';
import { declarationsIn, tableOf, withCommands } from '../../tools/command-table.mjs';

const SOURCE = `
export interface CountRacksCommand extends Query {}

export const countRacks = query<CountRacksCommand, CountRacksReply>(
  'CountRacks',
  {
    field: 3,
    request: {},
  },
);

export interface RenameRackCommand {}

export const renameRack = change<RenameRackCommand, RenameRackReply>('RenameRack', { field: 2, request: {} });
`;

const STREAM = { method: 'Commands', items: { Request: 'AdminCommand', Response: 'AdminAnswer' } };

const PROTO = `service AdminService {
  rpc RenameRack(RenameRackRequest) returns (RenameRackResponse);
  // The stream.
  rpc Commands(stream CommandsRequest) returns (stream CommandsResponse);
}
message AdminCommand {
  oneof request {
    RenameRackRequest rename_rack = 2;
  }
}
message AdminAnswer {
  oneof outcome {
    RenameRackResponse rename_rack = 2;
    Error error = 15;
  }
}
`;

test('puts each declared command into its union, the replies and the table', () => {
  const lines = tableOf(declarationsIn('racks.ts', SOURCE)).split('\n');
  expect(lines).toContain('export type ReadCommand = CountRacksCommand;');
  expect(lines).toContain('export type WriteCommand = RenameRackCommand | BrokerCommand;');
  expect(lines).toContain('readonly CountRacks: CountRacksReply;');
  expect(lines).toContain('CountRacks: countRacks,');
});

test('adds the method and both items of a new command to the .proto file, and only once', () => {
  const commands = declarationsIn('racks.ts', SOURCE);
  const method = 'rpc CountRacks(CountRacksRequest) returns (CountRacksResponse);';
  const expected = PROTO.replace('  // The stream.', `  ${method}\n$&`).replace(
    / {4}RenameRack(\w+) rename_rack = 2;\n/g,
    '$&    CountRacks$1 count_racks = 3;\n',
  );
  expect(withCommands(PROTO, commands, STREAM)).toBe(expected);
  expect(withCommands(expected, commands, STREAM)).toBe(expected);
});

test.each([
  [2, 'racks.ts: RenameRack cannot have the field 2, which CountRacks uses'],
  [15, 'racks.ts: CountRacks cannot have the field 15, which the frame uses'],
])('rejects the field number %i, which is in use', (field, message) => {
  const commands = declarationsIn('racks.ts', SOURCE.replace('field: 3', `field: ${field}`));
  expect(() => withCommands(PROTO, commands, STREAM)).toThrow(message);
});

test.each([
  ['is not exported', 'export const renameRack', 'const renameRack'],
  ['has types of another name', 'RenameRackReply>', 'RenamedReply>'],
  ['does not begin with its field', '{ field: 2, request: {} }', '{ request: {}, field: 2 }'],
])('rejects a declaration that %s', (_what, right, wrong) => {
  expect(() => declarationsIn('racks.ts', SOURCE.replace(right, wrong))).toThrow(
    'racks.ts: write the declaration as export const renameRack = change<NAMECommand, NAMEReply>',
  );
});
