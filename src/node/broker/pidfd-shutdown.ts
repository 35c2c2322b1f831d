/**
 * Shuts down the sockets of a child process from outside. With pidfd_getfd(2), Linux gives a parent copies of its
 * child's descriptors. This needs no privilege and no help from the child, but a seccomp filter may forbid it. Node has
 * no such call, so it is made through koffi, an optional dependency.
 */
import { execFile } from 'node:child_process';
import { closeSync, constants, readdirSync, readlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { getSystemErrorName } from 'node:util';
import { QuorateError, systemCodeOf } from '../../base/error.ts';
import { CHANNEL_FD } from '../child-process.ts';

/** The same on all processors that Node runs on. */
const PIDFD_OPEN = 434;
const PIDFD_GETFD = 438;
const SHUT_RDWR = 2;
const INTERNET_FAMILIES: readonly number[] = [2, 10];
const ADDRESS_BYTES = 128;
const F_GETFL = 3;
/** Clients that connect again at once must not keep this thread for ever. */
const MAX_BACKLOG = 4_096;
/** The first pass ends the listeners. The second finds the connections that they accepted meanwhile. */
const PASSES = 2;
/** A broker has a descriptor for each segment, and a controller shares this thread. */
const DESCRIPTORS_PER_TURN = 2_000;
const TRIAL_TIMEOUT_MS = 30_000;

/** Copies a descriptor of a child, and prints the error number, or 0. Its argument is the path of koffi. */
const TRIAL = `
const koffi = require(process.argv[1]);
const syscall = koffi.load(null).func('long syscall(long, ...)');
const { pid } = require('node:child_process').spawn('cat');
const pidfd = syscall(${PIDFD_OPEN}, 'long', pid, 'long', 0);
const isRefused = pidfd < 0 || syscall(${PIDFD_GETFD}, 'long', pidfd, 'long', 0, 'long', 0) < 0;
const errno = isRefused ? koffi.errno() : 0;
process.stdout.write(String(errno), () => process.exit());`;

/** What is used of koffi. Its own types are missing where it is not installed. */
export interface Koffi {
  load(path: null): {
    func(
      declaration: string,
    ): (...args: readonly (number | string | ArrayBufferView | readonly (string | null)[] | null)[]) => number;
  };
  /** Any later call into Node may overwrite it. */
  errno(): number;
}

/**
 * Why this process cannot use {@link PidfdShutdown}, as a clause; null: it can. Another process tries it, because a
 * seccomp filter may kill the caller.
 */
export async function pidfdProblem(): Promise<string | null> {
  let koffi: string;
  try {
    koffi = createRequire(import.meta.url).resolve('koffi');
  } catch (thrown) {
    if (systemCodeOf(thrown) !== 'MODULE_NOT_FOUND') throw thrown;
    return 'the optional package koffi is not installed';
  }
  // NODE_OPTIONS may open a debugger's port, or print something.
  const options = { timeout: TRIAL_TIMEOUT_MS, env: { ...process.env, NODE_OPTIONS: '' } };
  return new Promise((resolve) => {
    execFile(process.execPath, ['-e', TRIAL, koffi], options, (error, errno) => {
      if (error?.signal) resolve(`a trial of pidfd_getfd was ended by ${error.signal}`);
      else if (error !== null) resolve('the optional package koffi does not run on this machine');
      else resolve(errno === '0' ? null : `pidfd_getfd fails with ${getSystemErrorName(-Number(errno))}`);
    });
  });
}

/** Loads koffi when it is created, because later its disk may hang. */
export class PidfdShutdown {
  readonly #koffi = createRequire(import.meta.url)('koffi') as Koffi;
  readonly #syscall = this.#koffi.load(null).func('long syscall(long, ...)');
  readonly #shutdown = this.#koffi.load(null).func('int shutdown(int, int)');
  readonly #getsockname = this.#koffi.load(null).func('int getsockname(int, void *, void *)');
  readonly #getpeername = this.#koffi.load(null).func('int getpeername(int, void *, void *)');
  readonly #connect = this.#koffi.load(null).func('int connect(int, void *, int)');
  readonly #accept = this.#koffi.load(null).func('int accept(int, void *, void *)');
  readonly #fcntl = this.#koffi.load(null).func('int fcntl(int, int, ...)');

  /** `pid` must be a child that has not been reaped, so that no other process can have its id. */
  async shutDown(pid: number): Promise<void> {
    // This fails only for a socket without a connection, for which no client waits.
    await this.#visitSockets(pid, PASSES, (socket) => this.#shutdown(socket, SHUT_RDWR));
  }

  /** Ends the connections to these ports, also those that the child has not accepted yet. It goes on listening. */
  async disconnect(pid: number, ports: readonly number[]): Promise<void> {
    await this.#visitSockets(pid, 1, (socket) => {
      const port = portOf(socket, this.#getsockname);
      if (port === null || !ports.includes(port)) return;
      if (portOf(socket, this.#getpeername) === null) this.#emptyBacklog(socket);
      else this.#reset(socket);
    });
  }

  /**
   * A connection to no address resets a socket. Unlike a shutdown, that discards the requests which the child has not
   * read. Their clients send them again, so they would be written twice.
   */
  #reset(socket: number): void {
    if (this.#connect(socket, new Uint8Array(ADDRESS_BYTES), ADDRESS_BYTES) < 0) this.#shutdown(socket, SHUT_RDWR);
  }

  #emptyBacklog(listener: number): void {
    if ((this.#fcntl(listener, F_GETFL) & constants.O_NONBLOCK) === 0) return;
    for (let count = 0; count < MAX_BACKLOG; count++) {
      const accepted = this.#accept(listener, null, null);
      if (accepted < 0) return;
      closeSync(accepted);
    }
  }

  async #visitSockets(pid: number, passes: number, visit: (copy: number) => void): Promise<void> {
    const pidfd = this.#syscall(PIDFD_OPEN, 'long', pid, 'long', 0);
    if (pidfd < 0) throw new QuorateError('UNKNOWN_SERVER_ERROR', `pidfd_open fails with ${this.#lastError()}`);
    try {
      for (let pass = 0; pass < passes; pass++) {
        const descriptors = readdirSync(`/proc/${pid}/fd`).map(Number);
        if (descriptors.length === 0) throw new QuorateError('UNKNOWN_SERVER_ERROR', 'its first thread has ended');
        for (const [index, fd] of descriptors.entries()) {
          if (fd > CHANNEL_FD && isSocket(pid, fd)) this.#visitSocket(pidfd, fd, visit);
          if ((index + 1) % DESCRIPTORS_PER_TURN === 0) await nextTurn();
        }
      }
    } finally {
      closeSync(pidfd);
    }
  }

  #visitSocket(pidfd: number, fd: number, visit: (copy: number) => void): void {
    const copy = this.#syscall(PIDFD_GETFD, 'long', pidfd, 'long', fd, 'long', 0);
    if (copy < 0) {
      const code = this.#lastError();
      // The child has closed it meanwhile.
      if (code === 'EBADF') return;
      throw new QuorateError('UNKNOWN_SERVER_ERROR', `pidfd_getfd fails with ${code}`);
    }
    try {
      visit(copy);
    } finally {
      closeSync(copy);
    }
  }

  #lastError(): string {
    return getSystemErrorName(-this.#koffi.errno());
  }
}

/** null: that end of the socket has no internet address. */
function portOf(
  socket: number,
  readAddress: (socket: number, address: Uint16Array, size: Uint32Array) => number,
): number | null {
  const address = new Uint16Array(ADDRESS_BYTES / 2);
  if (readAddress(socket, address, Uint32Array.of(ADDRESS_BYTES)) < 0) return null;
  return INTERNET_FAMILIES.includes(address[0] ?? 0) ? new DataView(address.buffer).getUint16(2) : null;
}

/** Reads only the link. Following it would touch the disk of a file. */
function isSocket(pid: number, fd: number): boolean {
  try {
    return readlinkSync(`/proc/${pid}/fd/${fd}`).startsWith('socket:');
  } catch (thrown) {
    if (systemCodeOf(thrown) === 'ENOENT') return false;
    throw thrown;
  }
}
