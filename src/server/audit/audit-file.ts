/** One of the files of the audit log, and its entries. Each line is JSON: first a header, then the entries. */
import { z } from 'zod';
import type { Disk, DiskOp } from '../../engine/storage/disk.ts';
import type { AuditEntry } from '../../schema/audit.ts';

export const MAX_FILE_ENTRIES = 10_000;
export const MAX_FILE_BYTES = 2 * 1024 * 1024;

const COUNT = z.number().int().nonnegative();
const TEXT = z.string().nullable();
const HEADER = z.object({
  /** Counts the files. Even and odd numbers take turns on the two paths. */
  sequence: COUNT,
  sinceMs: COUNT,
  /** Nothing is missing between the previous file and this one. */
  continues: z.boolean(),
});
const ENTRY = z.object({
  wallMs: COUNT,
  principal: TEXT,
  address: TEXT,
  command: z.string(),
  resource: z.string(),
  detail: TEXT,
  isUncertain: z.boolean(),
  systemUser: z.string().exactOptional(),
  effects: z
    .object({
      values: z.array(z.object({ name: z.string(), before: TEXT, after: TEXT })),
      losses: z.array(z.string()),
      revert: TEXT,
    })
    .exactOptional(),
});

export type AuditHeader = z.infer<typeof HEADER>;

/** The path of a file, by the `sequence` in its header. */
export type PathOf = (sequence: number) => string;

export class AuditFile {
  readonly path: string;
  readonly header: AuditHeader;
  readonly entries: AuditEntry[] = [];
  /** The time of the first entry after the last damaged line; null: no line is damaged. */
  intactSinceMs: number | null = null;
  /** Includes the lines that are not written yet. */
  #bytes: number;
  #writtenBytes = 0;
  #unwritten: string[];

  constructor(pathOf: PathOf, header: AuditHeader) {
    const line = `${JSON.stringify(header)}\n`;
    this.path = pathOf(header.sequence);
    this.header = header;
    this.#unwritten = [line];
    this.#bytes = line.length;
  }

  /** null: there is no such file; a text: why it cannot be used. Blocks, and throws the errors of the disk. */
  static read(disk: Disk, pathOf: PathOf, sequence: number, nowMs: number): AuditFile | string | null {
    const path = pathOf(sequence);
    const size = disk.size(path);
    if (size === null) return null;
    if (size > MAX_FILE_BYTES) return 'it is too large';
    const bytes = disk.readSync(path, 0, size);
    // A crash may leave half a line. The next write replaces it.
    const end = bytes.lastIndexOf(0x0a) + 1;
    const [first = '', ...lines] = new TextDecoder().decode(bytes.subarray(0, end)).split('\n').slice(0, -1);
    const header = parseLine(HEADER, first);
    if (header === null || pathOf(header.sequence) !== path) return 'its first line is damaged';
    const file = new AuditFile(pathOf, header);
    file.#unwritten = [];
    file.#bytes = end;
    file.#writtenBytes = end;
    let followsDamage = false;
    for (const line of lines) {
      const entry = parseLine(ENTRY, line);
      if (entry === null || followsDamage) file.intactSinceMs = entry?.wallMs ?? nowMs;
      if (entry !== null) file.entries.push(entry);
      followsDamage = entry === null;
    }
    return file;
  }

  get isHalfFull(): boolean {
    return this.entries.length >= MAX_FILE_ENTRIES / 2 || this.#bytes >= MAX_FILE_BYTES / 2;
  }

  get isWritten(): boolean {
    return this.#unwritten.length === 0;
  }

  /** Returns the size of the entry in bytes; null: the file is full. */
  tryAdd(entry: AuditEntry): number | null {
    const line = `${JSON.stringify(entry)}\n`;
    const bytes = Buffer.byteLength(line);
    if (this.entries.length >= MAX_FILE_ENTRIES || this.#bytes + bytes > MAX_FILE_BYTES) return null;
    this.entries.push(entry);
    this.#unwritten.push(line);
    this.#bytes += bytes;
    return bytes;
  }

  /** Appends the new lines, one call at a time. After a failure, the next call writes the same lines again. */
  write(disk: Disk, done: (problem: string | null) => void): void {
    const { path } = this;
    const [count, position] = [this.#unwritten.length, this.#writtenBytes];
    const bytes = Buffer.from(this.#unwritten.join(''));
    const write: DiskOp = { kind: 'write', path, position, chunks: [bytes] };
    disk.run('state', position === 0 ? [{ kind: 'remove', path }, write] : [write], (error) => {
      if (error === null) {
        this.#unwritten.splice(0, count);
        this.#writtenBytes += bytes.length;
      }
      done(error?.message ?? null);
    });
  }
}

/** null: the line is damaged. */
function parseLine<T>(schema: z.ZodType<T>, line: string): T | null {
  try {
    return schema.safeParse(JSON.parse(line)).data ?? null;
  } catch (thrown) {
    if (thrown instanceof SyntaxError) return null;
    throw thrown;
  }
}
