// Installs what examples/python-store needs, then checks its format, its lint rules and its types. Needs Python 3.15.
import { execFileSync } from 'node:child_process';
import { join, resolve } from 'node:path';

const cwd = resolve('examples', 'python-store');
/** test/faults/brokers.ts runs the store with it. */
const VENV = resolve('node_modules', '.cache', 'python-store');

/** @param {string} program @param {string[]} args */
function run(program, ...args) {
  execFileSync(program, args, { cwd, stdio: 'inherit' });
}

run('sh', 'setup.sh', VENV, '-r', 'requirements-dev.txt');
run(join(VENV, 'bin', 'ruff'), 'format', '--check', '--no-cache');
run(join(VENV, 'bin', 'ruff'), 'check', '--no-cache');
run(join(VENV, 'bin', 'mypy'), '--cache-dir', join(VENV, 'mypy'), '.');
