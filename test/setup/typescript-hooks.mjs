// Module hooks with which every supported release of Node imports our TypeScript files.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transformWithOxc } from 'vite';

/** Tests of the examples run against the sources of the library that they import by its name. */
export const LIBRARY = new URL('../../src/index.ts', import.meta.url).href;

const { TEST_MUTATION_DIR } = process.env;
/** The texts that test/mutation runs in place of some files. @type {Record<string, string>} */
const CHANGED =
  TEST_MUTATION_DIR === undefined ? {} : JSON.parse(readFileSync(`${TEST_MUTATION_DIR}/sources.json`, 'utf8'));

/** @type {import('node:module').ResolveHook} */
export function resolve(specifier, context, next) {
  // These paths are complete. Node would look at the disk, and vitest would send a message, for each of them.
  if (/^\..*\.ts$/.test(specifier)) return { url: new URL(specifier, context.parentURL).href, shortCircuit: true };
  return next(specifier === 'quorate' ? LIBRARY : specifier, context);
}

/** @type {import('node:module').LoadHook} */
export async function load(url, context, next) {
  if (!/^file:.*\.ts(\?|$)/.test(url)) return next(url, context);
  const file = fileURLToPath(url);
  const { code, map } = await transformWithOxc(CHANGED[file] ?? readFileSync(file, 'utf8'), file);
  const positions = Buffer.from(JSON.stringify({ ...map, sourcesContent: [] })).toString('base64');
  const source = `${code}\n//# sourceMappingURL=data:application/json;base64,${positions}`;
  return { format: 'module', source, shortCircuit: true };
}
