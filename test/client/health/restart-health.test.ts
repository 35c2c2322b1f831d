import { expect, test } from 'vitest';
import { evaluateHealth, type HealthFindings } from '../../../src/client/health/health-verdict.ts';
import { broker, counts, isSilent, on, quorum, responses, TWO_OF_THREE, WELL } from './findings.ts';

const IN_TURN: HealthFindings = {
  ...WELL,
  controllers: [responses(1), responses(2), isSilent(3)],
  quorum: TWO_OF_THREE,
  proposal: { tookMs: 3, counts: counts(0, 9, 0) },
  brokers: [broker(1), broker(2), broker(3, { fenced: true, runsWhileFenced: false })],
  turn: { nodeIds: [3], activity: 'stopping' },
};
const printed = (findings: HealthFindings): readonly string[] =>
  evaluateHealth(findings).problems.flatMap(({ code, causedBy }) => (causedBy === undefined ? [code] : []));

test('a turn is one problem, and nothing advises to remove the node', () => {
  expect(printed(IN_TURN)).toEqual(['node-restarting']);
  expect(JSON.stringify(evaluateHealth(IN_TURN))).not.toContain('remove-node');
});

test('a turn hides neither another failure nor harm to clients', () => {
  const brokers = [broker(2, { fenced: true }), broker(3, { fenced: true })];
  expect(printed({ ...IN_TURN, brokers, proposal: { tookMs: 3, counts: counts(1, 9, 0) } })).toEqual([
    'offline-partitions',
    'node-restarting',
    'under-replicated-partitions',
    'broker-fenced',
  ]);
});

test('advises a restart by hand for an outdated sole voter', () => {
  const outdatedNodes = [1, 101].map((nodeId) => ({ nodeId, changes: [`file ${nodeId} has changed`] }));
  const proposal = { tookMs: 3, counts: { ...counts(0, 0, 0), outdatedNodes } };
  const { remarks } = evaluateHealth({ ...WELL, controllers: [responses(1)], quorum: quorum([]), proposal });
  expect(remarks).toEqual([expect.stringContaining('by hand'), expect.stringContaining('cluster restart --id 101')]);
});

test('says that the list of outdated nodes may grow, unless it has all nodes', () => {
  const remarkOn = (nodeIds: readonly number[]): string | undefined => {
    const outdatedNodes = nodeIds.map((nodeId) => ({ nodeId, changes: ['its file has changed'] }));
    const proposal = { tookMs: 3, counts: { ...counts(0, 0, 0), outdatedNodes } };
    return evaluateHealth({ ...WELL, brokers: [broker(101)], proposal }).remarks[0];
  };
  expect(remarkOn([1, 2, 3])).toContain('check again in a few seconds');
  expect(remarkOn([1, 2, 3, 101])).toContain('are outdated: its file has changed; to apply that');
});

test('quotes why the leader rejects a voter, and does not blame its disk', () => {
  const controllers = [responses(1), responses(2), on(responses(3), { peerProblem: 'is no super user' })];
  const [first] = evaluateHealth({ ...WELL, controllers, quorum: TWO_OF_THREE }).problems;
  expect(first?.message).toContain('it is no super user');
  expect(first?.message).not.toContain('disk');
});
