/** The metrics that the operating system and Node report about this process. */
import { readdirSync, readFileSync } from 'node:fs';
import { sharedJvm } from '../../jvm/plugin-jvm.ts';
import { failedConnectionCount } from '../../net/port/failed-connections.ts';
import { counter, gauge } from './scrape.ts';

const STARTED_MS = Date.now() - performance.now();

export const PROCESS_METRICS = {
  process_cpu_seconds_total: counter<unknown>('Processor time of the process, user and system.', cpuSeconds),
  process_resident_memory_bytes: gauge<unknown>('Resident memory of the process.', () => process.memoryUsage.rss()),
  process_open_fds: gauge<unknown>('Open file descriptors; absent if the system does not report them.', openFiles),
  process_max_fds: gauge<unknown>(
    'Limit for open file descriptors; absent if the system does not report it.',
    maxOpenFiles,
  ),
  process_start_time_seconds: gauge<unknown>(
    'When the process started, since 1970.',
    () => Math.round(STARTED_MS) / 1000,
  ),
  quorate_failing_plugins: gauge<unknown>(
    'Java plug-ins that do not run, or whose last call has failed.',
    () => sharedJvm().problems().length,
  ),
  quorate_connection_failures_total: counter<unknown>(
    "Exceptions that have ended a client's connection. The log event connection-failed has their causes.",
    failedConnectionCount,
  ),
  quorate_heap_used_bytes: gauge<unknown>('Memory of JavaScript objects.', () => process.memoryUsage().heapUsed),
};

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** null: this system has no /proc. */
function openFiles(): number | null {
  try {
    return readdirSync('/proc/self/fd').length;
  } catch {
    return null;
  }
}

/** null: no limit, or this system has no /proc. */
function maxOpenFiles(): number | null {
  try {
    const limit = /^Max open files\s+(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'));
    return limit === null ? null : Number(limit[1]);
  } catch {
    return null;
  }
}
