// Builds the archive for machines without Node, npm or a network: `node tools/build-archive.mjs TARBALL FOLDER`.
// It has the package, the dependencies in the lock file, and the Node that runs this script. So it is for this kind of
// processor, and the code cache fits if the same Node has packed the tarball.
import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';

/** The C and C++ libraries, which every Linux with glibc has, and libatomic, which docs/deploy.md asks for. */
const SYSTEM_LIBRARY = /^(ld-linux.*|lib(atomic|c|dl|gcc_s|m|pthread|rt|stdc\+\+))\.so/;
/** Where the archives of the Node project and the packages of NodeSource have it, seen from the program. */
const NODE_LICENSES = ['../LICENSE', '../share/doc/nodejs/LICENSE'];
const WAY_OUT = 'Run this with a build of the Node project for Linux, as nvm installs it';

const [tarball, destination] = process.argv.slice(2);
if (tarball === undefined || destination === undefined) fail('usage: node tools/build-archive.mjs TARBALL FOLDER');
if (!existsSync(tarball)) fail(`there is no ${tarball}. Build it with \`npm run release -- package\``);
requirePortableNode();
const license = findNodeLicense();

/** @type {{ version: string }} */
const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
const name = `quorate-${version}-linux-${process.arch}`;
const scratch = mkdtempSync(join(tmpdir(), 'quorate-archive-'));
process.once('exit', () => rmSync(scratch, { recursive: true }));
const root = join(scratch, name);

mkdirSync(join(root, 'node', 'bin'), { recursive: true });
run('tar', '-xzf', resolve(tarball), '--strip-components=1');
copyFileSync('package-lock.json', join(root, 'package-lock.json'));
run('npm', 'ci', '--omit=dev', '--ignore-scripts', '--no-audit', '--no-fund');
copyFileSync(process.execPath, join(root, 'node', 'bin', 'node'));
copyFileSync(license, join(root, 'node', 'LICENSE'));
useOwnNode(join(root, 'bin', 'quorate'));

const archive = resolve(destination, `${name}.tar.gz`);
// Root unpacks it with these owners and modes, and the user of the service must be able to read it.
run('tar', '-czf', archive, '--owner=0', '--group=0', '--numeric-owner', '--mode=a+rX,go-w', '-C', scratch, name);
console.log(`${archive} has Node ${process.version}`);

/** The builds of Debian, conda-forge and Alpine need libraries that another machine lacks. */
function requirePortableNode() {
  if (process.platform !== 'linux') fail(`this is ${process.platform}. ${WAY_OUT}`);
  const needed = execFileSync('ldd', [process.execPath], { encoding: 'utf8' }).match(/[^\s/]+(?= =>)/g) ?? [];
  const others = needed.filter((library) => !SYSTEM_LIBRARY.test(library));
  if (others.length > 0) fail(`${process.execPath} needs ${others.join(', ')}. ${WAY_OUT}`);
}

/** Node's license must be distributed with the program. */
function findNodeLicense() {
  const paths = NODE_LICENSES.map((path) => join(dirname(process.execPath), path));
  const found = paths.find((path) => existsSync(path) && readFileSync(path, 'utf8').startsWith('Node.js is licensed'));
  return found ?? fail(`Node's license is not in ${paths.join(' or ')}. ${WAY_OUT}`);
}

/** Users link to the script from their PATH, so it follows links to find its folder. @param {string} script */
function useOwnNode(script) {
  const parts = readFileSync(script, 'utf8').split('exec node ');
  if (parts.length !== 2) fail('bin/quorate must start Node in one place, with `exec node`');
  writeFileSync(script, parts.join('exec "$(dirname "$(readlink -f "$0")")/../node/bin/node" '));
}

/** @param {string} program @param {readonly string[]} args */
function run(program, ...args) {
  execFileSync(program, args, { cwd: root, stdio: 'inherit' });
}

/** @param {string} message @returns {never} */
function fail(message) {
  console.error(`error: ${message}`);
  process.exit(1);
}
