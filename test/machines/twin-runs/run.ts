/** Carries out the schedule on both kinds of controllers, and prints a table and a verdict for each case. */
import { join } from 'node:path';
import type { Controllers } from '../../../bench/options.ts';
import { messageOf } from '../../../src/base/error.ts';
import { hasPlainBrokers, type Layout } from '../node-properties.ts';
import type { Setup } from './cases.ts';
import { Cluster, type ClusterOptions } from './cluster.ts';
import type { Outcome } from './figures.ts';
import { goalResults } from './goals.ts';
import { applyKnownLimit, type CaseVerdict, type Complaints } from './known-failures.ts';
import type { Load } from './loads.ts';
import type { Options } from './options.ts';
import { evaluatePair } from './pair-verdict.ts';
import { findingText, type Result, runText, tableLines } from './report.ts';
import { withOldRelease } from './restart-procedures.ts';
import type { Episode, Series } from './schedule.ts';
import { blamedBrokers, brokenPromises, type Finding, findingsOf, needlessLoads, needlessMoves } from './verdict.ts';

type Print = (line: string) => void;

/** `dir` gets a folder of logs for each cluster. */
export async function runSeries(
  options: Options,
  series: Series,
  dir: string,
  print: Print,
): Promise<CaseVerdict & { readonly results: readonly Result[] }> {
  const { user, runs, ...common } = options;
  const loads = steadyLoadsOf(options.loads, series.setup);
  const loadsOf = ({ load }: Episode): readonly Load[] => (load === undefined ? loads : [...loads, load]);
  const size = series.episodes[0]?.size;
  const layout: Layout = size === 'racks' ? size : options.layout;
  const hasMuchData = size === 'much-data';
  // A procedure restarts JVMs, so a case after it would need a warm-up.
  const single = series.episodes
    .filter(({ name }) => options.once.includes(name))
    .toSorted((a, b) => Number(a.procedure !== undefined) - Number(b.procedure !== undefined));
  const repeated = series.episodes.filter((episode) => !single.includes(episode));
  const problems: string[] = [];
  const knownFailures: string[] = [];
  const measured: { readonly controllers: Controllers; readonly episode: Episode; readonly outcome: Outcome }[] = [];
  for (const controllers of (['kafka', 'quorate'] as const).filter((one) => runs[one] > 0)) {
    const report: Print = (line) => print(`${new Date().toISOString().slice(11, -1)} ${controllers}: ${line}`);
    const logDir = join(dir, `${controllers}-${series.episodes[0]?.name}`);
    const asUser = user === 'root' ? {} : { user: { canTrace: user === 'ptrace' } };
    const nodes = { ...common, ...series.setup, controllers, layout, ...asUser };
    report(`starting a cluster; its logs go to ${logDir}`);
    const runCluster = (count: number, installed: Partial<ClusterOptions> = {}): Promise<unknown> =>
      Cluster.run({ ...nodes, ...installed, loads, hasMuchData, logDir, report }, async (cluster) => {
        const rounds = Array.from({ length: count }, () => repeated).flat();
        for (const episode of controllers === 'quorate' ? [...rounds, ...single] : rounds) {
          const runsOn = (side: Controllers): typeof measured =>
            measured.filter((one) => one.episode === episode && one.controllers === side);
          const isSecondOfPair = controllers === 'quorate' && episode.hiddenFault !== undefined;
          const twin = isSecondOfPair ? runsOn('kafka')[runsOn('quorate').length] : undefined;
          const outcome = await cluster.measure(episode, twin?.outcome.activeController);
          measured.push({ controllers, episode, outcome });
          report(`${episode.name} is over: ${runText(loadsOf(episode), outcome)}`);
        }
      }).catch((thrown: unknown) => {
        report(`the cluster has failed: ${messageOf(thrown)}`);
        problems.push(`on ${controllers}: ${messageOf(thrown)}`);
      });
    const { outdated } = series.setup;
    if (outdated === null) await runCluster(runs[controllers]);
    else for (let run = 0; run < runs[controllers]; run++) await withOldRelease(outdated, (old) => runCluster(1, old));
  }
  const results = series.episodes.map((episode) => {
    const of = (controllers: Controllers): readonly Outcome[] =>
      measured
        .filter((one) => one.episode === episode && one.controllers === controllers)
        .map(({ outcome }) => outcome);
    const result = {
      name: episode.name,
      loads: loadsOf(episode),
      twins: { kafka: of('kafka'), quorate: of('quorate') },
    };
    const evaluate = episode.hiddenFault === undefined ? compare : comparePair;
    const verdict = applyKnownLimit(episode.name, layout, result.twins, evaluate(episode, result, print, layout));
    for (const text of verdict.knownFailures) print(`KNOWN FAILURE: ${text}`);
    for (const text of verdict.problems) print(`WORSE: ${text}`);
    knownFailures.push(...verdict.knownFailures.map((text) => `${episode.name}: ${text}`));
    problems.push(...verdict.problems.map((text) => `${episode.name}: ${text}`));
    return result;
  });
  return { results, problems, knownFailures };
}

function steadyLoadsOf(chosen: readonly Load[], setup: Setup): readonly Load[] {
  const { javaSettings, librdkafkaSettings, slower, moreLoads } = setup;
  const hasOnlyJava = javaSettings.length > 0 && librdkafkaSettings.length === 0;
  const loads = chosen.filter(({ client }) => client === 'java' || !hasOnlyJava);
  return [...loads.map((load) => ({ ...load, intervalMs: slower * load.intervalMs })), ...moreLoads];
}

export function episodeText({ name, title, role, lengthMs }: Episode): string {
  return `${name}: ${title} (${lengthMs / 1000} s, role ${role})`;
}

function comparePair(episode: Episode, { loads, twins }: Result, print: Print): Complaints {
  print(['', episodeText(episode), ...tableLines(loads, twins)].join('\n'));
  const verdicts = twins.quorate.flatMap((ours, run) => {
    const theirs = twins.kafka[run];
    return theirs === undefined ? [] : evaluatePair(loads, theirs, ours);
  });
  for (const text of verdicts.flatMap(({ notes }) => notes)) print(`note: ${text}`);
  return {
    waits: verdicts.flatMap(({ waits }) => waits),
    others: verdicts.length > 0 ? verdicts.flatMap(({ problems }) => problems) : brokenPromises(loads, twins),
  };
}

function compare(episode: Episode, { loads, twins }: Result, print: Print, layout: Layout): Complaints {
  // The goals are for brokers under `quorate server`. Others must only fare no worse than on Kafka.
  const goals = hasPlainBrokers(layout) ? [] : goalResults(episode, loads, twins);
  print(['', episodeText(episode), ...tableLines(loads, twins), ...goals.map(({ line }) => line)].join('\n'));
  const canCompare = twins.kafka.length >= 2 && twins.quorate.length > 0;
  const findings = canCompare ? findingsOf(episode, layout, loads, twins) : [];
  for (const finding of findings) if (finding.isExcused) print(`note: ${findingText(finding)}`);
  const worse = findings.filter(({ isExcused }) => !isExcused);
  const missed = goals.filter(({ verdict }) => verdict === 'missed');
  return {
    waits: [
      ...worse.filter(isAboutWait).map(findingText),
      ...missed.filter(({ isWait }) => isWait).map(({ line }) => line),
    ],
    others: [
      ...worse.filter((finding) => !isAboutWait(finding)).map(findingText),
      ...(canCompare ? needlessMoves(episode, twins) : brokenPromises(loads, twins)),
      ...missed.filter(({ isWait }) => !isWait).map(({ line }) => line),
      ...needlessLoads(twins),
      ...blamedBrokers(twins),
    ],
  };
}

function isAboutWait({ measure }: Finding): boolean {
  return measure === 'longestMs' || measure === 'p99Ms';
}
