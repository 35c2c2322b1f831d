/** Waits until a condition holds or the time is over. It checks again whenever one of the watched objects changes. */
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
    // Notifications arrive in the middle of a change, often several at a time. Check once, after the change is
    // complete.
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
