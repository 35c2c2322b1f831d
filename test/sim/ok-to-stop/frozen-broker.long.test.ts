/** Two brokers hold a partition. One may be frozen, and `checkStop` decides whether the other may stop. */
import { expect, test } from 'vitest';
import { checkStop } from '../../../src/client/health/check-stop.ts';
import type { StopVerdict } from '../../../src/client/health/stop-verdict.ts';
import { FaultInjector } from '../fault-injector.ts';
import { scenarioSchema } from '../scenario.ts';
import { World } from '../world/world.ts';
import { activeControllerOf, playUntil, SimulatedPorts } from './simulated-ports.ts';

const SEEDS = [1, 2];
const [STOPPING, OTHER] = [101, 102];
const FREEZE_MS = 3_000;
const CHECK_MS = 8_000;
const END_MS = 12_000;

async function checkWith(seed: number, faults: readonly object[]): Promise<StopVerdict> {
  const ops = [{ kind: 'createTopic', atMs: 2_000, name: 'orders', partitions: 1, replicationFactor: 2 }];
  // The frozen broker's session outlasts the check, so it stays in the ISR.
  const config = { voters: 3, brokers: 2, activeMs: END_MS, timers: { brokerSessionTimeoutMs: 9_000 } };
  const world = new World(scenarioSchema.parse({ profile: 'lite', seed, config, ops, faults }));
  world.start();
  new FaultInjector(world).plan(world.scenario.faults);
  playUntil(world, CHECK_MS);
  const verdict = await checkStop(new SimulatedPorts(world, activeControllerOf(world)), [STOPPING]);
  expect(world.oracles.violation).toBeNull();
  return verdict;
}

test.each(SEEDS)('ok-to-stop counts on a broker that runs, with seed %i', async (seed) => {
  expect(await checkWith(seed, [])).toMatchObject({ okToStop: true, remarks: [] });
});

test.each(SEEDS)('ok-to-stop does not count on a frozen broker that is not fenced yet, with seed %i', async (seed) => {
  expect(await checkWith(seed, [{ kind: 'pause', atMs: FREEZE_MS, durationMs: END_MS, node: OTHER }])).toMatchObject({
    okToStop: false,
    offlinePartitions: 1,
    remarks: [`broker ${OTHER} has missed its heartbeats, so it counts as stopped`],
  });
});
