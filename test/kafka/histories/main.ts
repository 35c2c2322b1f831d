/** `npm test -- histories`: runs operators' histories on Kafka's controllers and on Quorate. See README.md. */
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { childrenOf, crash } from '../../e2e/crash.ts';
import { END_SIGNALS } from '../../machines/command.ts';
import { drawDiskHistory } from './disks/draw.ts';
import { diskHistoryText } from './disks/history.ts';
import { enterOwnMounts } from './disks/mounts.ts';
import { tryDiskHistories } from './disks/trials.ts';
import { drawHistory } from './draw.ts';
import { type History, historyText, stepText } from './history.ts';
import { shrink } from './shrink.ts';
import { type Trial, type TrialOptions, Trials } from './trials.ts';
import { type Harm, harmOnlyIn, harmText, hasHarm, type Outcome, verdictLines } from './verdict.ts';

const USAGE = `usage: npm test -- histories [options]

  --disks         draw moves between disks, and what goes wrong during them; these run only on Quorate
  --seeds LIST    the histories, such as 3,7,20-29 (default 1-40); even seeds have separate controllers
  --steps N       the length of each (default 20, and 5 with --disks)
  --replay FILE   run this history.json instead
  --quorate FILE  the bin/quorate of the build under test (default: this one)
  --dir DIR       where outcomes and logs are kept (default dist-test/histories); no kept run is repeated
  --kafka-runs N  how often Kafka runs before a harm counts as Quorate's own (default 2)
  --lazy          run Kafka only if Quorate has done some harm
  --shrink        remove steps from each failing history, as long as it fails in the same way
  --lock FILE     lock this file during each run, to take turns with other tests (needs flock)
  --list          only print the histories`;

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '1-40' },
    disks: { type: 'boolean' },
    steps: { type: 'string' },
    replay: { type: 'string' },
    quorate: { type: 'string', default: join('bin', 'quorate') },
    dir: { type: 'string', default: join('dist-test', 'histories') },
    'kafka-runs': { type: 'string', default: '2' },
    lazy: { type: 'boolean' },
    shrink: { type: 'boolean' },
    lock: { type: 'string' },
    list: { type: 'boolean' },
    help: { type: 'boolean' },
  },
});
const options: TrialOptions = {
  dir: resolve(values.dir),
  quorate: resolve(values.quorate),
  kafkaRuns: countIn(values['kafka-runs']),
  lock: values.lock ?? null,
};

if (values.help) console.log(USAGE);
else if (values.disks) {
  if (!values.list) enterOwnMounts();
  await main(historiesOf(drawDiskHistory, '5'), diskHistoryText, (all) =>
    tryDiskHistories(all, options, values.shrink === true),
  );
} else await main(historiesOf(drawHistory, '20'), historyText, tryHistories);

function historiesOf<Drawn>(draw: (seed: number, length: number) => Drawn, usualSteps: string): readonly Drawn[] {
  if (values.replay !== undefined) return [JSON.parse(readFileSync(values.replay, 'utf8')) as Drawn];
  return seedsIn(values.seeds).map((seed) => draw(seed, countIn(values.steps ?? usualSteps)));
}

/** `tryAll` returns the seeds that have failed. */
async function main<Drawn>(
  histories: readonly Drawn[],
  textOf: (history: Drawn) => string,
  tryAll: (all: readonly Drawn[]) => Promise<readonly number[]>,
): Promise<void> {
  if (values.list) return console.log(histories.map(textOf).join('\n'));
  for (const signal of END_SIGNALS) process.on(signal, () => process.exit(1));
  process.on('exit', () => {
    for (const pid of childrenOf(process.pid)) crash(pid);
  });
  const failed = await tryAll(histories);
  const failures = failed.length === 0 ? '' : ` These seeds FAILED: ${failed}`;
  console.log(`${histories.length - failed.length} of ${histories.length} histories passed.${failures}`);
  process.exitCode = failed.length === 0 ? 0 : 1;
}

async function tryHistories(histories: readonly History[]): Promise<readonly number[]> {
  const trials = new Trials(options);
  const failed: number[] = [];
  for (const history of histories) {
    const trial = await trials.run(history, (quorate) => !values.lazy || hasHarm(quorate));
    report(history, trial);
    const [harm] = trial.verdict?.worse ?? [];
    if (harm === undefined) continue;
    failed.push(history.seed);
    if (values.shrink) await shrinkAndReport(trials, history, harm);
  }
  return failed;
}

function report({ seed, layout, steps }: History, { verdict, quorate, kafka, dir }: Trial): void {
  const hasFailed = verdict !== null && verdict.worse.length > 0;
  const acknowledged = Object.values(quorate.topics).flatMap((topic) => topic.acknowledged).length;
  const times = [`Quorate ${quorate.seconds} s`, ...kafka.map(({ seconds }) => `Kafka ${seconds} s`)];
  const facts = [layout.name, `${steps.length} steps`, `${acknowledged} messages`, ...times];
  const lines = verdict === null ? quorate.notes : verdictLines(verdict);
  const head = `seed ${seed} ${hasFailed ? 'FAILED' : 'passed'} (${facts.join(', ')}) ${dir}`;
  console.log([head, ...lines, ...(hasFailed ? steps.map(stepText) : [])].join('\n  '));
}

async function shrinkAndReport(trials: Trials, history: History, harm: Harm): Promise<void> {
  const isSame = ({ kind, topic }: Harm): boolean => kind === harm.kind && topic === harm.topic;
  const hasIt = (quorate: Outcome): boolean => harmOnlyIn(quorate, []).some(isSame);
  const stillFails = async (candidate: History): Promise<boolean> =>
    (await trials.run(candidate, hasIt)).verdict?.worse.some(isSame) ?? false;
  console.log(`shrinking seed ${history.seed}, in which ${harmText(harm)}`);
  for await (const shorter of shrink(history, stillFails)) report(shorter, await trials.run(shorter, hasIt));
}

function seedsIn(list: string): readonly number[] {
  return list.split(',').flatMap((range) => {
    const [, first, last = first] = /^(\d{1,9})(?:-(\d{1,9}))?$/.exec(range) ?? [];
    const length = Number(last) - Number(first) + 1;
    return length > 0 ? Array.from({ length }, (_, index) => Number(first) + index) : misused(`${range} is no range`);
  });
}

function countIn(text: string): number {
  return /^[1-9]\d{0,3}$/.test(text) ? Number(text) : misused(`${text} is no number from 1 to 9999`);
}

function misused(problem: string): never {
  console.error(`${problem}\n${USAGE}`);
  return process.exit(2);
}
