/**
 * Returns freed memory to the system. glibc keeps it resident, in one arena for each thread, up to eight for each core.
 * So each burst of buffers, and each thread that has read the broker's logs, would leave the node larger.
 *
 * glibc's environment variables could limit that too, but the broker would inherit them.
 */

import { IS_LINUX } from '../../../base/platform.ts';
import { onTick } from '../../../server/runtime/loop/shared-tick.ts';
import { loadKoffi } from '../../../server/runtime/native/koffi.ts';

const INTERVAL_MS = 10_000;

/** Goes on until the returned function is called. */
export function keepReleasingMemory(): () => void {
  const trim = loadMallocTrim();
  return trim === null ? () => {} : onTick(() => trim(0), { intervalMs: INTERVAL_MS });
}

function loadMallocTrim(): ((keptBytes: number) => number) | null {
  if (!IS_LINUX) return null;
  try {
    return loadKoffi().load(null).func('int malloc_trim(size_t)');
  } catch {
    // koffi is optional, and only glibc has this function. The node then keeps the memory for its own later use.
    return null;
  }
}
