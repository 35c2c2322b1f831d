import { expect, test } from 'vitest';
import { evaluateHealth } from '../../../src/client/health/health-verdict.ts';
import { counts, WELL } from './findings.ts';

test('health notes the deleted topics that are kept, and stays healthy', () => {
  const proposal = { tookMs: 3, counts: { ...counts(0, 0, 0), keptTopics: 2, keptBytes: 3 * 2 ** 30 } };
  const { healthy, remarks } = evaluateHealth({ ...WELL, proposal });
  expect(healthy).toBe(true);
  expect(remarks).toContainEqual(expect.stringMatching(/files of 2 deleted topics \(3.0 GiB\).*quorate topics kept/));
  expect(evaluateHealth(WELL).remarks.join()).not.toContain('deleted topic');
});
