// Makes a process of Node on Linux behave like one on the system in IMITATED_SYSTEM: darwin or win32. README.md says how far.
const childProcess = require('node:child_process');
const fs = require('node:fs');
const { syncBuiltinESMExports } = require('node:module');
// It reads the platform when it is loaded, and must go on finding the real temporary directory.
require('node:os');

const system = process.env.IMITATED_SYSTEM;
const isWindows = system === 'win32';
const LOCK = isWindows ? { flag: 0x1000_0000, refusal: 'EBUSY' } : { flag: 0x20, refusal: 'EAGAIN' };
const ONLY_ON_LINUX = /^\/(proc|sys|dev\/full)(\/|$)/;
const MISSING_PROGRAMS = ['flock', ...(isWindows ? ['sh', '/bin/sh', 'mkfifo'] : [])];
const { spawnSync } = childProcess;

const systemError = (code, call) => Object.assign(new Error(`${code}: ${call}`), { code });

/** Replaces a function by `replacement`, which gets the original one first. */
function wrap(owner, name, replacement) {
  const original = owner[name];
  const wrapped = function (...args) {
    return replacement(original.bind(this), ...args);
  };
  owner[name] = Object.assign(wrapped, original);
}

function hideLinux() {
  const hidden = (call, path, ...rest) => call(ONLY_ON_LINUX.test(String(path)) ? `/missing${path}` : path, ...rest);
  for (const name of ['open', 'opendir', 'readFile', 'readdir', 'readlink', 'stat']) {
    wrap(fs, `${name}Sync`, hidden);
    wrap(fs.promises, name, hidden);
  }
  wrap(fs, 'existsSync', hidden);
  const missing = (call, name, ...rest) => call(MISSING_PROGRAMS.includes(name) ? `/missing/${name}` : name, ...rest);
  for (const name of ['spawn', 'spawnSync']) wrap(childProcess, name, missing);
}

function lockAtOpening() {
  wrap(fs, 'openSync', (open, path, flags, ...rest) => {
    if (typeof flags !== 'number' || (flags & LOCK.flag) === 0) return open(path, flags, ...rest);
    const fd = open(path, flags & ~LOCK.flag, ...rest);
    if (spawnSync('flock', ['-n', '3'], { stdio: ['ignore', 'ignore', 'ignore', fd] }).status === 0) return fd;
    fs.closeSync(fd);
    throw systemError(LOCK.refusal, 'open');
  });
}

function refuseFlushesOfDirectories() {
  wrap(fs, 'fsyncSync', (flush, fd) => {
    if (fs.fstatSync(fd).isDirectory()) throw systemError('EPERM', 'fsync');
    flush(fd);
  });
  wrap(fs.promises, 'open', async (open, ...args) => {
    const file = await open(...args);
    if (fs.fstatSync(file.fd).isDirectory()) file.sync = () => Promise.reject(systemError('EPERM', 'fsync'));
    return file;
  });
}

function killAtEverySignal() {
  wrap(childProcess.ChildProcess.prototype, 'kill', (kill) => kill('SIGKILL'));
}

if (system !== 'darwin' && !isWindows) throw new Error(`IMITATED_SYSTEM must be darwin or win32, not ${system}`);
hideLinux();
lockAtOpening();
if (isWindows) {
  refuseFlushesOfDirectories();
  killAtEverySignal();
  for (const name of ['getuid', 'geteuid', 'getgid']) delete process[name];
}
Object.defineProperty(process, 'platform', { value: system });
syncBuiltinESMExports();
