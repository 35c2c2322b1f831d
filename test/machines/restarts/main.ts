/** `npm test -- restarts [CASE…]`: rolling restarts of real brokers under load. The case `kafka` is the comparison. */
import assert from 'node:assert/strict';
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installQuorate } from '../../e2e/installed-copy.ts';
import { CASES, restartByHand } from './cases.ts';
import { LoadedNodes } from './loaded-nodes.ts';

const KAFKA_RUNS = 3;

const known = [...Object.keys(CASES), 'kafka'];
const names = process.argv.length > 2 ? process.argv.slice(2) : known;
for (const name of names) assert.ok(known.includes(name), `there is no case ${name}; the cases: ${known.join(', ')}`);
const chosen = Object.entries(CASES).filter(([name]) => names.includes(name));
const logDir = mkdtempSync(join(tmpdir(), 'quorate-restarts-'));
const dir = join(logDir, 'opt');
chmodSync(logDir, 0o755);
console.log(`the logs go to ${logDir}`);

if (chosen.length > 0) {
  const options = { controllers: 'quorate', program: installQuorate(dir, '9.0.0') } as const;
  const measured = await LoadedNodes.run(options, logDir, async (loaded) => {
    for (const [name, act] of chosen) await loaded.measure(name, (order) => act(loaded.nodes, order, dir));
  }).finally(() => rmSync(dir, { recursive: true }));
  for (const [name, figures] of measured) {
    for (const { failed } of Object.values(figures)) assert.equal(failed, 0, `${name}: sends have failed`);
    assert.equal(figures['java-default']?.lost, 0, `${name}: messages with acks=all are lost`);
  }
}
if (names.includes('kafka')) {
  await LoadedNodes.run({ controllers: 'kafka' }, logDir, async (loaded) => {
    for (let run = 1; run <= KAFKA_RUNS; run++)
      await loaded.measure(`run ${run}`, (order) => restartByHand(loaded, order));
  });
}
