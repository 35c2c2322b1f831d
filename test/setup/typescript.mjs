// vitest runs this before each test file. The hooks are registered once for each process.
import { register } from 'node:module';

const REGISTERED = Symbol.for('quorate.typescript-hooks');

if (!(REGISTERED in globalThis)) register('./typescript-hooks.mjs', import.meta.url);
Object.assign(globalThis, { [REGISTERED]: true });
