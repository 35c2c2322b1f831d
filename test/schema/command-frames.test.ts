import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isFailure, QuorateError } from '../../src/base/error.ts';
import {
  type CommandStreamName,
  commandCursor,
  decodeCommandFrame,
  decodeResultFrame,
  encodeCommandFrame,
  encodeResultFrame,
} from '../../src/schema/command-frames.ts';
import { declarationOf } from '../../src/schema/commands/commands.ts';
import { decodeError, encodeError } from '../../src/schema/shared.ts';
import { aFailure, aLeader } from '../net/peer/arbitraries.ts';
import { sent } from './proto.ts';
import { aCommand, aResult } from './samples.ts';

const number = fc.nat(2 ** 32 - 1);

describe('command messages', () => {
  test('any command round-trips', async () => {
    await fc.assert(
      fc.property(aCommand, number, (command, n) => {
        const { stream } = declarationOf(command.kind);
        expect(decodeCommandFrame(stream, encodeCommandFrame(n, command))).toEqual([{ number: n, command }]);
      }),
      { numRuns: 400 },
    );
  });

  test('any response round-trips', async () => {
    await fc.assert(
      fc.property(aResult, number, (result, n) => {
        const stream = result.kind === 'reply' ? declarationOf(result.reply.kind).stream : 'commands';
        expect(decodeResultFrame(stream, encodeResultFrame(n, result))).toEqual([{ number: n, result }]);
      }),
      { numRuns: 400 },
    );
  });

  test('concatenated frames decode as one frame with all items in order', () => {
    const one = encodeCommandFrame(1, { kind: 'ListTopics' });
    const two = encodeCommandFrame(2, { kind: 'UnregisterBroker', brokerId: 7 });
    expect(decodeCommandFrame('commands', Buffer.concat([one, two]))).toEqual([
      { number: 1, command: { kind: 'ListTopics' } },
      { number: 2, command: { kind: 'UnregisterBroker', brokerId: 7 } },
    ]);
  });

  test('a cursor reads a large command in steps, and then the next one', () => {
    const topics = Array.from({ length: 10_000 }, (_, n) => ({ name: `topic-${n}` }));
    const large = { kind: 'DeleteTopics', topics } as const;
    const next = commandCursor(
      'commands',
      Buffer.concat([encodeCommandFrame(1, large), encodeCommandFrame(2, { kind: 'ListTopics' })]),
    );
    const steps = [];
    for (let step = next(); step !== null; step = next()) steps.push(step);
    expect(steps.filter((step) => step === 'unfinished').length).toBeGreaterThan(5);
    expect(steps.filter((step) => step !== 'unfinished')).toEqual([
      { number: 1, command: large },
      { number: 2, command: { kind: 'ListTopics' } },
    ]);
  });

  test('an invalid item fails under its own id without affecting the rest of the frame', () => {
    const bytes = sent('CommandsRequest', {
      commands: [
        { number: 1, electLeaders: { electionType: 9 } },
        { number: 2, listTopics: {} },
        { number: 3 },
        { number: 4, deleteTopics: { topics: [{ topicId: new Uint8Array(3) }] } },
        { number: 5, deleteTopics: { topics: [{}] } },
      ],
    });
    const problems = decodeCommandFrame('commands', bytes).map(({ number: n, command }) => [
      n,
      isFailure(command) ? `${command.code}: ${command.message}` : command.kind,
    ]);
    expect(problems).toEqual([
      [1, 'INVALID_REQUEST: election type must be one of PREFERRED (1), UNCLEAN (2), DESIGNATED (3), not 9'],
      [2, 'ListTopics'],
      [3, 'INVALID_REQUEST: the command has no request that this release knows'],
      [4, 'INVALID_REQUEST: topic id must have 16 bytes, not 3'],
      [5, 'INVALID_REQUEST: a topic must be given by name or by id'],
    ]);
  });

  test.each([
    ['an unknown broker kind', { kind: 99 }, /broker kind must be one of .* not 99/],
    ['a missing incarnation id', { brokerId: 1 }, /incarnation id is missing/],
    ['an unknown listener security protocol', { listeners: [{ security: 77 }] }, /security protocol must be .* not 77/],
    ['a port beyond 65535', { incarnationId: new Uint8Array(16), listeners: [{ port: 70_000 }] }, /at most 65535/],
    ['a negative broker id', { brokerId: -4 }, /must not be negative/],
  ])('rejects a registration with %s as an invalid request', (_case, registerBroker, problem) => {
    const bytes = sent('SessionRequest', { calls: [{ number: 1, registerBroker }] });
    const [item] = decodeCommandFrame('session', bytes);
    expect(item?.command).toMatchObject({ code: 'INVALID_REQUEST', message: expect.stringMatching(problem) });
  });

  test('rejects a request with too many items', () => {
    const topics = Array.from({ length: 200_001 }, () => ({}));
    const bytes = sent('CommandsRequest', { commands: [{ number: 1, createTopics: { topics } }] });
    const [item] = decodeCommandFrame('commands', bytes);
    expect(item?.command).toMatchObject({ code: 'INVALID_REQUEST', message: expect.stringMatching(/200001 items/) });
  });

  test.each([2 ** 31, 1.5, Number.NaN])('throws on a partition count of %s instead of truncating it', (partitions) => {
    const topic = { name: 't', partitions, replicationFactor: 1, assignments: null, configs: [] };
    const command = { kind: 'CreateTopics', topics: [topic], validateOnly: false } as const;
    expect(() => encodeCommandFrame(1, command)).toThrow(expect.objectContaining({ code: 'INVALID_REQUEST' }));
  });

  test('a typical heartbeat takes less than 20 bytes, and its response less than 10', () => {
    const heartbeat = {
      kind: 'BrokerHeartbeat',
      brokerId: 3,
      brokerEpoch: 12_345,
      metadataEndOffset: 98_765,
      wantFence: false,
      wantShutDown: false,
      offlineLogDirs: [],
    } as const;
    expect(encodeCommandFrame(17, heartbeat).length).toBeLessThan(20);
    const reply = { kind: 'BrokerHeartbeat', isCaughtUp: true, isFenced: false, shouldShutDown: false } as const;
    expect(encodeResultFrame(17, { kind: 'reply', reply }).length).toBeLessThan(10);
  });

  test('random bytes decode to frames or a typed error', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 60 }), fc.constantFrom('session', 'commands'), (bytes, stream) => {
        for (const read of [decodeCommandFrame, decodeResultFrame]) {
          try {
            read(stream as CommandStreamName, bytes);
          } catch (error) {
            expect(error).toBeInstanceOf(QuorateError);
          }
        }
      }),
      { numRuns: 500 },
    );
  });

  test('errors round-trip with and without a leader', async () => {
    await fc.assert(
      fc.property(aFailure, aLeader, (failure, leader) => {
        expect(decodeError(encodeError(failure, leader))).toEqual({ failure, leader });
      }),
    );
  });

  test('decodes an unknown error code as an unknown server error that keeps the name', () => {
    const bytes = sent('Error', { code: 4711, name: 'TOO_PURPLE', message: 'less purple, please' });
    expect(decodeError(bytes).failure).toEqual({
      code: 'UNKNOWN_SERVER_ERROR',
      message: 'TOO_PURPLE (4711): less purple, please',
    });
  });
});

test('reads a large command in steps even if its items are in a nested message', () => {
  const topics = Array.from({ length: 20_000 }, (_, n) => ({ name: `a-topic-with-the-number-${n}` }));
  const partitions = topics.map((_, partition) => ({ partition, replicas: [101, 102, 103] }));
  const wide = [
    { name: 'wide', partitions },
    { name: 'second', partitions },
  ];
  for (const command of [
    { kind: 'PreviewChange', change: { kind: 'DeleteTopics', topics } },
    { kind: 'AlterPartitionReassignments', topics: wide, allowReplicationFactorChange: true },
  ] as const) {
    const next = commandCursor('commands', encodeCommandFrame(1, command));
    let [read, steps] = [next(), 1];
    for (; read === 'unfinished'; steps++) read = next();
    expect(steps).toBeGreaterThan(20);
    expect(read).toEqual({ number: 1, command });
  }
});
