/** A decision that is never written, for example because the uncommitted tail is full, does no harm. */

import { expect, test } from 'vitest';
import type { Outcome } from '../../src/controller/outcome.ts';
import type { RegisterBrokerCommand } from '../../src/schema/commands/commands.ts';
import { registerCommand } from '../fixtures/records.ts';
import { named } from './requests.ts';
import { activeWorld, CLUSTER_ID } from './world.ts';

const SESSION_MS = 1_000;

function register(life: string): RegisterBrokerCommand {
  return registerCommand({ clusterId: CLUSTER_ID, incarnationId: named(life) });
}

function codeOf(outcome: Outcome): string {
  return outcome.kind === 'failed' ? outcome.failure.code : 'decided';
}

test('a broker may retry a registration at once, and a second process is rejected only once it is written', () => {
  const world = activeWorld({ brokerSessionTimeoutMs: SESSION_MS });
  world.run(register('first life'));
  world.nowMs += SESSION_MS;
  const unwritten = world.controller.execute(register('second life'), world.now, world.endOffset);
  expect(codeOf(unwritten)).toBe('decided');
  world.endOffset++;
  expect(codeOf(world.run(register('second life')).outcome as Outcome)).toBe('decided');
  expect(codeOf(world.run(register('third life')).outcome as Outcome)).toBe('DUPLICATE_BROKER_REGISTRATION');
  world.nowMs += SESSION_MS;
  expect(codeOf(world.run(register('third life')).outcome as Outcome)).toBe('decided');
});
