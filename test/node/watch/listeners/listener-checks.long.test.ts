import { expect, test } from 'vitest';
import { UNCHECKED_LISTENERS } from '../../../../src/base/unchecked-listeners.ts';
import type { Visit } from '../../../../src/node/watch/listeners/visit-listener.ts';
import { changeSettings } from '../../../controller/requests.ts';
import { CheckedNodes, REFUSED, reached } from './checked-nodes.ts';

async function working(count?: number): Promise<CheckedNodes> {
  const nodes = new CheckedNodes(count);
  expect(await nodes.run(3)).toEqual(['PENDING', 'WORKING']);
  return nodes;
}

function exclude({ world }: CheckedNodes, value: string): unknown {
  return changeSettings(world, { resourceType: 'BROKER', resourceName: '' }, { [UNCHECKED_LISTENERS]: value });
}

test('a mistyped port fails within seconds after a restart of all nodes, and works once it is corrected', async () => {
  const nodes = await working();
  for (const id of [1, 2, 3]) nodes.start(id, { port: 9029 });
  nodes.failOver();
  expect(await nodes.run(8)).toEqual(['PENDING', 'FAILING']);
  expect(nodes.verdict()).toMatchObject({ address: 'kafka-2:9029', hasWorked: true });
  nodes.failOver();
  expect(nodes.verdict()?.state).toBe('PENDING');
  expect(await nodes.run(1)).toEqual(['FAILING']);
  nodes.start(2);
  expect(await nodes.run(2)).toEqual(['PENDING', 'WORKING']);
});

test('a result does not count for the next registration', async () => {
  const nodes = await working();
  nodes.start(2);
  expect(nodes.verdict()?.state).toBe('PENDING');
});

const FLAWS: readonly (readonly [detail: string, fromTheStart: string, found: Visit | null])[] = [
  ['cannot connect', 'UNCHECKED', REFUSED],
  ['gets no response', 'UNCHECKED', null],
  ['closed without a response', 'UNCHECKED', reached('closed')],
  ['rejects the TLS', 'UNCHECKED', reached('tls-rejected')],
  ['does not name kafka-2', 'WORKING', reached('unidentified', { namesHost: false })],
  ['does not trust', 'WORKING', reached('unidentified', { distrust: 'SELF_SIGNED' })],
  ['another broker', 'FAILING', reached('other-broker')],
  ['another role', 'FAILING', reached('other-role')],
  ['expired', 'FAILING', reached('tls-rejected', {}, 1)],
];

test.each(FLAWS)('a listener that has worked fails within a minute with "%s"', async (detail, _, found) => {
  const nodes = await working();
  nodes.find = () => found;
  expect(await nodes.run(55)).toEqual(['WORKING', 'PENDING', 'FAILING']);
  expect(nodes.verdict()?.detail).toContain(detail);
  expect(await nodes.run(120)).toEqual(['FAILING']);
});

test('a silent listener is explained by the limit of connections that is stored for its broker', async () => {
  const nodes = await working();
  changeSettings(nodes.world, { resourceType: 'BROKER', resourceName: '2' }, { 'max.connections': '1' });
  nodes.find = () => null;
  await nodes.run(55);
  expect(nodes.verdict()?.detail).toMatch(
    /its limit max.connections=1\. .*--broker 2 --delete-config max.connections /,
  );
});

test.each(FLAWS)('a listener that has always had the flaw "%s" is %s', async (_, state, found) => {
  const nodes = new CheckedNodes();
  nodes.find = () => found;
  expect(await nodes.run(150)).toEqual(['PENDING', state]);
});

test.each([
  [{ host: 'kafka-1' }, 'CLIENTS of broker 1 has the same address'],
  [{ port: 9094 }, 'REPLICAS of broker 2 has the same address'],
  [{ host: 'localhost' }, 'loopback'],
  [null, 'no longer advertised'],
])('blames only the listener that has changed to %j', async (clients, detail) => {
  const nodes = await working();
  nodes.start(2, clients);
  await nodes.run(10);
  const others = nodes.world.controller.listeners(nodes.world.nowMs).filter(({ state }) => state !== 'WORKING');
  expect(others).toMatchObject([
    { nodeId: 2, name: 'CLIENTS', state: 'FAILING', detail: expect.stringContaining(detail) },
  ]);
});

test('a node that reaches only itself fails, but one node that reaches nobody blames nobody', async () => {
  const nodes = await working();
  nodes.find = (_, from) => (from === 1 ? REFUSED : reached());
  expect(await nodes.run(60)).toEqual(['WORKING']);
  nodes.find = ({ nodeId }, from) => (from === nodeId ? reached() : REFUSED);
  expect((await nodes.run(60)).at(-1)).toBe('FAILING');
});

test('a sole node checks itself', async () => {
  const nodes = new CheckedNodes(1);
  await nodes.run(3);
  nodes.start(1, { port: 9029 });
  await nodes.run(8);
  expect(nodes.verdict(1)?.state).toBe('FAILING');
});

test('an excluded listener is forgotten, and stays unchecked behind its firewall', async () => {
  const nodes = await working();
  nodes.find = () => REFUSED;
  await nodes.run(60);
  expect(exclude(nodes, 'CLIENTS://a')).not.toBeNull();
  expect(exclude(nodes, '2:clients')).toBeNull();
  expect(await nodes.run(2)).toEqual(['UNCHECKED']);
  exclude(nodes, 'OTHER');
  for (const id of [1, 2, 3]) nodes.start(id);
  expect(await nodes.run(60)).toEqual(['PENDING', 'UNCHECKED']);
  expect(nodes.verdict(1)?.state).toBe('FAILING');
});

test('remembers a stopped broker, and forgets one that is unregistered', async () => {
  const nodes = await working(4);
  nodes.stop(2);
  expect(await nodes.run(60)).toEqual(['PAUSED']);
  nodes.failOver();
  await nodes.run(1);
  expect(nodes.verdict()?.hasWorked).toBe(true);
  nodes.world.run({ kind: 'UnregisterBroker', brokerId: 2 });
  await nodes.run(2);
  nodes.start(2);
  expect(nodes.verdict()?.hasWorked).toBe(false);
});

test('forgets a listener that no broker advertises only when it is no longer bound', async () => {
  const nodes = await working();
  nodes.boundNames = ['CLIENTS'];
  for (const id of [1, 2, 3]) nodes.start(id, null);
  expect(await nodes.run(2)).toEqual(['FAILING']);
  nodes.boundNames = [];
  for (const id of [1, 2, 3]) nodes.start(id, null);
  expect(await nodes.run(2)).toEqual([]);
});

test('a broker that opens its ports late raises no alarm', async () => {
  const nodes = await working();
  nodes.start(2);
  nodes.problem = 'the broker is starting';
  nodes.find = () => REFUSED;
  expect(await nodes.run(50)).toEqual(['PENDING']);
  nodes.problem = null;
  nodes.find = () => reached();
  expect(await nodes.run(15)).not.toContain('FAILING');
});

test('an overloaded broker gets a minute, and one handshake from each node', async () => {
  const nodes = await working();
  nodes.start(2);
  nodes.isOverloaded = true;
  nodes.find = () => null;
  nodes.handshakes = [];
  expect(await nodes.run(59)).toEqual(['PENDING']);
  expect(nodes.handshakes.filter((id) => id === 2)).toHaveLength(3);
});

test('a listener gets six handshakes a minute in a cluster of fifty brokers', async () => {
  const nodes = await working(50);
  nodes.handshakes = [];
  await nodes.run(60);
  expect(nodes.handshakes).toHaveLength(6 * 50);
});

test('a listener whose expired certificate is itself trusted goes on working, without more handshakes', async () => {
  const nodes = await working();
  nodes.find = () => reached('identified', { isTrustedItself: true }, 1);
  await nodes.run(30);
  nodes.handshakes = [];
  expect(await nodes.run(60)).toEqual(['WORKING']);
  expect(nodes.handshakes.filter((id) => id === 2)).toHaveLength(6);
});

test('a listener that rejects the nodes gets few handshakes, and its expiry is still seen at once', async () => {
  const nodes = new CheckedNodes();
  nodes.find = () => reached('tls-rejected', {}, 600_000);
  await nodes.run(599);
  expect(nodes.handshakes.filter((id) => id === 2)).toHaveLength(3 * 4);
  expect(await nodes.run(10)).toEqual(['UNCHECKED', 'PENDING', 'FAILING']);
});
