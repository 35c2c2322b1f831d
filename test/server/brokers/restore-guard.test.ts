import { beforeEach, expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { HostedReplica } from '../../../src/brokers/replica-reader.ts';
import { RestoreGuard } from '../../../src/server/brokers/restore-guard.ts';
import { createTopic } from '../../cli/world-admin.ts';
import { named, startKafkaBroker } from '../../controller/requests.ts';
import { activeWorld, type World } from '../../controller/world.ts';

const at = (end: number, ofEpoch: number) => ({ offset: offset(end), epoch: epoch(ofEpoch) });
const POINT = { from: at(100, 1), base: at(1_000, 1_001) };
const NEWER = at(200, 2);

let world: World;
let logged: string[];
beforeEach(() => {
  world = activeWorld();
  startKafkaBroker(world, 1);
  createTopic(world, 't', [[1]]);
  logged = [];
});

const listed = (): HostedReplica => ({ topic: 't', topicId: world.state.topics.byName('t')?.id ?? null, partition: 0 });

/** What broker 1 gets once its replicas have been requested. */
async function admission(
  hostedReplicas: () => Promise<readonly HostedReplica[]>,
  position = NEWER,
  quorumEpoch = 1_002,
): Promise<string> {
  const log = (_level: string, event: string, detail: object): number =>
    logged.push(`${event} ${JSON.stringify(detail)}`);
  const guard = new RestoreGuard({ point: POINT, state: () => world.state, hostedReplicas, nowMs: () => 0, log });
  const first = guard.admit(1, position, quorumEpoch).kind;
  await new Promise((resolve) => setImmediate(resolve));
  return `${first}, then ${guard.admit(1, position, quorumEpoch).kind}`;
}

test('a running broker with newer metadata is served once it is known to delete nothing', async () => {
  expect(await admission(async () => [listed()])).toBe('hold, then serve');
});

test('a running broker with a topic that the restored metadata lacks gets no metadata', async () => {
  const later = { topic: 'later', topicId: named('later'), partition: 0 };
  expect(await admission(async () => [listed(), later])).toBe('hold, then hold');
  expect(logged.at(-1)).toMatch(/^broker-held-back .*it would delete later-0/);
});

test('a running broker whose topic was created again with the same name gets no metadata', async () => {
  expect(await admission(async () => [{ ...listed(), topicId: named('again') }])).toBe('hold, then hold');
});

test('a running broker with newer metadata that cannot be asked gets no metadata', async () => {
  expect(await admission(() => Promise.reject(new Error('refused')))).toBe('hold, then hold');
});

test('a broker without newer metadata is served without being asked', async () => {
  const never = (): Promise<never> => Promise.reject(new Error('asked'));
  expect(await admission(never, POINT.from)).toBe('serve, then serve');
  expect(await admission(never, at(1_005, 1_002))).toBe('serve, then serve');
  expect(logged).toEqual([]);
});

test('the restore point of an interrupted recovery blocks no broker', async () => {
  expect(await admission(() => Promise.reject(new Error('asked')), NEWER, 2)).toBe('serve, then serve');
});

test('a broker is known to have nothing newer only if its non-empty log ends within the restored one', () => {
  const showsIt = (position: typeof NEWER): boolean => {
    const hostedReplicas = async (): Promise<readonly HostedReplica[]> => [];
    const guard = new RestoreGuard({
      point: POINT,
      state: () => world.state,
      hostedReplicas,
      nowMs: () => 0,
      log: () => {},
    });
    guard.admit(1, position, 1_002);
    return guard.knowsNothingNewer(1);
  };
  expect([POINT.from, NEWER, at(0, 0)].map(showsIt)).toEqual([true, false, false]);
});
