/** The process behind examples/log-broker/log-broker. */
import { logVerbosity, setLogVerbosity } from '@grpc/grpc-js';
import { Command } from 'commander';
import { hostAndPort } from './address.ts';
import { serveChecker } from './check-client-command.ts';
import { acks, addresses, type ControllerFlags, DEFAULT_BOOTSTRAP, oneOf, wholeNumber } from './cli-flags.ts';
import { type ConsumeFlags, consume } from './consume-command.ts';
import { type ProduceFlags, produce } from './produce-command.ts';
import { describeReplicas, type ReplicasFlags } from './replicas-command.ts';
import { type RunFlags, run } from './run-command.ts';

// grpc-js logs to stderr. Our errors already contain what matters.
if (process.env.GRPC_VERBOSITY === undefined) setLogVerbosity(logVerbosity.NONE);

const MAX_INT = 2 ** 31 - 1;
let exitCode = 0;

/** The reader of a pipe may close it early (`| head`). A command then exits quietly, and a broker keeps running. */
let endsWithReader = true;
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
  if (endsWithReader) process.exit(0);
});

// Subcommands inherit these settings, so they must be made before any is added.
const program = new Command('log-broker').exitOverride();
program.description(
  'A small replicated log on Quorate, as an example of a broker. It does not speak the Kafka protocol.',
);

function command(parent: Command, name: string, description: string): Command {
  return parent
    .command(name)
    .description(description)
    .option('--bootstrap <host:port,…>', 'controllers', addresses, addresses(DEFAULT_BOOTSTRAP))
    .option('--tls-ca <file>', 'connect to the controllers with TLS, and trust the CA certificates in this PEM file')
    .option('--tls-cert <file>', 'PEM file with the client certificate for the controllers')
    .option('--tls-key <file>', "PEM file with the certificate's private key");
}

command(program, 'run', 'run a broker')
  .requiredOption('--id <id>', "the broker's id", wholeNumber(0, MAX_INT))
  .requiredOption('--listener <host:port>', 'address for clients and other brokers', hostAndPort)
  .option(
    '--advertised <host:port>',
    'the address to register, if others reach the listener through a proxy',
    hostAndPort,
  )
  .requiredOption('--dir <directory>', 'directory for its data')
  .option('--rack <rack>', 'rack of this broker; replicas are spread over racks')
  .option(
    '--flush <policy>',
    'always: flush each append to disk before it counts; os: leave that to the system',
    oneOf('always', 'os'),
    'always',
  )
  .option('--min-insync-replicas <n>', 'used if neither the topic nor the cluster sets it', wholeNumber(1, 32), 1)
  .option(
    '--replica-lag-ms <ms>',
    'a follower that is behind for this long is removed from the ISR',
    wholeNumber(1, MAX_INT),
    10_000,
  )
  .option(
    '--accept-data-loss',
    'start with a new disk, even if the old one had the last in-sync replica of a partition',
  )
  .option('--exit-with-parent', 'end when standard input ends')
  .action(async (flags: RunFlags) => {
    endsWithReader = false;
    exitCode = await run(flags);
  });

command(program, 'produce', 'append messages: the lines of standard input, or --count generated ones')
  .requiredOption('--topic <topic>', 'the topic')
  .option('--partition <n>', 'the partition (default: by key, or each in turn)', wholeNumber(0, MAX_INT))
  .option('--acks <acks>', '0: do not wait, 1: the leader has it, all: the whole ISR has it', acks, -1)
  .option('--timeout-ms <ms>', 'how long to retry a message', wholeNumber(1, MAX_INT), 30_000)
  .option('--key-separator <text>', 'text between key and message in each line')
  .option('--count <n>', 'number of messages to generate', wholeNumber(1, MAX_INT))
  .option('--rate <n>', 'generated messages per second; 0: as fast as possible', wholeNumber(0, 1_000_000), 0)
  .option('--json', 'one JSON object per line')
  .action(async (flags: ProduceFlags) => {
    exitCode = await produce(flags);
  });

command(program, 'consume', 'print committed messages as they arrive, until Ctrl-C')
  .requiredOption('--topic <topic>', 'the topic')
  .option('--partition <n>', 'only this partition', wholeNumber(0, MAX_INT))
  .option('--offset <n>', 'first offset', wholeNumber(0, Number.MAX_SAFE_INTEGER), 0)
  .option('--max-messages <n>', 'number of messages to print', wholeNumber(1, MAX_INT))
  .option('--exit-at-end', 'stop after the last committed message')
  .option('--json', 'one JSON object per line')
  .action(async (flags: ConsumeFlags) => {
    exitCode = await consume(flags);
  });

const replicas = program.command('replicas').description('show the replicas of a topic');
command(replicas, 'describe', 'log end offset, high watermark and lag of each replica')
  .requiredOption('--topic <topic>', 'the topic')
  .option('--json', 'JSON')
  .action(async (flags: ReplicasFlags) => {
    exitCode = await describeReplicas(flags);
  });

command(program, 'check-client', 'take the requests of `quorate check-broker` from standard input').action(
  async (flags: ControllerFlags) => {
    exitCode = await serveChecker(flags);
  },
);

try {
  await program.parseAsync();
} catch (thrown) {
  exitCode = exitCodeOf(thrown);
}
process.exit(exitCode);

/** Prints the error in one line. Exit code 2: wrong flags; 3: unreachable; 4: no such topic; 1: anything else. */
function exitCodeOf(thrown: unknown): number {
  if (!(thrown instanceof Error)) throw thrown;
  const code = 'code' in thrown ? String(thrown.code) : '';
  if (code.startsWith('commander.')) return 'exitCode' in thrown && thrown.exitCode === 0 ? 0 : 2;
  console.error(`log-broker: ${code === '' ? '' : `${code}: `}${thrown.message}`);
  if (code === '') console.error(thrown.stack);
  return code === 'UNREACHABLE' ? 3 : code === 'UNKNOWN_TOPIC_OR_PARTITION' ? 4 : 1;
}
