/** Carries out the schedule on both kinds of controllers, and prints a table and a verdict for each case. */
import { join } from 'node:path';
import type { Controllers } from '../../../bench/options.ts';
import { messageOf } from '../../../src/base/error.ts';
import { hasPlainBrokers, type Layout } from '../node-properties.ts';
import type { Setup } from './cases.ts';
import { Cluster, type ClusterOptions } from './cluster.ts';
import { evaluateDrawn } from './drawn-verdict.ts';
import type { Outcome } from './figures.ts';
import { goalResults } from './goals.ts';
import { applyKnownLimit, type CaseVerdict, type Complaints } from './known-failures.ts';
import type { Load } from './loads.ts';
import type { Options } from './options.ts';
import { findingText, type Result, resultName, runText, tableLines } from './report.ts';
import { withOldRelease } from './restart-procedures.ts';
import type { Episode, Series } from './schedule.ts';
import { blamedBrokers, brokenPromises, type Finding, findingsOf, needlessLoads, needlessMoves } from './verdict.ts';

type Print = (line: string) => void;

/** One run of a case. */
interface Turn {
  readonly controllers: Controllers;
  readonly episode: Episode;
  readonly namesAllTopics: boolean;
}

/** `dir` gets a folder of logs for each cluster. */
export async function runSeries(
  options: Options,
  series: Series,
  dir: string,
  print: Print,
): Promise<CaseVerdict & { readonly results: readonly Result[] }> {
  const { user, runs, namings, ...common } = options;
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
  const measured: (Turn & { readonly outcome: Outcome })[] = [];
  const outcomesOf = (controllers: Controllers, episode: Episode, namesAllTopics = false): readonly Outcome[] =>
    measured
      .filter((one) => one.controllers === controllers && one.episode === episode)
      .flatMap((one) => (one.namesAllTopics === namesAllTopics ? one.outcome : []));
  for (const controllers of (['kafka', 'quorate'] as const).filter((one) => runs[one] > 0)) {
    const report: Print = (line) => print(`${new Date().toISOString().slice(11, -1)} ${controllers}: ${line}`);
    const logDir = join(dir, `${controllers}-${series.episodes[0]?.name}`);
    const asUser = user === 'root' ? {} : { user: { canTrace: user === 'ptrace' } };
    const nodes = { ...common, ...series.setup, controllers, layout, ...asUser };
    report(`starting a cluster; its logs go to ${logDir}`);
    const sideNamings = controllers === 'quorate' ? namings : [false];
    const runCluster = (
      count: number,
      chosen: readonly boolean[],
      installed: Partial<ClusterOptions> = {},
    ): Promise<unknown> =>
      Cluster.run({ ...nodes, ...installed, loads, hasMuchData, logDir, report }, async (cluster) => {
        const rounds = Array.from({ length: count }, () => repeated).flat();
        for (const namesAllTopics of chosen) {
          if (namesAllTopics) await cluster.nameAllTopics();
          for (const episode of controllers === 'quorate' ? [...rounds, ...single] : rounds) {
            const run = outcomesOf(controllers, episode, namesAllTopics).length;
            const twin = controllers === 'quorate' ? outcomesOf('kafka', episode)[run] : undefined;
            const outcome = await cluster.measure(episode, twin?.activeController);
            measured.push({ controllers, episode, namesAllTopics, outcome });
            report(`${episode.name} is over: ${runText(loadsOf(episode), outcome)}`);
          }
        }
      }).catch((thrown: unknown) => {
        report(`the cluster has failed: ${messageOf(thrown)}`);
        problems.push(`on ${controllers}: ${messageOf(thrown)}`);
      });
    const { outdated } = series.setup;
    if (outdated === null) await runCluster(runs[controllers], sideNamings);
    else
      for (const naming of sideNamings)
        for (let run = 0; run < runs[controllers]; run++)
          await withOldRelease(outdated, (old) => runCluster(1, [naming], old));
  }
  const results = series.episodes.flatMap((episode) =>
    namings.map((namesAllTopics): Result => {
      const [kafka, quorate] = [outcomesOf('kafka', episode), outcomesOf('quorate', episode, namesAllTopics)];
      const result = { name: episode.name, loads: loadsOf(episode), twins: { kafka, quorate, namesAllTopics } };
      print(
        ['', episodeText({ ...episode, name: resultName(result) }), ...tableLines(result.loads, result.twins)].join(
          '\n',
        ),
      );
      const { drawnMarginMs } = episode;
      const complaints =
        drawnMarginMs === undefined ? compare(episode, result, print, layout) : compareDrawn(drawnMarginMs, result);
      const verdict = applyKnownLimit(result, layout, complaints);
      for (const text of verdict.knownFailures) print(`KNOWN FAILURE: ${text}`);
      for (const text of verdict.problems) print(`WORSE: ${text}`);
      knownFailures.push(...verdict.knownFailures.map((text) => `${resultName(result)}: ${text}`));
      problems.push(...verdict.problems.map((text) => `${resultName(result)}: ${text}`));
      return result;
    }),
  );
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

function compareDrawn(marginMs: number, { loads, twins }: Result): Complaints {
  const { namesAllTopics = false } = twins;
  const verdicts = twins.quorate.flatMap((quorate, run) => {
    const kafka = twins.kafka[run];
    return kafka === undefined ? [] : evaluateDrawn(loads, marginMs, { kafka, quorate, namesAllTopics });
  });
  return {
    waits: verdicts.flatMap(({ waits }) => waits),
    others: verdicts.length > 0 ? verdicts.flatMap(({ others }) => others) : brokenPromises(loads, twins),
  };
}

function compare(episode: Episode, { loads, twins }: Result, print: Print, layout: Layout): Complaints {
  // The goals are for brokers under `quorate server`. Others must only fare no worse than on Kafka.
  const goals = hasPlainBrokers(layout) ? [] : goalResults(episode, loads, twins);
  for (const { line } of goals) print(line);
  const canCompare = twins.kafka.length >= 2 && twins.quorate.length > 0;
  const worse = canCompare ? findingsOf(episode, layout, loads, twins) : [];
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
