import { expect, test } from 'vitest';
import {
  missingReturnTypes,
  moduleMocks,
  strayGrpcClients,
  unawaitedProperties,
  unfinishedWork,
} from '../../../tools/tidy/code-rules.mjs';
import { parseSource } from '../../../tools/tidy/source.mjs';

test.each([
  ['an exported function', 'export function a(b: number) {\n}', 1],
  ['a signature over several lines', 'export async function a(\n  b: number,\n) {\n}', 1],
  ['a method', 'class A {\n  b(c: number) {\n  }\n}', 2],
])('requires a return type of %s in src, but not in tests', (_, text, line) => {
  expect(missingReturnTypes(parseSource('src/a.ts', text))).toEqual([`src/a.ts:${line}: add a return type`]);
  expect(missingReturnTypes(parseSource('test/a.ts', text))).toEqual([]);
});

test('accepts a function with a return type, and a constructor without one', () => {
  const text = 'export function a(): void {\n}\nclass A {\n  constructor() {\n  }\n}';
  expect(missingReturnTypes(parseSource('src/a.ts', text))).toEqual([]);
});

test('lets only the client channel create a gRPC client', () => {
  expect(strayGrpcClients(parseSource('src/client/a.ts', 'new Client(address);'))).toHaveLength(1);
  expect(strayGrpcClients(parseSource('src/net/channel/client-channel.ts', 'new Client(address);'))).toEqual([]);
});

test('rejects the mock of a module, but not that of a function', () => {
  expect(moduleMocks(parseSource('test/a.ts', "vi.mock('./b.ts');"))).toHaveLength(1);
  expect(moduleMocks(parseSource('test/a.ts', 'vi.fn();'))).toEqual([]);
});

test.each(['// TODO: later', '/* FIXME */', '// @ts-expect-error', '// @ts-nocheck', "test.skip('a', () => {});"])(
  'rejects unfinished work such as %s',
  (text) => {
    expect(unfinishedWork(parseSource('test/a.ts', text))).toHaveLength(1);
  },
);

test('accepts a test that is skipped on a condition', () => {
  expect(unfinishedWork(parseSource('test/a.ts', "test.skipIf(isRoot)('a', () => {});"))).toEqual([]);
});

test('finds a property test whose result nobody awaits', () => {
  expect(unawaitedProperties(parseSource('test/a.ts', 'fc.assert(property);'))).toHaveLength(1);
  expect(unawaitedProperties(parseSource('test/a.ts', 'await fc.assert(property);'))).toEqual([]);
});
