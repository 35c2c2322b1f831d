// Loads imitate.cjs into the tests and the programs that they start. The tools have only their binaries for Linux here.
const { isMainThread } = require('node:worker_threads');

const program = process.argv[1] ?? '';
const isTool = /\/(npx|npx-cli\.js|vitest|vitest\.mjs|buf)$/.test(program);

if (isMainThread && !isTool) {
  // Some tests parse the source with Vite, which chooses its binary as it is loaded.
  if (program.includes('/vitest/')) require('vite');
  require('./imitate.cjs');
}
