/** The options of `npm test -- machines`. */
import { parseArgs } from 'node:util';
import { positiveInteger } from '../../../bench/options.ts';
import { KAFKA_VERSION } from '../../../src/jvm/kafka-release.ts';

const MODES = ['failures', 'harmless', 'busy'] as const;
const DEFAULTS = { seed: '1', minutes: '5', loops: '20' };

export const USAGE: string = `usage: npm test -- machines [${MODES.join('|')}] [options]
  failures           random failures, restarts and moves; no message may be lost (the default)
  harmless           short stalls and a firewall, which must cost a broker nothing; then pauses, which must not end it
  busy               busy loops and no failure, which must cost a broker nothing
  --seed N           decides the schedule (default: ${DEFAULTS.seed})
  --minutes M        how long the schedule lasts (default: ${DEFAULTS.minutes})
  --release VERSION  of Kafka on the nodes (default: ${KAFKA_VERSION})
  --loops N          how many busy loops (default: ${DEFAULTS.loops})
  --keep             keep the files also if the run is good
  --dry-run          print the schedule, and start nothing
  --help             show this text`;

export interface Options {
  readonly mode: (typeof MODES)[number];
  readonly seed: number;
  readonly minutes: number;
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
  return {
    mode,
    seed: positiveInteger('--seed', values.seed),
    minutes,
    release: values.release,
    loops: positiveInteger('--loops', values.loops),
    keeps: values.keep,
    isDryRun: values['dry-run'],
    wantsHelp: values.help,
  };
}
