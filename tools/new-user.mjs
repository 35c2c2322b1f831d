// What a user has who tries Quorate for the first time: a fresh clone, Node, no Java, and no privileges.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { delimiter, dirname, isAbsolute, join } from 'node:path';

const NOBODY = 65534;
const JAVA_PROGRAMS = ['java', 'javac', 'jar', 'keytool', 'mvn'];
const IS_ROOT = process.getuid?.() === 0;
/** Only root can become another user. Anybody else is an ordinary user already. */
const IDS = IS_ROOT ? { uid: NOBODY, gid: NOBODY } : {};

/**
 * Fills the empty directory `home`, and returns the options that spawn a command as its user.
 * @param {string} home
 * @param {string} node The program of the user's Node.
 * @returns {{ cwd: string, env: NodeJS.ProcessEnv, uid?: number, gid?: number }}
 */
export function prepareNewUser(home, node) {
  const [cwd, bin, tmp] = [join(home, 'quorate'), join(home, 'bin'), join(home, 'tmp')];
  for (const dir of [cwd, bin, tmp]) mkdirSync(dir);
  copyWorkingTree(cwd);
  fillNpmCache(cwd, join(home, '.npm'));
  for (const [name, path] of programsWithoutJava(home, node)) symlinkSync(path, join(bin, name));
  if (IS_ROOT) execFileSync('chown', ['-hR', `${NOBODY}:${NOBODY}`, home]);
  const { CI, LANG } = process.env;
  return { ...IDS, cwd, env: { CI, LANG, HOME: home, PATH: bin, TMPDIR: tmp, npm_config_offline: 'true' } };
}

/** @param {string} clone */
function copyWorkingTree(clone) {
  const listed = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard']);
  for (const file of listed.toString().split('\0').filter(existsSync))
    cpSync(file, join(clone, file), { verbatimSymlinks: true });
  execFileSync('git', ['init', '--quiet'], { cwd: clone });
  execFileSync('git', ['add', '--all'], { cwd: clone });
}

/**
 * The caller downloads the packages. So the user needs neither the registry's address nor its certificate or login.
 * @param {string} clone @param {string} cache
 */
function fillNpmCache(clone, cache) {
  execFileSync('npm', ['ci', '--ignore-scripts', '--cache', cache], { cwd: clone, stdio: 'inherit' });
  rmSync(join(clone, 'node_modules'), { recursive: true });
}

/**
 * The paths of the user's programs, by name.
 * @param {string} home @param {string} node @returns {ReadonlyMap<string, string>}
 */
function programsWithoutJava(home, node) {
  const dirs = (process.env.PATH ?? '').split(delimiter).filter((dir) => isAbsolute(dir) && !dir.endsWith('/.bin'));
  const programs = new Map();
  for (const dir of dirs.filter(isAccessible).reverse())
    for (const name of readdirSync(dir)) programs.set(name, join(dir, name));
  for (const name of JAVA_PROGRAMS) programs.delete(name);
  const npmCli = realpathSync(execFileSync('sh', ['-c', 'command -v npm']).toString().trim());
  const npm = copyIfPrivate(dirname(dirname(npmCli)), join(home, 'npm'));
  for (const name of ['npm', 'npx']) programs.set(name, join(npm, 'bin', `${name}-cli.js`));
  return programs.set('node', copyIfPrivate(node, join(home, 'node')));
}

/**
 * Node may be installed in root's home. Returns a path that the user can use.
 * @param {string} path @param {string} copy
 */
function copyIfPrivate(path, copy) {
  if (isAccessible(path)) return path;
  cpSync(path, copy, { recursive: true, dereference: true });
  return copy;
}

/** @param {string} path */
function isAccessible(path) {
  return spawnSync('/bin/sh', ['-c', 'test -r "$0" && test -x "$0"', path], { ...IDS, cwd: '/' }).status === 0;
}
