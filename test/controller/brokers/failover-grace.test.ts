import { describe, expect, test } from 'vitest';
import type { Grace } from '../../../src/controller/brokers/failover-grace.ts';
import { heartbeat, named, registration, startBroker, startKafkaBroker } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

const SESSION_MS = 9_000;
const STEP_MS = 100;

/** From when, and until when, something happens. Times count from the fail-over. */
type Span = readonly [fromMs: number, toMs?: number];

interface Story {
  readonly brokers: readonly number[];
  readonly kind?: 'native';
  /** The id of the new active controller. */
  readonly self?: number;
  /** When each other controller is in contact; null: never. */
  readonly controllers?: Readonly<Record<number, Span | null>>;
  readonly heartbeats?: Readonly<Record<number, Span>>;
  readonly fetches?: Readonly<Record<number, Span>>;
  readonly at?: Readonly<Record<number, (world: World) => void>>;
}

/** Plays the minute after a fail-over. Returns when each broker was first fenced, and what was logged. */
function play(story: Story): { readonly fencedMs: Record<number, number>; readonly graces: readonly Grace[] } {
  const world = activeWorld();
  for (const brokerId of story.brokers) (story.kind === 'native' ? startBroker : startKafkaBroker)(world, brokerId);
  world.controller.deactivate();
  world.nodeId = story.self ?? null;
  world.otherControllers = controllersAt(story, 0);
  world.activate();
  const fencedMs: Record<number, number> = {};
  for (; world.nowMs <= 60_000; world.nowMs += STEP_MS) {
    const { nowMs } = world;
    world.otherControllers = controllersAt(story, nowMs);
    story.at?.[nowMs]?.(world);
    for (const id of activeAt(story.fetches, nowMs)) world.controller.noteFetch(id, nowMs);
    for (const id of activeAt(story.heartbeats, nowMs)) world.run(heartbeat(world, id));
    while (world.controller.nextDeadlineMs() <= nowMs) world.tick();
    for (const { brokerId, fenced } of world.state.brokers.all()) if (fenced) fencedMs[brokerId] ??= nowMs;
  }
  return { fencedMs, graces: world.take('logGrace').map(({ grace }) => grace) };
}

function activeAt(spans: Story['fetches'], nowMs: number): readonly number[] {
  return Object.entries(spans ?? {})
    .filter(([, [fromMs, toMs = nowMs]]) => fromMs <= nowMs && nowMs <= toMs)
    .map(([id]) => Number(id));
}

function controllersAt({ controllers = {} }: Story, nowMs: number): World['otherControllers'] {
  return Object.entries(controllers).map(([id, span]) => ({
    id: Number(id),
    directoryId: null,
    isVoter: true,
    msSinceLastFetch: span === null || nowMs < span[0] ? null : Math.max(0, nowMs - (span[1] ?? nowMs)),
    newestMetadataVersion: null,
    newestQuorateVersion: null,
  }));
}

describe('after the machine of node 1 is lost, the controller of node 2', () => {
  const nodes = { brokers: [1, 2, 3], self: 2, controllers: { 1: null, 3: [0] } } as const;

  test('fences only the lost broker, after one session, although the others find it late', () => {
    const { fencedMs, graces } = play({ ...nodes, heartbeats: { 2: [10_000], 3: [14_000] } });
    expect(fencedMs).toEqual({ 1: SESSION_MS });
    const reason = 'the controller of its node is running';
    expect(graces).toEqual([2, 3].map((brokerId) => ({ brokerId, reason })));
  });

  test('fences frozen brokers of running nodes after two sessions', () => {
    expect(play(nodes).fencedMs).toEqual({ 1: SESSION_MS, 2: 2 * SESSION_MS, 3: 2 * SESSION_MS });
  });

  test('does not wait for the lost broker because its node has restarted', () => {
    const story = { ...nodes, controllers: { 1: [6_000], 3: [0] }, heartbeats: { 2: [0], 3: [0] } } as const;
    expect(play(story).fencedMs).toEqual({ 1: SESSION_MS });
  });

  test('does not wait for the broker of a node that is lost later', () => {
    const story = { ...nodes, controllers: { 1: null, 3: [0, 4_000] }, heartbeats: { 2: [0] } } as const;
    expect(play(story).fencedMs).toEqual({ 1: SESSION_MS, 3: SESSION_MS });
  });

  test('fences a broker a session after its last heartbeat, whatever other signs of life it shows', () => {
    const { fencedMs } = play({ ...nodes, heartbeats: { 2: [0], 3: [1_000, 2_000] }, fetches: { 3: [0] } });
    expect(fencedMs[3]).toBe(2_000 + SESSION_MS);
  });

  test('does not take a native broker for the node of a controller with its id', () => {
    const { fencedMs } = play({ ...nodes, kind: 'native', heartbeats: { 1: [0], 2: [0] } });
    expect(fencedMs).toEqual({ 3: SESSION_MS });
  });
});

describe('a new active controller with brokers on machines of their own', () => {
  const others = { brokers: [4, 5, 6], heartbeats: { 5: [0], 6: [0] } } as const;

  test('fences a single silent broker after one session', () => {
    expect(play(others)).toEqual({ fencedMs: { 4: SESSION_MS }, graces: [] });
  });

  test('does not fence a broker that fetches while its heartbeat is on its way', () => {
    const story = { ...others, heartbeats: { ...others.heartbeats, 4: [20_000] }, fetches: { 4: [8_000] } } as const;
    expect(play(story)).toEqual({ fencedMs: {}, graces: [{ brokerId: 4, reason: 'it fetches the metadata' }] });
  });

  test('fences a broker a session after its last fetch', () => {
    expect(play({ ...others, fetches: { 4: [1_000, 3_000] } }).fencedMs).toEqual({ 4: 3_000 + SESSION_MS });
  });

  test('fences a broker that only fetches after three sessions', () => {
    expect(play({ ...others, fetches: { 4: [0] } }).fencedMs).toEqual({ 4: 3 * SESSION_MS });
  });

  test('fences a broker on time while it waits for another', () => {
    const { fencedMs } = play({ ...others, fetches: { 4: [0] }, heartbeats: { 5: [0, 1_000], 6: [0] } });
    expect(fencedMs[5]).toBe(1_000 + SESSION_MS);
  });

  test('gives no further extension after the first heartbeat', () => {
    const story = { ...others, fetches: { 4: [0] }, heartbeats: { ...others.heartbeats, 4: [9_500, 9_500] } } as const;
    expect(play(story).fencedMs).toEqual({ 4: 9_500 + SESSION_MS });
  });

  test.each([
    ['another process asks for its id', { incarnationId: named('another') }, SESSION_MS],
    ['not for a process of another cluster', { incarnationId: named('another'), clusterId: 'other' }, 3 * SESSION_MS],
  ])('stops counting the fetches of a broker when %s', (_, fields, atMs) => {
    const register = (world: World): void => void world.run(registration(4, { brokerKind: 'kafka', ...fields }));
    expect(play({ ...others, fetches: { 4: [5_000] }, at: { 6000: register } }).fencedMs).toEqual({ 4: atMs });
  });

  test('waits while most brokers are silent, and then fences the one that stays so', () => {
    const { fencedMs, graces } = play({ ...others, heartbeats: { 5: [0], 6: [12_500] } });
    expect(fencedMs).toEqual({ 4: 13_000 });
    const reason = 'most brokers have not reached this controller';
    expect(graces).toEqual([4, 6].map((brokerId) => ({ brokerId, reason })));
  });

  test('does not count a broker that fetches as silent', () => {
    const { fencedMs } = play({ ...others, heartbeats: { 5: [0], 6: [12_500] }, fetches: { 6: [7_000] } });
    expect(fencedMs).toEqual({ 4: SESSION_MS });
  });

  test('fences all brokers after two sessions if all stay silent', () => {
    expect(play({ brokers: [4, 5] }).fencedMs).toEqual({ 4: 2 * SESSION_MS, 5: 2 * SESSION_MS });
  });

  test("does not let the silence of most brokers delay the fencing of a lost controller's broker", () => {
    const { fencedMs } = play({ brokers: [1, 5, 6], controllers: { 1: null } });
    expect(fencedMs).toEqual({ 1: SESSION_MS, 5: 2 * SESSION_MS, 6: 2 * SESSION_MS });
  });
});

describe('a controller that cannot check logins', () => {
  const outageUntil = (endMs: number): Story['at'] & object =>
    eachSecondUntil(endMs, (world) => world.controller.noteLoginOutage(world.nowMs));
  const silent = { brokers: [1], heartbeats: { 1: [0, 0] } } as const;

  test('gives a silent broker a whole session after the outage', () => {
    expect(play({ ...silent, at: outageUntil(20_000) }).fencedMs).toEqual({ 1: 20_000 + SESSION_MS });
  });

  test('fences it after a minute if no node has had a response from it', () => {
    expect(play({ ...silent, at: outageUntil(60_000) }).fencedMs).toEqual({ 1: 60_000 });
  });
});

/** Calls `act` once a second, up to `endMs`. */
function eachSecondUntil(endMs: number, act: (world: World) => void): Story['at'] & object {
  return Object.fromEntries(Array.from({ length: endMs / 1_000 }, (_, index) => [1_000 * (index + 1), act]));
}

describe('a broker whose disk stalls during a fail-over, with the controller of its node', () => {
  const stalled = { brokers: [1, 2], self: 2, controllers: { 1: null }, heartbeats: { 2: [0] } } as const;
  const report = {
    kind: 'ReportNode',
    nodeId: 1,
    hasBroker: true,
    isOverloaded: false,
    disks: [],
    brokers: [],
  } as const;

  test.each([
    ['gets a second session while its node reports that the disk is busy', true, 60_000, 2 * SESSION_MS],
    ['gets none if the disk moves no data', false, 60_000, SESSION_MS],
    ['gets none if the reports have ended', true, 3_000, SESSION_MS],
  ])('%s', (_, hasBusyDisk, endMs, atMs) => {
    const at = eachSecondUntil(endMs, (world) => void world.run({ ...report, hasBusyDisk }));
    expect(play({ ...stalled, at }).fencedMs).toEqual({ 1: atMs });
  });
});

describe('a controller whose commits are slow', () => {
  const commitsTake = (tookMs: number, endMs = 60_000): Story['at'] & object =>
    eachSecondUntil(endMs, ({ controller, nowMs }) => controller.noteCommitWait(nowMs - tookMs, nowMs));
  const oneLate = { brokers: [1, 2, 3], heartbeats: { 1: [0], 2: [0], 3: [0, 0] }, at: commitsTake(2_000) } as const;
  const twoLate = { ...oneLate, heartbeats: { ...oneLate.heartbeats, 2: [0, 0] } } as const;

  test('fences a single broker that has failed after one session', () => {
    expect(play({ ...oneLate, fetches: { 3: [0, 4_000] } }).fencedMs).toEqual({ 3: SESSION_MS });
  });

  test('waits three sessions for a broker that still fetches', () => {
    expect(play({ ...oneLate, fetches: { 3: [0] } }).fencedMs).toEqual({ 3: 3 * SESSION_MS });
  });

  test('waits three sessions while most brokers are late', () => {
    expect(play(twoLate).fencedMs).toEqual({ 2: 3 * SESSION_MS, 3: 3 * SESSION_MS });
  });

  test('gives the last broker half a session after the others are back', () => {
    const at = { ...twoLate.at, 10500: (world: World) => void world.run(heartbeat(world, 2)) };
    expect(play({ ...twoLate, at }).fencedMs[3]).toBe(15_000);
  });

  test('waits only until a session after its last slow commit', () => {
    expect(play({ ...twoLate, at: commitsTake(2_000, 3_000) }).fencedMs).toEqual({ 2: 12_000, 3: 12_000 });
    expect(play({ ...twoLate, at: commitsTake(400) }).fencedMs).toEqual({ 2: SESSION_MS, 3: SESSION_MS });
  });
});
