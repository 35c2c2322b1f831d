/** Packs files with the system's `tar`. */
import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, open, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { stateError, usageError } from '../../../base/common-errors.ts';
import { messageOf, systemCodeOf } from '../../../base/error.ts';

const FOLDER = 'quorate-report';

/** Writes a .tar.gz that only its owner can read. It overwrites nothing, and leaves nothing behind if it fails. */
export async function writeArchive(path: string, files: ReadonlyMap<string, string>): Promise<void> {
  const archive = await open(path, 'wx', 0o600).catch((thrown: unknown) => {
    const why = systemCodeOf(thrown) === 'EEXIST' ? 'it exists already' : messageOf(thrown);
    throw usageError(`cannot create ${path}: ${why}; give --archive another path`);
  });
  try {
    await archive.writeFile(await pack(dirname(path), files));
  } catch (cause) {
    await rm(path);
    throw stateError(`cannot write ${path}: ${messageOf(cause)}; it needs tar, gzip and free space`, { cause });
  } finally {
    await archive.close();
  }
}

/** It works in `dir`, because a container may have no other place to write. */
async function pack(dir: string, files: ReadonlyMap<string, string>): Promise<Uint8Array> {
  const cwd = await mkdtemp(join(dir, `.${FOLDER}-`));
  try {
    await mkdir(join(cwd, FOLDER));
    for (const [name, text] of files) await writeFile(join(cwd, FOLDER, name), text);
    const options = { cwd, encoding: 'buffer', maxBuffer: Infinity } as const;
    return (await promisify(execFile)('tar', ['-czf', '-', FOLDER], options)).stdout;
  } finally {
    await rm(cwd, { recursive: true });
  }
}
