// `npm run check`: checks the format, lint rules, types, house rules and generated files. It runs no tests.
import { runSteps } from './run-steps.mjs';
import { CHECKS, COMPILE } from './steps.mjs';

await runSteps([COMPILE, ...CHECKS]);
