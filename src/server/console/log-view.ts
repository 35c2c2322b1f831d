/**
 * GET /api/log: committed records from this node's own log, newest first. A search that finds little stops after a time
 * limit, and says how far it got.
 */

import { inTurns } from '../../base/io/in-turns.ts';
import { readBatchHeader } from '../../schema/bytes/batch.ts';
import { RECORDS } from '../../schema/bytes/metadata-records.ts';
import type { RequestRights } from '../http/request-rights.ts';
import type { LogPage } from './api.ts';
import { BackwardReader } from './backward-reader.ts';
import { offlineCommandLine } from './command-line.ts';
import { asOf, type ControllerNode } from './console-node.ts';
import { FoundRecords, type WantedRecords } from './found-records.ts';
import { MAX_PAGE, type Query } from './query.ts';

const DEFAULT_LIMIT = 200;
const TIMEOUT_MS = 100;
const BULK_AND_CONTROL = ['Partitions', 'PartitionChanges', 'LeaderChange', 'KRaftVersion', 'Voters'];
const TYPES: readonly string[] = [...Object.keys(RECORDS), ...BULK_AND_CONTROL];

/** Parameters `before`, `after`, `limit`, `type`, `text`, `noOps`. */
export async function logPage(node: ControllerNode, query: Query, rights: RequestRights): Promise<LogPage> {
  const { log, stableOffset } = node.driver.inspect();
  const { startOffset: logStartOffset } = log;
  const to = Math.max(logStartOffset, Math.min(query.number('before') ?? stableOffset, stableOffset));
  const wanted: WantedRecords = {
    type: query.choice('type', TYPES),
    limit: query.number('limit', 1, MAX_PAGE) ?? DEFAULT_LIMIT,
    text: query.text('text').toLowerCase(),
    noOps: query.choice('noOps', ['true', 'false']) === 'true',
    from: Math.min(to, Math.max(query.number('after') ?? 0, logStartOffset)),
    to,
  };
  const found = new FoundRecords(wanted, (topicId) => node.driver.topicName(topicId));
  const reader = new BackwardReader(log);
  const giveUpMs = performance.now() + TIMEOUT_MS;
  let end = to > wanted.from ? await reader.endOfBatch(to - 1) : wanted.from;
  while (end > wanted.from && !found.isFull) {
    const batches = await reader.before(end);
    await inTurns(found.take(batches, await rights.verdicts(() => found.needsOf(batches))));
    const [first] = batches;
    if (first !== undefined) end = readBatchHeader(first).baseOffset;
    // Only after a read, so that a slow machine does not return the same empty page again and again.
    if (performance.now() >= giveUpMs) break;
  }
  const { records } = found;
  const startOffset = Math.max(wanted.from, found.isFull ? (records.at(-1)?.offset ?? end) : end);
  const command = offlineCommandLine(node.config, 'log', 'dump', '--from', String(startOffset));
  return { asOf: asOf(node), records, startOffset, endOffset: to, logStartOffset, command };
}
