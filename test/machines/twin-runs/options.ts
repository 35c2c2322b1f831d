/** The options of `npm test -- twins`. */
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { CONTROLLERS, type Controllers, keyValues, positiveInteger, select } from '../../../bench/options.ts';
import { KAFKA_VERSION } from '../../../src/jvm/kafka-release.ts';
import { hasControllersInRacks, LAYOUTS, type Layout } from '../node-properties.ts';
import { CASES, ROLES } from './cases.ts';
import { CLOUD_CASES } from './cloud-cases.ts';
import { LARGE_CASES } from './large-cases.ts';
import { FAST, type Load, STEADY_LOADS } from './loads.ts';
import { drawPair } from './pairs.ts';
import { RESTART_CASES } from './restart-cases.ts';
import type { ScheduleOptions } from './schedule.ts';
import { drawSingle } from './singles.ts';
import { ZONE_CASES } from './zone-cases.ts';

const USERS = ['ordinary', 'ptrace', 'root'] as const;
const PROMOTIONS = ['rounds', 'always', 'never'] as const;
/** Whether all topics are named, for each series of Quorate's runs. */
const NAMINGS = { none: [false], all: [true], both: [false, true] } as const;
const ALL_CASES = [...CASES, ...CLOUD_CASES, ...ZONE_CASES, ...LARGE_CASES, ...RESTART_CASES];
const PRODUCERS = [...STEADY_LOADS, FAST];

export const USAGE: string = `usage: npm test -- twins [options] [CASE…]
  --cases LIST         default: all before ${CLOUD_CASES[0]?.name}
${ALL_CASES.map(({ name, title }) => `      ${name.padEnd(25)}${title}`).join('\n')}
  --restarts           the rolling restarts are the default
  --pairs LIST         in place of cases, the pairs of faults with these numbers, such as 1-40 or 7,9
  --singles LIST       the same for single faults that Kafka sits out; they have their own producers
  --producers LIST     default: all but the last
${PRODUCERS.map(({ name }) => `      ${name}`).join('\n')}
  --slower N           those producers send N times as rarely
  --early-topics WHICH those in quorate.early.failover.topics: none (the default) or all;
                       both: Quorate runs each case in both ways, and the runs on Kafka count for both
  --controllers WHICH  quorate, kafka or both (the default); a comparison needs two runs on Kafka
  --runs N             of each case (default: 1)
  --kafka-runs N       the same for Kafka's controllers (default: --runs, but 2 or more except for pairs and singles)
  --once LIST          these of the cases run only once, last, and only on Quorate
  --layout LAYOUT      combined: three such nodes (the default, except for pairs); separate: three controllers and three plain brokers;
                       six-brokers, four-brokers or six-plain-brokers: these and three controllers in three racks
  --partitions N       add so many idle partitions, with a replica on each broker
  --old-logs MIB       fill each log of a coordinator of groups or transactions to this size
  --tls                all listeners use SASL over TLS
  --seed N             decides the order of the cases, and which node fails (default: 1)
  --role ROLE          ${ROLES.join(' or ')}: the controller on the node that fails (default: the seed decides)
  --seconds N          the time until a lasting failure is mended (default: the case decides)
  --hold               mend no failure early, even if all applications are prompt again
  --promote WHEN       rounds: before a broker fails again (the default); always: after each mend; or never
  --warm-up SECONDS    of load after the start of a JVM (default: 5)
  --fresh              start a new cluster for each case
  --setting KEY=VALUE  a line for each server.properties; may be repeated
  --java KEY=VALUE     a setting of Java's clients, which then run alone; may be repeated
  --checkout DIR       run the nodes from another checkout of Quorate, which must be built
  --release VERSION    of Kafka on the nodes (default: ${KAFKA_VERSION})
  --user USER          who runs the nodes: ordinary (the default), ptrace (the same with CAP_SYS_PTRACE) or root
  --logs DIR           keep the logs there (default: only those of a failed run are kept)
  --dry-run            print the schedule, and start nothing
  --help               show this text`;

export interface Options extends ScheduleOptions {
  readonly loads: readonly Load[];
  /** The lists that the user has chosen. Nothing in them may be skipped. */
  readonly named: readonly ('cases' | 'loads')[];
  /** 0: these controllers do not run. */
  readonly runs: Readonly<Record<Controllers, number>>;
  /** For each series of Quorate's runs, whether all topics are in `quorate.early.failover.topics`. */
  readonly namings: readonly boolean[];
  /** The names of the cases that are not compared. */
  readonly once: readonly string[];
  readonly layout: Layout;
  readonly holdsFailures: boolean;
  readonly promotion: (typeof PROMOTIONS)[number];
  readonly warmUpMs: number;
  /** The program `quorate`. */
  readonly program: string;
  readonly release: string;
  readonly user: (typeof USERS)[number];
  readonly logDir: string | null;
  readonly isDryRun: boolean;
  readonly wantsHelp: boolean;
}

/** Throws a TypeError for bad arguments. */
export function parseOptions(args: string[]): Options {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      cases: { type: 'string' },
      restarts: { type: 'boolean', default: false },
      pairs: { type: 'string' },
      singles: { type: 'string' },
      'early-topics': { type: 'string', default: 'none' },
      producers: { type: 'string' },
      slower: { type: 'string' },
      'old-logs': { type: 'string' },
      tls: { type: 'boolean', default: false },
      hold: { type: 'boolean', default: false },
      promote: { type: 'string', default: 'rounds' },
      'warm-up': { type: 'string', default: '5' },
      java: { type: 'string', multiple: true, default: [] },
      controllers: { type: 'string', default: 'both' },
      runs: { type: 'string', default: '1' },
      'kafka-runs': { type: 'string' },
      once: { type: 'string' },
      layout: { type: 'string' },
      partitions: { type: 'string' },
      seed: { type: 'string', default: '1' },
      role: { type: 'string' },
      seconds: { type: 'string' },
      fresh: { type: 'boolean', default: false },
      setting: { type: 'string', multiple: true, default: [] },
      checkout: { type: 'string', default: '.' },
      release: { type: 'string', default: KAFKA_VERSION },
      user: { type: 'string', default: 'ordinary' },
      logs: { type: 'string' },
      'dry-run': { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  });
  if (!/^\d+\.\d+\.\d+$/.test(values.release))
    throw new TypeError(`--release needs a version such as ${KAFKA_VERSION}, not ${values.release}`);
  const controllers = oneOf('--controllers', values.controllers, [...CONTROLLERS, 'both']);
  const runs = positiveInteger('--runs', values.runs);
  const pairs = numbersIn('--pairs', values.pairs)?.map(drawPair) ?? null;
  const singles = numbersIn('--singles', values.singles)?.map(drawSingle) ?? null;
  const drawn = pairs ?? singles;
  const usualKafkaRuns = controllers === 'both' && drawn === null ? Math.max(2, runs) : runs;
  const kafkaRuns = positiveInteger('--kafka-runs', values['kafka-runs'] ?? `${usualKafkaRuns}`);
  const cases = [values.cases ?? [], positionals].flat().join() || undefined;
  const usualCases = values.restarts ? RESTART_CASES : CASES;
  const offered = values.producers === undefined ? STEADY_LOADS : PRODUCERS;
  const loads = select('--producers', values.producers, offered, ({ name }) => name);
  const layout = oneOf('--layout', values.layout ?? (pairs === null ? 'combined' : 'six-brokers'), LAYOUTS);
  if (pairs !== null && (cases !== undefined || !hasControllersInRacks(layout)))
    throw new TypeError('--pairs needs a layout with controllers in racks, and no cases');
  if (singles !== null && (pairs ?? cases ?? values.producers ?? values.slower) !== undefined)
    throw new TypeError('--singles allows no cases, --pairs, --producers or --slower');
  const chosen = drawn ?? select('--cases', cases, cases === undefined ? usualCases : ALL_CASES, ({ name }) => name);
  const names = chosen.map(({ name }) => name);
  return {
    cases: chosen,
    once: values.once === undefined ? [] : select('--once', values.once, names, (name) => name),
    loads: singles === null ? loads : [],
    named: (['cases', 'loads'] as const).filter(
      (part) => ({ cases: cases ?? values.singles, loads: values.producers })[part] !== undefined,
    ),
    namings: NAMINGS[oneOf('--early-topics', values['early-topics'], ['none', 'all', 'both'])],
    runs: {
      quorate: controllers === 'kafka' ? 0 : runs,
      kafka: controllers === 'quorate' ? 0 : kafkaRuns,
    },
    layout,
    holdsFailures: values.hold,
    promotion: oneOf('--promote', values.promote, PROMOTIONS),
    warmUpMs: 1000 * positiveInteger('--warm-up', values['warm-up']),
    seed: positiveInteger('--seed', values.seed),
    role: values.role === undefined ? null : oneOf('--role', values.role, ROLES),
    lengthMs: values.seconds === undefined ? null : 1000 * positiveInteger('--seconds', values.seconds),
    isFresh: values.fresh,
    setup: {
      settings: keyValues('--setting', values.setting),
      javaSettings: keyValues('--java', values.java),
      ...(values.tls && { isSecured: true }),
      ...(values.slower !== undefined && { slower: positiveInteger('--slower', values.slower) }),
      ...(values.partitions !== undefined && { idlePartitions: positiveInteger('--partitions', values.partitions) }),
      ...(values['old-logs'] !== undefined && { oldLogMiB: positiveInteger('--old-logs', values['old-logs']) }),
    },
    program: join(resolve(values.checkout), 'bin', 'quorate'),
    release: values.release,
    user: oneOf('--user', values.user, USERS),
    logDir: values.logs ?? null,
    isDryRun: values['dry-run'],
    wantsHelp: values.help,
  };
}

function numbersIn(option: string, list: string | undefined): readonly number[] | undefined {
  return list?.split(',').flatMap((range) => {
    const [, first = '', last = first] = /^([1-9]\d*)(?:-(\d+))?$/.exec(range) ?? [];
    if (first === '' || Number(last) < Number(first))
      throw new TypeError(`${option} needs a number or a range, such as 1-30, not "${range}"`);
    return Array.from({ length: Number(last) - Number(first) + 1 }, (_, at) => Number(first) + at);
  });
}

function oneOf<const T extends string>(option: string, text: string, all: readonly T[]): T {
  const found = all.find((one) => one === text);
  if (found === undefined) throw new TypeError(`${option} needs one of ${all.join(', ')}, not "${text}"`);
  return found;
}
