import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withoutPauses } from '../../../src/base/collections/steps.ts';
import { failure } from '../../../src/base/error.ts';
import { allowedPart } from '../../../src/controller/access/allowed-part.ts';
import { GuardedController } from '../../../src/controller/access/guarded-controller.ts';
import { joinReplies } from '../../../src/controller/query-steps.ts';
import { decodeResultFrame, encodeResultFrame } from '../../../src/schema/command-frames.ts';
import { COMMANDS, type DescribeTopicsReply, isRead, type Reply } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { EncodedParts, joinedFrame, joinedReply } from '../../../src/server/grpc/reply-parts.ts';
import { allow, client } from '../../controller/access/clients.ts';
import { startBroker, topic } from '../../controller/requests.ts';
import { World } from '../../controller/world.ts';
import { aResult } from '../../schema/samples.ts';

/** A reply to a query as parts: its lists are cut at `at`. */
function cut(reply: Reply, at: number): [Reply, Reply] {
  const lists = Object.entries(reply).filter(([, value]) => Array.isArray(value)) as [string, unknown[]][];
  const { readFrom: _, ...rest } = { readFrom: null, ...reply };
  const part = (from: number, to?: number) =>
    Object.fromEntries(lists.map(([name, all]) => [name, all.slice(from, to)]));
  return [{ ...rest, ...part(0, at) } as Reply, { ...reply, ...part(at) } as Reply];
}

test('any response encoded in parts decodes like the same response in one piece', async () => {
  const response = aResult.filter((result) => result.kind === 'reply' && isRead(result.reply));
  await fc.assert(
    fc.property(response, fc.nat(3), fc.nat(2 ** 32 - 1), fc.boolean(), (result, at, number, isAgain) => {
      if (result.kind !== 'reply') return;
      const [first, last] = cut(result.reply, at);
      const encode = (reply: Reply) => encodeResultFrame(number, { kind: 'reply', reply });
      const parts = new EncodedParts(encode);
      if (isAgain) parts.add(first);
      parts.begin();
      parts.add(first);
      expect(decodeResultFrame('commands', Buffer.concat(joinedFrame(parts.end(last))))).toEqual([{ number, result }]);
    }),
    { numRuns: 400 },
  );
});

test('keeps rejected topics in request order in a response encoded in parts', () => {
  const names = ['a', 'b', 'c', 'd', 'e'];
  const no = failure('TOPIC_AUTHORIZATION_FAILED', 'no');
  const query = { kind: 'DescribeTopics', topics: names.map((name) => ({ name })) } as const;
  const allowed = withoutPauses(allowedPart(query, [no, null, no, null, no]));
  const missing = (name: string) => ({ ...failure('UNKNOWN_TOPIC_OR_PARTITION', 'none'), topic: { name } });
  const complete = allowed.completion();
  const parts = [['b'], [], ['d']].map((some, n) =>
    complete({ kind: 'DescribeTopics', topics: some.map(missing) }, n === 2),
  );
  const refused = (name: string) => ({ ...no, topic: { name } });
  expect(joinReplies(parts)).toEqual({
    kind: 'DescribeTopics',
    topics: [refused('a'), missing('b'), refused('c'), missing('d'), refused('e')],
  });
});

test('splits a large topic between small and rejected ones into parts that decode as one', () => {
  const world = new World();
  world.activate();
  startBroker(world, 1);
  const names = ['a', 'large', 'z'];
  const configs = [{ name: 'retention.ms', value: '5' }];
  const topics = names.map((name) => topic(name, { partitions: name === 'large' ? 1_001 : 2, configs }));
  world.run({ kind: 'CreateTopics', topics, validateOnly: false });
  world.run({ kind: 'CreateAcls', acls: names.map((name) => allow('DESCRIBE', name)), validateOnly: false });
  const asked = ['x', 'a', 'w', 'large', 'y', 'z'];
  const query = { kind: 'DescribeTopics', topics: asked.map((name) => ({ name })) } as const;
  const guarded = new GuardedController(world.controller, world.state, () => null);
  const parts = [...guarded.ask(client('alice'), query, world.now)].filter((part) => part !== null);
  const whole = joinReplies(parts) as DescribeTopicsReply;
  expect(whole.topics.map((each) => ('code' in each ? 'refused' : each.partitions.length))).toEqual([
    'refused',
    2,
    'refused',
    1_001,
    'refused',
    2,
  ]);
  expect(parts.length).toBeGreaterThan(5);
  const readFrom = { nodeId: 1, endOffset: 7 as never, msSinceLeader: null };
  const last = { ...(parts.at(-1) as Reply), readFrom } as Reply;
  const through = (encode: (reply: Reply) => Uint8Array) => {
    const encoded = new EncodedParts(encode);
    for (const part of parts.slice(0, -1)) encoded.add(part);
    return encoded.end(last);
  };
  const expected = { ...whole, readFrom };
  const frame = Buffer.concat(joinedFrame(through((reply) => encodeResultFrame(0, { kind: 'reply', reply }))));
  expect(decodeResultFrame('commands', frame)).toEqual([{ number: 0, result: { kind: 'reply', reply: expected } }]);
  const { reply: message } = COMMANDS.DescribeTopics;
  const unary = through((reply) => message.encode(reply as DescribeTopicsReply));
  expect(message.decode(joinedReply(unary))).toEqual(expected);
});

test('encodes the long reply to a change in several turns, and its other list only once', async () => {
  const topics = Array.from({ length: 1_200 }, (_, n) => ({ name: `t${n}`, topicId: null, failure: null }));
  const reply: Reply = { kind: 'DeleteTopics', topics, keptForMs: 5, notKept: ['a limit'] };
  const sizes: number[] = [];
  const parts = new EncodedParts((part) => {
    if (part.kind === 'DeleteTopics') sizes.push(part.topics.length);
    return encodeResultFrame(7, { kind: 'reply', reply: part });
  });
  const rest = Promise.withResolvers<CommandResult>();
  parts.inTurns({ around: (step) => step }, rest.resolve)({ kind: 'reply', reply });
  expect(sizes).toEqual([500]);
  const last = await rest.promise;
  const frame = Buffer.concat(last.kind === 'reply' ? joinedFrame(parts.end(last.reply)) : []);
  expect(sizes).toEqual([500, 500, 200]);
  expect(decodeResultFrame('commands', frame)).toEqual([{ number: 7, result: { kind: 'reply', reply } }]);
});
