// `npm run build`: builds the library, the program, the console and the example broker.
//   --clean       first delete the results of earlier builds
//   --code-cache  also train V8's code cache. This runs three controllers on loopback for a few seconds.
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, rmSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { ENVIRONMENT, exitUnlessInstalled } from './run-steps.mjs';

const { values } = parseArgs({ options: { clean: { type: 'boolean' }, 'code-cache': { type: 'boolean' } } });

exitUnlessInstalled();
if (values.clean) {
  for (const folder of ['dist', 'examples/log-broker/dist']) rmSync(folder, { recursive: true, force: true });
}
mkdirSync('dist', { recursive: true });
run('buf build proto -o dist/descriptors.binpb');
run('tsc -b tsconfig.json examples/log-broker');
// After the compiler, because bin/quorate ignores a bundle that is older than the modules.
run('vite build --config tools/program.config.mjs');
run('vite build --config tools/library.config.mjs');
run('vite build console');
run('node tools/list-bundled.mjs');
// Dockerfiles that were derived from that of release 0.4.0 compile this file.
copyFileSync('java/config-agent/ConfigAgent.java', 'deploy/strimzi/ConfigAgent.java');
if (values['code-cache']) run('node tools/cache-code.mjs');

/** @param {string} command */
function run(command) {
  const { status } = spawnSync(command, { shell: true, stdio: 'inherit', env: ENVIRONMENT });
  if (status === 0) return;
  console.error(`error: the build failed: ${command}`);
  process.exit(status ?? 1);
}
