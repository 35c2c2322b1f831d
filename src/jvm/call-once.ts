/** Starts a JVM for one call, and blocks until it ends. A running controller must not do this. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { hostCommand } from './host-command.ts';
import type { HostResponse } from './host-process.ts';
import { withoutEchoedOptions, withoutImplicitOptions } from './java-options.ts';
import type { ServiceSpec } from './java-service.ts';
import { releaseLibraries } from './kafka-release.ts';
import { START_TIMEOUT_MS } from './liveness.ts';
import { forOperator, PluginError, thrownError } from './plugin-error.ts';

const MAX_OUTPUT_BYTES = 64 << 20;

/** Throws a PluginError whose message is only for the operator. */
export function callOnceSync(
  spec: ServiceSpec,
  method: string,
  args: unknown,
  environment: Readonly<NodeJS.ProcessEnv> = process.env,
): unknown {
  const { className, title, timeoutMs: timeout = START_TIMEOUT_MS } = spec;
  if (!existsSync(releaseLibraries(environment)))
    throw new PluginError(`${title} needs Kafka's classes: set KAFKA_HOME to the folder of a Kafka release`);
  const calls = [
    { method: 'open', args: { className, options: spec.options() } },
    { method, args },
    { method: 'close' },
  ];
  const input = calls.map((call, id) => `${JSON.stringify({ id, service: 0, ...call })}\n`).join('');
  const command = hostCommand(environment);
  const [program, ...words] = command.words;
  const env = { ...withoutImplicitOptions(process.env), ...command.env };
  const options = {
    input,
    env,
    timeout,
    killSignal: 'SIGKILL',
    maxBuffer: MAX_OUTPUT_BYTES,
    encoding: 'utf8',
  } as const;
  const { error, stdout, stderr, status } = spawnSync(program, [...words, 'once'], options);
  const lines = (stdout ?? '').split('\n').slice(0, -1);
  const resultOf = (id: number, name: string): unknown => {
    const line = lines.find((each) => each.startsWith(`{"id":${id},`));
    if (line === undefined) {
      const why = error?.message ?? `exit code ${status}: ${withoutEchoedOptions(stderr).trim().split('\n', 1)[0]}`;
      throw new PluginError(`${title} is unavailable, because Java has failed (${why})`);
    }
    const response: HostResponse = JSON.parse(line);
    if ('thrown' in response) throw forOperator(thrownError(title, name, response.thrown));
    return response.result;
  };
  resultOf(0, 'open');
  return resultOf(1, method);
}
