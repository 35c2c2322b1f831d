/**
 * One budget of connections, memory and work for all protocols. At a limit it closes the connections that waste the
 * most, and does not reject new ones: otherwise the first client could lock out all others.
 *
 * Invariants:
 * 1. At most `maxConnections` are open, and together they hold at most `maxBytes` after each check.
 * 2. Controllers and brokers are closed only if they themselves take most of the connections or of the memory.
 */
import type { Socket } from 'node:net';
import { type BoundUse, Limiter } from '../../base/limiter.ts';
import { destroySocket } from './destroy-socket.ts';
import type { BudgetLimits } from './process-limits.ts';
import { type Step, WorkQueue } from './work-queue.ts';

/** `new`: has not sent a request yet. `member`: has sent a request of a controller or a broker. */
const RANKS = ['new', 'client', 'member'] as const;
type Rank = (typeof RANKS)[number];

/** The memory for a received chunk besides its bytes. It matters if a client sends byte by byte. */
export const CHUNK_OVERHEAD_BYTES = 512;

const ACCOUNTS = new WeakMap<Socket, Account>();

/** The account of a connection. A socket that no port has accepted has no limits. */
export function accountOf(socket: Socket): Account {
  const unlimited = { maxConnections: Number.POSITIVE_INFINITY, maxBytes: Number.POSITIVE_INFINITY };
  return ACCOUNTS.get(socket) ?? new ConnectionBudget(unlimited).open(socket);
}

/** What one connection uses. */
export class Account {
  readonly #budget: ConnectionBudget;
  #socket: Socket;
  #heldBytes = 0;
  rank: Rank = 'new';
  /** Held bytes and the buffers of the socket, as of the last {@link measure}. */
  bytes = 0;
  /** When the connection was opened, or last completed a request. */
  activeMs: number = performance.now();
  dueMs = 0;

  constructor(budget: ConnectionBudget, socket: Socket) {
    this.#budget = budget;
    this.#socket = socket;
    ACCOUNTS.set(socket, this);
  }

  get isOpen(): boolean {
    return !this.#socket.destroyed;
  }

  /** Continues with the TLS socket on top of the accepted one. */
  attach(socket: Socket): void {
    this.#socket = socket;
    ACCOUNTS.set(socket, this);
  }

  /** Notes a complete request. The rank never falls. */
  noteRequest(rank: 'client' | 'member'): void {
    if (this.rank !== 'member') this.rank = rank;
    this.activeMs = performance.now();
  }

  /** Counts memory outside of the socket; a negative number releases it. May close connections, also this one. */
  hold(bytes: number): void {
    this.#heldBytes += bytes;
    this.#budget.update(this);
  }

  /** Counts what a write has left in the buffer of the socket. */
  noteWrite(): void {
    if (this.#socket.writableLength > 0) this.#budget.update(this);
  }

  /** Repeats `step` until it returns false, in turns with the work of other connections. */
  run(step: Step): void {
    (this.rank === 'member' ? this.#budget.memberWork : this.#budget.clientWork).run(this, step);
  }

  /** Updates `bytes`, and returns by how much it has grown. */
  measure(): number {
    const before = this.bytes;
    this.bytes = this.#heldBytes + this.#socket.writableLength + this.#socket.readableLength;
    return this.bytes - before;
  }

  close(): void {
    this.#budget.remove(this);
    destroySocket(this.#socket);
  }
}

export class ConnectionBudget {
  readonly clientWork: WorkQueue = new WorkQueue();
  readonly memberWork: WorkQueue = new WorkQueue();
  readonly #accounts = new Set<Account>();
  readonly #connections: Limiter;
  readonly #memory: Limiter;
  #bytes = 0;
  #updates = 0;

  constructor({ maxConnections, maxBytes }: BudgetLimits) {
    this.#connections = new Limiter('connections', maxConnections);
    this.#memory = new Limiter('connection_bytes', maxBytes);
  }

  /** Counts a new connection until it closes. At the limit, an idle one makes way for it. */
  open(socket: Socket): Account {
    if (!this.#connections.tryAdmit(this.#accounts.size)) mostIdle([...this.#accounts])?.close();
    // Node accepts one connection in each turn of the event loop, and more may be waiting.
    this.clientWork.postpone();
    const account = new Account(this, socket);
    this.#accounts.add(account);
    socket.once('close', () => this.remove(account));
    return account;
  }

  remove(account: Account): void {
    if (this.#accounts.delete(account)) this.#bytes -= account.bytes;
  }

  update(account: Account): void {
    if (!this.#accounts.has(account)) return;
    this.#bytes += account.measure();
    // Sockets fill and empty their buffers without notice, so now and then all of them are measured.
    if (this.#bytes <= this.#memory.limit && ++this.#updates < 64 + this.#accounts.size / 4) return;
    this.#measureAll();
    if (this.#bytes > this.#memory.limit) this.#freeMemory();
  }

  bounds(): readonly BoundUse[] {
    this.#measureAll();
    return [this.#connections.use(this.#accounts.size), this.#memory.use(this.#bytes)];
  }

  #measureAll(): void {
    this.#updates = 0;
    for (const account of this.#accounts) this.#bytes += account.measure();
  }

  /** Closes the connections that have held the most for the longest time, until an eighth of the memory is free. */
  #freeMemory(): void {
    const { limit } = this.#memory;
    const nowMs = performance.now();
    const waste = ({ bytes, activeMs }: Account): number => bytes * (100 + Math.min(nowMs - activeMs, 1000));
    const accounts = [...this.#accounts].sort((a, b) => waste(b) - waste(a));
    let memberBytes = accounts.reduce((sum, { rank, bytes }) => sum + (rank === 'member' ? bytes : 0), 0);
    for (const account of accounts) {
      if (this.#bytes <= (7 / 8) * limit) return;
      if (account.rank === 'member') {
        if (memberBytes <= limit / 2) continue;
        memberBytes -= account.bytes;
      }
      this.#memory.noteRefused();
      account.close();
    }
  }
}

/** The longest idle connection of the lowest rank that has more than an eighth of them. So each rank keeps a share. */
export function mostIdle(accounts: readonly Account[]): Account | undefined {
  for (const rank of RANKS) {
    const ofRank = accounts.filter((account) => account.rank === rank);
    if (ofRank.length > accounts.length / 8) return ofRank.reduce((a, b) => (b.activeMs < a.activeMs ? b : a));
  }
  return undefined;
}
