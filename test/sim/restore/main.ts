/** The entry of the bundles with a planted bug. It takes `[seeds] [first]`, and stops at the first failure. */
import { print } from '../cli/print.ts';
import { runMarkers } from './run-markers.ts';
import { runPasts } from './run-pasts.ts';
import { runPowerLosses } from './run-power-losses.ts';

const [count = 100, first = 1] = process.argv.slice(2, 4).map(Number);
for (let seed = first; seed < first + count; seed++) {
  const violation = runMarkers(seed).violation ?? runPowerLosses(seed).violation ?? runPasts(seed).violation;
  if (violation === null) continue;
  print(`seed ${seed}: ${violation.oracle}: ${violation.invariant}: ${violation.message}`);
  process.exitCode = 1;
  break;
}
