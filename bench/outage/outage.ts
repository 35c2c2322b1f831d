/** `npm run bench -- outage`: what applications feel when a broker fails. docs/broker-failures.md has the method. */
import { parseArgs } from 'node:util';
import { kafkaProblem } from '../../src/node/broker/kafka-release.ts';
import { CONTROLLERS, type Controllers, keyValues, positiveInteger, select } from '../options.ts';
import { ms, quantile, spread } from '../table.ts';
import { librdkafkaProblem } from './load-process.ts';
import { type ClientOptions, type Fault, LoadedCluster, type Outage } from './loaded-cluster.ts';

type Note = (what: string, value: string) => void;

interface Case extends Fault {
  readonly name: string;
  readonly title: string;
  readonly partitions?: number;
}

const CASES: readonly Case[] = [
  { name: 'broker', title: 'kill -9 of a broker', signal: 'SIGKILL' },
  { name: 'node', title: 'kill -9 of a broker and the active controller', signal: 'SIGKILL', hitsController: true },
  { name: 'stop', title: 'orderly stop of a broker', signal: 'SIGTERM' },
  { name: 'freeze', title: 'frozen broker', signal: 'SIGSTOP' },
  { name: 'large', title: 'kill -9 of a broker, 3,000 partitions', signal: 'SIGKILL', partitions: 3_000 },
];

export const OUTAGE_USAGE: string = `npm run bench -- outage [options]
  --cases LIST          of ${CASES.map(({ name }) => name).join(',')} (default: all)
  --kills N             outages for each case (default: 7)
  --controllers LIST    of ${CONTROLLERS.join(',')} (default: both)
  --producer KEY=VALUE  a setting of the Java producer; may be repeated
  --verbose             show the logs of the clients`;

export interface OutageOptions {
  readonly cases: readonly Case[];
  readonly kills: number;
  readonly controllers: readonly Controllers[];
  readonly producerSettings: readonly string[];
  readonly isVerbose: boolean;
}

/** Returns the options, and the other arguments. Throws a TypeError for bad ones. */
export function parseOutageOptions(args: string[]): readonly [OutageOptions, readonly string[]] {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      cases: { type: 'string' },
      kills: { type: 'string', default: '7' },
      controllers: { type: 'string' },
      producer: { type: 'string', multiple: true, default: [] },
      verbose: { type: 'boolean', default: false },
    },
  });
  const kills = positiveInteger('--kills', values.kills);
  const producerSettings = keyValues('--producer', values.producer);
  const cases = select('--cases', values.cases, CASES, ({ name }) => name);
  const controllers = select('--controllers', values.controllers, CONTROLLERS, (name) => name);
  return [{ cases, kills, controllers, producerSettings, isVerbose: values.verbose }, positionals];
}

export async function outage(options: OutageOptions, note: Note): Promise<void> {
  const problem = kafkaProblem();
  if (problem !== null) return note('outage', `skipped: ${problem}`);
  const missing = librdkafkaProblem();
  if (missing !== null) note('outage with librdkafka', `skipped: ${missing}`);
  // Brokers with thousands of partitions cannot keep up with librdkafka's many small requests on one machine.
  const clusters = [
    { cases: options.cases.filter(({ partitions }) => partitions === undefined), hasLibrdkafka: missing === null },
    { cases: options.cases.filter(({ partitions }) => partitions !== undefined), hasLibrdkafka: false },
  ];
  for (const cluster of clusters.filter(({ cases }) => cases.length > 0))
    await compare({ ...options, ...cluster }, note);
}

/** Runs the cases in one cluster of each kind. */
async function compare(options: OutageOptions & ClientOptions, note: Note): Promise<void> {
  const quorateMedians = new Map<string, number>();
  for (const controllers of options.controllers) {
    await LoadedCluster.run(controllers, options, async (cluster) => {
      for (const one of options.cases) {
        const outages = await repeat(cluster, one, options.kills);
        for (const [index, { name }] of cluster.clients.entries()) {
          const waits = outages.map(({ waits }) => waits[index]?.longestAckMs ?? Number.NaN);
          const [row, median] = [`${one.title}, ${name} client`, quantile(waits, 0.5)];
          const ours = quorateMedians.get(row);
          if (controllers === 'quorate') quorateMedians.set(row, median);
          const ratio = ours === undefined ? '' : `, ${(median / ours).toFixed(1)} times Quorate's`;
          note(`${controllers}: ${row}: longest wait for an acknowledgement`, `${spread(waits)}${ratio}`);
        }
        noteDetails(`${controllers}: ${one.title}`, outages, note);
      }
      await verify(cluster, controllers, note);
    });
  }
}

async function repeat(cluster: LoadedCluster, one: Case, kills: number): Promise<readonly Outage[]> {
  await cluster.growTo(one.partitions ?? 0);
  const outages: Outage[] = [];
  while (outages.length < kills) {
    const measured = await cluster.measure(one);
    outages.push(measured);
    const waits = measured.waits.map(({ longestAckMs }) => ms(longestAckMs)).join(', ');
    console.error(`  at ${Math.round(process.uptime())} s: ${one.name} ${outages.length} of ${kills}: ${waits}`);
  }
  return outages;
}

function noteDetails(title: string, outages: readonly Outage[], note: Note): void {
  note(`${title}: longest delay of the consumer`, spread(outages.map(({ waits }) => waits[0]?.longestReadMs ?? 0)));
  const phases = outages.flatMap(({ signalAtMs, fencedAtMs, waits: [java] }) =>
    fencedAtMs === null || java === undefined
      ? []
      : [[fencedAtMs - signalAtMs, java.resumedAtMs - fencedAtMs] as const],
  );
  if (phases.length === 0) return;
  note(`${title}: signal → new leaders committed`, spread(phases.map(([first]) => first)));
  note(`${title}: committed → longest wait acknowledged (java)`, spread(phases.map(([, second]) => second)));
}

async function verify(cluster: LoadedCluster, controllers: Controllers, note: Note): Promise<void> {
  for (const client of cluster.clients) {
    const { acknowledged, lost, failed } = await client.execute('verify');
    note(
      `${controllers}: ${client.name} client: messages`,
      `${lost} lost of ${acknowledged} acknowledged, ${failed} failed`,
    );
    if (lost > 0) process.exitCode = 1;
  }
}
