/** Kafka's own controllers write a log from random requests, and Quorate reads it. See random-log/README.md. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { TEST_SEED } from '../../seed.ts';
import { CHECKS, compareWithKafka } from './random-log/read/compare.ts';
import { type RunPlan, type RunReport, runPlan } from './random-log/run-plan.ts';
import { writeLog } from './random-log/write/write-log.ts';

const { QUORATE_RANDOM_REQUESTS = '3000', QUORATE_RANDOM_DIR } = process.env;
if (!/^[1-9]\d{2,6}$/.test(QUORATE_RANDOM_REQUESTS))
  throw new TypeError(`QUORATE_RANDOM_REQUESTS needs a number of 3 to 7 digits, not '${QUORATE_RANDOM_REQUESTS}'`);
const REQUESTS = Number(QUORATE_RANDOM_REQUESTS);
/** It only ends a run that hangs. */
const TIMEOUT_MS = 600_000 + 100 * REQUESTS;

test.each(['3.9.2', '4.4.0'] as const)(
  'reaches the same state as Kafka %s from the files of each of its voters',
  async (release) => {
    const parent = QUORATE_RANDOM_DIR ? resolve(QUORATE_RANDOM_DIR) : mkdtempSync(join(tmpdir(), 'quorate-random-'));
    const plan = runPlan(release, TEST_SEED, REQUESTS, parent);
    const report = await keptOrNewRun(plan);
    const { faults, counts } = await compareWithKafka(plan, report);
    writeFileSync(join(plan.directory, 'comparison.json'), JSON.stringify({ faults, counts }, null, 2));
    const repeat = `to compare again, set QUORATE_RANDOM_DIR=${parent}`;
    expect(faults, repeat).toEqual([]);
    expect(report.missing, `requests that never succeeded, and records that never appeared; ${repeat}`).toEqual([]);
    expect(Object.keys(counts), repeat).toEqual(expect.arrayContaining(Object.values(CHECKS)));
    if (!QUORATE_RANDOM_DIR) rmSync(parent, { recursive: true });
  },
  TIMEOUT_MS,
);

/** A run is complete once it has its report. */
async function keptOrNewRun(plan: RunPlan): Promise<RunReport> {
  const file = join(plan.directory, 'report.json');
  if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8')) as RunReport;
  rmSync(plan.directory, { recursive: true, force: true });
  mkdirSync(plan.directory, { recursive: true });
  const report = await writeLog(plan);
  writeFileSync(file, JSON.stringify(report, null, 2));
  return report;
}
