/** What the `partitions reassign` commands print in the same way. */

import { textTable } from '../../base/text/text-table.ts';
import { type Difference, nameOf } from '../../client/partitions/described-partitions.ts';
import type { Notices } from '../../client/partitions/notices.ts';
import type { Misplaced } from '../../client/partitions/reassign-directories.ts';
import type { CliIo } from '../cli-io.ts';

export function printedNotices(io: CliIo): Notices {
  return { note: (text) => io.err(`note: ${text}\n`), warn: (text) => io.err(`warning: ${text}\n`) };
}

export function differenceTable(differences: readonly Difference[]): readonly string[] {
  const ids = (list: readonly number[]): string => list.join(',') || '-';
  return textTable(differences, {
    Partition: nameOf,
    Now: (one) => ids(one.from),
    Then: (one) => ids(one.to),
    CopiedTo: (one) => ids(one.copiedTo),
    RemovedFrom: (one) => ids(one.removedFrom),
  });
}

export function directoryTable(misplaced: readonly Misplaced[]): readonly string[] {
  return textTable(misplaced, {
    Partition: nameOf,
    Broker: ({ toDirectory }) => toDirectory.brokerId,
    Now: ({ fromPath }) => fromPath,
    Then: ({ toDirectory }) => toDirectory.path,
  });
}
