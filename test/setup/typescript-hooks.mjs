// Module hooks for our TypeScript files. Node strips their types itself, and keeps all positions.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** Tests of the examples run against the sources of the library that they import by its name. */
export const LIBRARY = new URL('../../src/index.ts', import.meta.url).href;

const { TEST_MUTATION_DIR } = process.env;
/** The texts that test/mutation runs in place of some files. @type {Record<string, string>} */
const CHANGED =
  TEST_MUTATION_DIR === undefined ? {} : JSON.parse(readFileSync(`${TEST_MUTATION_DIR}/sources.json`, 'utf8'));

/** @type {import('node:module').ResolveHookSync} */
export function resolve(specifier, context, next) {
  // These paths are complete. Node would look at the disk, and vitest would send a message, for each of them.
  if (/^\..*\.ts$/.test(specifier)) return { url: new URL(specifier, context.parentURL).href, shortCircuit: true };
  return next(specifier === 'quorate' ? LIBRARY : specifier, context);
}

/** @type {import('node:module').LoadHookSync} */
export function load(url, context, next) {
  if (!/^file:.*\.ts(\?|$)/.test(url)) return next(url, context);
  const file = fileURLToPath(url);
  return { format: 'module-typescript', source: CHANGED[file] ?? readFileSync(file, 'utf8'), shortCircuit: true };
}
