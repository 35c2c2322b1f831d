/**
 * One budget of connections, memory and work for all protocols. At a limit it closes connections of the client
 * that has the most (`fair-share.ts`), and does not reject new ones: otherwise the first client could lock out all
 * others.
 *
 * Invariants:
 * 1. At most `maxConnections` are open, and together they hold at most `maxBytes` after each check.
 * 2. Controllers and brokers are closed only if they themselves take most of the connections or of the memory.
 * 3. Only a permitted request gives a connection a rank. Until then, its work counts as that of an unknown client.
 */
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { type BoundUse, Limiter } from '../../base/limiter.ts';
import { Containment } from './containment.ts';
import { destroySocket } from './destroy-socket.ts';
import { givingWay, type Holder, largestShare, type Rank } from './fair-share.ts';
import type { BudgetLimits } from './process-limits.ts';
import { type Unranked, UnrankedQueue } from './unranked-queue.ts';
import { type Step, WorkQueue } from './work-queue.ts';

/** The memory for a received chunk besides its bytes. It matters if a client sends byte by byte. */
export const CHUNK_OVERHEAD_BYTES = 512;

const ACCOUNTS = new WeakMap<Duplex, Account>();

export const UNLIMITED: BudgetLimits = { maxConnections: Number.POSITIVE_INFINITY, maxBytes: Number.POSITIVE_INFINITY };

/** Gets an exception that has ended a connection. */
type OnFailure = (thrown: unknown) => void;

/** The account of a connection. A socket that no port has accepted has no limits, and its exceptions go on. */
export function accountOf(socket: Socket): Account {
  return ACCOUNTS.get(socket) ?? new ConnectionBudget(UNLIMITED).open(socket);
}

function rethrow(thrown: unknown): never {
  throw thrown;
}

/** What one connection uses. */
export class Account implements Holder, Unranked {
  readonly address: string;
  readonly containment: Containment;
  readonly #budget: ConnectionBudget;
  #socket: Socket;
  #heldBytes = 0;
  #isOver = false;
  rank: Rank = 'new';
  owner: string;
  hasPrincipal = false;
  /** Held bytes and the buffers of the socket, as of the last {@link measure}. */
  bytes = 0;
  /** When the connection was opened, or last completed a request. */
  activeMs: number = performance.now();
  dueMs = 0;
  /** `sasl.server.max.receive.size`; null: it is not set. */
  maxLoginBytes: number | null = null;
  /** Called when the client turns out to be a controller or a broker. */
  onMember: (() => void) | null = null;

  constructor(budget: ConnectionBudget, socket: Socket, onFailure: OnFailure) {
    this.containment = new Containment((thrown) => {
      this.close();
      onFailure(thrown);
    });
    this.#budget = budget;
    this.#socket = socket;
    this.address = socket.remoteAddress ?? 'unknown';
    this.owner = this.address;
    this.attach(socket);
  }

  get isOpen(): boolean {
    return !this.#socket.destroyed;
  }

  /** Continues with the TLS socket on top of the accepted one. */
  attach(socket: Socket): void {
    this.#socket = socket;
    this.include(socket);
  }

  /** For a stream that passes the bytes of this connection on. */
  include(stream: Duplex): void {
    ACCOUNTS.set(stream, this);
    this.containment.watch(stream);
  }

  /** The client has authenticated. From now on, the connection counts for this name instead of its address. */
  notePrincipal(name: string): void {
    this.owner = name;
    this.hasPrincipal = true;
  }

  /** Notes a complete request, or a response that the client has read. */
  noteActivity(): void {
    this.activeMs = performance.now();
  }

  /** Notes a request that needs a principal, and that the client may send (invariant 3). The rank never falls. */
  notePermitted(rank: 'client' | 'member'): void {
    if (this.rank === 'member' || this.rank === rank) return;
    this.rank = rank;
    for (const step of this.#budget.unrankedWork.release(this, 'permitted')) this.runLater(step);
    if (rank === 'client') return;
    this.#budget.unrankedWork.noteMember(this.address);
    this.onMember?.();
  }

  /** The last steps of a connection only clean up, and so do not wait for the turn of its address. */
  noteClosed(): void {
    this.#isOver = true;
    for (const step of this.#budget.unrankedWork.release(this, 'closed')) this.runLater(step);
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
    this.#queue.run(this, step);
  }

  runLater(step: Step): void {
    this.#queue.enqueue(this, step);
  }

  get #queue(): UnrankedQueue | WorkQueue {
    if (this.rank === 'member') return this.#budget.memberWork;
    return this.rank === 'client' || this.#isOver ? this.#budget.clientWork : this.#budget.unrankedWork;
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
  readonly unrankedWork: UnrankedQueue = new UnrankedQueue();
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

  /** Counts a new connection until it closes. At the limit, idle ones make way. */
  open(socket: Socket, onFailure: OnFailure = rethrow): Account {
    if (!this.#connections.tryAdmit(this.#accounts.size))
      for (const idle of givingWay([...this.#accounts])) idle.close();
    // Node accepts one connection in each turn of the event loop, and more may be waiting.
    this.clientWork.postpone();
    const account = new Account(this, socket, onFailure);
    this.#accounts.add(account);
    socket.once('close', () => {
      this.remove(account);
      account.noteClosed();
    });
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

  /** Closes connections until an eighth of the memory is free. Of one share, those that waste the most go first. */
  #freeMemory(): void {
    const targetBytes = (7 / 8) * this.#memory.limit;
    const nowMs = performance.now();
    const waste = ({ bytes, activeMs }: Account): number => bytes * (100 + Math.min(nowMs - activeMs, 1000));
    while (this.#bytes > targetBytes) {
      const holding = [...this.#accounts].filter(({ bytes }) => bytes > 0);
      // Finding the largest share takes time, so each round frees a good part.
      const untilBytes = Math.max(targetBytes, this.#bytes - this.#memory.limit / 32);
      for (const account of largestShare(holding, ({ bytes }) => bytes).toSorted((a, b) => waste(b) - waste(a))) {
        if (this.#bytes <= untilBytes) break;
        this.#memory.noteRefused();
        account.close();
      }
    }
  }
}
