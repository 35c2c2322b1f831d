/** Stored configs that are meant to protect a controller. */
import { expect, test } from 'vitest';
import type { Failure } from '../../../src/base/error.ts';
import { changeSettings, startKafkaBroker } from '../requests.ts';
import { activeWorld } from '../world.ts';

const [CONTROLLER, COMBINED, BROKER] = [1, 2, 3];

function store(nodeId: number, name: string, value: string): Failure | null {
  const world = activeWorld({ listenerNames: ['QUORATE', 'CONTROLLER'] });
  for (const id of [COMBINED, BROKER]) startKafkaBroker(world, id);
  world.nodeId = nodeId === COMBINED ? COMBINED : CONTROLLER;
  return changeSettings(world, { resourceType: 'BROKER', resourceName: String(nodeId) }, { [name]: value });
}

test.each([
  [CONTROLLER, 'listener.name.controller.ssl.client.auth', 'required', "write it into the node's file"],
  [CONTROLLER, 'ssl.enabled.protocols', 'TLSv1.3', "write it into the node's file"],
  [CONTROLLER, 'super.users', 'User:admin', "write it into the node's file"],
  [COMBINED, 'listener.name.controller.plain.sasl.jaas.config', 'a.B required;', "write it into the node's file"],
  [COMBINED, 'listener.name.controller.ssl.engine.factory.class', 'a.B', 'use ssl.keystore.location'],
])('refuses for node %i the config %s, which its controller would not obey', (nodeId, name, value, way) => {
  expect(store(nodeId, name, value)).toEqual({ code: 'INVALID_CONFIG', message: expect.stringContaining(way) });
});

test.each([
  [CONTROLLER, 'listener.name.controller.ssl.truststore.location', '/trust.p12'],
  [CONTROLLER, 'listener.name.controller.max.connections', '100'],
  [CONTROLLER, 'max.connections.per.ip', '100'],
  [CONTROLLER, 'num.io.threads', '4'],
  [CONTROLLER, 'key.of.a.plug-in', 'x'],
  [COMBINED, 'listener.name.clients.ssl.client.auth', 'required'],
  [COMBINED, 'ssl.enabled.protocols', 'TLSv1.3'],
  [BROKER, 'listener.name.controller.ssl.enabled.protocols', 'TLSv1.3'],
])('stores for node %i the config %s', (nodeId, name, value) => {
  expect(store(nodeId, name, value)).toBeNull();
});
