/** Records the timers that our code starts. Node lists only those that keep the process alive. */

/** Node sets `_destroyed` when a timer is cleared, or has fired for the last time. */
type Timer = NodeJS.Timeout & { readonly _destroyed?: boolean };

const started = new Map<Timer, Error>();

function recording<Start extends (...args: never[]) => unknown>(start: Start): Start {
  return new Proxy(start, {
    apply(target, self, args): Timer {
      const timer: Timer = Reflect.apply(target, self, args);
      started.set(timer, new Error());
      return timer;
    },
  });
}

globalThis.setTimeout = recording(setTimeout);
globalThis.setInterval = recording(setInterval);

/** Stops those that may still fire. Timers of Node and of libraries go on. */
export function clearOwnTimers(): void {
  for (const [timer, origin] of started) if (timer._destroyed !== true && isOwn(origin)) clearTimeout(timer);
  started.clear();
}

/** Whether a timer that this file has started may still fire. */
export function hasTimerOf(file: string): boolean {
  return [...started].some(([timer, origin]) => timer._destroyed !== true && callerOf(origin)?.includes(file));
}

function isOwn(origin: Error): boolean {
  const caller = callerOf(origin);
  return caller !== undefined && !/node_modules|node:/.test(caller);
}

function callerOf({ stack = '' }: Error): string | undefined {
  const [_message, _proxy, caller] = stack.split('\n');
  return caller;
}
