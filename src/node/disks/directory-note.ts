/**
 * The note of the directories with which the broker last started. With it, the usual start sees that nothing is
 * missing, and needs no metadata. Each directory has the whole note, so that it outlasts the loss of any other. Kafka
 * ignores the file.
 */
import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { systemCodeOf } from '../../base/error.ts';
import { parseUuid } from '../../base/uuid.ts';
import type { NotedDirectory } from './gone-directories.ts';

const NOTE_FILE = 'quorate-directories';
const HEADING = '# Written by `quorate server`: the directories with which the broker last started.\n';
const ENTRY = /^(\S+) (voter|broker) (.+)$/gm;

/** The entries of all notes in these directories. Empty: none has a note. */
export async function readNotes(dirs: readonly string[]): Promise<readonly NotedDirectory[]> {
  const texts = await Promise.all(dirs.map(readNote));
  const entries = texts.flatMap((text) => [...text.matchAll(ENTRY)]);
  return [...new Map(entries.map((entry) => [entry[0], entry])).values()].map(([, id = '', role, path = '']) => ({
    path,
    id: parseUuid(id),
    hasVoterLog: role === 'voter',
  }));
}

/** It is not flushed: after a loss of power, an older or empty note only makes the next start read the metadata. */
export async function writeNote(dir: string, entries: readonly NotedDirectory[]): Promise<void> {
  const lines = entries.map(
    ({ path, id, hasVoterLog }) => `${id ?? '?'} ${hasVoterLog ? 'voter' : 'broker'} ${path}\n`,
  );
  const text = HEADING + lines.join('');
  if (text === (await readNote(dir))) return;
  const file = join(dir, NOTE_FILE);
  await writeFile(`${file}.part`, text);
  await rename(`${file}.part`, file);
}

/** A note that cannot be read counts as none. */
async function readNote(dir: string): Promise<string> {
  try {
    return await readFile(join(dir, NOTE_FILE), 'utf8');
  } catch (thrown) {
    if (systemCodeOf(thrown) === null) throw thrown;
    return '';
  }
}
