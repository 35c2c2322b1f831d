/**
 * `npm test -- restarts [--partitions N] [CASE…]`: rolling restarts of real brokers under load. The cases `kafka` and
 * `kafka-killed` are the comparison. `--partitions` adds idle ones.
 */
import assert from 'node:assert/strict';
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { installQuorate } from '../../e2e/installed-copy.ts';
import { CASES, KAFKA_CASES } from './cases.ts';
import { LoadedNodes } from './loaded-nodes.ts';

const KAFKA_RUNS = 3;

const { values, positionals } = parseArgs({ options: { partitions: { type: 'string' } }, allowPositionals: true });
const idlePartitions = Number(values.partitions ?? 0);
assert.ok(Number.isSafeInteger(idlePartitions) && idlePartitions >= 0, '--partitions takes a whole number');
const known = Object.keys({ ...CASES, ...KAFKA_CASES });
const names = positionals.length > 0 ? positionals : known;
for (const name of names) assert.ok(known.includes(name), `there is no case ${name}; the cases: ${known.join(', ')}`);
const chosen = Object.entries(CASES).filter(([name]) => names.includes(name));
const logDir = mkdtempSync(join(tmpdir(), 'quorate-restarts-'));
const dir = join(logDir, 'opt');
chmodSync(logDir, 0o755);
console.log(`the logs go to ${logDir}`);

if (chosen.length > 0) {
  const options = { controllers: 'quorate', program: installQuorate(dir, '9.0.0'), idlePartitions } as const;
  const measured = await LoadedNodes.run(options, logDir, async (loaded) => {
    for (const [name, act] of chosen) await loaded.measure(name, (order) => act(loaded.nodes, order, dir));
  }).finally(() => rmSync(dir, { recursive: true }));
  for (const [name, figures] of measured) {
    for (const { failed } of Object.values(figures)) assert.equal(failed, 0, `${name}: sends have failed`);
    assert.equal(figures['java-default']?.lost, 0, `${name}: messages with acks=all are lost`);
  }
}
for (const [name, act] of Object.entries(KAFKA_CASES).filter(([one]) => names.includes(one))) {
  await LoadedNodes.run({ controllers: 'kafka', idlePartitions }, logDir, async (loaded) => {
    for (let run = 1; run <= KAFKA_RUNS; run++)
      await loaded.measure(`${name}, run ${run}`, (order) => act(loaded, order));
  });
}
