// On Windows, npm writes a command that calls the program in the first line of bin/quorate, and /bin/sh does not exist
// there. npm runs this script before that. Node can run the file without the shell.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';

const program = new URL('quorate', import.meta.url);
const isCheckout = existsSync(new URL('../src', import.meta.url));

if (process.platform === 'win32' && !isCheckout) {
  // A package manager may have linked the file to its cache, so it is replaced and not changed.
  const copy = new URL('quorate.new', import.meta.url);
  writeFileSync(copy, readFileSync(program, 'utf8').replace(/^#!.*/, '#!/usr/bin/env node'));
  renameSync(copy, program);
}
