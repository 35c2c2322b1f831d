/**
 * The disk of a whole machine, on which folders can be renamed too. Files behave as in `test/sim/world`. A change of
 * names is durable once one of its folders was flushed, and never before an earlier change of the same names.
 */
import { basename, dirname } from 'node:path';
import type { Random } from '../../../src/base/random.ts';
import type { FileTree } from '../../../src/directories/file-tree.ts';
import type { DiskError, DiskOp, DiskReader } from '../../../src/engine/storage/disk.ts';
import { type PortedDisk, SimDiskPort } from '../world/disk.ts';
import type { SimProcess } from '../world/process.ts';
import { chance, heavyTail } from '../world/random-streams.ts';
import { type CrashMode, SimFile } from '../world/sim-file.ts';
import type { Timeline } from '../world/timeline.ts';

type View = 'volatile' | 'durable';
type Entry = SimFile | Folder;

class Folder {
  volatile = new Map<string, Entry>();
  readonly durable = new Map<string, Entry>();
}

interface Edit {
  readonly folder: Folder;
  readonly name: string;
  /** null: the name is removed. */
  readonly entry: Entry | null;
}

/** Edits that happen together or not at all. */
type Change = readonly Edit[];

const DONE = { complete: (): void => {} };

export class MachineDisk implements PortedDisk {
  /** Called before each operation takes effect. */
  beforeOp: (op: DiskOp) => void = () => {};
  readonly names: PortedDisk['names'] = {
    file: (path) => this.#file(path, 'volatile'),
    list: (path) => this.#list(path, 'volatile'),
  };
  /** What is left if the power is lost now, and nothing unflushed survives. */
  readonly durable: DiskReader = {
    list: (path) => this.#list(path, 'durable'),
    size: (path) => this.#file(path, 'durable')?.durable.size ?? null,
    readSync: (path, position, length) =>
      this.#file(path, 'durable')?.durable.read(position, length) ?? new Uint8Array(),
  };
  readonly #root = new Folder();
  readonly #random: Random;
  readonly #flushMs: number;
  #pending: Change[] = [];

  constructor(random: Random, flushMs: number) {
    this.#random = random;
    this.#flushMs = flushMs;
  }

  isFolder(path: string): boolean {
    return this.#find(path, 'volatile') instanceof Folder;
  }

  durationOf(kind: DiskOp['kind'] | 'read'): number {
    return heavyTail(this.#random, kind === 'flush' || kind === 'flushDirectory' ? this.#flushMs : 0.02, 100);
  }

  read(path: string, position: number, length: number): Uint8Array | DiskError {
    return this.names.file(path)?.volatile.read(position, length) ?? failure(path, 'no such file').error;
  }

  begin(op: DiskOp): ReturnType<PortedDisk['begin']> {
    this.beforeOp(op);
    if (op.kind === 'rename') return this.#rename(op.from, op.to);
    const { path } = op;
    const found = this.#find(path, 'volatile');
    if (op.kind === 'remove') {
      if (found instanceof Folder && found.volatile.size > 0) return failure(path, 'the folder is not empty');
      return found === undefined ? DONE : this.#change([path, null]);
    }
    if (op.kind === 'makeDirectory') return found === undefined ? this.#change([path, new Folder()]) : DONE;
    if (op.kind === 'flushDirectory') {
      if (!(found instanceof Folder)) return failure(path, 'no such folder');
      const covered = this.#pending.filter((change) => change.some(({ folder }) => folder === found));
      return { complete: () => this.#makeDurable((change) => covered.includes(change)) };
    }
    if (found === undefined && (op.kind === 'write' || op.kind === 'preallocate')) this.#change([path, new SimFile()]);
    const file = this.names.file(path);
    if (file === undefined) return failure(path, 'no such file');
    if (op.kind === 'write') file.write(op.position, Buffer.concat(op.chunks));
    if (op.kind === 'preallocate') file.zero(op.from, op.to);
    if (op.kind === 'truncate') file.truncate(op.size);
    const mark = file.mark();
    return op.kind === 'flush' ? { complete: () => file.flushed(mark) } : DONE;
  }

  losePower(mode: CrashMode): void {
    const prefix = this.#pending.slice(0, this.#random.nextInt(this.#pending.length + 1));
    this.#makeDurable((change) =>
      mode === 'prefix' ? prefix.includes(change) : mode === 'scattered' ? chance(this.#random, 0.5) : mode === 'kept',
    );
    this.#pending = [];
    const reset = (entry: Entry): void => {
      if (entry instanceof SimFile) entry.crash(this.#random, mode);
      else {
        entry.volatile = new Map(entry.durable);
        for (const child of entry.volatile.values()) reset(child);
      }
    };
    reset(this.#root);
  }

  #rename(from: string, to: string): ReturnType<PortedDisk['begin']> {
    const entry = this.#find(from, 'volatile');
    if (entry === undefined) return failure(from, 'no such file');
    if (this.names.list(to).length > 0) return failure(to, 'the folder is not empty');
    return this.#change([from, null], [to, entry]);
  }

  #change(...entries: readonly (readonly [path: string, Entry | null])[]): ReturnType<PortedDisk['begin']> {
    const change: Edit[] = [];
    for (const [path, entry] of entries) {
      const folder = this.#find(dirname(path), 'volatile');
      if (!(folder instanceof Folder)) return failure(dirname(path), 'no such folder');
      change.push({ folder, name: basename(path), entry });
    }
    apply(change, 'volatile');
    this.#pending.push(change);
    return DONE;
  }

  #makeDurable(isChosen: (change: Change) => boolean): void {
    const kept: Change[] = [];
    for (const change of this.#pending.toReversed())
      if (isChosen(change) || kept.some((later) => overlaps(later, change))) kept.unshift(change);
    for (const change of kept) apply(change, 'durable');
    this.#pending = this.#pending.filter((change) => !kept.includes(change));
  }

  #list(path: string, view: View): string[] {
    const found = this.#find(path, view);
    return found instanceof Folder ? [...found[view].keys()].sort() : [];
  }

  #file(path: string, view: View): SimFile | undefined {
    const found = this.#find(path, view);
    return found instanceof SimFile ? found : undefined;
  }

  #find(path: string, view: View): Entry | undefined {
    let entry: Entry | undefined = this.#root;
    for (const name of path.split('/'))
      if (name !== '') entry = entry instanceof Folder ? entry[view].get(name) : undefined;
    return entry;
  }
}

/** The disk as one process sees it. */
export class MachineFiles extends SimDiskPort implements FileTree {
  readonly #disk: MachineDisk;

  constructor(timeline: Timeline, process: SimProcess, disk: MachineDisk) {
    super(timeline, process, disk);
    this.#disk = disk;
  }

  override size(path: string): number | null {
    return super.size(path) ?? (this.isDirectory(path) ? 0 : null);
  }

  isDirectory(path: string): boolean {
    return this.#disk.isFolder(path);
  }

  removeAll(path: string): void {
    for (const name of this.list(path)) this.removeAll(`${path}/${name}`);
    this.runSync([{ kind: 'remove', path }]);
  }
}

function overlaps(one: Change, other: Change): boolean {
  return one.some((a) => other.some((b) => a.folder === b.folder && a.name === b.name));
}

function apply(change: Change, view: View): void {
  for (const { folder, name, entry } of change) {
    if (entry === null) folder[view].delete(name);
    else folder[view].set(name, entry);
  }
}

function failure(path: string, why: string): { readonly error: DiskError } {
  return { error: { code: 'IO', message: `${path}: ${why}` } };
}
