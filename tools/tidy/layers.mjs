// Checks that a folder of src imports only the folders in its row (ARCHITECTURE.md).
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
  net: ['jvm', 'engine', 'schema', 'metadata', 'raft', 'base'],
  config: ['jvm', 'raft', 'base'],
  brokers: ['net', 'config', 'jvm', 'engine', 'controller', 'schema', 'metadata', 'planner', 'base'],
  client: ['brokers', 'net', 'config', 'jvm', 'schema', 'metadata', 'planner', 'raft', 'base'],
  server: ['client', 'brokers', 'controller', ...SHARED],
  directories: ['client', 'brokers', ...SHARED],
  migration: ['directories', 'server', 'client', 'brokers', 'controller', ...SHARED],
  node: ['migration', 'directories', 'server', 'client', 'brokers', ...SHARED],
  cli: ['node', 'migration', 'directories', 'server', 'client', 'brokers', ...SHARED],
  'index.ts': ['server', 'client', 'net', 'config', 'engine', 'controller', 'schema', 'metadata', 'raft', 'base'],
};

/** @param {import('./source.mjs').Source} source */
export function forbiddenImports(source) {
  if (!isInside(source.file, ['src'])) return [];
  const [own = ''] = relative('src', source.file).split('/');
  return source.imports.flatMap(({ text, start }) => {
    if (!text.startsWith('.')) return [];
    const target = importedPath(source, text);
    if (!isInside(target, ['src'])) return [finding(source, start, `src must not import ${target}`)];
    const path = relative('src', target);
    if (isInside(path, [own, ...(LAYERS[own] ?? [])])) return [];
    return [finding(source, start, `${own} must not import ${path}; see the table in tools/tidy/layers.mjs`)];
  });
}
