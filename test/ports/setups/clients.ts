/** The set-ups in which each case has a mock of its own, which responds to the library or to a command. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SecurityOptions } from '../../../src/client/client-tls.ts';
import type { Program } from '../../e2e/program.ts';
import { TIMEOUT_MS } from '../../e2e/until.ts';
import { USER } from '../clients/sasl.ts';
import type { Draw } from '../generate/draw.ts';
import { Conduct } from '../mocks/conduct.ts';
import { CALLS, type CallName, COMMANDS, KAFKA_COMMAND } from '../mocks/library-calls.ts';
import { LibraryProcess } from '../mocks/library-process.ts';
import { MockServer } from '../mocks/mock-server.ts';
import type { Outcome, Problem, Protocol, Setup } from '../subject.ts';
import { scramClientLines, writeCertificates } from './files.ts';
import { generalized, holdsWithin, launch } from './node-process.ts';

const OF_LIBRARY: readonly Protocol[] = ['TLS', 'SASL', 'gRPC', 'gRPC', 'frames', 'frames'];
const OF_COMMANDS: readonly Protocol[] = [...OF_LIBRARY, 'Kafka'];
const CALL_TIMEOUT_MS = 1500;
/** A client that takes so long, with a timeout of a second or two, hangs. */
const HANG_MS = TIMEOUT_MS / 2;

/** `use` runs the client against the mock, and returns the words for what it has done, and its problems. */
async function withMock(
  draw: Draw,
  protocol: Protocol,
  use: (address: string) => Promise<readonly [string, ...Problem[]]>,
): Promise<Outcome> {
  const conduct = new Conduct(draw.fork(), protocol);
  const mock = await MockServer.start(conduct, protocol === 'TLS');
  const [call, ...problems] = await use(mock.address).finally(() => mock.stop());
  const outcome = conduct.outcome(protocol);
  return { ...outcome, steps: [call, ...outcome.steps], problems: [...outcome.problems, ...problems] };
}

function untyped(stack: string): Problem {
  return { title: `an error without a code: ${generalized(stack.split('\n')[0] ?? '')}`, detail: stack };
}

export const LIBRARY: Setup = {
  help: 'a mock responds to AdminClient',
  protocols: OF_LIBRARY,
  batch: 30,
  share: 0.5,
  async start({ checkout, dir }) {
    const withTls = writeCertificates(dir);
    const client = new LibraryProcess(checkout);
    const call = async (draw: Draw, security: SecurityOptions, address: string): Promise<[string, ...Problem[]]> => {
      const times = { timeoutMs: CALL_TIMEOUT_MS, unreachableAfterMs: CALL_TIMEOUT_MS };
      const name = draw.pick(Object.keys(CALLS) as CallName[]);
      const id = client.order(name, { bootstrap: [address], ...times, ...security });
      if (!(await holdsWithin(() => client.ending !== null || client.results.has(id), HANG_MS)))
        return [name, { title: `${name} hangs`, detail: '' }];
      const stack = client.results.get(id) ?? null;
      return stack === null ? [name] : [name, untyped(stack)];
    };
    return {
      run(draw) {
        const protocol = draw.pick(OF_LIBRARY);
        const sasl = { ...USER, mechanism: draw.pick(['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512']) };
        const security = protocol === 'TLS' ? withTls : protocol === 'SASL' ? { sasl } : {};
        return withMock(draw, protocol, (address) => call(draw, security, address));
      },
      async check() {
        if (client.ending === null) return [];
        const said = /^\w*Error.*$/m.exec(client.stderr)?.[0] ?? client.ending;
        return [{ title: `the process ends: ${generalized(String(said))}`, detail: '' }];
      },
      lastLines: () => client.stderr.slice(-3000),
      stop: () => client.stop(),
    };
  },
};

/** With `--debug`, a command prints the stack of the error that it has ended with. */
async function commandProblems(program: Program, command: string): Promise<readonly Problem[]> {
  if (!(await holdsWithin(() => program.hasEnded, HANG_MS))) {
    await program.crash();
    return [{ title: `${command} hangs`, detail: program.stderr }];
  }
  const { signal } = await program.ended;
  if (signal !== null) return [{ title: `the process ends with ${signal}`, detail: program.stderr }];
  if (/^Node\.js v/m.test(program.stderr)) return [{ title: 'an exception is not caught', detail: program.stderr }];
  const stack = /^(?!Quorate)\w*Error\b.*(\n {4}at .*)+/m.exec(program.stderr)?.[0];
  return stack === undefined ? [] : [untyped(stack)];
}

export const COMMAND: Setup = {
  help: 'a mock responds to commands of quorate',
  protocols: OF_COMMANDS,
  batch: 4,
  share: 0.15,
  async start(place) {
    const { tls } = writeCertificates(place.dir);
    const scram = join(place.dir, 'scram.properties');
    writeFileSync(scram, scramClientLines().join('\n'), { mode: 0o600 });
    const flags: Partial<Record<Protocol, readonly string[]>> = {
      TLS: ['--tls-ca', String(tls.caFile)],
      SASL: ['--command-config', scram],
    };
    return {
      run(draw) {
        const protocol = draw.pick(OF_COMMANDS);
        const command = protocol === 'Kafka' ? KAFKA_COMMAND : draw.pick(COMMANDS);
        return withMock(draw, protocol, async (address) => {
          const common = ['--bootstrap-server', address, '--timeout', '2', '--debug', ...(flags[protocol] ?? [])];
          const program = launch(place, [...command.split(' '), ...common]);
          return [`quorate ${command}`, ...(await commandProblems(program, command))];
        });
      },
      // Each case has a process of its own, and checks it.
      check: async () => [],
      lastLines: () => '',
      stop: async () => undefined,
    };
  },
};
