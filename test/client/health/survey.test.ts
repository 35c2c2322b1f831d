/** How long a survey waits for a controller whose machine is silent. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { surveyControllers } from '../../../src/client/health/survey.ts';
import { SILENT_MS } from '../../../src/client/health/voter-states.ts';
import { FakeAdmin } from '../../cli/fake-admin.ts';
import { controllerDescription } from '../../fixtures/descriptions.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** The controller at `a:1` responds after `firstMs`, and the one at `b:1` after `secondMs`. Neither knows a leader. */
async function statusesAfter(firstMs: number, secondMs: number): Promise<readonly (number | string)[]> {
  const admin = new FakeAdmin();
  admin.describeCluster = async (options) => {
    const nodeId = options?.address === 'a:1' ? 1 : 2;
    await new Promise((resolve) => setTimeout(resolve, nodeId === 1 ? firstMs : secondMs));
    return controllerDescription(0, { nodeId, leader: null });
  };
  const survey = surveyControllers(admin, ['a:1', 'b:1']);
  await vi.advanceTimersByTimeAsync(Math.max(firstMs, secondMs));
  return (await survey).controllers.map(({ status }) => (typeof status === 'string' ? status : status.nodeId));
}

test('gives up on a silent controller soon after another one has responded', async () => {
  expect(await statusesAfter(10, 2 * SILENT_MS)).toEqual([1, 'b:1: no response within 2000 ms']);
});

test('waits for all controllers if the client or its network is slow', async () => {
  expect(await statusesAfter(2 * SILENT_MS, 2.5 * SILENT_MS)).toEqual([1, 2]);
});
