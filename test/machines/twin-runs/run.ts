/** Carries out the schedule on both kinds of controllers, and prints a table and a verdict for each case. */
import { join } from 'node:path';
import type { Controllers } from '../../../bench/options.ts';
import { messageOf } from '../../../src/base/error.ts';
import type { Layout } from '../node-properties.ts';
import { Cluster } from './cluster.ts';
import type { Outcome } from './figures.ts';
import type { Options } from './options.ts';
import { figuresText, findingText, tableLines } from './report.ts';
import type { Episode, Series } from './schedule.ts';
import { blamedBrokers, findingsOf, needlessMoves, type Twins } from './verdict.ts';

type Print = (line: string) => void;

/** Returns the problems. `dir` gets a folder of logs for each cluster. */
export async function runSeries(
  options: Options,
  series: Series,
  dir: string,
  print: Print,
): Promise<readonly string[]> {
  const { program, release, user, loads, runs, idlePartitions } = options;
  const size = series.episodes[0]?.size;
  const layout: Layout = size === 'racks' ? size : options.layout;
  const hasMuchData = size === 'much-data';
  const problems: string[] = [];
  const measured: { readonly controllers: Controllers; readonly episode: Episode; readonly outcome: Outcome }[] = [];
  for (const controllers of (['kafka', 'quorate'] as const).filter((one) => runs[one] > 0)) {
    const report: Print = (line) => print(`${new Date().toISOString().slice(11, -1)} ${controllers}: ${line}`);
    const logDir = join(dir, `${controllers}-${series.episodes[0]?.name}`);
    const asUser = user === 'root' ? {} : { user: { canTrace: user === 'ptrace' } };
    const nodes = { controllers, layout, program, release, settings: series.settings, ...asUser };
    report(`starting a cluster; its logs go to ${logDir}`);
    await Cluster.run({ ...nodes, loads, idlePartitions, hasMuchData, logDir, report }, async (cluster) => {
      for (let run = 0; run < runs[controllers]; run++)
        for (const episode of series.episodes) {
          const outcome = await cluster.measure({ ...episode, choice: episode.choice + run });
          measured.push({ controllers, episode, outcome });
          report(`${episode.name} is over: ${outcomeText(outcome)}`);
        }
    }).catch((thrown: unknown) => problems.push(`on ${controllers}: ${messageOf(thrown)}`));
  }
  for (const episode of series.episodes) {
    const of = (controllers: Controllers): readonly Outcome[] =>
      measured
        .filter((one) => one.episode === episode && one.controllers === controllers)
        .map(({ outcome }) => outcome);
    problems.push(...compare(options, episode, { kafka: of('kafka'), quorate: of('quorate') }, print));
  }
  return problems;
}

export function episodeText({ name, title, role, lengthMs }: Episode): string {
  return `${name}: ${title} (${lengthMs / 1000} s, role ${role})`;
}

function compare(options: Options, episode: Episode, twins: Twins, print: Print): readonly string[] {
  const loads = [...options.loads, ...(episode.load === undefined ? [] : [episode.load])];
  print(['', episodeText(episode), ...tableLines(loads, twins)].join('\n'));
  if (twins.kafka.length < 2 || twins.quorate.length === 0) return blamedBrokers(twins);
  const findings = findingsOf(episode, options.layout, loads, twins);
  const worse = [
    ...findings.filter(({ isExcused }) => !isExcused).map(findingText),
    ...needlessMoves(episode, twins),
    ...blamedBrokers(twins),
  ];
  for (const finding of findings) if (finding.isExcused) print(`note: ${findingText(finding)}`);
  for (const text of worse) print(`WORSE: ${text}`);
  return worse.map((text) => `${episode.name}: ${text}`);
}

function outcomeText({ figures, moves, fencings }: Outcome): string {
  return `${moves} moves, ${fencings} fencings; ${figuresText(figures)}`;
}
