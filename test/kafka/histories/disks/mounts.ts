/** The disks of a broker: small file systems in memory, which can fill and die. */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statfsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { must } from '../../../../src/base/assert.ts';
import { systemCodeOf } from '../../../../src/base/error.ts';
import { runCommand } from '../../../machines/command.ts';

const HAS_OWN_MOUNTS = 'HISTORIES_HAVE_OWN_MOUNTS';
const OTHER_FILE = 'other-files';
const FREE_WHEN_FULL = 0.03;
const MIB = 1024 * 1024;

/** Starts this program again in namespaces of its own. There any user may mount, and no mount outlives the program. */
export function enterOwnMounts(): void {
  if (process.env[HAS_OWN_MOUNTS] !== undefined) return;
  const program = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  const args = ['env', 'unshare', '--map-root-user', '--mount', ...program];
  must(process.execve, 'histories of disks need Linux')('/usr/bin/env', args, {
    ...process.env,
    [HAS_OWN_MOUNTS]: '1',
  });
}

export class Disk {
  /** The mount point, which is also the log directory. */
  readonly path: string;
  readonly #sizeMib: number;
  #mounts = 0;
  isDead = false;

  /** What is at the path moves onto the disk. */
  constructor(path: string, sizeMib: number) {
    this.path = path;
    this.#sizeMib = sizeMib;
    const before = `${path}-before`;
    mkdirSync(path, { recursive: true });
    renameSync(path, before);
    mkdirSync(path);
    this.replace();
    cpSync(before, path, { recursive: true });
    rmSync(before, { recursive: true });
  }

  get name(): string {
    return basename(this.path);
  }

  get folders(): readonly string[] {
    return readdirSync(this.path, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? entry.name : []));
  }

  /** The topics that have their current log here. */
  get topics(): readonly string[] {
    return this.folders.flatMap((name) => /^(t\d+)-0$/.exec(name)?.[1] ?? []).sort();
  }

  get isFull(): boolean {
    return existsSync(join(this.path, OTHER_FILE));
  }

  /** Whether a replica of this topic, or of any, is on its way here. */
  hasCopyOf(topic?: string): boolean {
    return this.folders.some(
      (name) => name.endsWith('-future') && (topic === undefined || name.startsWith(`${topic}-0.`)),
    );
  }

  /** Which of the messages are in any file of the topic, wherever on the disk it is. */
  messagesAmong(topic: string, ids: readonly string[]): readonly string[] {
    const isOfTopic = new RegExp(`(^|/)${topic}-0\\b.*\\.log$`);
    const files = readdirSync(this.path, { recursive: true, encoding: 'utf8' }).filter((file) => isOfTopic.test(file));
    const contents = files.map((file) => contentOf(join(this.path, file)));
    return ids.filter((id) => contents.some((content) => content.includes(`${id}.`)));
  }

  /** Its files are gone, and nothing can be created on it. A file that is open can still be used. */
  die(): void {
    this.#mount('ro');
    this.isDead = true;
  }

  /** Mounts an empty disk in its place. */
  replace(): void {
    this.#mount(`size=${this.#sizeMib}m`);
    this.isDead = false;
  }

  /** Writes other files, until the disk is nearly full. */
  fill(): void {
    if (this.isFull) return;
    const { bavail, bsize } = statfsSync(this.path);
    const bytes = Math.floor(bavail * bsize - FREE_WHEN_FULL * this.#sizeMib * MIB);
    runCommand(['fallocate', '--length', `${bytes}`, join(this.path, OTHER_FILE)]);
  }

  removeOtherFiles(): void {
    if (this.isFull) rmSync(join(this.path, OTHER_FILE));
  }

  /** Frees the memory of the disk, and of the dead ones below it. */
  [Symbol.dispose](): void {
    for (; this.#mounts > 0; this.#mounts--) runCommand(['umount', '--lazy', this.path]);
  }

  #mount(options: string): void {
    runCommand(['mount', '-t', 'tmpfs', '-o', options, 'tmpfs', this.path]);
    this.#mounts++;
  }
}

/** A running broker may have deleted the file since it was listed. */
function contentOf(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (thrown) {
    if (systemCodeOf(thrown) !== 'ENOENT') throw thrown;
    return Buffer.alloc(0);
  }
}
