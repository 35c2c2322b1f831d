import { expect, test } from 'vitest';
import type { ReportNodeReply } from '../../../../src/schema/commands/commands.ts';
import { kafkaFeatures, named, startBroker } from '../../requests.ts';
import { activeWorld } from '../../world.ts';

const CONTROLLER_ID = 1;

test('a listener that no controller checks does not stay pending', () => {
  const world = activeWorld();
  world.nodeId = CONTROLLER_ID;
  for (let id = 101; id <= 120; id++) {
    const listeners = [{ name: 'CLIENTS', host: `kafka-${id}`, port: 9092, securityProtocol: 'SSL' }] as const;
    startBroker(world, id, { brokerKind: 'kafka', logDirs: [named(`${id}`)], features: kafkaFeatures(), listeners });
  }
  world.nowMs += 5_000;
  const listeners = { controllerListeners: [], sightings: [] };
  const seen = { hasBroker: false, isOverloaded: false, disks: [], brokers: [], listeners };
  const { reply } = world.run({ kind: 'ReportNode', nodeId: CONTROLLER_ID, ...seen });
  const ordered = (reply as ReportNodeReply).listeners?.check.map(({ nodeId }) => nodeId);
  const byState = Object.groupBy(world.controller.listeners(world.nowMs), ({ state }) => state);
  expect(byState.PENDING?.map(({ nodeId }) => nodeId)).toEqual(ordered);
  expect(byState.UNCHECKED?.map(({ nodeId }) => nodeId)).toEqual([117, 118, 119, 120]);
});
