/** The metrics for scheduled backups. A controller without a backup directory has none. */
import { counter, gauge } from './scrape.ts';

export const BACKUP_METRICS = {
  quorate_backup_age_seconds: gauge(
    "Age of this controller's newest scheduled backup; +Inf until it has found or saved one. Absent without quorate.backup.dir.",
    ({ backups }) => (backups === null ? null : backups.ageMs / 1000),
  ),
  quorate_backup_interval_seconds: gauge('How often this controller saves a backup.', ({ backups }) =>
    backups === null ? null : backups.intervalMs / 1000,
  ),
  quorate_backup_failures_total: counter(
    'Failed attempts to save a backup, or to delete old ones.',
    ({ backups }) => backups?.failures ?? null,
  ),
};
