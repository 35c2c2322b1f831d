/**
 * The disk of a real node, which uses Node's thread pool. Each lane does one operation at a time, and starts the next
 * one when the last has ended. Nothing blocks the main thread except for the `…Sync` functions, which are for start-up.
 *
 * Invariants:
 * 1. A path belongs to one lane, so a lane may close a file handle between two of its operations.
 * 2. A failed operation ends its run; the runs after it go on, as the Disk interface requires.
 * 3. A synchronous write makes only its own bytes durable. So it replaces a write and a flush only in a file that has
 *    no other unflushed changes.
 */
import fs from 'node:fs';
import { join } from 'node:path';
import { callbackify, promisify } from 'node:util';
import { assertNever } from '../../base/assert.ts';
import { messageOf, QuorateError, systemCodeOf } from '../../base/error.ts';
import { flushDirectory, flushDirectorySync, IS_LINUX, rename } from '../../base/platform.ts';
import type { Disk, DiskDone, DiskError, DiskLane, DiskOp } from './disk.ts';

/** Zeros for reserving space, which is written in pieces of this size. */
const ZEROS: Uint8Array = new Uint8Array(1024 * 1024);
/** Number of files that a lane keeps open for writing. */
const MAX_HANDLES = 6;
const WRITE_FLAGS = fs.constants.O_RDWR | fs.constants.O_CREAT;
/**
 * On Linux a write to such a file is durable when it returns. That takes one trip through the thread pool, where a
 * write and an fdatasync take two. Other systems may guarantee less than Node's fdatasync.
 */
const DURABLE_FLAGS: number | null = IS_LINUX ? WRITE_FLAGS | fs.constants.O_DSYNC : null;

type Failed = NodeJS.ErrnoException | null;

const open = promisify(fs.open);
const close = promisify(fs.close);
const fdatasync = promisify(fs.fdatasync);
const fstat = promisify(fs.fstat);
const ftruncate = promisify(fs.ftruncate);
const write = promisify(writeAll);

/** The files under one directory. `flushed` gets the duration of each flush of a log file, for metrics. */
export class NodeDisk implements Disk {
  readonly #root: string;
  readonly #lanes: Readonly<Record<DiskLane, Lane>>;

  constructor(root: string, flushed?: (ms: number) => void) {
    this.#root = root;
    this.#lanes = { log: new Lane(root, flushed), state: new Lane(root), snapshot: new Lane(root) };
  }

  run(lane: DiskLane, ops: readonly DiskOp[], done: DiskDone): void {
    this.#lanes[lane].add(ops, done);
  }

  read(path: string, position: number, length: number, done: (result: Uint8Array | DiskError) => void): void {
    readPiece(join(this.#root, path), position, length, (failed, bytes) =>
      done(failed === null ? bytes : diskError('read', path, failed)),
    );
  }

  list(directory: string): readonly string[] {
    return this.#now('list', directory, () => ifThere(() => fs.readdirSync(join(this.#root, directory)))?.sort() ?? []);
  }

  size(path: string): number | null {
    return this.#now('stat', path, () => statIfThere(join(this.#root, path))?.size ?? null);
  }

  readSync(path: string, position: number, length: number): Uint8Array {
    const read = (fd: number): Uint8Array => {
      const buffer = new Uint8Array(length);
      let filled = 0;
      for (let count = -1; count !== 0 && filled < length; filled += count) {
        count = fs.readSync(fd, buffer, filled, length - filled, position + filled);
      }
      return buffer.subarray(0, filled);
    };
    return this.#now('read', path, () => withFile(join(this.#root, path), 'r', read));
  }

  runSync(ops: readonly DiskOp[]): void {
    for (const lane of Object.values(this.#lanes)) lane.forgetCleanFile();
    for (const op of ops) this.#now(op.kind, pathOf(op), () => carryOutSync(this.#root, op));
  }

  /** Closes the files of lanes that have nothing to do. Call this when the process stops using the directory. */
  close(): void {
    for (const lane of Object.values(this.#lanes)) lane.close();
  }

  #now<T>(what: string, path: string, action: () => T): T {
    try {
      return action();
    } catch (thrown) {
      const where = join(this.#root, path);
      const code = isNoSpace(thrown) ? 'NO_SPACE' : 'KAFKA_STORAGE_ERROR';
      throw new QuorateError(code, `${what} ${where}: ${messageOf(thrown)}`, { cause: thrown });
    }
  }
}

interface Run {
  readonly ops: readonly DiskOp[];
  readonly done: DiskDone;
  next: number;
}

/** One ordered queue of operations. */
class Lane {
  readonly #root: string;
  readonly #flushed: ((ms: number) => void) | undefined;
  readonly #runs: Run[] = [];
  /** Open files by flags and path, in the order in which they were opened. */
  readonly #handles = new Map<string, number>();
  /** A file that is known to have no unflushed changes. One is enough, because a lane appends to one file at a time. */
  #cleanPath: string | null = null;
  readonly #carryOut = callbackify((op: DiskOp) => this.#perform(op));
  readonly #open = callbackify((path: string, flags: number) => this.#handle(path, flags));

  constructor(root: string, flushed?: (ms: number) => void) {
    this.#root = root;
    this.#flushed = flushed;
  }

  add(ops: readonly DiskOp[], done: DiskDone): void {
    this.#runs.push({ ops, done, next: 0 });
    if (this.#runs.length === 1) this.#begin();
  }

  /** Call this when files are changed outside of the lane. */
  forgetCleanFile(): void {
    this.#cleanPath = null;
  }

  close(): void {
    if (this.#runs.length > 0) return;
    this.#cleanPath = null;
    for (const fd of this.#handles.values()) fs.closeSync(fd);
    this.#handles.clear();
  }

  #begin(): void {
    // A run without operations completes later, too.
    if (this.#runs[0]?.ops.length === 0) setImmediate(() => this.#step());
    else this.#step();
  }

  #step(): void {
    const run = this.#runs[0];
    if (run === undefined) return;
    const op = run.ops[run.next];
    if (op === undefined) {
      this.#complete(run, null);
      return;
    }
    const after = run.ops[run.next + 1];
    const done = (failed: Failed): void => {
      if (failed === null) this.#step();
      else {
        this.#cleanPath = null;
        this.#complete(run, diskError(op.kind, pathOf(op), failed));
      }
    };
    const isFlushedWrite = op.kind === 'write' && after?.kind === 'flush' && after.path === op.path;
    if (DURABLE_FLAGS !== null && isFlushedWrite && op.path === this.#cleanPath) {
      run.next += 2;
      this.#writeDurably(op, DURABLE_FLAGS, done);
    } else {
      run.next++;
      this.#carryOut(op, done);
    }
  }

  #complete(run: Run, error: DiskError | null): void {
    this.#runs.shift();
    // The next run starts before this completion is reported, so that the disk does not wait for the work that follows
    // from it.
    this.#begin();
    run.done(error);
  }

  /** Every commit waits for this operation, so it uses no promises once the file is open. */
  #writeDurably(op: DiskOp & { readonly kind: 'write' }, flags: number, done: (failed: Failed) => void): void {
    const writeTo = (fd: number): void => {
      const startedMs = performance.now();
      writeAll(fd, joined(op.chunks), op.position, (failed) => {
        this.#flushed?.(performance.now() - startedMs);
        done(failed);
      });
    };
    const known = this.#handles.get(`${flags} ${op.path}`);
    if (known !== undefined) writeTo(known);
    else this.#open(op.path, flags, (failed, fd) => (failed === null ? writeTo(fd) : done(failed)));
  }

  async #perform(op: DiskOp): Promise<unknown> {
    const path = join(this.#root, pathOf(op));
    const wasClean = pathOf(op) === this.#cleanPath;
    if (wasClean || (op.kind === 'rename' && op.to === this.#cleanPath)) this.#cleanPath = null;
    switch (op.kind) {
      case 'write':
        return write(await this.#handle(op.path), joined(op.chunks), op.position);
      case 'flush':
        return this.#flush(op.path);
      case 'preallocate':
        return this.#preallocate(op, wasClean);
      case 'truncate':
        return ftruncate(await this.#handle(op.path), op.size);
      case 'rename':
        await this.#forget(op.from);
        await this.#forget(op.to);
        return rename(path, join(this.#root, op.to));
      case 'remove':
        await this.#forget(op.path);
        return fs.promises.unlink(path).catch((thrown) => (hasCode(thrown, 'ENOENT') ? null : Promise.reject(thrown)));
      case 'makeDirectory':
        return fs.promises.mkdir(path, { recursive: true });
      case 'flushDirectory':
        return flushDirectory(path);
      default:
        return assertNever(op);
    }
  }

  async #flush(path: string): Promise<void> {
    const fd = await this.#handle(path);
    const startedMs = performance.now();
    await fdatasync(fd).finally(() => this.#flushed?.(performance.now() - startedMs));
    this.#cleanPath = path;
  }

  /**
   * Keeps a clean file clean, so that the next commit does not have to flush megabytes of zeros. Zeros after the end of
   * a file need no flush once its new size is durable, because a hole reads as zeros too. A synchronous write of the
   * last byte makes the size durable.
   */
  async #preallocate({ path, from, to }: DiskOp & { readonly kind: 'preallocate' }, wasClean: boolean): Promise<void> {
    const fd = await this.#handle(path);
    const staysClean = wasClean && from < to && (await fstat(fd)).size <= from;
    if (DURABLE_FLAGS === null || !staysClean) return writeZeros(fd, from, to);
    await writeZeros(fd, from, to - 1);
    await writeZeros(await this.#handle(path, DURABLE_FLAGS), to - 1, to);
    this.#cleanPath = path;
  }

  /** Opens a file for writing, unless it is open already. */
  async #handle(path: string, flags: number = WRITE_FLAGS): Promise<number> {
    const key = `${flags} ${path}`;
    const fd = this.#handles.get(key) ?? (await open(join(this.#root, path), flags));
    this.#handles.set(key, fd);
    const [oldest] = this.#handles.keys();
    if (this.#handles.size > MAX_HANDLES && oldest !== undefined) await this.#close(oldest);
    return fd;
  }

  /** Closes the handles of a file. */
  async #forget(path: string): Promise<void> {
    for (const flags of [WRITE_FLAGS, DURABLE_FLAGS]) await this.#close(`${flags} ${path}`);
  }

  /** A failed close is ignored: the flush before it would have failed too. */
  async #close(key: string): Promise<void> {
    const fd = this.#handles.get(key);
    this.#handles.delete(key);
    if (fd !== undefined) await close(fd).catch(() => {});
  }
}

const readPiece = callbackify(async (path: string, position: number, length: number) => {
  const file = await fs.promises.open(path, 'r');
  try {
    const buffer = new Uint8Array(length);
    let filled = 0;
    for (let count = -1; count !== 0 && filled < length; filled += count) {
      count = (await file.read(buffer, filled, length - filled, position + filled)).bytesRead;
    }
    return buffer.subarray(0, filled);
  } finally {
    await file.close();
  }
});

function pathOf(op: DiskOp): string {
  return op.kind === 'rename' ? op.from : op.path;
}

/** Joins the chunks for one system call: copying a group is cheaper than a vectored write of many small buffers. */
function joined(chunks: readonly Uint8Array[]): Uint8Array {
  const [only] = chunks;
  return chunks.length === 1 && only !== undefined ? only : Buffer.concat(chunks);
}

function writeAll(fd: number, bytes: Uint8Array, position: number, done: (failed: Failed) => void): void {
  fs.write(fd, bytes, 0, bytes.length, position, (failed, written) => {
    if (failed !== null || written === bytes.length) done(failed);
    else writeAll(fd, bytes.subarray(written), position + written, done);
  });
}

async function writeZeros(fd: number, from: number, to: number): Promise<void> {
  for (let at = from; at < to; at += ZEROS.length) await write(fd, ZEROS.subarray(0, to - at), at);
}

function carryOutSync(root: string, op: DiskOp): void {
  const path = join(root, pathOf(op));
  switch (op.kind) {
    case 'rename':
      fs.renameSync(path, join(root, op.to));
      return;
    case 'remove':
      fs.rmSync(path, { force: true });
      return;
    case 'makeDirectory':
      fs.mkdirSync(path, { recursive: true });
      return;
    case 'flushDirectory':
      flushDirectorySync(path);
      return;
    case 'flush':
      flushSync(path);
      return;
    case 'truncate':
      withFile(path, WRITE_FLAGS, (fd) => fs.ftruncateSync(fd, op.size));
      return;
    case 'write':
      withFile(path, WRITE_FLAGS, (fd) => writeAllSync(fd, joined(op.chunks), op.position));
      return;
    case 'preallocate':
      withFile(path, WRITE_FLAGS, (fd) => writeAllSync(fd, new Uint8Array(op.to - op.from), op.from));
      return;
    default:
      assertNever(op);
  }
}

/** Kafka makes its snapshots read-only, so only root can open them for writing. A flush does not need that. */
function flushSync(path: string): void {
  try {
    withFile(path, WRITE_FLAGS, fs.fdatasyncSync);
  } catch (thrown) {
    if (!hasCode(thrown, 'EACCES') || !fs.existsSync(path)) throw thrown;
    withFile(path, 'r', fs.fdatasyncSync);
  }
}

function withFile<T>(path: string, flags: string | number, use: (fd: number) => T): T {
  const fd = fs.openSync(path, flags);
  try {
    return use(fd);
  } finally {
    fs.closeSync(fd);
  }
}

function writeAllSync(fd: number, bytes: Uint8Array, position: number): void {
  for (let written = 0; written < bytes.length;) {
    written += fs.writeSync(fd, bytes, written, bytes.length - written, position + written);
  }
}

function diskError(what: string, path: string, error: NodeJS.ErrnoException): DiskError {
  return { code: isNoSpace(error) ? 'NO_SPACE' : 'IO', message: `${what} ${path}: ${error.message}` };
}

export function isNoSpace(thrown: unknown): boolean {
  return hasCode(thrown, 'ENOSPC') || hasCode(thrown, 'EDQUOT');
}

/**
 * The file at a path; null: there is none. Throws for a path that leads through a file or in a circle. With Node's
 * `throwIfNoEntry` it depends on the release whether the first of these is an error.
 */
export function statIfThere(path: string): fs.Stats | null {
  return ifThere(() => fs.statSync(path));
}

/** null: the file or directory does not exist. */
function ifThere<T>(read: () => T): T | null {
  try {
    return read();
  } catch (thrown) {
    if (hasCode(thrown, 'ENOENT')) return null;
    throw thrown;
  }
}

/** Whether a system call has failed with this error. */
export function hasCode(thrown: unknown, code: string): boolean {
  return systemCodeOf(thrown) === code;
}
