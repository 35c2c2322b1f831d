import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { AuditQuery } from '../../../src/schema/audit.ts';
import { MAX_FILE_BYTES, MAX_FILE_ENTRIES } from '../../../src/server/audit/audit-file.ts';
import { AuditLog } from '../../../src/server/audit/audit-log.ts';
import { MemoryDisk } from '../../engine/storage/memory-disk.ts';

const ALL: AuditQuery = { topic: null, principal: null, sinceMs: 0, limit: 0 };
const FIRST = 'audit-0.jsonl';
let disk: MemoryDisk;
let nowMs: number;
let warnings: unknown[];

beforeEach(() => {
  vi.useFakeTimers();
  [disk, nowMs, warnings] = [new MemoryDisk(), 1000, []];
});
afterEach(() => void vi.useRealTimers());

function open(): AuditLog {
  const audit = new AuditLog({
    nodeId: 1,
    disk,
    log: (_level, _event, { reason }) => warnings.push(reason),
    wallMs: () => nowMs,
  });
  audit.start();
  return audit;
}

/** Each deletion takes a second. */
function remove(audit: AuditLog, topic: string, principal = 'User:alice', detail: string | null = null): void {
  nowMs += 1000;
  audit.add('DeleteTopics', [{ resource: `topic ${topic}`, detail }], { principal, address: '10.0.0.7' });
}

function settle(): void {
  for (let round = 0; round < 4; round++) {
    vi.runAllTimers();
    disk.pump();
  }
}

function topicsIn(audit: AuditLog, filter: Partial<AuditQuery> = {}): string[] {
  return audit.describe({ ...ALL, ...filter }).entries.map(({ resource }) => resource.slice('topic '.length));
}

function writeThree(): AuditLog {
  const audit = open();
  for (const topic of ['a', 'b', 'c']) remove(audit, topic, topic === 'b' ? 'User:bob' : 'User:alice');
  settle();
  return audit;
}

function edit(path: string, change: (text: string) => string): void {
  disk.put(path, Buffer.from(change(Buffer.from(disk.raw(path)).toString())));
}

test('keeps its entries and the time of its beginning across a restart', () => {
  const before = writeThree().describe(ALL);
  expect(before).toMatchObject({ sinceMs: 1000, entries: [{ wallMs: 2000, principal: 'User:alice' }, {}, {}] });
  expect(open().describe(ALL)).toEqual(before);
  expect(warnings).toEqual([]);
});

test('filters by topic, user and time, and counts what exceeds the limit', () => {
  const audit = writeThree();
  expect(topicsIn(audit, { topic: 'c' })).toEqual(['c']);
  expect(topicsIn(audit, { principal: 'User:alice' })).toEqual(['a', 'c']);
  expect(topicsIn(audit, { sinceMs: 3000 })).toEqual(['b', 'c']);
  expect(audit.describe({ ...ALL, limit: 1 })).toMatchObject({ entries: [{ resource: 'topic c' }], omitted: 2 });
});

test('reads the resources of a large command later and in steps, and never flushes', () => {
  const run = vi.spyOn(disk, 'run');
  const audit = open();
  let read = 0;
  function* resources() {
    for (; read < 3000; read++) yield { resource: `topic t${read}`, detail: null };
  }
  audit.add('CreateTopics', resources(), undefined);
  expect(read).toBe(0);
  vi.advanceTimersToNextTimer();
  expect(read).toBeGreaterThan(0);
  expect(read).toBeLessThan(3000);
  settle();
  expect(topicsIn(open())).toHaveLength(3000);
  expect(new Set(run.mock.calls.flatMap(([, ops]) => ops.map(({ kind }) => kind)))).toEqual(
    new Set(['remove', 'write']),
  );
});

test.each([
  ['number', null],
  ['size', 'é'.repeat(5000)],
])('limits the %s of its entries, and says how far back the rest reach', (_what, detail) => {
  const audit = open();
  for (let n = 0; n < 2 * MAX_FILE_ENTRIES + 5; n++) remove(audit, `t${n}`, 'User:alice', detail);
  settle();
  const { entries, sinceMs } = open().describe(ALL);
  expect(entries.length).toBeLessThan(2 * MAX_FILE_ENTRIES);
  expect(entries).toHaveLength(audit.describe(ALL).entries.length);
  expect(entries.at(-1)?.wallMs).toBe(nowMs);
  expect(sinceMs).toBe((entries[0]?.wallMs ?? 0) + 1);
  expect(disk.list('').map((path) => disk.raw(path).length <= MAX_FILE_BYTES)).toEqual([true, true]);
});

test('continues after half a line that a crash left', () => {
  writeThree();
  edit(FIRST, (text) => text.slice(0, -9));
  remove(open(), 'd');
  settle();
  expect(topicsIn(open())).toEqual(['a', 'b', 'd']);
});

test('skips a damaged line, and no longer claims to reach back before it', () => {
  writeThree();
  edit(FIRST, (text) => text.replace('"topic b"', '?'));
  const audit = open();
  expect([topicsIn(audit), audit.describe(ALL).sinceMs]).toEqual([['a', 'c'], 4000]);
  expect(warnings).toEqual(['damaged lines were skipped']);
});

test('renames a file without a header, and begins again', () => {
  writeThree();
  edit(FIRST, (text) => text.slice(5));
  expect(open().describe(ALL)).toMatchObject({ entries: [], sinceMs: 4000 });
  expect(disk.list('')).toContain(`${FIRST}.corrupt`);
});

test('logs a full disk once, and writes the entries when there is space again', () => {
  disk.fault = () => ({ code: 'NO_SPACE', message: 'full' });
  const audit = writeThree();
  expect([topicsIn(audit), warnings]).toEqual([['a', 'b', 'c'], ['it is not written: full']]);
  disk.fault = () => null;
  settle();
  expect(topicsIn(open())).toEqual(['a', 'b', 'c']);
});

test('writes the queued entries before it closes', async () => {
  const audit = open();
  remove(audit, 'a');
  const closed = audit.close();
  disk.pump();
  await closed;
  expect(topicsIn(open())).toEqual(['a']);
});

test.each([
  ['number', null],
  ['size', 'é'.repeat(400)],
])('keeps older entries despite the %s of the entries of one request', (_what, detail) => {
  const audit = writeThree();
  const many = Array.from({ length: 25_000 }, (_, n) => ({ resource: `topic t${n}`, detail }));
  audit.add('DeleteAcls', many, undefined);
  settle();
  const { entries } = open().describe(ALL);
  expect(entries.slice(0, 3).map(({ resource }) => resource)).toEqual(['topic a', 'topic b', 'topic c']);
  const last = { detail: `${25_000 - (entries.length - 4)} more changes of this request are not listed` };
  expect(audit.describe({ ...ALL, topic: 't24999' }).entries).toMatchObject([last]);
});

test('keeps values and the whole revert across a restart, but cuts long values', () => {
  const revert = `quorate ${'x'.repeat(1000)}`;
  const effects = { values: [{ name: 'a', before: 'x'.repeat(1000), after: null }], losses: ['lost'], revert };
  open().add('AlterConfigs', [{ resource: 'topic a', detail: null, effects }], undefined);
  settle();
  const values = [{ name: 'a', before: `${'x'.repeat(399)}…`, after: null }];
  expect(open().describe(ALL).entries[0]?.effects).toEqual({ ...effects, values });
});

function createTokens(audit: AuditLog, principal: string, count: number): void {
  for (let n = 0; n < count; n++) {
    nowMs++;
    audit.add('CreateDelegationToken', [{ resource: `token ${n}`, detail: null }], { principal, address: '10.0.0.8' });
  }
  settle();
}

const resourcesBy = (audit: AuditLog, principal: string): readonly string[] =>
  audit.describe({ ...ALL, principal }).entries.map(({ resource }) => resource);

test('keeps all other changes while a user creates more tokens than it holds', () => {
  const running = writeThree();
  createTokens(running, 'User:mallory', 3 * MAX_FILE_ENTRIES);
  for (const audit of [running, open()]) {
    const { entries, sinceMs } = audit.describe(ALL);
    expect(entries.slice(0, 3).map(({ resource }) => resource)).toEqual(['topic a', 'topic b', 'topic c']);
    expect(sinceMs).toBe(1000);
    expect(entries.length).toBeLessThanOrEqual(2 * MAX_FILE_ENTRIES + 4);
    expect(entries.at(-1)?.wallMs).toBe(nowMs);
  }
  expect(disk.list('').filter((path) => disk.raw(path).length > MAX_FILE_BYTES)).toEqual([]);
});

test('drops the tokens of the user who has the most, and says that some are missing', () => {
  const running = open();
  createTokens(running, 'User:carol', 2);
  createTokens(running, 'User:mallory', 4 * MAX_FILE_ENTRIES);
  for (const audit of [running, open()]) {
    expect(resourcesBy(audit, 'User:carol')).toEqual(['token 0', 'token 1', 'token (others)']);
    expect(resourcesBy(audit, 'User:mallory')).not.toContain('token 0');
  }
});

test('lists the changes of tokens among the others by their time', () => {
  const audit = open();
  remove(audit, 'a');
  createTokens(audit, 'User:alice', 1);
  remove(audit, 'b');
  settle();
  expect(resourcesBy(open(), 'User:alice')).toEqual(['topic a', 'token 0', 'topic b']);
});
