/** The metrics for the disk space of Kafka's brokers. Only the active controller has them. */
import type { DirectorySpace } from '../../schema/commands/disk-space.ts';
import type { Series } from './exposition.ts';
import { gauge, type Scrape } from './scrape.ts';

export const SPACE_METRICS = {
  quorate_broker_disk_free_bytes: gauge(
    "Free space on the disk of a broker's log directory, at the active controller; labels broker and path. Absent while unknown.",
    ofDirectories(({ freeBytes }) => freeBytes),
  ),
  quorate_broker_disk_size_bytes: gauge(
    'Size of that disk; labels broker and path.',
    ofDirectories(({ totalBytes }) => totalBytes),
  ),
  quorate_broker_disk_nearly_full: gauge(
    '1 if that disk has less free space than quorate.disk.reserve.percent, else 0; labels broker and path.',
    ofDirectories(({ isNearlyFull }) => Number(isNearlyFull)),
  ),
  quorate_broker_disk_until_full_seconds: gauge(
    'Estimated time until that disk is full; labels broker and path. Absent unless its free space falls steadily.',
    ofDirectories(({ msUntilFull }) => (msUntilFull === null ? null : msUntilFull / 1000)),
  ),
  quorate_broker_disk_unknown: gauge(
    "1 if the last request for an unfenced broker's free space has failed, else 0; label broker.",
    ({ diskSpaces }) =>
      [...diskSpaces].map(([id, { requestFailed }]) => [{ broker: String(id) }, Number(requestFailed)]),
  ),
  quorate_broker_kept_bytes: gauge(
    "Size of the deleted topics that a broker's node keeps, at the active controller; label broker.",
    ({ keptBytes }) => [...keptBytes].map(([id, bytes]) => [{ broker: String(id) }, bytes]),
  ),
};

function ofDirectories(read: (directory: DirectorySpace) => number | null): (scrape: Scrape) => Series {
  return ({ diskSpaces }) =>
    [...diskSpaces].flatMap(([id, { directories }]) =>
      directories.flatMap((directory): Series => {
        const value = read(directory);
        return value === null ? [] : [[{ broker: String(id), path: directory.path }, value]];
      }),
    );
}
