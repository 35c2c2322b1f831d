/** Prepares the directories for the start of a broker. Nothing here blocks the thread, because a disk may hang. */
import { createHash } from 'node:crypto';
import { lstat, mkdtemp, open, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemCodeOf } from '../../../base/error.ts';
import type { KafkaBroker } from '../../../config/kafka/kafka-broker.ts';
import { BROKER_PROPERTIES } from '../../../migration/adoption/node-layout.ts';
import { brokerFileWithoutSecrets } from '../description/node-settings.ts';

/** Linux keeps it in memory, also in a container. */
const SHARED_MEMORY = '/dev/shm';

/** Resolves when the disk has flushed a change of the directory's time, or has failed to. */
export async function untilDiskResponds(dir: string): Promise<void> {
  try {
    const handle = await open(dir, 'r');
    try {
      const now = new Date();
      await handle.utimes(now, now);
      await handle.sync();
    } finally {
      await handle.close();
    }
  } catch (thrown) {
    // An error is a response too. Kafka reports a failed directory, and starts without it.
    if (systemCodeOf(thrown) === null) throw thrown;
  }
}

/**
 * Writes the broker's own .properties file, and returns its path. It has passwords, so it goes into a private folder in
 * memory. The data disk gets a copy without them, which shows that this program has started the broker, and how.
 */
export async function writeBrokerFile(broker: Pick<KafkaBroker, 'dirs' | 'properties'>): Promise<string> {
  const copy = join(broker.dirs[0], BROKER_PROPERTIES);
  const part = `${copy}.${process.pid}`;
  await rm(part, { force: true });
  await writeFile(part, brokerFileWithoutSecrets(broker.properties), { mode: 0o600, flag: 'wx' });
  await rename(part, copy);
  await removeBrokerFile(broker);
  return writeBelow(SHARED_MEMORY, broker).catch((thrown: unknown) => {
    if (systemCodeOf(thrown) === null) throw thrown;
    return writeBelow(tmpdir(), broker);
  });
}

/** Also removes the file of an earlier process that was killed. Kafka's stop script reads it while the broker runs. */
export async function removeBrokerFile(broker: Pick<KafkaBroker, 'dirs'>): Promise<void> {
  const prefix = folderPrefix(broker);
  for (const parent of [SHARED_MEMORY, tmpdir()]) {
    for (const name of (await readdir(parent).catch(nullIfSystemError)) ?? []) {
      const folder = join(parent, name);
      const found = name.startsWith(prefix) ? await lstat(folder).catch(nullIfSystemError) : null;
      // Every user can create a folder of that name.
      if (found !== null && found.uid === (process.getuid?.() ?? found.uid))
        await rm(folder, { recursive: true, force: true });
    }
  }
}

async function writeBelow(parent: string, broker: Pick<KafkaBroker, 'dirs' | 'properties'>): Promise<string> {
  const file = join(await mkdtemp(join(parent, folderPrefix(broker))), BROKER_PROPERTIES);
  await writeFile(file, broker.properties, { mode: 0o600 });
  return file;
}

/** The same at each start of a node, and different for the nodes of one machine. */
function folderPrefix({ dirs: [dir] }: Pick<KafkaBroker, 'dirs'>): string {
  return `quorate-broker-${createHash('sha256').update(dir).digest('hex').slice(0, 12)}-`;
}

function nullIfSystemError(thrown: unknown): null {
  if (systemCodeOf(thrown) === null) throw thrown;
  return null;
}
