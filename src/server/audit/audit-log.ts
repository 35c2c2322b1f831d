/**
 * The changes that clients have made through this controller, in memory and in files.
 *
 * Invariants:
 * 1. No command waits for this log. `add` only queues; entries are made later, in steps. Nothing is flushed, so
 *    a crash may lose the end.
 * 2. Changes that need no permission never push out any other entry (`token-entries.ts`).
 * 3. The time that `describe` reports is never earlier than an entry that was dropped or found damaged. For tokens, an
 *    entry of its own has that time, so that no user can make the whole log look short.
 * 4. One request fills about half a file at most, so it never pushes all older entries out. One last entry counts the
 *    resources that it leaves out.
 */
import type { Log } from '../../base/log.ts';
import type { Disk } from '../../engine/storage/disk.ts';
import { auditPath, tokenAuditPath } from '../../engine/storage/layout.ts';
import type { AuditEffects, AuditEntry, AuditLogDescription, AuditQuery } from '../../schema/audit.ts';
import type { Origin } from '../../schema/descriptions.ts';
import { MAX_FILE_BYTES, MAX_FILE_ENTRIES } from './audit-file.ts';
import { type ChangedResource, topicResource } from './changed-resources.ts';
import { FilePair } from './file-pair.ts';
import { droppedTokensEntry, leastServedFirst, TOKEN_COMMANDS, withTokenEntries } from './token-entries.ts';

const ENTRIES_PER_STEP = 500;
/** Longer texts are cut. The longest name of a topic fits. */
const MAX_TEXT_LENGTH = 400;
const MAX_VALUES = 50;
export const MAX_REQUEST_ENTRIES: number = MAX_FILE_ENTRIES / 2;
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
  readonly #changes: FilePair;
  readonly #tokens: FilePair;
  #step: NodeJS.Immediate | null = null;
  #isClosed = false;

  /** Loads the entries of earlier runs. Blocks while it reads: use it only at the start of a process. */
  constructor(options: AuditLogOptions) {
    this.#options = options;
    this.#changes = new FilePair({ ...options, pathOf: auditPath, beginMs: options.wallMs() });
    // Until these files exist, the others have every change of a token.
    this.#tokens = new FilePair({ ...options, pathOf: tokenAuditPath, beginMs: 0, carryOver: leastServedFirst });
  }

  /** Writes the header of a new log, so that the time of its beginning survives a restart. */
  start(): void {
    this.#changes.write();
  }

  /** Adds an entry for each resource. */
  add(
    command: string,
    changed: Iterable<ChangedResource>,
    origin: Origin | undefined,
    { isUncertain = false }: { readonly isUncertain?: boolean } = {},
  ): void {
    if (this.#isClosed) return;
    const resources = changed[Symbol.iterator]();
    const counts = { entries: 0, bytes: 0, leftOut: 0, hasLeftOutTopics: false };
    this.#queue.push({ wallMs: this.#options.wallMs(), command, resources, origin, isUncertain, ...counts });
    this.#scheduleStep();
  }

  describe({ topic, principal, sinceMs, limit }: AuditQuery): AuditLogDescription {
    this.#takeQueued(ENTRIES_PER_STEP);
    const resource = topic === null ? null : topicResource(topic);
    const matches = (entry: AuditEntry): boolean =>
      entry.wallMs >= sinceMs &&
      (resource === null || entry.resource === resource || entry.resource === OTHER_TOPICS) &&
      (principal === null || isBy(entry, principal));
    const lacksTokens = topic === null && this.#tokens.sinceMs > Math.max(sinceMs, this.#changes.sinceMs);
    const matching = withTokenEntries(this.#changes.entries().filter(matches), [
      ...(lacksTokens ? [droppedTokensEntry(this.#tokens.sinceMs)] : []),
      ...this.#tokens.entries().filter(matches),
    ]);
    const entries = limit === 0 ? matching : matching.slice(-limit);
    const omitted = matching.length - entries.length;
    return { nodeId: this.#options.nodeId, sinceMs: this.#changes.sinceMs, entries, omitted };
  }

  /** Writes what is left. Resolves when that is done or has failed. */
  async close(): Promise<void> {
    this.#takeQueued(Number.POSITIVE_INFINITY);
    if (this.#step !== null) clearImmediate(this.#step);
    this.#isClosed = true;
    await Promise.all([this.#changes.close(), this.#tokens.close()]);
    this.#options.disk.close?.();
  }

  #scheduleStep(): void {
    this.#step ??= setImmediate(() => {
      this.#step = null;
      this.#takeQueued(ENTRIES_PER_STEP);
      if (this.#queue.length > 0) this.#scheduleStep();
      this.#changes.write();
      this.#tokens.write();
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
    return (TOKEN_COMMANDS.has(entry.command) ? this.#tokens : this.#changes).append(entry); // invariant 2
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
