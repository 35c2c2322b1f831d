// npm runs this after `npm ci`, and before it packs a folder or a git URL. It builds the package, so that bin/quorate
// works at once. Without the compiler (NODE_ENV=production, --omit=dev) it builds nothing.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** @param {string} path */
const has = (path) => existsSync(new URL(`../${path}`, import.meta.url));
const isGlobal = process.env.npm_config_global === 'true' || process.env.npm_config_location === 'global';
/** Only packing trains the code cache, because an installation must not start servers. */
const isPacking = process.env.npm_command === 'pack' || process.env.npm_command === 'publish';

if (has('node_modules/typescript/bin/tsc')) {
  const cwd = fileURLToPath(new URL('..', import.meta.url));
  const flags = isPacking ? ['--clean', '--code-cache'] : [];
  // The standard output of `npm pack --json` must stay JSON.
  console.error('Building the library, the program, the console and the example broker. This takes up to a minute.');
  execFileSync(process.execPath, ['tools/build.mjs', ...flags], { cwd, stdio: 'inherit' });
} else if (isGlobal && !has('dist')) {
  // With `npm install -g git+URL`, npm installs no compiler, and leaves a link to a temporary clone that it then
  // deletes. It would report success.
  console.error(
    'error: npm cannot build Quorate during a global install. Build a tarball first, with ' +
      '`npm ci && npm pack` in a clone. Then run `npm install -g ./quorate-*.tgz`',
  );
  process.exitCode = 1;
}
