/**
 * Topics with a random past are deleted and restored. Each has a twin that is not deleted. Applications must read the
 * same from both, unless the command has named the difference. PAST_SEED draws other pasts, and PAST_SHORT=1
 * makes a run of about a minute.
 */
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { kafkaClassPath, kafkaProblem } from '../../../../../src/jvm/kafka-release.ts';
import { ClientProcess } from '../../load/client-process.ts';
import { destroyAfterTest } from '../../migration-fixture.ts';
import { Dice } from '../../random-log/write/dice.ts';
import { AgedCluster } from './aged-cluster.ts';
import { differences, differencesOfValues, type Reading, SHARE_GROUPS } from './compare.ts';
import { drawPast, GROUPS, type Past } from './draw.ts';

const SEED = Number(process.env.PAST_SEED ?? 1);
const TOPICS_AT_ONCE = 150;
const RESTORES_AT_ONCE = 4;
const QUIET = '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn';
const RUNS =
  process.env.PAST_SHORT === '1'
    ? [{ version: '4.4.0', topics: 10, rounds: 0, isOld: false }]
    : [
        { version: '4.4.0', topics: 300, rounds: 1, isOld: true },
        { version: '3.9.2', topics: 50, rounds: 2, isOld: true },
      ];

type Twins = ClientProcess<{ readonly take: readonly boolean[]; readonly read: readonly Reading[] }>;

async function startTwins({ nodes }: AgedCluster, version: string): Promise<Twins> {
  const java = ['java', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', QUIET, '-cp', await kafkaClassPath(version)];
  const command = [...java, join(import.meta.dirname, 'Twins.java'), nodes.brokers];
  const twins: Twins = new ClientProcess('twins', command, join(nodes.dir, 'twins.log'));
  onTestFinished(() => twins.stop());
  return twins;
}

/** Returns for each past whether its twins have other offsets. */
function take(
  twins: Twins,
  pasts: readonly Past[],
  stepsOf: (past: Past) => readonly string[],
): Promise<readonly boolean[]> {
  return twins.execute('take', ...pasts.map((past) => [past.name, ...stepsOf(past)].join(';')));
}

function partsOf<T>(items: readonly T[], size: number): readonly (readonly T[])[] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, at) => items.slice(at * size, (at + 1) * size));
}

/** Returns the codes of the gaps, and the differences that they do not explain. */
async function restore(
  cluster: AgedCluster,
  twins: Twins,
  pasts: readonly Past[],
  apart: readonly Past[],
): Promise<readonly Outcome[]> {
  const kept = await cluster.kept();
  const replies = await Promise.all(
    pasts.map(({ name, restoredAs }) =>
      cluster.topics('restore', '--topic', name, '--as', restoredAs, '--yes', '--output', 'json'),
    ),
  );
  const words = pasts.flatMap(({ name, restoredAs, hasShareGroup }) => {
    const groups = [hasShareGroup ? `${name}-workers` : '', ...GROUPS.map((group) => `${name}-${group}`)];
    return [restoredAs, `${name}-twin`].map((topic) => [topic, ...groups].join(';'));
  });
  const readings = await twins.execute('read', ...words);
  return pasts.map((past, index) => {
    const { gapCodes, isChecked } = JSON.parse(replies[index] ?? '');
    expect(isChecked).toBe(true);
    const [restored, twin] = readings.slice(2 * index) as [Reading, Reading];
    const found = apart.includes(past) ? differencesOfValues(restored, twin) : differences(restored, twin, past);
    const warnings = kept.find(({ name }) => name === past.name)?.notKept?.join() ?? '';
    expect.soft(warnings.includes('tiered storage'), `the warning for ${past.name}`).toBe(past.isTiered);
    const named = warnings.includes('share groups') ? [...gapCodes, SHARE_GROUPS] : gapCodes;
    const unnamed = found.filter(({ codes }) => !codes.some((code) => named.includes(code)));
    return { past, gapCodes, isSame: found.length === 0, unnamed: unnamed.map(({ text }) => text) };
  });
}

interface Outcome {
  readonly past: Past;
  readonly gapCodes: readonly string[];
  readonly isSame: boolean;
  readonly unnamed: readonly string[];
}

/** Whether a broker has written down a recent DeleteRecords depends on the second. A lost cache looks the same. */
function isExpected(code: string, { name, rounds, lastSteps, isTiered }: Past, cluster: AgedCluster): boolean {
  if (/^no-(tiering|early-segments)/.test(code)) return isTiered;
  const deletesRecords = [...rounds.flat(), ...lastSteps].some((step) => step.startsWith('delete-records'));
  if (code.startsWith('unknown-start:')) return deletesRecords || cluster.withoutEpochs.has(name);
  return code.startsWith('dropped-config:');
}

function summaryOf(outcomes: readonly Outcome[]): string {
  const kinds = outcomes.flatMap(({ gapCodes }) => [...new Set(gapCodes.map((code) => code.replace(/:.*/, '')))]);
  const counts = [...new Set(kinds)].map((kind) => `${kind} ${kinds.filter((each) => each === kind).length}`);
  const same = outcomes.filter(({ isSame }) => isSame).length;
  return `${same} of ${outcomes.length} topics are the same as their twins. Topics with a named gap: ${counts.join(', ')}`;
}

describe.skipIf(kafkaProblem() !== null)('topics with a past', () => {
  test.for(RUNS)('come back as they were, on Kafka $version', { timeout: 3_600_000 }, async (run) => {
    const { version, topics, rounds, isOld } = run;
    const dice = new Dice(SEED, version);
    const pasts = Array.from({ length: topics }, (_, index) => drawPast(dice, `past-${index}`, run));
    const tiered = pasts.filter(({ isTiered }) => isTiered);
    const shared = pasts.filter(({ hasShareGroup }) => hasShareGroup);
    console.info(`${tiered.length} topics are tiered, and ${shared.length} have a share group`);
    const cluster = await (isOld ? AgedCluster.startOnKafka() : AgedCluster.format());
    destroyAfterTest(cluster.nodes);
    const twins = await startTwins(cluster, version);
    await take(twins, pasts, ({ oldSteps }) => oldSteps ?? []);
    if (isOld) await cluster.stopAndAdopt();
    await cluster.startOnQuorate(version);
    const outcomes: Outcome[] = [];
    for (const some of partsOf(pasts, TOPICS_AT_ONCE)) {
      for (let round = 0; round < rounds; round++) {
        await take(twins, some, (past) => past.rounds[round] ?? []);
        console.info(await cluster.disturb(dice));
      }
      const areApart = await take(twins, some, ({ lastSteps }) => lastSteps);
      const apart = some.filter((_, index) => areApart[index]);
      console.info(`twins with other offsets before the deletion: ${apart.map(({ name }) => name).join() || 'none'}`);
      expect.soft(apart.length).toBeLessThanOrEqual(Math.ceil(some.length / 50));
      console.info(`after the deletions, ${await cluster.disturb(dice)}`);
      for (const few of partsOf(some, RESTORES_AT_ONCE)) {
        const found = await restore(cluster, twins, few, apart);
        // A run that breaks later still reports these.
        expect.soft(found.filter(({ unnamed }) => unnamed.length > 0)).toEqual([]);
        outcomes.push(...found);
        console.info(summaryOf(outcomes));
      }
    }
    // A command that always names a gap would pass too.
    const doubted = outcomes.filter(({ past, gapCodes }) => gapCodes.some((code) => !isExpected(code, past, cluster)));
    expect(doubted.length).toBeLessThan(topics / 3);
  });
});
