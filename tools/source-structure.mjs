// Checks the structure of the source tree: import circles, and the number of files in a folder.
import { dirname, join, sep } from 'node:path';
import { parseSync, Visitor } from 'vite';

/** A few files may share their types with each other. More than that cannot be read one at a time. */
const MAX_CIRCLE_FILES = 3;
const MAX_FOLDER_FILES = 30;

/** @typedef {{ readonly target: string, readonly isTypeOnly: boolean }} Import */
/** @typedef {ReadonlyMap<string, readonly string[]>} Graph The files that each file imports. */

/**
 * Finds import circles: groups of files that all import each other, directly or not. A circle that exists at run time
 * is always a finding. One that needs a type import to close is a finding if it has more than three files. Tests
 * are exempt from that limit, because the simulator's world and its actors all refer to each other.
 *
 * @param {ReadonlyMap<string, string>} sources The text of each file, by its path.
 * @returns {string[]} One line for each circle.
 */
export function importCircles(sources) {
  const imports = [...sources].map(([file, text]) => ({ file, list: importsOf(file, text) }));
  /** @param {(entry: Import) => boolean} counts */
  const circlesOf = (counts) =>
    circlesIn(new Map(imports.map(({ file, list }) => [file, list.filter(counts).map(({ target }) => target)])));
  const atRunTime = circlesOf(({ isTypeOnly }) => !isTypeOnly);
  const tooLarge = circlesOf(() => true).filter(
    (files) => files.length > MAX_CIRCLE_FILES && !files.every((file) => file.startsWith(`test${sep}`)),
  );
  return [
    ...atRunTime.map((files) => `${files[0]}:1: import circle at run time: ${files.join(', ')}`),
    ...tooLarge.map(
      (files) =>
        `${files[0]}:1: import circle of ${files.length} files, at most ${MAX_CIRCLE_FILES} are allowed; move a shared type or narrow an interface: ${files.join(', ')}`,
    ),
  ];
}

/**
 * @param {readonly string[]} files Source files. Those in a subfolder do not count for its parent.
 * @returns {string[]} One line for each folder with too many files.
 */
export function crowdedFolders(files) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const file of files) counts.set(dirname(file), (counts.get(dirname(file)) ?? 0) + 1);
  return [...counts]
    .filter(([, count]) => count > MAX_FOLDER_FILES)
    .map(
      ([folder, count]) =>
        `${folder}:1: ${count} source files, at most ${MAX_FOLDER_FILES} are allowed; group them in subfolders by subject`,
    );
}

/**
 * The relative imports and re-exports of a file. `import { type A }` is not type-only, since it still loads the module.
 *
 * @param {string} file
 * @param {string} text
 * @returns {Import[]}
 */
function importsOf(file, text) {
  const { program, errors } = parseSync(file, text);
  if (errors.length > 0) throw new Error(`cannot parse ${file}: ${errors[0]?.message}`);
  /** @type {Import[]} */
  const imports = [];
  /** @param {import('vite').ESTree.Node | null} source @param {boolean} isTypeOnly */
  const add = (source, isTypeOnly) => {
    if (source?.type === 'Literal' && typeof source.value === 'string' && source.value.startsWith('.'))
      imports.push({ target: join(dirname(file), source.value), isTypeOnly });
  };
  new Visitor({
    ImportDeclaration: (node) => add(node.source, node.importKind === 'type'),
    ExportNamedDeclaration: (node) => add(node.source, node.exportKind === 'type'),
    ExportAllDeclaration: (node) => add(node.source, node.exportKind === 'type'),
    ImportExpression: (node) => add(node.source, false),
    TSImportType: (node) => add(node.source, true),
  }).visit(program);
  return imports;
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
