// Finds groups of files that all import each other, directly or not. Biome rejects circles that exist at run time, but
// ignores type imports.
import { dirname, join } from 'node:path';
import { isInside } from './source.mjs';

/** A few files may share their types with each other. More than that cannot be read one at a time. */
const MAX_CIRCLE_FILES = 3;

/** @typedef {ReadonlyMap<string, readonly string[]>} Graph The files that each file imports. */

/**
 * Tests are exempt, because the simulator's world and its actors all refer to each other.
 *
 * @param {readonly import('./source.mjs').Source[]} sources
 * @returns {string[]} One line for each circle that has too many files.
 */
export function importCircles(sources) {
  const graph = new Map(
    sources.map(({ file, imports }) => [
      file,
      imports.filter(({ text }) => text.startsWith('.')).map(({ text }) => join(dirname(file), text)),
    ]),
  );
  return circlesIn(graph)
    .filter((files) => files.length > MAX_CIRCLE_FILES && !files.every((file) => isInside(file, ['test'])))
    .map(
      (files) =>
        `${files[0]}:1: import circle of ${files.length} files, at most ${MAX_CIRCLE_FILES} are allowed; move a shared type or narrow an interface: ${files.join(', ')}`,
    );
}

/**
 * The strongly connected components that contain a circle, by Tarjan's algorithm.
 *
 * @param {Graph} graph
 * @returns {string[][]} The files of each component, sorted.
 */
function circlesIn(graph) {
  /** @type {string[][]} */
  const circles = [];
  /** @type {string[]} The visited files whose component is not complete yet. */
  const stack = [];
  /** @type {Map<string, number>} The position of each visited file on the stack; infinite once it has left it. */
  const positions = new Map();

  /** @param {string} file @returns {number} The lowest position on the stack that `file` can reach. */
  const visit = (file) => {
    const position = stack.push(file) - 1;
    positions.set(file, position);
    const targets = graph.get(file) ?? [];
    let lowest = position;
    for (const target of targets) lowest = Math.min(lowest, positions.get(target) ?? visit(target));
    if (lowest === position) {
      const component = stack.splice(position);
      for (const member of component) positions.set(member, Number.POSITIVE_INFINITY);
      if (component.length > 1 || targets.includes(file)) circles.push(component.sort());
    }
    return lowest;
  };

  for (const file of graph.keys()) if (!positions.has(file)) visit(file);
  return circles;
}
