/** What health says about nodes that are starting, or that run different releases. */
import { expect, test } from 'vitest';
import { evaluateHealth } from '../../../src/client/health/health-verdict.ts';
import { broker, on, responses, WELL } from './findings.ts';

test('is not healthy until the broker of each combined node has registered', () => {
  const controllers = [responses(1), responses(2), on(responses(3), { brokerProblem: 'the broker is starting' })];
  const problemsWith = (...ids: number[]) =>
    evaluateHealth({ ...WELL, controllers, brokers: ids.map((id) => broker(id)) }).problems;
  expect(problemsWith(1, 2)).toEqual([
    { code: 'broker-starting', message: expect.stringContaining('the broker of node 3 has not registered yet') },
  ]);
  expect(problemsWith(1, 2, 3)).toEqual([]);
});

test('names the releases of controllers and brokers only if they differ', () => {
  const controllers = [1, 2, 3].map((id) => on(responses(id), { release: '1.1.0' }));
  const running = (release: string) => [
    broker(11, { setup: { release, runsAsRoot: false, maxOpenFiles: null, disconnectProblem: null } }),
  ];
  expect(evaluateHealth({ ...WELL, controllers, brokers: running('1.1.0') }).remarks).toEqual([]);
  expect(evaluateHealth({ ...WELL, controllers, brokers: running('1.0.0') }).remarks).toEqual([
    expect.stringContaining('Quorate 1.1.0 runs on nodes 1, 2, 3, and 1.0.0 runs on node 11; to finish the upgrade'),
  ]);
  expect(evaluateHealth({ ...WELL, controllers: controllers.with(2, responses(3)) }).remarks).toEqual([
    expect.stringContaining('and 0.9.0 or older runs on node 3'),
  ]);
});
