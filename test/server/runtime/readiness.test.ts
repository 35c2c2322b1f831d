import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { NodeStatus } from '../../../src/schema/descriptions.ts';
import { probeRoutes } from '../../../src/server/http/probe-routes.ts';
import { RequestRights } from '../../../src/server/http/request-rights.ts';
import { withBroker } from '../../../src/server/runtime/broker-probes.ts';
import { Readiness } from '../../../src/server/runtime/readiness.ts';
import { controllerDescription } from '../../fixtures/descriptions.ts';

const LEADER = { id: 2, epoch: epoch(3), endpoints: [] };

function status(changes: Partial<NodeStatus>): NodeStatus {
  return controllerDescription(100, { epoch: epoch(3), leader: LEADER, ...changes });
}

test('a follower is ready once it has applied what was committed at the previous check', () => {
  const readiness = new Readiness(800);
  expect(readiness.problem).not.toBeNull();
  readiness.update(status({ appliedOffset: offset(5) }), 0);
  readiness.update(status({ appliedOffset: offset(40), highWatermark: offset(200) }), 0);
  expect(readiness.problem).toContain('offset 40, but 100 is committed');
  readiness.update(status({ appliedOffset: offset(201), highWatermark: offset(300) }), 0);
  expect(readiness.problem).toBeNull();
  // A long transaction holds the state back, but the node stays ready.
  readiness.update(status({ appliedOffset: offset(201), highWatermark: offset(900) }), 0);
  expect(readiness.problem).toBeNull();
});

test('a node without a leader is not ready and must catch up again', () => {
  const readiness = new Readiness(800);
  for (let i = 0; i < 2; i++) readiness.update(status({}), 0);
  expect(readiness.problem).toBeNull();
  readiness.update(status({ leader: null, role: 'unattached' }), 0);
  expect(readiness.problem).toBe('no leader is known');
  readiness.update(status({ appliedOffset: offset(7) }), 0);
  expect(readiness.problem).toContain('offset 7');
});

test('the leader is ready as soon as it is active', () => {
  const readiness = new Readiness(800);
  readiness.update(status({ role: 'leader', active: false }), 0);
  expect(readiness.problem).toContain('not the active controller yet');
  readiness.update(status({ role: 'leader', active: true }), 0);
  expect(readiness.problem).toBeNull();
});

test('a follower whose leader is silent is not ready', () => {
  const readiness = new Readiness(800);
  for (let i = 0; i < 2; i++) readiness.update(status({}), 800);
  expect(readiness.problem).toBeNull();
  readiness.update(status({}), 1234);
  expect(readiness.problem).toBe('leader 2 has not responded for 1.2 s');
});

test('lists the readiness checks up to the first that fails', () => {
  const readiness = new Readiness(800);
  const shown = (): readonly string[] => readiness.checks.map(({ name, isOk }) => `${isOk ? '+' : '-'} ${name}`);
  expect(shown()).toEqual(['- knows a leader']);
  readiness.update(status({}), 900);
  expect(shown()).toEqual(['+ knows a leader', '- hears from the leader']);
  for (let i = 0; i < 2; i++) readiness.update(status({}), 0);
  expect(shown()).toEqual(['+ knows a leader', '+ hears from the leader', '+ has applied what is committed']);
});

test('/readyz gives no reason, and lists the individual checks only with ?verbose', async () => {
  const readiness = new Readiness(800);
  readiness.update(status({}), 900);
  const route = probeRoutes(readiness).find(({ path }) => path === '/readyz');
  const request = {
    parameters: {},
    body: null,
    principal: null,
    login: null,
    address: '',
    rights: new RequestRights(null),
  };
  const get = async (query: string) => route?.handle({ ...request, query: new URLSearchParams(query) });
  const verdict = 'not ready: `quorate ready` on the node says why\n';
  expect(await get('')).toMatchObject({ status: 503, body: verdict });
  expect(await get('verbose')).toMatchObject({ body: `[+] knows a leader\n[-] hears from the leader\n${verdict}` });
});

test("/readyz fails while the node's broker is not serving, unless that check is excluded", async () => {
  const controller = new Readiness(800);
  controller.update(status({ role: 'leader', active: true }), 0);
  const routes = probeRoutes(
    withBroker(controller, () => 'the broker is fenced'),
    controller,
  );
  const request = {
    parameters: {},
    body: null,
    principal: null,
    login: null,
    address: '',
    rights: new RequestRights(null),
  };
  const ask = (query: string) =>
    routes.find(({ path }) => path === '/readyz')?.handle({ ...request, query: new URLSearchParams(query) });
  expect(await ask('verbose')).toMatchObject({
    status: 503,
    body: expect.stringContaining('[-] its broker serves\nnot ready: `quorate ready`'),
  });
  expect(await ask('exclude=broker')).toMatchObject({ status: 200 });
});
