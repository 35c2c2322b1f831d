/** What a node and the active controller both take for a stall. */
import type { DiskSighting } from './commands/node-reports.ts';

/** The default request timeout of Kafka's clients. A shorter stall passes on Kafka without a failed request. */
export const LASTING_MS = 30_000;

/** Whether a delay of this probe means that the broker cannot write. Kafka acknowledges from the page cache. */
export function isStallOfDisk({ operation, isBusy }: DiskSighting): boolean {
  return operation === 'APPEND' && isBusy !== true;
}
