// Checks that a folder of src imports only the folders in its row, and that the quorum does not import the
// operations (ARCHITECTURE.md).
import { relative } from 'node:path';
import { finding, importedPath, isInside } from './source.mjs';

/** The folders that all upper folders may import. */
const SHARED = ['net', 'config', 'jvm', 'engine', 'schema', 'metadata', 'planner', 'raft', 'base'];

/** Each folder of src, and the folders that it may import. @type {Readonly<Record<string, readonly string[]>>} */
const LAYERS = {
  base: [],
  raft: ['base'],
  planner: ['base'],
  metadata: ['base'],
  schema: ['metadata', 'raft', 'base'],
  controller: ['schema', 'metadata', 'planner', 'base'],
  engine: ['controller', 'schema', 'metadata', 'raft', 'base'],
  jvm: ['base'],
  net: ['jvm', 'schema', 'metadata', 'raft', 'base'],
  config: ['jvm', 'raft', 'base'],
  brokers: ['net', 'config', 'jvm', 'schema', 'metadata', 'planner', 'base'],
  client: ['brokers', 'net', 'config', 'jvm', 'schema', 'metadata', 'planner', 'raft', 'base'],
  server: ['client', 'brokers', 'controller', ...SHARED],
  directories: ['client', 'brokers', ...SHARED],
  embedded: ['directories', 'server', 'client', ...SHARED],
  migration: ['directories', 'server', 'client', 'brokers', 'controller', ...SHARED],
  node: ['migration', 'directories', 'server', 'client', 'brokers', ...SHARED],
  checker: ['client', 'config', 'schema', 'base'],
  cli: ['checker', 'node', 'migration', 'directories', 'server', 'client', 'brokers', ...SHARED],
  'public-types.ts': ['server', 'client', 'schema', 'metadata', 'raft', 'base'],
  'index.ts': [
    'public-types.ts',
    'embedded',
    'server',
    'client',
    'net',
    'config',
    'engine',
    'controller',
    'schema',
    'metadata',
    'raft',
    'base',
  ],
};

/** What Quorate does by itself to keep brokers working. The quorum sees it only through `operations-view.ts`. */
const OPERATIONS = 'controller/operations';
/** Only these may import the operations: the server, and the files that put both halves into one controller. */
const ABOVE_OPERATIONS = [
  OPERATIONS,
  'controller/controller.ts',
  'controller/effects.ts',
  'controller/periodic/periodic-work.ts',
  'controller/term.ts',
  'server',
];

/** @param {import('./source.mjs').Source} source */
export function forbiddenImports(source) {
  if (!isInside(source.file, ['src'])) return [];
  const file = relative('src', source.file);
  const [own = ''] = file.split('/');
  return source.imports.flatMap(({ text, start }) => {
    if (!text.startsWith('.')) return [];
    const target = importedPath(source, text);
    if (!isInside(target, ['src'])) return [finding(source, start, `src must not import ${target}`)];
    const path = relative('src', target);
    if (isInside(path, [OPERATIONS]) && !isInside(file, ABOVE_OPERATIONS))
      return [finding(source, start, `the quorum must not import ${path}; use controller/operations-view.ts`)];
    if (isInside(path, [own, ...(LAYERS[own] ?? [])])) return [];
    return [finding(source, start, `${own} must not import ${path}; see the table in tools/tidy/layers.mjs`)];
  });
}
