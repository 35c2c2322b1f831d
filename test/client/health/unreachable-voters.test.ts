import { expect, test } from 'vitest';
import { evaluateHealth, type HealthFindings } from '../../../src/client/health/health-verdict.ts';
import type { UnreachableVoter } from '../../../src/schema/commands/reports/voter-checks.ts';
import { counts, listener, TWO_OF_THREE, WELL } from './findings.ts';

const THIRD: UnreachableVoter = {
  voterId: 3,
  address: 'host3:9093',
  nodeIds: [101, 102],
  cause: 'TIMEOUT',
  detail: 'no response in time',
};
const FOUND: HealthFindings = {
  ...WELL,
  proposal: { tookMs: 3, counts: { ...counts(0, 0, 0), unreachableVoters: [THIRD] } },
};

function codesWith(more: Partial<HealthFindings>): readonly string[] {
  return evaluateHealth({ ...FOUND, ...more }).problems.map(({ code }) => code);
}

test('names the nodes, the voter, the cause and what to check', () => {
  const message = expect.stringMatching(/^nodes 101, 102 cannot .* voter 3 at host3:9093: .*times out .* firewalls/);
  expect(evaluateHealth(FOUND)).toMatchObject({ healthy: false, problems: [{ code: 'voter-unreachable', message }] });
});

test('a voter that is down gets no second problem', () => {
  expect(codesWith({ quorum: TWO_OF_THREE })).toEqual(['voter-silent', 'no-spare-voter']);
});

test('a rolling restart excuses only the voter that has its turn', () => {
  expect(codesWith({ turn: { nodeIds: [3], activity: null } })).toEqual([]);
  expect(codesWith({ turn: { nodeIds: [2], activity: null } })).toEqual(['voter-unreachable']);
});

test('a failing listener explains only the failures at its own address', () => {
  const failingAt = (address: string): Partial<HealthFindings> => ({
    listeners: [listener(3, { role: 'CONTROLLER', state: 'FAILING', address })],
  });
  expect(codesWith(failingAt('host3:9093'))).toEqual(['listener-failing']);
  expect(codesWith(failingAt('host3:9090'))).toEqual(['listener-failing', 'voter-unreachable']);
});
