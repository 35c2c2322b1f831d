/** package.json sets the version. These tests fail if a step of RELEASING.md was left out. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const read = (path: string): string => readFileSync(path, 'utf8');
const versionIn = (path: string): string => (JSON.parse(read(path)) as { readonly version: string }).version;
const VERSION = versionIn('package.json');

test('the lock file has the version of the package', () => {
  expect(versionIn('package-lock.json')).toBe(VERSION);
});

test('the newest release in the changelog is the version of the package', () => {
  expect(/^## (\d.*)$/m.exec(read('CHANGELOG.md'))?.[1]).toBe(VERSION);
});

test('every release in the changelog has a date', () => {
  expect(read('CHANGELOG.md').match(/^## \d.*$(?!\n\nReleased on \d{4}-\d\d-\d\d\.)/gm)).toBeNull();
});

test('the chart has the version of the package', () => {
  expect(read('deploy/helm/quorate/Chart.yaml')).toContain(`version: ${VERSION}\nappVersion: ${VERSION}\n`);
});

test('the image tags for Kubernetes are the version of the package', () => {
  const text = readdirSync('deploy/kubernetes').map((name) => read(`deploy/kubernetes/${name}`));
  const tags = [...text.join('\n').matchAll(/image: quorate[\w-]*:(\S+)/g)].map(([, tag]) => tag);
  expect(new Set(tags)).toEqual(new Set([VERSION]));
});
