import { expect, test } from 'vitest';
import { QuorumWarnings } from '../../../src/engine/driver/quorum-warnings.ts';

test('each reason for a stalled election is logged once', () => {
  const logged: unknown[] = [];
  const warnings = new QuorumWarnings((_level, event, detail) => logged.push([event, detail]));
  for (const why of ['slow', 'slow', 'empty', 'slow']) warnings.electionStalled({ kind: 'standstill', why });
  expect(logged).toEqual(['slow', 'empty'].map((why) => ['quorum-stands-still', { why }]));
});

test('the refusal of a controller names the cure only if that has another cluster id', () => {
  const messages: unknown[] = [];
  const warnings = new QuorumWarnings((_level, _event, detail) => messages.push(detail?.message));
  for (const clusterId of ['other', 'own'])
    warnings.refused({ kind: 'refusedReplica', replica: { id: 2, directoryId: null }, clusterId, why: '' }, 'own', 0);
  expect(messages).toEqual([expect.stringContaining('must be formatted with the same id'), undefined]);
});

test('an unknown node gets a few lines however many ids it uses, and a later problem is logged again', () => {
  const ids: unknown[] = [];
  const warnings = new QuorumWarnings((_level, _event, detail) => ids.push(detail?.id));
  const refuse = (id: number, nowMs: number): void =>
    warnings.refused(
      { kind: 'refusedReplica', replica: { id, directoryId: null }, clusterId: 'other', why: '' },
      'own',
      nowMs,
    );
  for (let id = 0; id < 5_000; id++) refuse(id, id);
  refuse(77, 600_000);
  expect(ids).toEqual([0, 1, 2, 3, 4, 77]);
});
