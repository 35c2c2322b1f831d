/**
 * Test files share a process (`isolate: false` in vitest.config.ts): no file may change what the next one finds. This
 * fails the file that does, instead of another one later. vitest restores mocks by itself.
 */
import { afterAll, expect } from 'vitest';
import { until } from '../e2e/until.ts';

/** Servers, child processes and sockets close a moment after the request to close. */
const CLOSING_MS = 30_000;

/** The process state that outlasts a test file. */
function whatLasts(): ReadonlyMap<string, unknown> {
  const resources = process.getActiveResourcesInfo();
  const open = (kind: string): number => resources.filter((resource) => resource === kind).length;
  return new Map<string, unknown>([
    ['the working directory', process.cwd()],
    ['the exit code', process.exitCode],
    ['the number of child processes', open('ProcessWrap')],
    ['the number of listening servers', open('TCPServerWrap')],
    ...process.eventNames().map((name) => [`listeners of ${String(name)}`, process.listenerCount(name)] as const),
    ...Object.entries(process.env).map(([name, value]) => [`the variable ${name}`, value] as const),
  ]);
}

/** Names only, because the values may be secrets. */
function differences(before: ReadonlyMap<string, unknown>, after: ReadonlyMap<string, unknown>): string[] {
  const names = new Set([...before.keys(), ...after.keys()]);
  return [...names].filter((name) => before.get(name) !== after.get(name));
}

const before = whatLasts();

afterAll(async () => {
  const isClean = (): boolean => differences(before, whatLasts()).length === 0;
  await until(isClean, 'everything to close', CLOSING_MS).catch(() => undefined);
  expect(differences(before, whatLasts()), 'this file changes the process and leaves it so').toEqual([]);
}, 2 * CLOSING_MS);
