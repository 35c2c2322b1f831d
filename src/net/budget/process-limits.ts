/** Derives the limits for all connections from the memory and the open files that this process has. */
import { readFileSync } from 'node:fs';
import { totalmem } from 'node:os';

export interface BudgetLimits {
  readonly maxConnections: number;
  /** Bytes of unfinished requests and unread responses. */
  readonly maxBytes: number;
}

const MIB = 1024 * 1024;
/** An open connection takes far less, even with TLS and HTTP/2. The rest is for the metadata. */
const MEMORY_PER_CONNECTION = 256 * 1024;
/** Assumed where the system does not report the limit. */
const USUAL_OPEN_FILES = 10_240;

/** The soft limit of open files; null: the system does not report it. */
export function openFilesLimit(): number | null {
  let text: string;
  try {
    text = readFileSync('/proc/self/limits', 'utf8');
  } catch {
    // Only Linux has this file.
    return null;
  }
  const soft = /^Max open files\s+(\d+|unlimited)/m.exec(text)?.[1];
  if (soft === undefined) return null;
  return soft === 'unlimited' ? Number.POSITIVE_INFINITY : Number(soft);
}

/** The memory of the cgroup, or else of the machine. */
export function memoryLimit(): number {
  return Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
}

/** A quarter of the files is left for the log and for outgoing connections. The largest request always fits. */
export function budgetLimits(
  maxRequestBytes: number,
  memoryBytes: number = memoryLimit(),
  openFiles: number = openFilesLimit() ?? USUAL_OPEN_FILES,
): BudgetLimits {
  return {
    maxConnections: Math.floor(Math.min(0.75 * openFiles, memoryBytes / MEMORY_PER_CONNECTION)),
    maxBytes: Math.floor(Math.max(2 * maxRequestBytes, Math.min(memoryBytes / 8, 512 * MIB))),
  };
}
