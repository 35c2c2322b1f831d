/**
 * The directory of a log broker:
 *
 *   meta.json                        the broker and the cluster; written once, atomically
 *   clean-shutdown.json              after a controlled shutdown only: its broker epoch
 *   <topic id>/<partition>.log       one file of entries for each replica
 *   set-aside/<topic id>/…           replicas that vanished from the metadata without a record
 */
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { LogError } from '../core/log-error.ts';
import { syncFolder } from './sync-folder.ts';

interface Meta {
  readonly brokerId: number;
  readonly clusterId: string;
}

/** A replica that has a file. */
export interface StoredReplica {
  readonly topicId: string;
  readonly partition: number;
}

const LOG_FILE = /^(\d+)\.log$/;
const SET_ASIDE = 'set-aside';

export class DataDir {
  readonly path: string;
  readonly #brokerId: number;

  constructor(path: string, brokerId: number) {
    this.path = path;
    this.#brokerId = brokerId;
    mkdirSync(path, { recursive: true });
  }

  /** The directory has never been used. */
  get isNew(): boolean {
    return !existsSync(join(this.path, 'meta.json'));
  }

  /** The cluster whose data it holds; null: none yet. Throws when the directory is another broker's. */
  clusterId(): string | null {
    if (this.isNew) return null;
    const meta = this.#read<Meta>('meta.json');
    if (meta.brokerId !== this.#brokerId) {
      const text = `${this.path} holds the data of broker ${meta.brokerId}, not of broker ${this.#brokerId}: check --id and --dir`;
      throw new LogError('INVALID_REQUEST', text);
    }
    return meta.clusterId;
  }

  /** Assigns the directory permanently to this broker and cluster. */
  claim(clusterId: string): void {
    if (this.isNew) this.#write('meta.json', { brokerId: this.#brokerId, clusterId } satisfies Meta);
  }

  /** The broker epoch of the last run, if it ended with a controlled shutdown. Only the first call returns it. */
  takeCleanShutdown(): number | null {
    const file = join(this.path, 'clean-shutdown.json');
    if (!existsSync(file)) return null;
    const { brokerEpoch } = this.#read<{ readonly brokerEpoch: number }>('clean-shutdown.json');
    rmSync(file);
    syncFolder(this.path);
    return brokerEpoch;
  }

  noteCleanShutdown(brokerEpoch: number): void {
    this.#write('clean-shutdown.json', { brokerEpoch });
  }

  logFile({ topicId, partition }: StoredReplica): string {
    return join(this.path, topicId, `${partition}.log`);
  }

  replicas(): StoredReplica[] {
    const folders = readdirSync(this.path, { withFileTypes: true }).filter((entry) => entry.isDirectory());
    return folders.flatMap(({ name: topicId }) =>
      readdirSync(join(this.path, topicId)).flatMap((name) => {
        const number = LOG_FILE.exec(name)?.[1];
        return number === undefined ? [] : [{ topicId, partition: Number(number) }];
      }),
    );
  }

  /**
   * Moves a replica's file aside, where it stays until it is deleted or the replica returns. Returns the new path;
   * null: there was no file.
   */
  setAside(replica: StoredReplica): string | null {
    if (!existsSync(this.logFile(replica))) return null;
    const file = this.#asideFile(replica);
    mkdirSync(dirname(file), { recursive: true });
    renameSync(this.logFile(replica), file);
    this.remove(replica);
    return file;
  }

  /** Restores the file that was set aside for a replica that has returned. */
  takeBack(replica: StoredReplica): void {
    const [file, aside] = [this.logFile(replica), this.#asideFile(replica)];
    if (existsSync(file) || !existsSync(aside)) return;
    mkdirSync(dirname(file), { recursive: true });
    renameSync(aside, file);
  }

  #asideFile({ topicId, partition }: StoredReplica): string {
    return join(this.path, SET_ASIDE, topicId, `${partition}.log`);
  }

  /** Removes a replica's file, and its folder with the last one. */
  remove(replica: StoredReplica): void {
    rmSync(this.logFile(replica), { force: true });
    const folder = join(this.path, replica.topicId);
    if (existsSync(folder) && readdirSync(folder).length === 0) rmdirSync(folder);
  }

  #read<T>(name: string): T {
    const file = join(this.path, name);
    try {
      return JSON.parse(readFileSync(file, 'utf8')) as T;
    } catch (thrown) {
      throw new LogError('CORRUPT', `${file} cannot be read: ${thrown instanceof Error ? thrown.message : thrown}`);
    }
  }

  /** Writes a file atomically. */
  #write(name: string, content: unknown): void {
    const file = join(this.path, name);
    writeFileSync(`${file}.tmp`, `${JSON.stringify(content)}\n`, { flush: true });
    renameSync(`${file}.tmp`, file);
    syncFolder(this.path);
  }
}
