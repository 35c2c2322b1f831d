/** Runs a CLI command in this process against a fake cluster. */
import type { DestinationStream } from 'pino';
import { SeededRandom } from '../../src/base/random.ts';
import type { CliIo } from '../../src/cli/cli-io.ts';
import { runCli } from '../../src/cli/run-cli.ts';
import type { Admin, OpenAdminOptions } from '../../src/client/admin.ts';
import type { ServingProbe } from '../../src/client/is-serving.ts';
import type { NodeConfig } from '../../src/config/config.ts';
import type { RunningController } from '../../src/node/node-host.ts';
import { createLogger } from '../../src/server/runtime/logger.ts';

export interface Outcome {
  readonly exitCode: number;
  readonly out: string;
  readonly err: string;
}

export interface RunEnvironment {
  readonly openAdmin?: (options: OpenAdminOptions) => Promise<Admin>;
  readonly openBrokers?: CliIo['openBrokers'];
  readonly isServing?: (query: ServingProbe) => Promise<boolean>;
  readonly startController?: (config: NodeConfig) => Promise<RunningController>;
  readonly startStandIn?: CliIo['startStandIn'];
  readonly askVoters?: CliIo['askVoters'];
  readonly interrupted?: AbortSignal;
  readonly wallMs?: () => number;
  readonly seed?: number;
  /** What the user answers at the terminal. By default there is no terminal. */
  readonly inputs?: string;
  /** The lines on standard input. */
  readonly lines?: readonly string[];
  /** The cluster responds so slowly that the command explains why it waits. */
  readonly isSlow?: boolean;
  /** QUORATE_CONFIRM=always. */
  readonly mustConfirm?: true;
  /** The width of the terminal. By default there is no terminal. */
  readonly columns?: number;
  /** Called while a command waits. */
  readonly onPause?: () => void;
  /** The command's clock. By default it stands still. */
  readonly monotonicMs?: () => number;
}

export async function run(args: readonly string[], environment: RunEnvironment = {}): Promise<Outcome> {
  const output = { out: '', err: '' };
  const lines: DestinationStream = { write: (text) => (output.out += text) };
  const io: CliIo = {
    out: (text) => {
      output.out += text;
    },
    err: (text) => {
      output.err += text;
    },
    ask:
      environment.inputs === undefined
        ? null
        : (query) => {
            output.err += query;
            return Promise.resolve(environment.inputs ?? '');
          },
    mustConfirm: environment.mustConfirm ?? false,
    columns: () => environment.columns ?? null,
    async *readLines() {
      yield* environment.lines ?? [];
    },
    color: false,
    random: new SeededRandom(environment.seed ?? 1, 'cli'),
    version: '1.2.3',
    wallMs: environment.wallMs ?? (() => 1_700_000_000_000),
    monotonicMs: environment.monotonicMs ?? (() => 0),
    // A pause with an abort signal lasts until it is aborted, unless the cluster is slow.
    pause: async (_ms, over) =>
      over === undefined || environment.isSlow ? environment.onPause?.() : new Promise(() => {}),
    openAdmin: environment.openAdmin ?? (() => Promise.reject(new Error('no cluster in this test'))),
    openBrokers: environment.openBrokers ?? (() => Promise.reject(new Error('no brokers in this test'))),
    isServing: environment.isServing ?? (() => Promise.reject(new Error('no controller in this test'))),
    openLogger: async (node) => createLogger({ level: 'info', nodeId: node.nodeId, destination: lines, pretty: false }),
    onParent: () => undefined,
    startController: ({ config }) =>
      environment.startController?.(config) ?? Promise.reject(new Error('no controller in this test')),
    startStandIn: environment.startStandIn ?? (() => Promise.reject(new Error('no stand-in in this test'))),
    askVoters: environment.askVoters ?? (async () => []),
    interrupted: environment.interrupted ?? new AbortController().signal,
  };
  const exitCode = await runCli(args, io);
  return { exitCode, ...output };
}

/** A transcript of a run, for golden files: the command, its output and its exit code. */
export function transcript(args: string, { exitCode, out, err }: Outcome): string {
  const errLines = err === '' ? '' : err.replace(/^/gm, '! ').replace(/! $/, '');
  return `$ quorate ${args}\n${out}${errLines}${exitCode === 0 ? '' : `(exit ${exitCode})\n`}`;
}

export function jsonLines(text: string): Record<string, unknown>[] {
  const lines = text.trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line));
}
