import { expect, test } from 'vitest';
import { QuorumWarnings } from '../../../src/engine/driver/quorum-warnings.ts';

test('each reason for a stalled election is logged once', () => {
  const logged: unknown[] = [];
  const warnings = new QuorumWarnings((_level, event, detail) => logged.push([event, detail]));
  for (const why of ['slow', 'slow', 'empty', 'slow']) warnings.electionStalled({ kind: 'standstill', why });
  expect(logged).toEqual(['slow', 'empty'].map((why) => ['quorum-stands-still', { why }]));
});
