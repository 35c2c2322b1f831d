// Keeps src/cli to parsing and printing, and the simulator independent of it (ARCHITECTURE.md).
import { finding, importedPath, isInside } from './source.mjs';

/** @typedef {import('./source.mjs').Source} Source */

/** What works on disks, connections and processes. The command line may name only its types. */
const WORK = [
  'src/engine',
  'src/net',
  ...['child_process', 'dgram', 'dns', 'fs', 'http', 'http2', 'https', 'net', 'tls', 'worker_threads'].map(
    (name) => `node:${name}`,
  ),
];
/** These read what the user has typed or named: a file, an address, a password. */
const PARSING = ['existsSync', 'readFileSync', 'isIP', 'newCredential'];
/** It starts the program, and is no command. */
const LOADER = 'src/cli/program-loader.ts';

/** @param {Source} source */
export function workInCommandLine(source) {
  if (!isInside(source.file, ['src/cli']) || source.file === LOADER) return [];
  return source.imports.flatMap(({ text, start, values }) => {
    const used = values.filter((name) => !PARSING.includes(name));
    const path = importedPath(source, text);
    if (used.length === 0 || !isInside(path, WORK)) return [];
    const message = `src/cli only parses and prints; move the code that uses ${used.join(', ')} of ${path} below it`;
    return [finding(source, start, message)];
  });
}

/** @param {Source} source */
export function commandLineInSimulator(source) {
  if (!isInside(source.file, ['test/sim'])) return [];
  return source.imports.flatMap(({ text, start }) => {
    const path = importedPath(source, text);
    if (!isInside(path, ['src/cli', 'test/cli'])) return [];
    return [finding(source, start, `the simulator must not import ${path}; move that code below the command line`)];
  });
}
