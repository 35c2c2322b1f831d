/**
 * The one place where an exception ends a client's connection, and nothing else.
 *
 * 1. All code that serves a connection runs in here: the events of its socket and of what libraries build on it, its
 *    steps in the work queue, its timers and promises, and the callbacks that the driver gets from it.
 * 2. That hides no failure of the core or of a disk. The metadata and the log change only in the driver, which catches
 *    their exceptions itself, and stops the controller.
 */
import type { EventEmitter } from 'node:events';

export class Containment {
  /** Ends the connection for this exception. Pass it to `catch` of each promise that nobody awaits. */
  readonly fail: (thrown: unknown) => void;

  constructor(fail: (thrown: unknown) => void) {
    this.fail = fail;
  }

  /** undefined: `work` has thrown. */
  run<T>(work: () => T): T | undefined {
    try {
      return work();
    } catch (thrown) {
      this.fail(thrown);
      return undefined;
    }
  }

  /** For a callback that others call later. */
  around<A extends unknown[], T>(callback: (...args: A) => T): (...args: A) => T | undefined {
    return (...args) => {
      try {
        return callback(...args);
      } catch (thrown) {
        this.fail(thrown);
        return undefined;
      }
    };
  }

  /** Contains all listeners of `emitter`, also those of libraries, and an event `error` that has none. */
  watch(emitter: EventEmitter): void {
    const { emit } = emitter;
    const { fail } = this;
    // Each commit causes dozens of events, so this does not go through `around`.
    emitter.emit = (...args) => {
      try {
        return emit.apply(emitter, args);
      } catch (thrown) {
        fail(thrown);
        return true;
      }
    };
  }
}
