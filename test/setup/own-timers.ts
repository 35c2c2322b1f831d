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

function isOwn({ stack = '' }: Error): boolean {
  const [_message, _proxy, caller] = stack.split('\n');
  return caller !== undefined && !/node_modules|node:/.test(caller);
}
