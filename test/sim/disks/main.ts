/**
 * The entry of the bundles with a planted bug. To repeat one seed:
 * `npm run sim -- --profile disks --seed 4711 --trace`.
 */
import { runAsProgram } from '../cli/separate-worlds.ts';

await runAsProgram('disks');
