import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { NodeSetup } from '../../../../src/node/supervisor/restart/comparison/node-setup.ts';
import { ADDED, changedEnvironment } from '../../../../src/node/supervisor/restart/environment-file.ts';
import { readInstallation } from '../../../../src/node/supervisor/restart/installation.ts';
import type { CheckOutput } from '../../../../src/node/supervisor/restart/own-program.ts';
import { OwnRun } from '../../../../src/node/supervisor/restart/own-run.ts';
import { writeFakeRelease } from '../broker/fake-release.ts';

const MIB = 2 ** 20;

async function startRun({ freeBytes = 1024 * MIB, hasBroker = true } = {}) {
  const dir = mkdtempSync(join(tmpdir(), 'quorate-run-'));
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => {
    vi.useRealTimers();
    rmSync(dir, { recursive: true });
  });
  const paths = { program: 'bin/quorate', file: join(dir, 'file'), environmentFile: null, kafkaHome: dir };
  writeFakeRelease(dir, '', '4.0.0');
  const [check, stopForRestart] = [vi.fn(async (): Promise<CheckOutput> => ({ problem: null })), vi.fn()];
  const own = new OwnRun({
    program: { check, directory: dir },
    setup: { listeners: [] as NodeSetup['listeners'] } as NodeSetup,
    secrets: [],
    paths,
    started: await readInstallation(paths),
    env: { KAFKA_HOME: dir },
    hasBroker,
    freeMemory: async () => freeBytes,
  });
  const run = own.of({
    condition: () => ({ problem: null, isStopping: false, hasFailedStart: false }),
    stopForRestart,
    log: () => {},
  });
  return { run, check, stopForRestart, paths, dir };
}

test('repeats a check for a plan, but for a turn only if it is old, has failed, or the file has changed', async () => {
  const { run, check, paths } = await startRun();
  const plan = { checkTerms: { acceptedKeys: [], brokerCount: 3 } };
  let checkId = 0;
  const countChecks = async (terms = {}): Promise<number> => {
    await run.follow({ checkId: ++checkId, ...terms }, performance.now());
    expect(run.report().check?.checkId).toBe(checkId);
    return check.mock.calls.length;
  };
  expect([await countChecks(plan), await countChecks(plan), await countChecks()]).toEqual([1, 2, 2]);
  vi.advanceTimersByTime(299_000);
  expect(await countChecks()).toBe(2);
  vi.advanceTimersByTime(1_000);
  expect(await countChecks()).toBe(3);
  writeFileSync(paths.file, 'a=1');
  check.mockResolvedValueOnce({ problem: 'broken' });
  expect([await countChecks(), await countChecks(), await countChecks()]).toEqual([4, 5, 5]);
});

test('stops only for a fresh order to its own run, after a check of the files that it has then', async () => {
  const { run, check, stopForRestart, paths, dir } = await startRun();
  const [order, nowMs] = [{ restartRunId: run.report().runId }, performance.now()];
  await run.follow(order, nowMs);
  check.mockResolvedValueOnce({ problem: 'broken' });
  await run.follow({ checkId: 1 }, nowMs);
  await run.follow(order, nowMs);
  await run.follow({ checkId: 2 }, nowMs);
  await run.follow({ restartRunId: 'another' }, nowMs);
  await run.follow(order, nowMs - 10_000);
  writeFileSync(paths.file, 'a=1');
  writeFakeRelease(dir, '', '3.9.2');
  await run.follow(order, nowMs);
  expect(stopForRestart).not.toHaveBeenCalled();
  expect(run.report().changes).toEqual([`${paths.file} has changed`, 'Kafka 3.9.2 is installed in place of 4.0.0']);
  await run.follow({ checkId: 2 }, nowMs);
  expect(run.report().check).toEqual({ checkId: 2, problem: null, maxMetadataVersion: 21 });
  await run.follow(order, nowMs);
  expect(stopForRestart).toHaveBeenCalledOnce();
});

test('starts no check that does not fit into the free memory, and does not stop without it', async () => {
  const { run, check, stopForRestart } = await startRun({ freeBytes: 64 * MIB });
  await run.follow({ checkId: 1 }, performance.now());
  expect(check).not.toHaveBeenCalled();
  expect(run.report().check?.problem).toMatch(/needs 192.0 MiB of memory, and only 64.0 MiB are free.*by hand/);
  await run.follow({ restartRunId: run.report().runId }, performance.now());
  expect(stopForRestart).not.toHaveBeenCalled();
});

test('a node without a broker needs less memory for its check', async () => {
  const { run, check } = await startRun({ freeBytes: 64 * MIB, hasBroker: false });
  await run.follow({ checkId: 1 }, performance.now());
  expect(check).toHaveBeenCalledOnce();
});

test('removes a variable that an earlier restart has added', () => {
  expect(changedEnvironment({ B: '1', [ADDED]: 'B' }, 'B=1', '')).toEqual({ [ADDED]: 'B' });
});

test.each([
  ['# note\nA=1\nB="-x=1 \\\n-y"\n', { A: 'of systemd', B: '-x=1 -y', [ADDED]: 'B' }],
  ["A='2'", { A: '2' }],
  ['', 'A was removed'],
  ['A=1\nSERVER_ARGS=other', 'SERVER_ARGS has changed'],
  ['A=a"b"', 'A has a backslash or inner quotes'],
  ['A=1\nexport B=2', 'a changed line is not NAME=value'],
])('applies the environment file %j only as systemd would', (text, expected) => {
  expect(changedEnvironment({ A: 'of systemd' }, 'A=1\n', text)).toEqual(expected);
});
