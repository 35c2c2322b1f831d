// Checks the rules of this project that no linter knows: which folder may import which, what pure folders must not use, no cycles,
// forbidden words, no dead links in pages, and current tables in them. Needs a build. `npm run check` runs it. Each finding is one
// line: file:line: rule.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, normalize, relative, sep } from 'node:path';
import { deadLinks } from './dead-links.mjs';
import { stalePages } from './docs.mjs';
import { crowdedFolders, importCircles } from './source-structure.mjs';

/** Each folder of src, and the folders that it may import (ARCHITECTURE.md). */
const ARROWS = {
  base: [],
  raft: ['base'],
  metadata: ['base'],
  schema: ['metadata', 'raft', 'base'],
  controller: ['schema', 'metadata', 'base'],
  engine: ['controller', 'schema', 'metadata', 'raft', 'base'],
  net: ['engine', 'schema', 'metadata', 'raft', 'base'],
  config: ['raft', 'base'],
  client: ['net', 'config', 'schema', 'metadata', 'raft', 'base'],
  server: ['client', 'net', 'config', 'engine', 'controller', 'schema', 'metadata', 'raft', 'base'],
  cli: ['server', 'client', 'net', 'config', 'engine', 'schema', 'metadata', 'raft', 'base'],
  'index.ts': ['*'],
};
const PURE = [
  'src/raft',
  'src/metadata',
  'src/controller',
  'src/client/reassignment',
  'src/client/core',
  'src/net/kafka/wire',
  'src/net/kafka/log',
];
const IMPURE =
  /\b(Date|Math\.random|setTimeout|setInterval|setImmediate|queueMicrotask|process|console|Promise|performance)\b(?!['"])|\basync\b|\bawait\b/;
const NEUTRAL = [
  ...PURE,
  'src/cli/migration',
  'src/base',
  'src/schema',
  'src/engine/storage',
  'src/engine/driver',
  'src/server/kafka',
  'src/server/metrics',
];
/** The adapters: the only files in portable folders that may use Node. */
const ADAPTERS = new Set([
  'src/engine/storage/node-disk.ts',
  'src/engine/storage/directory-lock.ts',
  'src/server/kafka/connection.ts',
  'src/server/kafka/listener.ts',
  'src/server/metrics/process-metrics.ts',
  'src/schema/bounded-reader.ts',
]);
const NODE_ONLY = /from 'node:|\bBuffer\b|\brequire\(/;
const LOOSE =
  /\bas any\b|: any\b|@ts-ignore|@ts-expect-error|@ts-nocheck|\bTODO\b|\bFIXME\b|\b(test|describe|it)\.(only|skip)\(/;
/** Test files share their modules (test/leaves-nothing.ts), so a mock would affect other files, or come too late. */
const MOCKS_MODULE = /\bvi\.(mock|doMock|unmock|doUnmock|resetModules)\(/;
/** The signature of an exported function or a method without a return type. Constants may infer theirs, so that types follow from declarations. */
const UNTYPED =
  /^export (?:async )?function\b(?:.*|.*\n(?: .*\n)*)\) \{$|^ {2}(?:static |async |get |override )*(?!constructor\b)\w+(?:<.*>)?\(.*\) \{$/gm;
const MAX_LINES = 600;
/** The only file that may create gRPC clients: it resets calls and closes connections in separate turns. */
const MAKES_CLIENTS = join('src', 'net', 'channel', 'client-channel.ts');
/** The broker in Go shows how little code a broker needs, so its hand-written code has a maximum size. */
const GO_BROKER = join('examples', 'go-broker');
const GO_BROKER_LINES = 300;

const files = walk('src')
  .concat(walk('test'), walk('bench'), walk('examples'), walk('console'))
  .filter((file) => /\.tsx?$/.test(file) && !/\/(gen|dist)\//.test(file));
const folders = ['console', 'docs', 'examples', 'src', 'test', 'bench'].flatMap(walk);
const pages = [...readdirSync('.'), ...folders].filter((file) => file.endsWith('.md'));
const findings = [];

for (const file of files) {
  const lines = readFileSync(file, 'utf8').split('\n');
  const code = withoutComments(lines);
  if (lines.length > MAX_LINES)
    findings.push(`${file}:1: ${lines.length} lines: it holds two ideas, give the second one a file`);
  const text = file.startsWith(`src${sep}`) ? code.join('\n') : '';
  for (const { index } of text.matchAll(UNTYPED))
    findings.push(`${file}:${text.slice(0, index).split('\n').length}: no return type`);
  code.forEach((line, index) => {
    const at = `${file}:${index + 1}:`;
    if (LOOSE.test(withoutStrings(line))) findings.push(`${at} loose: ${line.trim()}`);
    if (inside(file, PURE) && IMPURE.test(withoutStrings(line))) findings.push(`${at} impure: ${line.trim()}`);
    if (inside(file, NEUTRAL) && !ADAPTERS.has(file) && NODE_ONLY.test(line))
      findings.push(`${at} knows Node: ${line.trim()}`);
    if (file.startsWith(`src${sep}`) && file !== MAKES_CLIENTS && /\bnew Client\(/.test(line))
      findings.push(`${at} a gRPC client of its own: only ${MAKES_CLIENTS} makes them`);
    if (MOCKS_MODULE.test(line)) findings.push(`${at} mocks a module for other test files too: ${line.trim()}`);
    const target = /from '([^']+)'|import '([^']+)'|import\('([^']+)'\)/.exec(line);
    if (target) checkImport(file, at, target[1] ?? target[2] ?? target[3]);
  });
}
findings.push(...importCircles(new Map(files.map((file) => [file, readFileSync(file, 'utf8')]))));
findings.push(...crowdedFolders(files.filter((file) => inside(file, ['src']))));
findings.push(...deadLinks(pages, [...files, ...walk('proto')]));
for (const page of stalePages()) findings.push(`${page}:1: a table is not what the code says: npm run generate`);
checkGoBroker();

for (const finding of findings) console.log(finding);
if (findings.length > 0) {
  console.error(`tidy: ${findings.length} finding(s)`);
  process.exit(1);
}

function checkImport(file, at, target) {
  const own = ownerOf(relative('src', file));
  if (target.startsWith('.')) {
    const resolved = normalize(join(dirname(file), target));
    if (!file.startsWith(`src${sep}`)) return;
    const path = relative('src', resolved);
    if (path.startsWith('..')) findings.push(`${at} leaves src: ${target}`);
    else if (ownerOf(path) !== own && !allows(own, path)) findings.push(`${at} arrow: ${own} may not import ${path}`);
  }
}

/** The row of ARROWS for `path`, which is relative to src. */
function ownerOf(path) {
  return path.split(sep)[0];
}

function allows(own, path) {
  return (ARROWS[own] ?? []).some((arrow) => arrow === '*' || arrow === path || path.startsWith(`${arrow}${sep}`));
}

function checkGoBroker() {
  const files = walk(GO_BROKER).filter((file) => file.endsWith('.go') && !inside(file, [join(GO_BROKER, 'gen')]));
  const lines = files.reduce((sum, file) => sum + readFileSync(file, 'utf8').split('\n').length - 1, 0);
  if (lines > GO_BROKER_LINES)
    findings.push(`${GO_BROKER}:1: ${lines} hand-written lines of Go, at most ${GO_BROKER_LINES}`);
}

function inside(file, folders) {
  return folders.some((folder) => file.startsWith(folder + sep));
}

function withoutStrings(line) {
  return line.replace(/'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`]*`/g, "''");
}

function withoutComments(lines) {
  let inBlock = false;
  return lines.map((line) => {
    let rest = line;
    if (inBlock) {
      const end = rest.indexOf('*/');
      if (end < 0) return '';
      rest = rest.slice(end + 2);
      inBlock = false;
    }
    rest = rest.replace(/\/\*.*?\*\//g, '');
    const start = rest.indexOf('/*');
    if (start >= 0) {
      inBlock = true;
      rest = rest.slice(0, start);
    }
    return rest.replace(/(^|[^:'"])\/\/.*$/, '$1');
  });
}

function walk(folder) {
  let names;
  try {
    names = readdirSync(folder).sort();
  } catch (error) {
    if (error.code === 'ENOENT') return [];
    throw error;
  }
  return names.flatMap((name) => {
    const path = join(folder, name);
    return statSync(path).isDirectory() ? walk(path) : [path];
  });
}
