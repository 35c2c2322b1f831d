/**
 * Before each start of the broker: holds it back if it would lose something, and mends what has only one right answer.
 *
 * Invariants:
 * 1. Nothing is changed while the start is refused, or while another process uses the directories.
 * 2. No file is deleted, and each change is one rename. After a kill, the next start makes the rest of them.
 * 3. The note is written only when the broker has started, so a start that fails is checked again.
 */
import { join } from 'node:path';
import { caught, messageOf, QuorateError } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import type { DiskFacts } from '../../client/disks/disk-objections.ts';
import { brokerHolder } from '../../directories/broker-directories.ts';
import { copyDirectoryOf } from '../maintenance/broker-copy/verify-copy.ts';
import { correctSnapshot, readSnapshotConfigs } from '../supervisor/broker/snapshot-configs.ts';
import { needsAssignment, planCopies } from './copy-plan.ts';
import { writeNote } from './directory-note.ts';
import { nextNote } from './gone-directories.ts';
import { carryOut, copiedPartitions, endOfLog, isWritable, setCleanShutdownAside } from './log-folders.ts';
import type { NodeDisks } from './node-disks.ts';
import type { ReadStock } from './read-stock.ts';

/** Returns why the broker must not start, and what to do; null: it may. Throws if a needed change fails. */
export async function prepareDisks(disks: NodeDisks, log: Log): Promise<string | null> {
  const { broker } = disks;
  const stock = await disks.stock();
  if (stock === null) return null;
  const { facts, objections, corrections, gaps } = await disks.review(stock);
  if (gaps.length > 0 && (facts.hasChanged || objections.length > 0))
    log('warn', 'kafka-broker-disks-unchecked', { error: gaps.join(', and ') });
  const refusals = objections.filter(({ refuses }) => refuses);
  if (refusals.length > 0) {
    disks.forgetResponse({ evenIfSilent: true });
    return refusals.map(({ message }) => message).join('\n');
  }
  for (const { message } of objections) log('warn', 'kafka-broker-disks-changed', { message });
  if (brokerHolder(broker) === null) {
    const snapshot =
      corrections.length === 0 ? null : await readSnapshotConfigs(copyDirectoryOf(broker), broker.nodeId);
    if (snapshot !== null) {
      await correctSnapshot(snapshot, corrections);
      log('info', 'kafka-broker-configs-corrected', { names: corrections.map(({ name }) => name) });
    }
    const online = new Set<string>();
    for (const { path, kind } of stock.present) if (kind === 'formatted' && (await isWritable(path))) online.add(path);
    // With an offline directory, Kafka claims no clean shutdown. This comes first, because a copy that has become the
    // replica no longer shows that something is gone.
    const mayBeElected = online.size === stock.present.length && countsAsComplete(facts);
    const movedTo = mayBeElected ? setCleanShutdownAside(broker.logDirs) : null;
    if (movedTo !== null) log('warn', 'kafka-broker-starts-unclean', { movedTo });
    if (stock.folders.length > stock.logs.size) await mendCopies(disks, stock, online, log);
  }
  disks.forgetResponse({ evenIfSilent: false });
  return null;
}

/** Call it when the broker has started. Never rejects. */
export async function noteDisks(disks: NodeDisks, log: Log): Promise<void> {
  disks.forget();
  const warn = (thrown: unknown): void => log('warn', 'kafka-broker-disks-unchecked', { error: messageOf(thrown) });
  const stock = await disks.stock().catch(warn);
  if (!stock) return;
  const note = nextNote(stock, disks.broker.hasController);
  for (const { path, kind } of stock.present) if (kind === 'formatted') await writeNote(path, note).catch(warn);
}

/** Whether the controllers could elect a replica that is gone, and so make the others truncate their logs. */
function countsAsComplete({ brokerId, gone }: DiskFacts): boolean {
  return gone
    .flatMap(({ replicas }) => replicas)
    .some(({ replicas, isr, elr }) => replicas.length > 1 && [...isr, ...elr].includes(brokerId));
}

async function mendCopies(disks: NodeDisks, stock: ReadStock, online: ReadonlySet<string>, log: Log): Promise<void> {
  const partitions = await copiedPartitions(stock.folders.filter(({ dir }) => online.has(dir)));
  const placement = partitions.some(needsAssignment) ? await disks.placement(stock) : null;
  const assigned = new Map(placement?.replicas.map(({ name, directory }) => [name, directory]));
  const areAllOnline = online.size === stock.present.length;
  for (const partition of partitions) {
    const assignedDir = stock.present.find(({ id }) => id === assigned.get(partition.name))?.path ?? null;
    const failure = caught(() => {
      for (const step of planCopies(partition, { areAllOnline, assignedDir, endOf: endOfLog })) {
        const fields = { folder: join(step.copy.dir, step.copy.folder), movedTo: carryOut(step), why: step.reason };
        if (step.action === 'set aside') log('warn', 'kafka-replica-copy-set-aside', fields);
        else log('warn', 'kafka-replica-copy-kept', fields);
      }
    });
    // Kafka meets the same error, and starts without that directory.
    if (failure instanceof QuorateError) log('warn', 'kafka-broker-disks-unchecked', { error: failure.message });
  }
}
