/** A setup file of vitest. It writes down which mutants each test file reaches. */
import { appendFileSync } from 'node:fs';
import { expect } from 'vitest';

const file = `${process.env.TEST_CHANGED_SOURCES}.reached`;
const seen = new Set<number>();

Object.assign(globalThis, {
  noteReached(number: number): void {
    if (seen.has(number)) return;
    seen.add(number);
    appendFileSync(file, `${JSON.stringify([number, expect.getState().testPath])}\n`);
  },
});
