import { expect, test } from 'vitest';
import { QuorateError } from '../../../../src/base/error.ts';
import { ApiError } from '../../../../src/node/pods/kubernetes/kubernetes-api.ts';
import { API_FAILURE_MS, stopHook } from '../../../../src/node/pods/kubernetes/stop-hook.ts';
import { LEASE_SECONDS, type StopCheck } from '../../../../src/node/pods/kubernetes/stop-turn.ts';
import { FakeKubernetes } from './fake-kubernetes.ts';

const SET = { metadata: { name: 's', uid: 'u' }, spec: { replicas: 3 } };
const yes: StopCheck = async () => null;
const no: StopCheck = async () => 'it is needed';

class World {
  readonly api = new FakeKubernetes();
  nowMs = 0;
  readonly printed: string[] = [];

  constructor() {
    this.api.objects.set('statefulsets/s', SET);
  }

  hook(pod: string, check: StopCheck): StopCheck {
    const err = (text: string): void => void this.printed.push(text);
    const io = { err, monotonicMs: () => this.nowMs };
    return stopHook(io, { api: this.api, statefulSet: 's', lease: 'l', pod }, check);
  }
}

test('lets only one of two pods stop that ask at the same time', async () => {
  const world = new World();
  const results = await Promise.all([world.hook('a', yes)(), world.hook('b', yes)()]);
  expect(results).toEqual([null, 'it is the turn of another pod']);
});

test('holds the next pod back until the stop of the first one can be seen', async () => {
  const world = new World();
  expect(await world.hook('a', yes)()).toBeNull();
  world.api.serverTimeMs += LEASE_SECONDS * 1000 - 1;
  expect(await world.hook('b', yes)()).toBe('it is the turn of a');
  world.api.serverTimeMs += 1;
  expect(await world.hook('b', yes)()).toBeNull();
});

test('does not count a yes from before it had the lease', async () => {
  const results = [null, 'it is needed'];
  expect(await new World().hook('a', async () => results.shift() ?? null)()).toBe('it is needed');
});

test('does not count a yes if another pod has had the lease during the check', async () => {
  const world = new World();
  const slow: StopCheck = async () => {
    if (!world.api.objects.has('leases/l')) return null;
    world.api.serverTimeMs += LEASE_SECONDS * 1000;
    expect(await world.hook('b', yes)()).toBeNull();
    return null;
  };
  expect(await world.hook('a', slow)()).toBe('it is the turn of another pod');
});

test('does not block other pods while it waits', async () => {
  const world = new World();
  expect([await world.hook('a', no)(), await world.hook('b', yes)()]).toEqual(['it is needed', null]);
});

test('waits while the controllers do not respond', async () => {
  const failing: StopCheck = () => Promise.reject(new QuorateError('CLUSTER_AUTHORIZATION_FAILED', 'wrong password'));
  expect(await new World().hook('a', failing)()).toBe('wrong password');
});

test.each([
  ['is gone', null],
  ['is being deleted', { ...SET, metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } }],
  ['has no replicas', { ...SET, spec: { replicas: 0 } }],
])('does not wait if the StatefulSet %s', async (_, set) => {
  const world = new World();
  if (set === null) world.api.objects.clear();
  else world.api.objects.set('statefulsets/s', set);
  expect(await world.hook('a', no)()).toBeNull();
});

test('believes that its account is gone only when its token has been rejected for a while without a break', async () => {
  const world = new World();
  const hook = world.hook('a', no);
  const rejection = new ApiError(401, 'Unauthorized', true);
  for (const failure of [rejection, null, rejection, new ApiError(503, 'starting', false), rejection]) {
    world.api.failure = failure;
    expect(await hook()).not.toBeNull();
    world.nowMs += API_FAILURE_MS;
  }
  expect(await hook()).toBeNull();
});

test('goes on waiting if only its token has expired', async () => {
  const world = new World();
  const hook = world.hook('a', no);
  world.api.failure = new ApiError(401, 'Unauthorized', false);
  expect(await hook()).toContain('status 401');
  world.nowMs += API_FAILURE_MS;
  expect(await hook()).toBe('it is needed');
});

test('relies on the controllers alone when Kubernetes has failed for a while', async () => {
  const world = new World();
  world.api.failure = new ApiError(403, 'forbidden', false);
  const [free, needed] = [world.hook('a', yes), world.hook('b', no)];
  expect([await free(), await needed()]).toEqual(Array(2).fill('Kubernetes responds with status 403: forbidden'));
  world.nowMs += API_FAILURE_MS;
  expect([await free(), await needed()]).toEqual([null, 'it is needed']);
  expect(world.printed.join()).toContain('this pod stops without the lease l');
});
