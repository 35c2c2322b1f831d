/** Waits until something holds or time is over, looking again whenever one of the watched things has news. */
import type { Watchers } from './watchers.ts';

export function waitForChange(watched: readonly Watchers[], waitMs: number, holds: () => boolean): Promise<void> {
  if (waitMs <= 0 || holds()) return Promise.resolve();
  return new Promise((resolve) => {
    let isCheckDue = false;
    const look = (): void => {
      isCheckDue = false;
      if (holds()) end();
      else for (const watchers of watched) watchers.add(onChange);
    };
    // News come in the middle of what makes them, and several at a time: look once, when that is done.
    const onChange = (): void => {
      if (isCheckDue) return;
      isCheckDue = true;
      queueMicrotask(look);
    };
    const end = (): void => {
      clearTimeout(timer);
      for (const watchers of watched) watchers.remove(onChange);
      resolve();
    };
    const timer = setTimeout(end, waitMs);
    for (const watchers of watched) watchers.add(onChange);
  });
}
