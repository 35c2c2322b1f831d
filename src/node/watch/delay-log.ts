/** Logs once when a delay of a disk or a broker begins, and once when it ends. */
import { SUSPECT_AFTER_MS } from '../../base/brokers/watch-times.ts';
import type { Log, LogDetail } from '../../base/log.ts';
import type { Delay, ReportNodeCommand } from '../../schema/commands/node-reports.ts';
import { isWorthReport } from '../reports/report-pace.ts';

export class DelayLog {
  readonly #log: Log;
  readonly #open = new Map<string, { readonly subject: LogDetail; readonly sinceMs: number }>();

  constructor(log: Log) {
    this.#log = log;
  }

  update({ disks, brokers }: Pick<ReportNodeCommand, 'disks' | 'brokers'>, nowMs: number): void {
    const lasting = new Set<string>();
    const note = (subject: LogDetail, { waitingMs, slowForMs }: Delay): void => {
      const key = JSON.stringify(subject);
      const longestMs = Math.max(waitingMs, slowForMs);
      lasting.add(key);
      if (longestMs < SUSPECT_AFTER_MS || this.#open.has(key)) return;
      this.#open.set(key, { subject, sinceMs: nowMs - longestMs });
      // Each restart of a broker is a delay for its neighbours.
      this.#log('dir' in subject ? 'warn' : 'info', 'probe-delayed', { ...subject, waitingMs, slowForMs });
    };
    for (const disk of disks) if (isWorthReport(disk)) note({ dir: disk.path, operation: disk.operation }, disk);
    // A broker that starts may take long until it listens.
    for (const broker of brokers)
      if (broker.hasResponded && isWorthReport(broker))
        note({ brokerId: broker.brokerId, address: broker.address }, broker);
    for (const [key, { subject, sinceMs }] of this.#open) {
      if (lasting.has(key)) continue;
      this.#open.delete(key);
      this.#log('info', 'probe-delay-ended', { ...subject, afterMs: Math.round(nowMs - sinceMs) });
    }
  }
}
