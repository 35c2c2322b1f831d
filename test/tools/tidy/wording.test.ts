import { expect, test } from 'vitest';
import { parseSource } from '../../../tools/tidy/source.mjs';
import {
  bannedWords,
  bannedWordsInFileName,
  bannedWordsInPage,
  decisionNumbers,
  fragmentedTestNames,
  houseWordsInManual,
  houseWordsInMessages,
} from '../../../tools/tidy/wording.mjs';

const source = (text: string, file = 'src/a.tsx') => parseSource(file, text);

test.each([
  ['a camelCase name', 'let readPatienceMs;', '"patience" in readPatienceMs, write: timeout'],
  ['a constant', 'let MOST_BYTES;', '"most" in MOST_BYTES, write: max'],
  ['a name after an acronym', 'class ACLJudge {}', '"judge" in ACLJudge, write: check'],
  ['a private member', 'class A { #told = 0; }', '"told" in told, write: send'],
  ['a property of a type', 'interface A { answer: string }', '"answer" in answer, write: response'],
  ['a message', "throw new Error('a chore failed');", '"chore", write: task'],
  // biome-ignore lint/suspicious/noTemplateCurlyInString: this is source text
  ['a template', 'let a = `${b} tried in vain`;', '"in vain", write: without success'],
  ['a test name', "test('breaks no law', () => {});", '"law", write: invariant'],
  ['the text of a page', 'let a = <p>No strangers here</p>;', '"strangers", write: unknown node'],
  ['a comment', '// Starts anew.', '"anew", write: again'],
])('rejects a banned word in %s and names the replacement', (_, text, message) => {
  expect(bannedWords(source(text))).toEqual([expect.stringContaining(`src/a.tsx:1: instead of ${message}`)]);
});

test.each([
  ['a longer word that contains a banned one', 'let folder, flaw, aggregate;'],
  ['"most" at the end of a name', 'let atMost;'],
  ['a word in a sentence that is banned only in names', '// The leader answers.'],
  ['ordinary words of the field', "let a = 'troubleshooting: if you have trouble, ask somebody';"],
  ['a string that is a key', "let kind = 'stranger';"],
  ['a released name', '/** Calls `onTrouble`. */ let onTrouble;'],
])('accepts %s', (_, text) => {
  expect(bannedWords(source(text))).toEqual([]);
});

test('accepts a released log field only in the folder that logs it', () => {
  expect(bannedWords(source('log({ untold: 1 });', 'src/server/runtime/a.ts'))).toEqual([]);
  expect(bannedWords(source('log({ untold: 1 });', 'src/raft/a.ts'))).toHaveLength(1);
});

test('reports a name once, at its first use', () => {
  expect(bannedWords(source('\nlet asker;\nuse(asker);'))).toEqual([expect.stringMatching(/^src\/a.tsx:2: /)]);
});

test('reports the line of the word within a long comment', () => {
  const text = "let a = 'é●';\n/**\n * camelCase camelCase camelCase\n * law\n *\n */";
  expect(bannedWords(source(text))).toEqual([expect.stringMatching(/^src\/a.tsx:4: /)]);
});

test('rejects a banned word in a file name', () => {
  expect(bannedWordsInFileName('src/size-budget.ts')).toEqual([]);
  expect(bannedWordsInFileName('src/size-room.ts')).toEqual([expect.stringContaining('"room" in size-room.ts')]);
});

test('rejects a banned word in a Markdown page, except in backticks', () => {
  expect(bannedWordsInPage('a.md', 'The field `untold`.\nA law.')).toEqual([
    'a.md:2: instead of "law", write: invariant',
  ]);
});

test('rejects a house word in a message of the product', () => {
  expect(houseWordsInMessages(source("\nfail('use another authority');"))).toEqual([
    'src/a.tsx:2: instead of "authority", write: certificate authority, CA',
  ]);
});

test.each([
  ['the full term', "fail('use another certificate authority');", 'src/a.ts'],
  ['a name and a comment', '// Lacks the rights.\nlet rights;', 'src/a.ts'],
  ['a link to a heading', "fail('see docs/security.md#replace-the-authority');", 'src/a.ts'],
  ['the title of a section', `fail('see docs/security.md, "Replace the authority"');`, 'src/a.ts'],
  ['a test', "fail('lacks the rights');", 'test/a.ts'],
])('finds no house word in %s', (_, text, file) => {
  expect(houseWordsInMessages(source(text, file))).toEqual([]);
});

test('rejects a house word in the manual, and names its line', () => {
  expect(houseWordsInManual('docs/security.md', '```\nset back\n```\nThe disk was set back.')).toEqual([
    'docs/security.md:4: instead of "set back", write: rolled back',
  ]);
});

test.each([
  ['a heading', '## A controller is held back', 'docs/security.md'],
  ['the target of a link', '[Replace the CA](security.md#replace-the-authority)', 'docs/security.md'],
  ['the output of a command', '    Remark:     broker 1 is shutting down', 'docs/security.md'],
  ['inline code', 'Lines that begin with `Remark:` are notes.', 'README.md'],
  ['a term that a line break divides', 'Create a certificate\nauthority.', 'docs/security.md'],
  ['a page beside the code', 'The node is held back.', 'src/raft/README.md'],
])('accepts a house word in %s', (_, text, file) => {
  expect(houseWordsInManual(file, text)).toEqual([]);
});

test('rejects a comment that cites a decision by its number', () => {
  expect(decisionNumbers(source('/**\n * Finds the end (D12).\n */'))).toEqual([
    'src/a.tsx:2: state the fact instead of citing decision D12',
  ]);
  expect(decisionNumbers(source("// MD5, U+D8, 3D1\nlet a = 'D12';"))).toEqual([]);
});

test.each(['test', 'describe', 'test.each([1])', 'test.skipIf(a).each([1])'])(
  'rejects a name of three fragments in a call of %s',
  (callee) => {
    expect(fragmentedTestNames(source(`${callee}('requests: too long: are refused', () => {});`))).toHaveLength(1);
  },
);

test('accepts a test name with one colon, and colons in other calls', () => {
  expect(fragmentedTestNames(source("test('%s: is rejected', () => log('a: b: c'));"))).toEqual([]);
});
