/** The system calls on sockets that Node lacks. They are made through koffi, an optional dependency. */
import { closeSync, constants } from 'node:fs';
import { getSystemErrorName } from 'node:util';
import { QuorateError } from '../../../../base/error.ts';
import { loadKoffi } from '../../../../server/runtime/native/koffi.ts';
import { type SocketAddress, socketAddressOf } from './socket-address.ts';

/** The same on all processors that Node runs on. */
export const PIDFD_OPEN = 434;
export const PIDFD_GETFD = 438;
const SHUT_RDWR = 2;
const F_GETFL = 3;
const SOCK_STREAM = 1;
const SOCK_CLOEXEC = 0o2000000;
const ADDRESS_BYTES = 128;
/** For a listener, this field of `tcp_info` is the length of its backlog. */
const TCPI_UNACKED = 6;
/** Clients that connect again at once must not keep this thread for ever. */
const MAX_BACKLOG = 4_096;
/** The level and the number of each option. */
const OPTIONS = {
  SO_REUSEADDR: [1, 2],
  SO_REUSEPORT: [1, 15],
  SO_PEERNAME: [1, 28],
  SO_ACCEPTCONN: [1, 30],
  SO_ATTACH_REUSEPORT_CBPF: [1, 51],
  TCP_INFO: [6, 11],
  IPV6_V6ONLY: [41, 26],
} as const;

type Option = keyof typeof OPTIONS;

/** Loads koffi when it is created, because later its disk may hang. */
export class SocketCalls {
  readonly #koffi = loadKoffi();
  readonly #libc = this.#koffi.load(null);
  readonly #syscall = this.#libc.func('long syscall(long, ...)');
  readonly #socket = this.#libc.func('int socket(int, int, int)');
  readonly #bind = this.#libc.func('int bind(int, void *, int)');
  readonly #listen = this.#libc.func('int listen(int, int)');
  readonly #shutdown = this.#libc.func('int shutdown(int, int)');
  readonly #getsockname = this.#libc.func('int getsockname(int, void *, void *)');
  readonly #getsockopt = this.#libc.func('int getsockopt(int, int, int, void *, void *)');
  readonly #setsockopt = this.#libc.func('int setsockopt(int, int, int, void *, int)');
  readonly #connect = this.#libc.func('int connect(int, void *, int)');
  readonly #accept = this.#libc.func('int accept(int, void *, void *)');
  readonly #fcntl = this.#libc.func('int fcntl(int, int, ...)');
  readonly #program = this.#koffi.struct({ length: 'unsigned short', instructions: 'void *' });
  readonly #setProgram = this.#libc.func('setsockopt', 'int', [
    'int',
    'int',
    'int',
    this.#koffi.pointer(this.#program),
    'int',
  ]);

  /** Calls `use` with a copy of a child's descriptor, unless the child has closed it. */
  withCopy(pid: number, fd: number, use: (copy: number) => void): void {
    const pidfd = this.#checked('pidfd_open', this.#syscall(PIDFD_OPEN, 'long', pid, 'long', 0));
    const copy = this.#syscall(PIDFD_GETFD, 'long', pidfd, 'long', fd, 'long', 0);
    const error = copy < 0 ? this.#lastError() : null;
    closeSync(pidfd);
    if (error === 'EBADF') return;
    if (error !== null) throw new QuorateError('UNKNOWN_SERVER_ERROR', `pidfd_getfd fails with ${error}`);
    try {
      use(copy);
    } finally {
      closeSync(copy);
    }
  }

  /** null: it is not an internet socket. */
  localAddress(socket: number): SocketAddress | null {
    const [bytes, size] = [new Uint8Array(ADDRESS_BYTES), Uint32Array.of(ADDRESS_BYTES)];
    return this.#getsockname(socket, bytes, size) < 0 ? null : socketAddressOf(bytes.slice(0, size[0]));
  }

  /** Unlike getpeername, this also works while the socket is still connecting. null: it has no other end. */
  peerAddress(socket: number, local: SocketAddress): SocketAddress | null {
    const bytes = new Uint8Array(local.bytes.length);
    const result = this.#getsockopt(socket, ...OPTIONS.SO_PEERNAME, bytes, Uint32Array.of(bytes.length));
    return result < 0 ? null : socketAddressOf(bytes);
  }

  /** `index`: of an integer in the option's value. */
  option(socket: number, name: Option, index = 0): number {
    const value = new Int32Array(index + 1);
    this.#checked(name, this.#getsockopt(socket, ...OPTIONS[name], value, Uint32Array.of(value.byteLength)));
    return value[index] ?? 0;
  }

  setOption(socket: number, name: Option, value: number): void {
    this.#checked(name, this.#setsockopt(socket, ...OPTIONS[name], Int32Array.of(value), Int32Array.BYTES_PER_ELEMENT));
  }

  /** Sets the classic BPF program that chooses among the listeners which share the address of this one. */
  attachProgram(listener: number, instructions: BigUint64Array): void {
    const name = 'SO_ATTACH_REUSEPORT_CBPF';
    const program = { length: instructions.length, instructions };
    this.#checked(name, this.#setProgram(listener, ...OPTIONS[name], program, this.#koffi.sizeof(this.#program)));
  }

  /** No child inherits the socket, so it closes when this process dies. */
  openSocket({ family }: SocketAddress): number {
    return this.#checked('socket', this.#socket(family, SOCK_STREAM | SOCK_CLOEXEC, 0));
  }

  listen(socket: number, { bytes }: SocketAddress): void {
    this.#checked('bind', this.#bind(socket, bytes, bytes.length));
    this.#checked('listen', this.#listen(socket, MAX_BACKLOG));
  }

  /** This fails only for a socket without a connection, for which no client waits. */
  shutDown(socket: number): void {
    this.#shutdown(socket, SHUT_RDWR);
  }

  /**
   * A connection to no address resets a socket. Unlike a shutdown, that discards the requests which the child has not
   * read. Their clients send them again, so they would be written twice.
   */
  reset(socket: number): void {
    if (this.#connect(socket, new Uint8Array(ADDRESS_BYTES), ADDRESS_BYTES) < 0) this.shutDown(socket);
  }

  backlogLength(listener: number): number {
    return this.option(listener, 'TCP_INFO', TCPI_UNACKED);
  }

  emptyBacklog(listener: number): void {
    if ((this.#fcntl(listener, F_GETFL) & constants.O_NONBLOCK) === 0) return;
    for (let count = 0; count < MAX_BACKLOG; count++) {
      const accepted = this.#accept(listener, null, null);
      if (accepted < 0) return;
      closeSync(accepted);
    }
  }

  #checked(call: string, result: number): number {
    if (result < 0) throw new QuorateError('UNKNOWN_SERVER_ERROR', `${call} fails with ${this.#lastError()}`);
    return result;
  }

  #lastError(): string {
    return getSystemErrorName(-this.#koffi.errno());
  }
}
