/** Compares many set-ups of controllers, and prints the wrong ones and the totals. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { must } from '../../../../src/base/assert.ts';
import { messageOf } from '../../../../src/base/error.ts';
import { KafkaEnds } from '../kafka-ends.ts';
import { compareControllers, type Findings } from './comparison.ts';
import { QuorateController } from './controllers.ts';
import { Stores } from './stores.ts';

const MIN_COUNT_WITH_CLIENTS = 10;
const SHOWN_DIFFERENCES = 2;
/** For each seed that is known to be wrong, how many clients only Quorate allows something. ../README.md says why. */
const KNOWN_FAILURES: ReadonlyMap<number, number> = new Map([[481, 2]]);

export interface RunOptions {
  readonly first: number;
  readonly count: number;
  /** How many set-ups run at once. Each job has one JVM for all its controllers, because a JVM has one JAAS file. */
  readonly jobs: number;
  readonly dir: string;
  readonly checkout: string;
  readonly isVerbose: boolean;
}

/** Returns whether all set-ups are right, apart from known failures within their limits. */
export async function runControllers({ first, count, jobs, dir, checkout, isVerbose }: RunOptions): Promise<boolean> {
  const jvms = await Promise.all(Array.from({ length: jobs }, () => KafkaEnds.start()));
  const stores = await Stores.write(join(dir, 'stores'), must(jvms[0], 'there is a job'));
  const formatted = await QuorateController.formatOnce(join(dir, 'formatted'), checkout);
  const seeds = Array.from({ length: count }, (_, at) => first + at).values();
  const all: Findings[] = [];
  const knownFailures: string[] = [];
  const work = async (jvm: KafkaEnds): Promise<void> => {
    for (const seed of seeds) {
      const own = join(dir, String(seed));
      rmSync(own, { recursive: true, force: true });
      const findings = await compareControllers(seed, own, { jvm, stores, checkout, formatted }).catch(messageOf);
      if (typeof findings === 'string') {
        console.log(`seed ${seed}: FAILED: ${findings}`);
        continue;
      }
      all.push(findings);
      const { onlyBy, end, refusals, quirks, story } = findings;
      const isNotable = onlyBy.Kafka > 0 || end !== 'compared' || refusals.length > 0;
      if (onlyBy.Quorate > 0 || (isVerbose && isNotable))
        console.log([`seed ${seed}: ${verdictOn(findings)}`, quirks.join('; '), ...abridged(story)].join('\n  '));
      const limit = KNOWN_FAILURES.get(seed) ?? 0;
      if (onlyBy.Quorate > 0 && onlyBy.Quorate <= limit)
        knownFailures.push(
          `seed ${seed}: only Quorate allows ${onlyBy.Quorate} clients something; the goal is 0, and the limit is ${limit}`,
        );
      if (onlyBy.Quorate === 0) rmSync(own, { recursive: true });
      else writeFileSync(join(own, 'story.txt'), [...quirks, ...story, ''].join('\n'));
    }
    await jvm.stop();
  };
  await Promise.all(jvms.map(work));
  printTotals(all, count);
  for (const text of knownFailures) console.log(`KNOWN FAILURE: ${text}`);
  const wrong = all.filter(({ onlyBy }) => onlyBy.Quorate > 0);
  const isRight = all.length === count && wrong.length === knownFailures.length;
  // If no client gets in anywhere, the controllers agree although nothing was compared.
  return isRight && (count < MIN_COUNT_WITH_CLIENTS || all.some(({ admittedByBoth }) => admittedByBoth > 0));
}

const VERDICTS = {
  same: 'both allow the same',
  stricter: 'Quorate denies something that Kafka allows, and allows nothing more',
  refused: 'Quorate refuses the file beforehand',
  'not for Kafka': 'Kafka does not start with the file',
  wrong: 'WRONG: Quorate allows something that Kafka denies',
} as const;

function verdictOn({ end, onlyBy }: Findings): string {
  if (end !== 'compared') return VERDICTS[end];
  return VERDICTS[onlyBy.Quorate > 0 ? 'wrong' : onlyBy.Kafka > 0 ? 'stricter' : 'same'];
}

/** Keeps the first differences of each kind after each step. One cause usually shows in many clients. */
function abridged(story: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  return story.flatMap((line) => {
    const [kind] = /^ +only \w+ allows/.exec(line) ?? [];
    if (kind === undefined) counts.clear();
    else counts.set(kind, (counts.get(kind) ?? 0) + 1);
    const count = counts.get(kind ?? '') ?? 0;
    return count <= SHOWN_DIFFERENCES ? line : count === SHOWN_DIFFERENCES + 1 ? `${kind} further clients` : [];
  });
}

function printTotals(all: readonly Findings[], count: number): void {
  const print = (number: number, text: string): void => console.log(`${String(number).padStart(6)}  ${text}`);
  const sum = (part: (findings: Findings) => number): number => all.reduce((total, each) => total + part(each), 0);
  console.log(`${count} set-ups of controllers:`);
  for (const verdict of Object.values(VERDICTS)) print(all.filter((one) => verdictOn(one) === verdict).length, verdict);
  print(count - all.length, 'FAILED: the set-up did not run to its end');
  console.log(`${sum(({ clients }) => clients)} clients:`);
  print(
    sum(({ admittedByBoth }) => admittedByBoth),
    'get in at both',
  );
  print(
    sum(({ onlyBy }) => onlyBy.Kafka),
    'may do something only at Kafka',
  );
  print(
    sum(({ onlyBy }) => onlyBy.Quorate),
    'may do something only at Quorate',
  );
  print(
    sum(({ ownLogins }) => ownLogins),
    "get in only at Quorate with the nodes' own login from the file, as the manual says",
  );
  const refused = all.flatMap(({ refusals }) => refusals.map(({ source, key }) => `${source}: ${key}`));
  console.log(`${refused.length} refusals by Quorate:`);
  for (const key of new Set(refused.toSorted())) print(refused.filter((each) => each === key).length, key);
}
