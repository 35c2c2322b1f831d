/** Saves results also when a run is interrupted. */

/** Calls `last` once: when `work` has ended, or before the other exit handlers if the process exits first. */
export async function finallyOrAtExit(work: () => Promise<void>, last: () => void): Promise<void> {
  process.prependListener('exit', last);
  try {
    await work();
  } finally {
    process.off('exit', last);
    last();
  }
}
