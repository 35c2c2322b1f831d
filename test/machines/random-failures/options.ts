/** The options of `npm test -- machines`. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { positiveInteger } from '../../../bench/options.ts';
import { KAFKA_VERSION } from '../../../src/jvm/kafka-release.ts';
import type { Layout } from '../node-properties.ts';

const MODES = ['failures', 'harmless', 'busy', 'transactions'] as const;
const CONTROLLERS = ['quorate', 'kafka'] as const;
const LAYOUTS = ['combined', 'six-brokers'] as const satisfies readonly Layout[];
const DEFAULTS = { seed: '1', minutes: '5', loops: '20', failures: '25', controllers: 'quorate' };

export const USAGE: string = `usage: npm test -- machines [${MODES.join('|')}] [options]
  failures           random failures, restarts and moves; no message may be lost (the default)
  harmless           short stalls and a firewall, which must cost a broker nothing; then pauses, which must not end it
  busy               busy loops and no failure, which must cost a broker nothing
  transactions       random failures under transactions of Java and librdkafka, which must stay whole
  --seed N           decides the schedule (default: ${DEFAULTS.seed})
  --minutes M        how long the schedule lasts (default: ${DEFAULTS.minutes})
  --failures N       transactions: how many failures, in place of --minutes (default: ${DEFAULTS.failures})
  --controllers A,B  transactions: ${CONTROLLERS.join(', ')} or both, one after the other (default: ${DEFAULTS.controllers})
  --layout LAYOUT    transactions: combined (the default), or six-brokers for failures of three zones
  --checkout DIR     run the nodes from another checkout of Quorate, which must be built
  --release VERSION  of Kafka on the nodes (default: ${KAFKA_VERSION})
  --loops N          how many busy loops (default: ${DEFAULTS.loops})
  --keep             keep the files also if the run is good
  --dry-run          print the schedule, and start nothing
  --help             show this text`;

export interface Options {
  readonly mode: (typeof MODES)[number];
  readonly seed: number;
  readonly minutes: number;
  readonly failures: number;
  readonly controllers: readonly (typeof CONTROLLERS)[number][];
  readonly layout: (typeof LAYOUTS)[number];
  readonly checkout: string;
  /** The program `quorate` in that checkout. */
  readonly program: string;
  readonly release: string;
  readonly loops: number;
  readonly keeps: boolean;
  readonly isDryRun: boolean;
  readonly wantsHelp: boolean;
}

/** Throws a TypeError for bad arguments. */
export function parseOptions(args: string[]): Options {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      seed: { type: 'string', default: DEFAULTS.seed },
      minutes: { type: 'string', default: DEFAULTS.minutes },
      failures: { type: 'string', default: DEFAULTS.failures },
      controllers: { type: 'string', default: DEFAULTS.controllers },
      layout: { type: 'string', default: 'combined' },
      checkout: { type: 'string', default: '.' },
      release: { type: 'string', default: KAFKA_VERSION },
      loops: { type: 'string', default: DEFAULTS.loops },
      keep: { type: 'boolean', default: false },
      'dry-run': { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  });
  const name = positionals.join(' ') || 'failures';
  const mode = MODES.find((one) => one === name);
  if (mode === undefined) throw new TypeError(`there is no mode "${name}"`);
  const minutes = Number(values.minutes);
  if (!Number.isFinite(minutes) || minutes < 0.5)
    throw new TypeError(`--minutes needs a number of at least 0.5, not ${values.minutes}`);
  if (!/^\d+\.\d+\.\d+$/.test(values.release))
    throw new TypeError(`--release needs a version such as ${KAFKA_VERSION}, not ${values.release}`);
  const program = join(resolve(values.checkout), 'bin', 'quorate');
  if (!existsSync(program)) throw new TypeError(`--checkout needs a folder that has ${program}`);
  return {
    mode,
    seed: positiveInteger('--seed', values.seed),
    minutes,
    failures: positiveInteger('--failures', values.failures),
    controllers: values.controllers.split(',').map((one) => controllersOf(one, mode)),
    layout: layoutOf(values.layout, mode),
    checkout: values.checkout,
    program,
    release: values.release,
    loops: positiveInteger('--loops', values.loops),
    keeps: values.keep,
    isDryRun: values['dry-run'],
    wantsHelp: values.help,
  };
}

function layoutOf(name: string, mode: Options['mode']): Options['layout'] {
  const layout = LAYOUTS.find((one) => one === name);
  if (layout === undefined) throw new TypeError(`--layout knows ${LAYOUTS.join(' and ')}, not "${name}"`);
  if (layout !== 'combined' && mode !== 'transactions')
    throw new TypeError('only the mode transactions runs with separate controllers');
  return layout;
}

function controllersOf(name: string, mode: Options['mode']): Options['controllers'][number] {
  const controllers = CONTROLLERS.find((one) => one === name);
  if (controllers === undefined) throw new TypeError(`--controllers knows ${CONTROLLERS.join(' and ')}, not "${name}"`);
  if (controllers === 'kafka' && mode !== 'transactions')
    throw new TypeError("only the mode transactions runs on Kafka's controllers");
  return controllers;
}
