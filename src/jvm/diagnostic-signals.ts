/**
 * The signals with which operators ask a server about its state. They must end no process of a node, and
 * `systemctl kill` sends them to all of its processes. SIGQUIT asks a JVM for its threads, and SIGUSR2 asks a
 * controller for its state. Without a listener, SIGUSR1 would open Node's debugger to every user of the machine.
 */

/**
 * The first command of a shell. A program that the shell runs inherits this. So a JVM survives SIGQUIT during its
 * start, and prints its threads once it has its own handler.
 */
export const IGNORE_DIAGNOSTIC_SIGNALS = "trap '' QUIT USR1 USR2";

const dumpListeners = new Set<() => void>();

/** Only a main program calls this. The library leaves SIGQUIT and SIGUSR1 to the program that uses it. */
export function surviveDiagnosticSignals(): void {
  process.on('SIGQUIT', () => {
    for (const listener of dumpListeners) listener();
  });
  for (const signal of ['SIGUSR1', 'SIGUSR2'] as const) process.on(signal, () => undefined);
}

/** Calls `listener` at each SIGQUIT that the process survives. Returns the function that ends this. */
export function onDumpRequest(listener: () => void): () => void {
  dumpListeners.add(listener);
  return () => void dumpListeners.delete(listener);
}

/** Like {@link onDumpRequest}, and also at each SIGUSR2. */
export function onStateRequest(listener: () => void): () => void {
  const stopDumps = onDumpRequest(listener);
  process.on('SIGUSR2', listener);
  return () => {
    stopDumps();
    process.off('SIGUSR2', listener);
  };
}
