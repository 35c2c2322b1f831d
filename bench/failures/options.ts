/** The options of `npm run bench -- failures`. */
import { parseArgs } from 'node:util';
import { KAFKA_VERSION } from '../../src/node/broker/kafka-release.ts';
import { CONTROLLERS, type Controllers, keyValues, positiveInteger, select } from '../options.ts';
import { CASES, type Case, ROLES, type Role } from './cases.ts';

const DEFAULTS = { cases: 'port,link,hang,freeze,machine,crash', nodes: 'follower', runs: '5', seconds: '60' };
const TUNED = 'request.timeout.ms=1500';

export const FAILURES_USAGE: string = `npm run bench -- failures [options]
  --cases LIST          default: ${DEFAULTS.cases}
${CASES.map(({ name, title }) => `      ${name.padEnd(18)}${title}`).join('\n')}
  --controllers LIST    of ${CONTROLLERS.join()} (default: both)
  --nodes LIST          of ${ROLES.join()}: the controller on the node that fails (default: ${DEFAULTS.nodes})
  --runs N              failures for each case (default: ${DEFAULTS.runs})
  --seconds N           the time until a failure is mended (default: ${DEFAULTS.seconds})
  --release VERSION     of Kafka on the nodes (default: ${KAFKA_VERSION})
  --secure              SASL over TLS on all listeners
  --setting KEY=VALUE   a line for each server.properties; may be repeated
  --producer KEY=VALUE  a setting of the tuned producer, beside ${TUNED}; may be repeated
  --logs DIR            keep the logs of the nodes there
  --verbose             show the logs of the clients
  --help                show this text`;

export interface FailureOptions {
  readonly cases: readonly Case[];
  readonly controllers: readonly Controllers[];
  readonly roles: readonly Role[];
  readonly runs: number;
  readonly lengthMs: number;
  readonly release: string;
  readonly isSecured: boolean;
  readonly settings: readonly string[];
  /** The settings of the tuned producer. */
  readonly tunedSettings: readonly string[];
  /** null: the logs are removed with the machines. */
  readonly logDir: string | null;
  readonly isVerbose: boolean;
  readonly wantsHelp: boolean;
}

/** `args` include the benchmark's name. Throws a TypeError for bad ones. */
export function parseFailureOptions(args: string[]): FailureOptions {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      cases: { type: 'string', default: DEFAULTS.cases },
      controllers: { type: 'string' },
      nodes: { type: 'string', default: DEFAULTS.nodes },
      runs: { type: 'string', default: DEFAULTS.runs },
      seconds: { type: 'string', default: DEFAULTS.seconds },
      release: { type: 'string', default: KAFKA_VERSION },
      secure: { type: 'boolean', default: false },
      setting: { type: 'string', multiple: true, default: [] },
      producer: { type: 'string', multiple: true, default: [] },
      logs: { type: 'string' },
      verbose: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  });
  const other = positionals.find((name) => name !== 'failures');
  if (other !== undefined) throw new TypeError(`failures runs alone: remove "${other}"`);
  if (!/^\d+\.\d+\.\d+$/.test(values.release))
    throw new TypeError(`--release needs a version such as ${KAFKA_VERSION}, not ${values.release}`);
  return {
    cases: select('--cases', values.cases, CASES, ({ name }) => name),
    controllers: select('--controllers', values.controllers, CONTROLLERS, (name) => name),
    roles: select('--nodes', values.nodes, ROLES, (name) => name),
    runs: positiveInteger('--runs', values.runs),
    lengthMs: 1000 * positiveInteger('--seconds', values.seconds),
    release: values.release,
    isSecured: values.secure,
    settings: keyValues('--setting', values.setting),
    tunedSettings: [TUNED, ...keyValues('--producer', values.producer)],
    logDir: values.logs ?? null,
    isVerbose: values.verbose,
    wantsHelp: values.help,
  };
}
