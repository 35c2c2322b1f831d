/** The file in which `quorate server` tells other commands on this machine whether its broker is ready. */
import { readFileSync } from 'node:fs';
import { rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stateError } from '../../base/common-errors.ts';
import type { KafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { identityOfProcess, isAlive } from '../../engine/storage/directory-lock.ts';
import { hasCode } from '../../engine/storage/node-disk.ts';

/** In the broker's first directory. It has two lines: the process that wrote it, and `ready` or the problem. */
const STATUS_FILE = 'broker.status';
const READY = 'ready';

export interface BrokerStatus {
  /** Why the broker is not ready, as a clause; null: it is ready. */
  readonly problem: string | null;
}

/** null: no `quorate server` runs this broker. */
export function readBrokerStatus({ dirs: [dir] }: KafkaBroker): BrokerStatus | null {
  const file = join(dir, STATUS_FILE);
  let text: string;
  try {
    text = readFileSync(file, 'utf8');
  } catch (thrown) {
    if (hasCode(thrown, 'ENOENT') || hasCode(thrown, 'ENOTDIR')) return null;
    throw stateError(`cannot read ${file}: run the command as the node's user`, { cause: thrown });
  }
  const [writer = '', line = ''] = text.split('\n');
  return isAlive(writer) ? { problem: line === READY ? null : line } : null;
}

/**
 * `status` null: removes the file. Does not block, because a controller shares this thread and the disk may be busy.
 */
export async function writeBrokerStatus({ dirs: [dir] }: KafkaBroker, status: BrokerStatus | null): Promise<void> {
  const file = join(dir, STATUS_FILE);
  if (status === null) return rm(file, { force: true });
  try {
    await writeFile(`${file}.part`, `${identityOfProcess(process.pid)}\n${status.problem ?? READY}\n`);
    await rename(`${file}.part`, file);
  } catch (thrown) {
    // On a full disk, the old status must not stay.
    await rm(file, { force: true });
    throw thrown;
  }
}
