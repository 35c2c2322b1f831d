/**
 * The network's guarantees: order within a connection, exactly one outcome for each request, no answer after a failure.
 */

import { expect, test } from 'vitest';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import type { CorrelationId, ReplyTo } from '../../../src/raft/events.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import type { RaftInbox, Transport } from '../../../src/raft/transport.ts';
import { fetchRequest, fetchResponse } from '../../fixtures/raft-messages.ts';
import { Counters } from '../counters.ts';
import { type RaftCodec, UNWATCHED } from './connection.ts';
import { Links } from './links.ts';
import { SimNetwork, simEndpoint } from './network.ts';
import { SimProcess } from './process.ts';
import { RandomStreams } from './random-streams.ts';
import { Timeline } from './timeline.ts';

const FETCH: RaftRequest = fetchRequest({ replica: { id: 1, directoryId: ONE_UUID } });
const RESPONSE: RaftResponse = fetchResponse();

const JSON_CODEC: RaftCodec = {
  encodeRequest: (request) => new TextEncoder().encode(JSON.stringify(request)),
  decodeRequest: (bytes) => JSON.parse(new TextDecoder().decode(bytes)),
  encodeResponse: (response) => new TextEncoder().encode(JSON.stringify(response)),
  decodeResponse: (bytes) => JSON.parse(new TextDecoder().decode(bytes)),
};

class TestHost implements RaftInbox {
  readonly process: SimProcess;
  readonly transport: Transport;
  readonly outcomes: string[] = [];
  readonly requests: ReplyTo[] = [];
  responds = true;

  constructor(world: TestWorld, id: number) {
    this.process = new SimProcess(world.timeline, id, 1);
    this.transport = world.network.open(this.process);
    world.network.listen(this.process, this);
  }

  send(to: number, correlationId: number): void {
    this.transport.request(to, [simEndpoint(to)], correlationId as CorrelationId, FETCH);
  }
  request(replyTo: ReplyTo): void {
    this.requests.push(replyTo);
    if (this.responds) this.transport.respond(replyTo, RESPONSE, []);
  }
  requestCancelled(replyTo: ReplyTo): void {
    this.outcomes.push(`cancelled ${replyTo}`);
  }
  response(_from: number, correlationId: CorrelationId): void {
    this.outcomes.push(`ok ${correlationId}`);
  }
  requestFailed(_to: number, correlationId: CorrelationId): void {
    this.outcomes.push(`failed ${correlationId}`);
  }
  responseArriving(): void {}
  responseInTransit(): void {}
  connectionLost(to: number): void {
    this.outcomes.push(`lost ${to}`);
  }
}

class TestWorld {
  readonly timeline = new Timeline();
  readonly counters = new Counters();
  readonly links: Links;
  readonly network: SimNetwork;

  constructor(seed: number) {
    const parameters = { delayMs: 1, longestDelayMs: 50, keepAliveMs: 300, connectTimeoutMs: 200 };
    this.links = new Links(parameters, new RandomStreams(seed), this.counters);
    this.network = new SimNetwork(this.timeline, this.links, JSON_CODEC, UNWATCHED);
  }

  runFor(ms: number): void {
    const end = this.timeline.nowMs + ms;
    this.timeline.at(end, 'end', -1, () => {});
    while (this.timeline.nowMs < end && this.timeline.step() !== null);
  }
}

function twoHosts(seed: number) {
  const world = new TestWorld(seed);
  return { world, a: new TestHost(world, 1), b: new TestHost(world, 2) };
}

/** The first request of `a` has arrived at `b`, which answers it or not. */
function connected(seed: number, responses = true) {
  const { world, a, b } = twoHosts(seed);
  b.responds = responses;
  a.send(2, 0);
  world.runFor(200);
  return { world, a, b };
}

test('answers many requests on one connection in order', () => {
  const { world, a } = twoHosts(1);
  for (let i = 0; i < 50; i++) a.send(2, i);
  world.runFor(1000);
  expect(a.outcomes).toEqual(Array.from({ length: 50 }, (_, i) => `ok ${i}`));
});

test('fails a request exactly once if the peer refuses the connection', () => {
  const world = new TestWorld(2);
  const a = new TestHost(world, 1);
  a.send(2, 7);
  world.runFor(1000);
  expect(a.outcomes).toEqual(['failed 7']);
});

test('fails the waiting requests and then reports the lost connection when the peer dies', () => {
  const { world, a, b } = connected(3, false);
  b.process.die();
  world.network.died(b.process, false);
  world.runFor(1000);
  expect(a.outcomes).toEqual(['failed 0', 'lost 2']);
});

test('detects a vanished machine by keep-alive', () => {
  const { world, a, b } = connected(4, false);
  b.process.die();
  world.network.died(b.process, true);
  world.runFor(200);
  expect(a.outcomes).toEqual([]);
  world.runFor(1000);
  expect(a.outcomes).toEqual(['failed 0', 'lost 2']);
});

test('cancels a waiting request at the server when its caller is gone', () => {
  const { world, a, b } = connected(5, false);
  a.process.die();
  world.network.died(a.process, false);
  world.runFor(1000);
  expect(b.outcomes).toEqual([`cancelled ${b.requests[0]}`]);
  b.transport.respond(b.requests[0] as ReplyTo, RESPONSE, []);
  world.runFor(1000);
  expect(a.outcomes).toEqual([]);
});

test('a partition that heals before the keep-alive delays messages but keeps them in order', () => {
  const { world, a } = connected(6);
  world.links.cut(1, 2);
  for (let i = 1; i < 10; i++) a.send(2, i);
  world.runFor(200);
  expect(a.outcomes).toEqual(['ok 0']);
  world.links.heal(1, 2);
  world.runFor(1000);
  expect(a.outcomes).toEqual(Array.from({ length: 10 }, (_, i) => `ok ${i}`));
});

test('keeps the order if a second partition starts while delayed messages are in flight', () => {
  for (let seed = 100; seed < 140; seed++) {
    const { world, a } = connected(seed);
    world.links.cut(1, 2);
    for (let i = 1; i < 10; i++) a.send(2, i);
    world.runFor(50);
    for (let n = 0; n < 4; n++) {
      world.links.heal(1, 2);
      world.runFor(30);
      world.links.cut(1, 2);
      world.runFor(5);
    }
    world.links.heal(1, 2);
    world.runFor(3000);
    expect(a.outcomes, `seed ${seed}`).toEqual(Array.from({ length: 10 }, (_, i) => `ok ${i}`));
  }
});

test('drops the remaining messages of a broken connection once one of them hits a partition', () => {
  let delivered = 0;
  for (let seed = 200; seed < 260; seed++) {
    const { world, a, b } = connected(seed);
    for (let i = 1; i < 10; i++) {
      a.send(2, i);
      world.runFor(0.15);
    }
    world.network.reset(1, 2);
    world.links.cut(1, 2);
    world.runFor(0.5);
    world.links.heal(1, 2);
    world.runFor(1000);
    expect(a.outcomes.filter((outcome) => outcome.startsWith('failed')).length, `seed ${seed}`).toBeGreaterThan(0);
    delivered += b.requests.length;
  }
  expect(delivered).toBeGreaterThan(60);
});

test('delivers the queued messages at once and in order when a narrow link recovers', () => {
  const { world, a } = connected(7);
  world.links.narrow(1, 2, { bytesPerMs: 0.01, queueBytes: 1e6 });
  for (let i = 1; i < 5; i++) a.send(2, i);
  world.runFor(100);
  expect(a.outcomes).toEqual(['ok 0']);
  world.links.narrow(1, 2, null);
  world.runFor(200);
  expect(a.outcomes).toEqual(Array.from({ length: 5 }, (_, i) => `ok ${i}`));
});

test('a hanging name lookup leaves open connections working and makes new ones time out', () => {
  const { world, a } = connected(8);
  world.links.hangingNames.add(2);
  a.send(2, 1);
  world.runFor(200);
  expect(a.outcomes).toEqual(['ok 0', 'ok 1']);
  world.network.reset(1, 2);
  world.runFor(5000);
  expect(a.outcomes.filter((outcome) => outcome.startsWith('lost'))).toHaveLength(1);
  a.send(2, 2);
  world.runFor(5000);
  expect(a.outcomes.at(-1)).toBe('failed 2');
  world.links.hangingNames.delete(2);
  a.send(2, 3);
  world.runFor(200);
  expect(a.outcomes.at(-1)).toBe('ok 3');
});

test('every request has exactly one outcome under any mix of faults', () => {
  for (let seed = 10; seed < 60; seed++) {
    const { world, a, b } = twoHosts(seed);
    const random = new RandomStreams(seed).stream('test');
    const sent = 40;
    for (let i = 0; i < sent; i++) {
      a.send(2, i);
      b.responds = random.nextInt(4) > 0;
      const draw = random.nextInt(8);
      if (draw === 0) world.links.cut(1, 2);
      if (draw === 1) world.links.cut(2, 1);
      if (draw === 2) world.links.healAll();
      if (draw === 3) world.network.reset(1, 2);
      world.runFor(random.nextInt(100));
    }
    world.links.healAll();
    world.network.reset(1, 2);
    world.runFor(5000);
    const outcomes = a.outcomes
      .filter((outcome) => !outcome.startsWith('lost'))
      .map((outcome) => outcome.split(' ')[1]);
    expect(outcomes.map(Number).sort((x, y) => x - y)).toEqual(Array.from({ length: sent }, (_, i) => i));
  }
});
