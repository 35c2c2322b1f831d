/** How to repair a failed log directory of a broker, as part of a sentence. */
export const DIRECTORY_REPAIR: string =
  "find the directory in the broker's log, stop the broker, repair the disk and start the broker again; " +
  'before you replace the disk with an empty one, make sure that all its partitions have a leader ' +
  '(docs/offline-partitions.md, "A failed log directory")';
