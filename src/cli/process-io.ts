/** The real environment of the CLI: streams, signals, clock and connections. */

import { constants } from 'node:os';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { isatty } from 'node:tty';
import { systemCodeOf } from '../base/error.ts';
import type { Admin, OpenAdminOptions } from '../client/admin.ts';
import { systemRandom } from '../client/system-random.ts';
import { systemUser } from '../client/system-user.ts';
import { surviveDiagnosticSignals } from '../jvm/diagnostic-signals.ts';
import { writeWhole } from '../server/runtime/output/write-whole.ts';
import { ownVersion } from '../server/runtime/own-version.ts';
import { standardStream } from '../server/runtime/standard-stream.ts';
import type { CliIo } from './cli-io.ts';
import { terminalPrompt } from './confirm.ts';
import { typedLines } from './typed-lines.ts';

export function processIo(): CliIo {
  let signal: AbortSignal | null = null;
  let brokers: ReturnType<CliIo['openBrokers']> | null = null;
  if (survivesHangUp()) process.on('SIGHUP', () => undefined);
  return {
    out: (text) => print(1, text),
    // Commands that run until they are stopped must not block when nobody reads standard error.
    err: (text) => (signal === null ? print(2, text) : note(text)),
    columns: () => (process.stdout.isTTY === true ? process.stdout.columns : null),
    readLines: typedLines,
    ask: terminalPrompt(),
    mustConfirm: process.env.QUORATE_CONFIRM === 'always',
    color: isatty(1) && isatty(2) && !process.env.NO_COLOR,
    random: systemRandom,
    version: ownVersion(),
    argv: process.argv.slice(1),
    // This fails only if that command has ended. Then nothing waits for the message.
    reportStarted: () => void process.send?.('started', () => undefined),
    surviveDiagnosticSignals,
    wallMs: () => Date.now(),
    monotonicMs: () => performance.now(),
    pause: (ms, over) => sleep(ms, undefined, over && { signal: over }).catch(() => undefined),
    // These load their modules only when they are called. Other commands start four times as fast without them.
    openAdmin,
    openBrokers: () => (brokers ??= openBrokers()),
    isServing: async (probe) => (await import('../client/is-serving.ts')).isServing(probe),
    openLogger: async (node) =>
      (await import('../server/runtime/logger.ts')).createLogger({
        level: node.log.level,
        nodeId: node.nodeId,
        destination: null,
        pretty: isatty(1) && !process.env.NO_COLOR,
      }),
    onParent({ gone, onLine }) {
      createInterface({ input: process.stdin }).on('line', onLine);
      process.stdin.once('end', gone).once('error', gone);
    },
    startController: async (options) =>
      (await import('../server/runtime/start-controller.ts')).startController(options),
    startStandIn: async (options) => (await import('../migration/stand-in/start-stand-in.ts')).startStandIn(options),
    askVoters: async (query) => (await import('../migration/stand-in/ask-voters.ts')).askVoters(query),
    // Created only when a command uses it. Other commands end at once after Ctrl-C.
    get interrupted() {
      signal ??= interruptSignal();
      return signal;
    },
  };
}

/** Short, because users wait for the message that no controller answers. */
const UNREACHABLE_AFTER_MS = 5000;

/** The connection is made by the first command. */
async function openAdmin({ bootstrap, timeoutMs, tls, sasl, clusterId }: OpenAdminOptions): Promise<Admin> {
  const { connectWithLogin } = await import('../client/admin-client.ts');
  const unreachableAfterMs = Math.min(UNREACHABLE_AFTER_MS, timeoutMs);
  return connectWithLogin({
    bootstrap,
    timeoutMs,
    unreachableAfterMs,
    systemUser: systemUser(),
    ...(tls && { tls }),
    ...(sasl && { sasl }),
    ...(clusterId && { clusterId }),
  });
}

async function openBrokers(): ReturnType<CliIo['openBrokers']> {
  const { BrokerQueries } = await import('../brokers/broker-queries.ts');
  return new BrokerQueries();
}

/**
 * The reader of a pipe may close it early, for example `| head`. Without a reader for the data, the program ends
 * successfully. Without one for standard error, it continues, because the data and the exit code still have a reader.
 */
function print(fd: number, text: string): void {
  try {
    writeWhole(fd, text);
  } catch (thrown) {
    if (!isGone(thrown)) throw thrown;
    if (fd === 1) process.exit(0);
  }
}

/** Writes to standard error without blocking. */
function note(text: string): void {
  const output = standardStream(2);
  output.onDropped = (count) => output.write(`${count} lines were dropped here, because they were not read in time\n`);
  output.write(text);
}

/** The reader closed the pipe, or the terminal is gone. */
function isGone(thrown: unknown): boolean {
  return ['EPIPE', 'EIO'].includes(systemCodeOf(thrown) ?? '');
}

/**
 * Programs such as timeout(1) forward a signal that the process group has already received. Two signals within this
 * time count as one.
 */
const SAME_SIGNAL_MS = 250;

/**
 * Node resets signals that it should ignore, for example after nohup. So bin/quorate checks this before it starts Node.
 */
function survivesHangUp(): boolean {
  return process.env.QUORATE_SIGHUP === 'ignored';
}

/**
 * SIGINT, SIGTERM and SIGHUP request a normal stop. SIGINT during that stop ends the process at once. The others do
 * not: stop scripts repeat SIGTERM, which Kafka tolerates, and SIGHUP may come from both the shell and the system.
 */
function interruptSignal(): AbortSignal {
  const controller = new AbortController();
  let firstMs = 0;
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.on(signal, () => {
      if (!controller.signal.aborted) {
        firstMs = performance.now();
        controller.abort(signal);
      } else if (performance.now() - firstMs > SAME_SIGNAL_MS) {
        if (signal === 'SIGINT') process.exit(128 + constants.signals[signal]);
        note('The stop is under way. Ctrl-C or SIGINT ends this process at once.\n');
      }
    });
  }
  if (!survivesHangUp()) process.on('SIGHUP', () => controller.abort('SIGHUP'));
  return controller.signal;
}
