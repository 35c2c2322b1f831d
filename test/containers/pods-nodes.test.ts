/** The image `quorate-server`, as deploy/kubernetes/nodes.yaml runs it. */
import { expect, test } from 'vitest';
import { NODE_IDS } from '../machines/addresses.ts';
import { Hosts } from './hosts.ts';
import { Producer } from './producer.ts';
import { StatefulSet } from './stateful-set.ts';

/** It has no name in the image. Bitnami's volumes belong to it. */
const USER = 1001;
const MESSAGES = 5000;

test('pods of another user id pass their probes, and lose no message when one is replaced', async () => {
  const hosts = new Hosts();
  const pods = new StatefulSet(hosts, 'nodes.yaml', USER);
  for (const id of NODE_IDS) pods.start(id);
  for (const probe of ['startupProbe', 'readinessProbe', 'livenessProbe'] as const)
    for (const id of NODE_IDS) await pods.untilPasses(id, probe);
  const brokers = NODE_IDS.map((id) => `${pods.hostOf(id)}:9092`);
  const producer = new Producer(hosts, brokers, (...args) => pods.container(1).exec('quorate', ...args));
  await producer.goesOn(MESSAGES);

  expect(pods.preStop(3, 60)).toMatchObject({ isOk: true });
  expect(pods.container(3).stop()).toBe(0);
  await producer.goesOn(MESSAGES);
  pods.start(3);
  await pods.untilPasses(3, 'readinessProbe');
  expect(pods.preStop(2, 60)).toMatchObject({ isOk: true });
  expect(producer.stopAndCheck()).toBeGreaterThanOrEqual(2 * MESSAGES);
});
