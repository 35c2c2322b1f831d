import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ERROR_NUMBERS } from '../../../src/base/error.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import type { NodeConfig } from '../../../src/config/config.ts';
import type { FollowedQuorum } from '../../../src/migration/follower/ports.ts';
import { registerWithKafka } from '../../../src/migration/stand-in/controller-registration.ts';
import { PROCESS_TURNS } from '../../../src/server/kafka/turns.ts';

const ENDPOINT = { name: 'CONTROLLER', host: 'node-3', port: 9093 };
const PORT = { names: ['CONTROLLER'], security: { protocol: 'tls', sasl: {} } };
const NODE = { nodeId: 3, endpoints: [ENDPOINT], ports: [PORT] } as unknown as NodeConfig;
const LEADER = { id: 1, address: { host: 'node-1', port: 9093 } };
const SILENT = { failure: 'silent', message: 'no response' };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** There is no leader at the first attempt. Each later one gets the next result, after a second. */
function start(...results: object[]) {
  const status = vi.fn().mockReturnValueOnce({ leader: null }).mockReturnValue({ leader: LEADER });
  const quorum: FollowedQuorum = { status, committed: () => null };
  const request = vi.fn((_to, _api, _body, _timeoutMs, done) => void setTimeout(done, 1_000, results.shift()));
  const log = vi.fn();
  const stop = registerWithKafka(NODE, ONE_UUID, { quorum, link: { request }, turns: PROCESS_TURNS, log });
  return { request, log, stop };
}

const response = (code: keyof typeof ERROR_NUMBERS): object => ({ body: { errorCode: ERROR_NUMBERS[code] } });

test('tries until a leader accepts the node, and logs a repeated problem once', () => {
  const { request, log } = start(response('NOT_CONTROLLER'), SILENT, SILENT, response('NONE'));
  vi.runAllTimers();
  expect(request).toHaveBeenCalledTimes(4);
  expect(request.mock.lastCall?.slice(0, 3)).toMatchObject([
    LEADER.address,
    'ControllerRegistration',
    { controllerId: 3, listeners: [{ ...ENDPOINT, securityProtocol: 3 }] },
  ]);
  expect(log.mock.calls).toEqual([['warn', 'stand-in-not-registered', { problem: 'no response' }]]);
});

test('does not try again if it is stopped during a request', () => {
  const { request, log, stop } = start(SILENT);
  vi.advanceTimersByTime(1_500);
  stop();
  vi.runAllTimers();
  expect([request.mock.calls.length, log.mock.calls]).toEqual([1, []]);
});
