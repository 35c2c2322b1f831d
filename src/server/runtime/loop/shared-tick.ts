/** One timer for the routine checks of a process. Waking an idle process takes more CPU time than most checks do. */
import { TICK_MS } from '../../../base/brokers/watch-times.ts';

export interface TickOptions {
  /** A multiple of `TICK_MS`. Default: each tick. */
  readonly intervalMs?: number;
  /** Whether the process stays alive for this check. Default: false. */
  readonly keepsAlive?: boolean;
}

interface Check extends Required<TickOptions> {
  readonly run: () => void;
  waitedMs: number;
}

const checks = new Set<Check>();
let timer: NodeJS.Timeout | undefined;

/** Calls `run` until the returned function is called. The first call may be up to a tick early. */
export function onTick(run: () => void, { intervalMs = TICK_MS, keepsAlive = false }: TickOptions = {}): () => void {
  const check: Check = { run, intervalMs, keepsAlive, waitedMs: 0 };
  checks.add(check);
  updateTimer();
  return () => {
    checks.delete(check);
    updateTimer();
  };
}

function updateTimer(): void {
  if (checks.size === 0) {
    clearInterval(timer);
    timer = undefined;
    return;
  }
  timer ??= setInterval(tick, TICK_MS);
  if ([...checks].some(({ keepsAlive }) => keepsAlive)) timer.ref();
  else timer.unref();
}

function tick(): void {
  // A check may add or remove others.
  for (const check of [...checks]) {
    check.waitedMs += TICK_MS;
    if (check.waitedMs < check.intervalMs || !checks.has(check)) continue;
    check.waitedMs = 0;
    check.run();
  }
}
