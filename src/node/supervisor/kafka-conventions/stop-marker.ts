/**
 * An idle shell by which `kafka-server-stop.sh` finds a node without a broker. That script signals each process whose
 * command has the words `java` and `kafka.Kafka`. It reads `node.id` and `process.roles` from the last argument.
 * The shell reports the signal, and stays until the node has stopped, because other scripts wait for its end.
 */

import { spawn } from 'node:child_process';
import { resolve } from 'node:path';
import type { Log } from '../../../base/log.ts';
import { IGNORE_DIAGNOSTIC_SIGNALS } from '../../../jvm/diagnostic-signals.ts';

const SCRIPT = `${IGNORE_DIAGNOSTIC_SIGNALS}; trap 'trap "" HUP INT TERM; echo; read -r _; exit' HUP INT TERM; read -r _`;

/** Returns the function that ends the shell. */
export function startStopMarker(file: string, onSignal: () => void, log: Log): () => void {
  const args = ['-c', SCRIPT, 'quorate-stop-marker', 'in place of java', 'kafka.Kafka', resolve(file)];
  const shell = spawn('/bin/sh', args, { stdio: ['pipe', 'pipe', 'ignore'], cwd: '/', env: {}, detached: true });
  const onError = ({ message }: Error): void => log('warn', 'stop-marker-failed', { error: message });
  shell.on('error', onError).on('exit', onSignal);
  shell.stdout?.on('error', onError).on('data', onSignal);
  return () => {
    shell.off('exit', onSignal);
    shell.stdout?.destroy();
    shell.stdin?.destroy();
  };
}
