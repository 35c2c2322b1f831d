/** Files and folders in memory. A power loss keeps what was flushed, and any of the other changes. */
import { basename, dirname } from 'node:path';
import type { Random } from '../../../src/base/random.ts';
import type { FileTree } from '../../../src/directories/file-tree.ts';
import type { DiskOp } from '../../../src/engine/storage/disk.ts';

class File {
  data: Uint8Array = new Uint8Array(0);
  durable: Uint8Array = new Uint8Array(0);
}

class Folder {
  entries = new Map<string, File | Folder>();
  durable = new Map<string, File | Folder>();
}

/** Entries that change together. It is durable once each of its folders was flushed. */
interface Change {
  readonly edits: readonly (readonly [Folder, string, File | Folder | null])[];
  readonly unflushed: Set<Folder>;
}

export class Interrupted extends Error {}

export class MemoryFiles implements FileTree {
  /** Number of steps until the process is killed. */
  stepsLeft: number = Number.POSITIVE_INFINITY;
  readonly #root = new Folder();
  #changes: Change[] = [];

  list(path: string): readonly string[] {
    const found = this.#find(path);
    return found instanceof Folder ? [...found.entries.keys()].sort() : [];
  }

  size(path: string): number | null {
    const found = this.#find(path);
    return found instanceof File ? found.data.length : found === undefined ? null : 0;
  }

  readSync(path: string, position: number, length: number): Uint8Array {
    return this.#file(path).data.slice(position, position + length);
  }

  isDirectory(path: string): boolean {
    return this.#find(path) instanceof Folder;
  }

  removeAll(path: string): void {
    for (const name of this.list(path)) this.removeAll(`${path}/${name}`);
    this.runSync([{ kind: 'remove', path }]);
  }

  runSync(ops: readonly DiskOp[]): void {
    for (const op of ops) {
      if (this.stepsLeft-- <= 0) throw new Interrupted();
      this.#apply(op);
    }
  }

  run(): never {
    throw new Error('commands write synchronously');
  }

  read(): never {
    throw new Error('commands read synchronously');
  }

  losePower(random: Random): void {
    for (const change of this.#changes) if (random.nextInt(2) === 0) edit(change, 'durable');
    this.#changes = [];
    const reset = (node: File | Folder): void => {
      if (node instanceof File) node.data = node.durable;
      else {
        node.entries = new Map(node.durable);
        for (const child of node.entries.values()) reset(child);
      }
    };
    reset(this.#root);
  }

  #apply(op: DiskOp): void {
    if (op.kind === 'rename') {
      const node = this.#find(op.from);
      if (node === undefined || this.isDirectory(op.to)) throw new Error(`cannot rename ${op.from} to ${op.to}`);
      this.#change([op.from, null], [op.to, node]);
    } else if (op.kind === 'write') {
      if (this.size(op.path) === null) this.#change([op.path, new File()]);
      const file = this.#file(op.path);
      file.data = new Uint8Array(Buffer.concat([file.data.subarray(0, op.position), ...op.chunks]));
    } else if (op.kind === 'flush') this.#file(op.path).durable = this.#file(op.path).data;
    else if (op.kind === 'remove') {
      if (this.size(op.path) !== null) this.#change([op.path, null]);
    } else if (op.kind === 'makeDirectory') {
      if (this.size(op.path) === null) this.#change([op.path, new Folder()]);
    } else if (op.kind === 'flushDirectory') {
      for (const change of this.#changes) change.unflushed.delete(this.#folder(op.path));
      for (const change of this.#changes) if (change.unflushed.size === 0) edit(change, 'durable');
      this.#changes = this.#changes.filter(({ unflushed }) => unflushed.size > 0);
    } else throw new Error(`${op.kind} is not simulated`);
  }

  #change(...paths: readonly (readonly [string, File | Folder | null])[]): void {
    const edits = paths.map(([path, node]) => [this.#folder(dirname(path)), basename(path), node] as const);
    const change = { edits, unflushed: new Set(edits.map(([folder]) => folder)) };
    edit(change, 'entries');
    this.#changes.push(change);
  }

  #find(path: string): File | Folder | undefined {
    let node: File | Folder | undefined = this.#root;
    for (const name of path.split('/').filter(Boolean))
      node = node instanceof Folder ? node.entries.get(name) : undefined;
    return node;
  }

  #file(path: string): File {
    const found = this.#find(path);
    if (found instanceof File) return found;
    throw new Error(`no file ${path}`);
  }

  #folder(path: string): Folder {
    const found = this.#find(path);
    if (found instanceof Folder) return found;
    throw new Error(`no folder ${path}`);
  }
}

function edit({ edits }: Change, view: 'entries' | 'durable'): void {
  for (const [folder, name, node] of edits) {
    if (node === null) folder[view].delete(name);
    else folder[view].set(name, node);
  }
}
