/**
 * The changes that clients have made through this controller, in memory and in two files that take turns.
 *
 * Invariants:
 * 1. No command waits for this log. `add` only queues; entries are made later, in steps. Nothing is flushed, so
 *    a crash may lose the end.
 * 2. Only one write runs at a time. If it fails, this is logged once, the entries stay in memory, and the write is
 *    repeated.
 * 3. The time that `describe` reports is never earlier than an entry that was dropped or found damaged.
 * 4. One request fills about half a file at most, so it never pushes all older entries out. One last entry counts the
 *    resources that it leaves out.
 */
import { messageOf } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import type { Disk } from '../../engine/storage/disk.ts';
import { auditPath, CORRUPT_SUFFIX } from '../../engine/storage/layout.ts';
import type { AuditEffects, AuditEntry, AuditLogDescription, AuditQuery } from '../../schema/audit.ts';
import type { Origin } from '../../schema/descriptions.ts';
import { AuditFile, MAX_FILE_BYTES, MAX_FILE_ENTRIES } from './audit-file.ts';
import { type ChangedResource, topicResource } from './changed-resources.ts';

const ENTRIES_PER_STEP = 500;
/** The pause after a write, so that a busy controller writes many entries at once. */
const WRITE_PAUSE_MS = 50;
const RETRY_MS = 5_000;
/** Longer texts are cut. The longest name of a topic fits. */
const MAX_TEXT_LENGTH = 400;
const MAX_VALUES = 50;
const MAX_REQUEST_ENTRIES = MAX_FILE_ENTRIES / 2;
const MAX_REQUEST_BYTES = MAX_FILE_BYTES / 2;
/** Any topic may be among those that a request has left out. */
const OTHER_TOPICS = topicResource('(others)');

interface Queued {
  readonly wallMs: number;
  readonly command: string;
  readonly resources: Iterator<ChangedResource>;
  readonly origin: Origin | undefined;
  readonly isUncertain: boolean;
  /** What the request has added to the log so far. */
  entries: number;
  bytes: number;
  /** The resources beyond its limit. */
  leftOut: number;
  hasLeftOutTopics: boolean;
}

export interface AuditLogOptions {
  readonly nodeId: number;
  /** Used by this log alone, which closes it. */
  readonly disk: Disk & { close?(): void };
  readonly log: Log;
  readonly wallMs: () => number;
}

export class AuditLog {
  readonly #options: AuditLogOptions;
  readonly #queue: Queued[] = [];
  #previous: AuditFile | null;
  #current: AuditFile;
  #step: NodeJS.Immediate | null = null;
  #pause: NodeJS.Timeout | null = null;
  #isWriting = false;
  #hasFailed = false;
  /** Resolves `close`; null: the log is open. */
  #closed: (() => void) | null = null;

  /** Loads the entries of earlier runs. Blocks while it reads: use it only at the start of a process. */
  constructor(options: AuditLogOptions) {
    this.#options = options;
    const found = [this.#load(0), this.#load(1)];
    const [newest, older] = found
      .filter((file) => file instanceof AuditFile)
      .sort((a, b) => b.header.sequence - a.header.sequence);
    if (newest === undefined || found.includes('lost')) {
      const sequence = (newest?.header.sequence ?? -1) + 1;
      this.#previous = newest ?? null;
      this.#current = new AuditFile({ sequence, sinceMs: options.wallMs(), continues: false });
    } else {
      this.#previous = older ?? null;
      this.#current = newest;
    }
  }

  /** Writes the header of a new log, so that the time of its beginning survives a restart. */
  start(): void {
    this.#write();
  }

  /** Adds an entry for each resource. */
  add(
    command: string,
    changed: Iterable<ChangedResource>,
    origin: Origin | undefined,
    { isUncertain = false }: { readonly isUncertain?: boolean } = {},
  ): void {
    if (this.#closed !== null) return;
    const resources = changed[Symbol.iterator]();
    const counts = { entries: 0, bytes: 0, leftOut: 0, hasLeftOutTopics: false };
    this.#queue.push({ wallMs: this.#options.wallMs(), command, resources, origin, isUncertain, ...counts });
    this.#scheduleStep();
  }

  describe({ topic, principal, sinceMs, limit }: AuditQuery): AuditLogDescription {
    this.#takeQueued(ENTRIES_PER_STEP);
    const resource = topic === null ? null : topicResource(topic);
    const matching = [...(this.#previous?.entries ?? []), ...this.#current.entries].filter(
      (entry) =>
        entry.wallMs >= sinceMs &&
        (resource === null || entry.resource === resource || entry.resource === OTHER_TOPICS) &&
        (principal === null || isBy(entry, principal)),
    );
    const entries = limit === 0 ? matching : matching.slice(-limit);
    const omitted = matching.length - entries.length;
    return { nodeId: this.#options.nodeId, sinceMs: this.#sinceMs(), entries, omitted };
  }

  /** Writes what is left. Resolves when that is done or has failed. */
  async close(): Promise<void> {
    this.#takeQueued(Number.POSITIVE_INFINITY);
    if (this.#step !== null) clearImmediate(this.#step);
    if (this.#pause !== null) clearTimeout(this.#pause);
    this.#pause = null;
    await new Promise<void>((resolve) => {
      this.#closed = resolve;
      this.#write();
    });
    this.#options.disk.close?.();
  }

  #sinceMs(): number {
    const [previous, { header, intactSinceMs }] = [this.#previous, this.#current];
    if (intactSinceMs !== null) return intactSinceMs;
    if (!header.continues || previous?.header.sequence !== header.sequence - 1) return header.sinceMs;
    return previous.intactSinceMs ?? previous.header.sinceMs;
  }

  #scheduleStep(): void {
    this.#step ??= setImmediate(() => {
      this.#step = null;
      this.#takeQueued(ENTRIES_PER_STEP);
      if (this.#queue.length > 0) this.#scheduleStep();
      this.#write();
    });
  }

  #takeQueued(limit: number): void {
    let [taken, finished] = [0, 0];
    for (const request of this.#queue) {
      for (; taken < limit; taken++) {
        const next = request.resources.next();
        if (next.done === true) break;
        this.#take(request, next.value);
      }
      if (taken >= limit) break;
      if (request.leftOut > 0) {
        const detail = `${request.leftOut} more changes of this request are not listed`;
        this.#append(entryOf(request, { resource: request.hasLeftOutTopics ? OTHER_TOPICS : 'cluster', detail }));
      }
      finished++;
    }
    this.#queue.splice(0, finished);
  }

  /** Invariant 4. */
  #take(request: Queued, changed: ChangedResource): void {
    if (request.entries < MAX_REQUEST_ENTRIES && request.bytes < MAX_REQUEST_BYTES) {
      request.entries++;
      request.bytes += this.#append(entryOf(request, changed));
    } else {
      request.leftOut++;
      request.hasLeftOutTopics ||= changed.resource.startsWith(topicResource(''));
    }
  }

  /** Returns the size of the entry in bytes. */
  #append(entry: AuditEntry): number {
    for (;;) {
      const bytes = this.#current.tryAdd(entry);
      if (bytes !== null) return bytes;
      this.#previous = this.#current;
      // Entries of the same millisecond may be in the full file, which is dropped first (invariant 3).
      const sinceMs = entry.wallMs + 1;
      this.#current = new AuditFile({ sequence: this.#previous.header.sequence + 1, sinceMs, continues: true });
    }
  }

  #write(): void {
    if (this.#isWriting || this.#pause !== null) return;
    const file = this.#previous?.isWritten === false ? this.#previous : this.#current;
    if (file.isWritten) {
      this.#closed?.();
      return;
    }
    this.#isWriting = true;
    file.write(this.#options.disk, (problem) => {
      this.#isWriting = false;
      if (problem !== null && !this.#hasFailed) this.#warn(file.path, `it is not written: ${problem}`);
      this.#hasFailed = problem !== null;
      if (this.#closed === null) this.#writeAfter(problem === null ? WRITE_PAUSE_MS : RETRY_MS);
      else if (problem === null) this.#write();
      else this.#closed();
    });
  }

  #writeAfter(ms: number): void {
    this.#pause = setTimeout(() => {
      this.#pause = null;
      this.#write();
    }, ms).unref();
  }

  /** null: there is no such file. */
  #load(sequence: number): AuditFile | 'lost' | null {
    const { disk, wallMs } = this.#options;
    const path = auditPath(sequence);
    try {
      const file = AuditFile.read(disk, sequence, wallMs());
      if (typeof file !== 'string') {
        if (file !== null && file.intactSinceMs !== null) this.#warn(path, 'damaged lines were skipped');
        return file;
      }
      disk.runSync([{ kind: 'rename', from: path, to: `${path}${CORRUPT_SUFFIX}` }]);
      this.#warn(path, `${file}; it was renamed to ${path}${CORRUPT_SUFFIX}`);
    } catch (thrown) {
      this.#warn(path, messageOf(thrown));
    }
    return 'lost';
  }

  #warn(file: string, reason: string): void {
    this.#options.log('warn', 'audit-log-failed', { file, reason });
  }
}

function entryOf({ wallMs, command, origin, isUncertain }: Queued, changed: ChangedResource): AuditEntry {
  const [principal, address] = [cut(origin?.principal ?? null), cut(origin?.address ?? null)];
  const [resource, detail] = [cut(changed.resource), cut(changed.detail)];
  const hint = origin?.systemUser === undefined ? {} : { systemUser: origin.systemUser };
  const effects = changed.effects === undefined ? {} : { effects: cutEffects(changed.effects) };
  return { wallMs, principal, address, command, resource, detail, isUncertain, ...hint, ...effects };
}

function cutEffects({ values, losses, revert }: AuditEffects): AuditEffects {
  const kept = values
    .slice(0, MAX_VALUES)
    .map(({ name, before, after }) => ({ name: cut(name), before: cut(before), after: cut(after) }));
  return { values: kept, losses, revert };
}

function isBy({ principal, systemUser }: AuditEntry, wanted: string): boolean {
  return principal === wanted || (systemUser !== undefined && `User:${systemUser}` === wanted);
}

/** Cuts between characters, so that the text stays valid Unicode. */
function cut<T extends string | null>(text: T): T | string {
  if (text === null || text.length <= MAX_TEXT_LENGTH) return text;
  return `${[...text.slice(0, MAX_TEXT_LENGTH)].slice(0, -1).join('')}…`;
}
