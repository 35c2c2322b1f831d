import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { Program } from '../e2e/program.ts';

const PRELOAD = `NODE_OPTIONS=--require=${resolve('test/platforms/imitate.cjs')}`;

test.runIf(process.platform === 'linux').each(['darwin', 'win32'])(
  'the first steps of a new user work in an imitation of %s, which needs Linux',
  async (system) => {
    const wrapper = ['env', PRELOAD, `IMITATED_SYSTEM=${system}`];
    const steps = Program.node(['test/platforms/first-steps.mjs'], { wrapper });
    expect((await steps.ended).code, `${steps.stdout}${steps.stderr}`).toBe(0);
  },
);
