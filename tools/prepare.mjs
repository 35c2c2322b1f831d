// Builds the package at `npm ci`, so that bin/quorate works at once. Without the compiler
// (NODE_ENV=production, --omit=dev) it builds nothing, because the published package contains dist.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const has = (path) => existsSync(new URL(`../${path}`, import.meta.url));
const isGlobal = process.env.npm_config_global === 'true' || process.env.npm_config_location === 'global';

if (has('node_modules/typescript/bin/tsc')) {
  const cwd = fileURLToPath(new URL('..', import.meta.url));
  execFileSync('npm', ['run', '--silent', 'build'], { cwd, stdio: 'inherit' });
} else if (isGlobal && !has('dist')) {
  // With `npm install -g git+URL`, npm installs no compiler, and leaves a link to a temporary clone that it then deletes.
  // It would report success.
  console.error(
    'error: npm cannot build Quorate during a global install. Build a tarball first, with `npm pack git+URL` or with ' +
      '`npm ci && npm pack` in a clone. Then run `npm install -g ./quorate-*.tgz`',
  );
  process.exitCode = 1;
}
