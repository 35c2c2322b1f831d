/**
 * The entry of the builds with a planted bug. To repeat one seed:
 * `npm run sim -- --profile forgetting --seed 4711 --trace`.
 */
import { runAsProgram } from '../cli/separate-worlds.ts';

await runAsProgram('forgetting');
