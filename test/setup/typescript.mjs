// vitest runs this before each test file. The hooks are registered once for each process.
import { registerHooks } from 'node:module';
import { load, resolve } from './typescript-hooks.mjs';

const REGISTERED = Symbol.for('quorate.typescript-hooks');

if (!(REGISTERED in globalThis)) registerHooks({ resolve, load });
Object.assign(globalThis, { [REGISTERED]: true });
