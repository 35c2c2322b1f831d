/** The options of `npm test -- twins`. */
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { CONTROLLERS, type Controllers, keyValues, positiveInteger, select } from '../../../bench/options.ts';
import { KAFKA_VERSION } from '../../../src/node/broker/kafka-release.ts';
import { LAYOUTS, type Layout } from '../node-properties.ts';
import { CASES, ROLES } from './cases.ts';
import { LARGE_CASES } from './large-cases.ts';
import { FAST, type Load, STEADY_LOADS, TUNED } from './loads.ts';
import type { ScheduleOptions } from './schedule.ts';

const USERS = ['ordinary', 'ptrace', 'root'] as const;
const ALL_CASES = [...CASES, ...LARGE_CASES];
const PRODUCERS = [...STEADY_LOADS, TUNED, FAST];

export const USAGE: string = `usage: npm test -- twins [options]
  --cases LIST         default: all that need no large cluster
${ALL_CASES.map(({ name, title }) => `      ${name.padEnd(23)}${title}`).join('\n')}
  --producers LIST     default: all but the last two
${PRODUCERS.map(({ name }) => `      ${name}`).join('\n')}
  --slower N           those producers send N times as rarely
  --controllers WHICH  quorate, kafka or both (the default); only both give a verdict
  --runs N             of each case (default: 1); for a verdict, Kafka has at least 2
  --kafka-runs N       the same for Kafka's controllers (default: --runs)
  --layout LAYOUT      combined nodes (the default), or plain brokers beside separate controllers
  --partitions N       add so many idle partitions, with a replica on each broker
  --seed N             decides the order of the cases, and which node fails (default: 1)
  --role ROLE          ${ROLES.join(' or ')}: the controller on the node that fails (default: the seed decides)
  --seconds N          the time until each failure is mended (default: the case decides)
  --fresh              start a new cluster for each case
  --setting KEY=VALUE  a line for each server.properties; may be repeated
  --checkout DIR       run the nodes from another checkout of Quorate, which must be built
  --release VERSION    of Kafka on the nodes (default: ${KAFKA_VERSION})
  --user USER          who runs the nodes: ordinary (the default), ptrace (the same with CAP_SYS_PTRACE) or root
  --logs DIR           keep the logs there (default: only those of a failed run are kept)
  --dry-run            print the schedule, and start nothing
  --help               show this text`;

export interface Options extends ScheduleOptions {
  readonly loads: readonly Load[];
  /** 0: these controllers do not run. */
  readonly runs: Readonly<Record<Controllers, number>>;
  readonly layout: Layout;
  readonly idlePartitions: number;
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
  const { values } = parseArgs({
    args,
    options: {
      cases: { type: 'string' },
      producers: { type: 'string' },
      slower: { type: 'string', default: '1' },
      controllers: { type: 'string', default: 'both' },
      runs: { type: 'string', default: '1' },
      'kafka-runs': { type: 'string' },
      layout: { type: 'string', default: 'combined' },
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
  const kafkaRuns = positiveInteger('--kafka-runs', values['kafka-runs'] ?? values.runs);
  const slower = positiveInteger('--slower', values.slower);
  const offered = values.producers === undefined ? STEADY_LOADS : PRODUCERS;
  const loads = select('--producers', values.producers, offered, ({ name }) => name);
  return {
    cases: select('--cases', values.cases, values.cases === undefined ? CASES : ALL_CASES, ({ name }) => name),
    loads: loads.map((load) => ({ ...load, intervalMs: slower * load.intervalMs })),
    runs: {
      quorate: controllers === 'kafka' ? 0 : runs,
      kafka: { quorate: 0, kafka: kafkaRuns, both: Math.max(2, kafkaRuns) }[controllers],
    },
    layout: oneOf('--layout', values.layout, LAYOUTS),
    idlePartitions: values.partitions === undefined ? 0 : positiveInteger('--partitions', values.partitions),
    seed: positiveInteger('--seed', values.seed),
    role: values.role === undefined ? null : oneOf('--role', values.role, ROLES),
    lengthMs: values.seconds === undefined ? null : 1000 * positiveInteger('--seconds', values.seconds),
    isFresh: values.fresh,
    settings: keyValues('--setting', values.setting),
    program: join(resolve(values.checkout), 'bin', 'quorate'),
    release: values.release,
    user: oneOf('--user', values.user, USERS),
    logDir: values.logs ?? null,
    isDryRun: values['dry-run'],
    wantsHelp: values.help,
  };
}

function oneOf<const T extends string>(option: string, text: string, all: readonly T[]): T {
  const found = all.find((one) => one === text);
  if (found === undefined) throw new TypeError(`${option} needs one of ${all.join(', ')}, not "${text}"`);
  return found;
}
