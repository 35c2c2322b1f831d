// Writes what follows from the declarations in src/schema: `command-table.ts`, and in the .proto files the methods of
// the services, the items of their streams, and the messages. `--check` fails if a file is not current.
// The lists are generated, not computed by the compiler, so that the public types stay plain unions and interfaces.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { snakeCase } from './proto/definitions.mjs';
import { withMessages } from './proto/proto-files.mjs';
import { SourceFiles } from './proto/source-files.mjs';

const FOLDER = 'src/schema/commands';
const TABLE = `${FOLDER}/command-table.ts`;

/**
 * @typedef {object} Declared
 * @property {string} file
 * @property {string} constant
 * @property {string} category The function of `declared.ts` that declares it.
 * @property {string} kind
 * @property {number} field
 */

/**
 * The two streams of commands, with the method that opens each and the messages of its items. The second file imports
 * the first.
 */
const STREAMS = [
  {
    path: 'proto/quorate/v1/broker.proto',
    categories: ['ofBroker'],
    method: 'Session',
    items: { Request: 'BrokerCall', Response: 'BrokerAnswer' },
  },
  {
    path: 'proto/quorate/v1/admin.proto',
    categories: ['query', 'change'],
    method: 'Commands',
    items: { Request: 'AdminCommand', Response: 'AdminAnswer' },
  },
];

/** In every item, field 1 is its number and field 15 its error. */
const RESERVED_FIELDS = [1, 15];

/**
 * The commands that a file declares. It reads the source, because a new command compiles only once it is in the table.
 * @param {string} file @param {string} text @returns {Declared[]}
 */
export function declarationsIn(file, text) {
  const found = [...text.matchAll(/^(export )?const (\w+) = (query|change|ofBroker)\b([^{]*\{[^,]*)/gm)];
  const declared = found.map(([, exported, constant = '', category = '', rest = '']) => {
    const [, kind, field] = /^<(\w+)Command,\1Reply>\('\1',\{field:(\d+)$/.exec(rest.replace(/\s/g, '')) ?? [];
    if (exported === undefined || kind === undefined) {
      const form = `export const ${constant} = ${category}<NAMECommand, NAMEReply>('NAME', { field: NUMBER, … })`;
      throw new Error(`${file}: write the declaration as ${form}`);
    }
    return { file, constant, category, kind, field: Number(field) };
  });
  return declared.sort((a, b) => (a.kind < b.kind ? -1 : 1));
}

/** The text of `command-table.ts`, before it is formatted. @param {readonly Declared[]} all */
export function tableOf(all) {
  const files = [...new Set(all.map(({ file }) => file))];
  const imports = files.map((name) => {
    const own = all.filter(({ file }) => file === name);
    const names = own.map(({ kind, constant }) => `type ${kind}Command, type ${kind}Reply, ${constant}`);
    return `import { ${names.join(', ')} } from './${name}';`;
  });
  const union = (/** @type {string} */ wanted) =>
    all.flatMap(({ category, kind }) => (category === wanted ? `${kind}Command` : [])).join(' | ');
  return `// Written by \`npm run generate -- commands\` from the declarations in this folder. Do not edit.
${imports.join('\n')}

${files.map((name) => `export type * from './${name}';`).join('\n')}

/** The commands that change nothing. */
export type ReadCommand = ${union('query')};

/** The commands that may write records. They are executed one at a time, in order. */
export type WriteCommand = ${union('change')} | BrokerCommand;

/** The commands that a broker sends about itself and its partitions. */
export type BrokerCommand = ${union('ofBroker')};

/** The reply to each kind of command. If a command fails as a whole, there is an error instead of a reply. */
export interface Replies {
${all.map(({ kind }) => `readonly ${kind}: ${kind}Reply;`).join('\n')}
}

/** The declaration of each kind of command. */
export const COMMANDS = {
${all.map(({ kind, constant }) => `${kind}: ${constant},`).join('\n')}
};
`;
}

/**
 * A .proto file with an item for each command of its stream. A command without a method gets one.
 * @param {string} text @param {readonly Declared[]} commands
 * @param {Pick<(typeof STREAMS)[number], 'method' | 'items'>} stream
 */
export function withCommands(text, commands, { method, items }) {
  const inOrder = commands.toSorted((a, b) => a.field - b.field);
  for (const { file, kind, field } of inOrder) {
    const user = RESERVED_FIELDS.includes(field) ? 'the frame' : inOrder.find((each) => each.field === field)?.kind;
    if (user !== kind) throw new Error(`${file}: ${kind} cannot have the field ${field}, which ${user} uses`);
  }
  const methods = inOrder
    .filter(({ kind }) => !text.includes(`rpc ${kind}(`))
    .map(({ kind }) => `  rpc ${kind}(${kind}Request) returns (${kind}Response);\n`);
  let result = text.replace(new RegExp(`(?: *//.*\\n)* *rpc ${method}\\(`), (stream) => methods.join('') + stream);
  for (const [suffix, message] of Object.entries(items)) {
    const lines = inOrder.map(({ kind, field }) => `    ${kind}${suffix} ${snakeCase(kind)} = ${field};\n`);
    const oneof = new RegExp(`(message ${message} \\{[^{]*\\{\\n)(?: *\\w+${suffix} .*\\n)*`);
    result = result.replace(oneof, `$1${lines.join('')}`);
  }
  return result;
}

/** What each file should contain, by its path. */
function generatedFiles() {
  const names = readdirSync(FOLDER)
    .filter((name) => name.endsWith('.ts'))
    .sort();
  const all = names.flatMap((name) => declarationsIn(name, readFileSync(join(FOLDER, name), 'utf8')));
  const format = ['check', '--write', `--stdin-file-path=${TABLE}`];
  const table = execFileSync('node_modules/.bin/biome', format, { input: tableOf(all), encoding: 'utf8' });
  const services = STREAMS.map((stream) => {
    const own = all.filter(({ category }) => stream.categories.includes(category));
    return withCommands(readFileSync(stream.path, 'utf8'), own, stream);
  });
  const texts = withMessages(services, new SourceFiles(), all);
  return new Map([[TABLE, table], ...STREAMS.map(({ path }, at) => /** @type {const} */ ([path, texts[at] ?? '']))]);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  for (const [path, text] of generatedFiles()) {
    if (readFileSync(path, 'utf8') === text) continue;
    if (process.argv.includes('--check')) {
      console.error(`${path}: not what the declarations of the commands say; run npm run generate -- commands`);
      process.exitCode = 1;
    } else writeFileSync(path, text);
  }
}
