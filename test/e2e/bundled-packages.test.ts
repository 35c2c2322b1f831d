/** The list of bundled packages that the build writes, compared with the bundle and the console's sources. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

interface Package {
  readonly name: string;
  readonly version: string;
}

const { components } = JSON.parse(readFileSync('dist/bundled.cdx.json', 'utf8')) as {
  readonly components: readonly (Package & { readonly purl: string })[];
};
const PACKAGE_NAME = String.raw`(?:@[\w.-]+/)?\w[\w.-]*`;

function matchesIn(folder: string, files: RegExp, pattern: string): readonly string[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => files.test(name));
  const text = names.map((name) => readFileSync(join(folder, name), 'utf8')).join('\n');
  return [...new Set([...text.matchAll(new RegExp(pattern, 'gm'))].map(([, found = '']) => found))];
}

function installedIn(folder: string): Package {
  const { name, version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Package;
  return { name, version };
}

function unlisted(packages: readonly Package[]): readonly Package[] {
  return packages.filter(
    (one) => !components.some(({ name, version }) => name === one.name && version === one.version),
  );
}

test('lists every package whose code is in the program, in its version', () => {
  const folders = matchesIn('dist/program', /\.js$/, `^// (.*node_modules/${PACKAGE_NAME})/`);
  const packages = folders.map(installedIn);
  expect(packages.map(({ name }) => name)).toEqual(expect.arrayContaining(['@platformatic/kafka', 'commander']));
  expect(unlisted(packages)).toEqual([]);
});

test('lists every package that the console imports', () => {
  const names = matchesIn('console/src', /\.tsx?$/, `^import (?!type)[^;]*'(${PACKAGE_NAME})(?:/[^']*)?';$`);
  expect(names).toContain('preact');
  expect(unlisted(names.map((name) => installedIn(join('node_modules', name))))).toEqual([]);
});

test('names each package by the URL that scanners look up', () => {
  const { version } = installedIn('node_modules/@platformatic/kafka');
  expect(components.map(({ purl }) => purl)).toContain(`pkg:npm/%40platformatic/kafka@${version}`);
});

test("only the console's thread has the code of the Kafka client library", () => {
  const hasLibrary = (name: string): boolean =>
    /^\/\/ .*node_modules\/@platformatic\//m.test(readFileSync(join('dist/program', name), 'utf8'));
  const scripts = readdirSync('dist/program').filter((name) => name.endsWith('.js'));
  expect(scripts.filter(hasLibrary)).toEqual(['broker-worker.js']);
});

test('the program is in ASCII, so that V8 keeps its source in one byte for each character', () => {
  expect(matchesIn('dist/program', /\.js$/, String.raw`([^\0-\x7f]+)`)).toEqual([]);
});
