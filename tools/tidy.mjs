// Checks the rules of this project that Biome cannot check. Each module in tidy/ has the rules of one subject.
// Needs a build. `npm run check` runs it. Each finding is one line: file:line: what to do.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stalePages } from './docs.mjs';
import {
  missingReturnTypes,
  moduleMocks,
  strayGrpcClients,
  unawaitedProperties,
  unfinishedWork,
} from './tidy/code-rules.mjs';
import { commandLineInSimulator, workInCommandLine } from './tidy/command-line.mjs';
import { deadLinks } from './tidy/dead-links.mjs';
import { strayIdentities } from './tidy/identity-rules.mjs';
import { importCircles } from './tidy/import-circles.mjs';
import { forbiddenImports } from './tidy/layers.mjs';
import { impureCode, nodeDependencies } from './tidy/portability.mjs';
import { crowdedFolders, GO_BROKER, largeGoBroker, longFile, wideComments } from './tidy/sizes.mjs';
import { isInside, parseSource } from './tidy/source.mjs';
import {
  bannedWords,
  bannedWordsInFileName,
  bannedWordsInPage,
  decisionNumbers,
  fragmentedTestNames,
  houseWordsInManual,
  houseWordsInMessages,
} from './tidy/wording.mjs';

const SOURCE_RULES = [
  forbiddenImports,
  workInCommandLine,
  commandLineInSimulator,
  impureCode,
  nodeDependencies,
  missingReturnTypes,
  strayGrpcClients,
  strayIdentities,
  moduleMocks,
  unawaitedProperties,
  unfinishedWork,
  longFile,
  wideComments,
  bannedWords,
  houseWordsInMessages,
  decisionNumbers,
  fragmentedTestNames,
];
const GENERATED_FOLDERS = new Set(['gen', 'dist', 'node_modules']);

const files = ['bench', 'console', 'docs', 'examples', 'proto', 'src', 'test', 'tools'].flatMap(filesIn);
const sourceFiles = files.filter((file) => /\.(tsx?|mjs)$/.test(file));
const sources = sourceFiles.map((file) => parseSource(file, read(file)));
const pages = [...readdirSync('.'), ...files].filter((file) => file.endsWith('.md'));
const goFiles = files.filter((file) => isInside(file, [GO_BROKER]) && file.endsWith('.go'));
const protoFiles = files.filter((file) => file.endsWith('.proto'));

const findings = [
  ...sources.flatMap((source) => SOURCE_RULES.flatMap((rule) => rule(source))),
  ...[...sourceFiles, ...pages].flatMap(bannedWordsInFileName),
  ...pages.flatMap((page) => bannedWordsInPage(page, read(page))),
  ...pages.flatMap((page) => houseWordsInManual(page, read(page))),
  ...importCircles(sources),
  ...crowdedFolders(sourceFiles.filter((file) => isInside(file, ['src']))),
  ...largeGoBroker(goFiles.map(read)),
  ...deadLinks(pages, [...sourceFiles.filter((file) => !isInside(file, ['tools'])), ...protoFiles]),
  ...stalePages().map((page) => `${page}:1: a table is not what the code says: npm run generate`),
];

for (const finding of findings) console.log(finding);
if (findings.length > 0) {
  console.error(`tidy: ${findings.length} finding(s)`);
  process.exitCode = 1;
}

/** @param {string} file */
function read(file) {
  return readFileSync(file, 'utf8');
}

/** The hand-written files of a folder and its subfolders. @param {string} folder @returns {string[]} */
function filesIn(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (!entry.isDirectory()) return [join(folder, entry.name)];
    return GENERATED_FOLDERS.has(entry.name) ? [] : filesIn(join(folder, entry.name));
  });
}
