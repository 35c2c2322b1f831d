/** The options of `npm run bench -- failures`. */
import { parseArgs } from 'node:util';
import { KAFKA_VERSION } from '../../src/node/broker/kafka-release.ts';
import { CONTROLLERS, type Controllers, keyValues, positiveInteger, select } from '../options.ts';
import { CASES, type Case, ROLES, type Role } from './cases.ts';

const DEFAULTS = { cases: 'port,link,hang,freeze,machine,crash', nodes: 'follower', runs: '5', seconds: '60' };
const VARIANT_CASES = 'hang,freeze';
const TUNED = 'request.timeout.ms=1500';

export const FAILURES_USAGE: string = `npm run bench -- failures [options]
  --cases LIST          default: ${DEFAULTS.cases}
${CASES.map(({ name, title }) => `      ${name.padEnd(18)}${title}`).join('\n')}
  --controllers LIST    of ${CONTROLLERS.join()} (default: both)
  --nodes LIST          of ${ROLES.join()}: the controller on the node that fails (default: ${DEFAULTS.nodes})
  --runs N              failures for each case (default: ${DEFAULTS.runs})
  --kafka-runs N        the same for Kafka's controllers (default: --runs)
  --seconds N           the longest time until a failure is mended (default: ${DEFAULTS.seconds})
  --hold                never mend it earlier, when the producers are prompt again
  --release VERSION     of Kafka on the nodes (default: ${KAFKA_VERSION})
  --secure              SASL over TLS on all listeners
  --setting KEY=VALUE   a line for each server.properties; may be repeated
  --variant KEY=VALUE   run some cases again, on Quorate's nodes with this line too; may be repeated
  --variant-cases LIST  those cases (default: ${VARIANT_CASES})
  --producer KEY=VALUE  a setting of the tuned producer, beside ${TUNED}; may be repeated
  --logs DIR            keep the logs of the nodes there
  --verbose             show the logs of the clients
  --help                show this text`;

export interface FailureOptions {
  readonly cases: readonly Case[];
  readonly controllers: readonly Controllers[];
  readonly roles: readonly Role[];
  readonly runs: number;
  readonly kafkaRuns: number;
  readonly lengthMs: number;
  readonly isHeld: boolean;
  readonly release: string;
  readonly isSecured: boolean;
  readonly settings: readonly string[];
  /** Empty: there is no variant. */
  readonly variantSettings: readonly string[];
  readonly variantCases: readonly Case[];
  /** The settings of the tuned producer. */
  readonly tunedSettings: readonly string[];
  /** null: the logs are removed with the machines. */
  readonly logDir: string | null;
  readonly isVerbose: boolean;
  readonly wantsHelp: boolean;
}

/** The runs on one cluster. */
export interface Series {
  /** For the table, and for the directory of the logs. */
  readonly name: string;
  readonly controllers: Controllers;
  readonly settings: readonly string[];
  readonly cases: readonly Case[];
  readonly runs: number;
}

export function seriesOf(options: FailureOptions): readonly Series[] {
  const { settings, cases, variantSettings, variantCases } = options;
  return options.controllers.flatMap((controllers) => {
    const runs = controllers === 'kafka' ? options.kafkaRuns : options.runs;
    const plain = { name: controllers, controllers, settings, cases, runs };
    if (controllers === 'kafka' || variantSettings.length === 0) return [plain];
    const variant = { name: 'quorate-variant', settings: [...settings, ...variantSettings], cases: variantCases };
    return [plain, { ...plain, ...variant }];
  });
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
      'kafka-runs': { type: 'string' },
      hold: { type: 'boolean', default: false },
      seconds: { type: 'string', default: DEFAULTS.seconds },
      release: { type: 'string', default: KAFKA_VERSION },
      secure: { type: 'boolean', default: false },
      setting: { type: 'string', multiple: true, default: [] },
      variant: { type: 'string', multiple: true, default: [] },
      'variant-cases': { type: 'string', default: VARIANT_CASES },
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
    kafkaRuns: positiveInteger('--kafka-runs', values['kafka-runs'] ?? values.runs),
    isHeld: values.hold,
    lengthMs: 1000 * positiveInteger('--seconds', values.seconds),
    release: values.release,
    isSecured: values.secure,
    settings: keyValues('--setting', values.setting),
    variantSettings: keyValues('--variant', values.variant),
    variantCases: select('--variant-cases', values['variant-cases'], CASES, ({ name }) => name),
    tunedSettings: [TUNED, ...keyValues('--producer', values.producer)],
    logDir: values.logs ?? null,
    isVerbose: values.verbose,
    wantsHelp: values.help,
  };
}
