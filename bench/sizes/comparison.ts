/** Sends the same requests to Kafka's controllers and then to Quorate's, and prints the times as a Markdown table. */
import { APIS, type ApiName } from '../../src/net/kafka/wire/apis.ts';
import type { Controllers } from '../options.ts';
import { ms, quantile } from '../table.ts';
import { KAFKA_MAX_RECORDS } from './batches.ts';
import { type Case, isPortable } from './case.ts';
import { commonVersion } from './interfaces.ts';
import { casesFor, type SizeOptions } from './options.ts';
import { errorText } from './results.ts';
import { Session } from './session.ts';
import type { Shape } from './shapes.ts';

const MAX_RATIO = 0.5;
const MAX_RUNS = 5;
/** A case is repeated until Kafka's controllers have needed this long for it, with its preparation. */
const REPEAT_FOR_MS = 2_000;

interface Times {
  readonly runsMs: readonly number[];
  readonly failure: string | null;
}

/** Returns the number of rows in which Quorate fails or misses the goal. */
export async function compareWithKafka(options: SizeOptions): Promise<number> {
  let missed = 0;
  console.log('| operation | size | Quorate | Kafka | ratio |\n|---|---|---|---|---|');
  for (const shape of options.shapes) {
    const cases = casesFor(shape, options).filter((one) => isPortable(one) && !one.isBeyondKafka);
    if (cases.length === 0) continue;
    const kafka = new Map(await Array.fromAsync(timesOf('kafka', shape, cases, options, null)));
    if (kafka.size === 0) continue;
    for await (const [one, ours] of timesOf('quorate', shape, [...kafka.keys()], options, kafka)) {
      const theirs = kafka.get(one) ?? ours;
      const ratio = ours.failure === null && theirs.failure === null ? medianOf(ours) / medianOf(theirs) : null;
      const missesGoal = ours.failure !== null || (ratio ?? 0) > MAX_RATIO;
      const ratioText = ratio === null ? '' : missesGoal ? `**${ratio.toFixed(2)}**` : ratio.toFixed(2);
      const size = `${shape.size.toLocaleString('en')} ${shape.unit} (${shape.name})`;
      console.log(`| ${[one.name, size, textOf(ours), textOf(theirs), ratioText].join(' | ')} |`);
      if (missesGoal) missed++;
    }
  }
  console.log(`\nIn ${missed} rows, Quorate fails or takes more than ${MAX_RATIO} times as long as Kafka.`);
  return missed;
}

/** Leaves out the cases that the controllers do not serve. With `earlier`, each case runs as often as it has there. */
async function* timesOf(
  kind: Controllers,
  shape: Shape,
  cases: readonly Case[],
  { controllers: count }: SizeOptions,
  earlier: ReadonlyMap<Case, Times> | null,
): AsyncGenerator<readonly [Case, Times]> {
  const content = shape.content(shape.size);
  const tenth = { ...shape.content(Math.ceil(shape.size / 10)), brokers: content.brokers };
  const session = new Session({ kind, count, maxRecords: KAFKA_MAX_RECORDS }, tenth);
  try {
    await session.reach('filled');
    const served = cases.filter((one) => isServed(session, one));
    // Both runtimes compile their code while it runs. So the same processes first do everything at a tenth of the size.
    for (const one of served.filter(({ via }) => via !== 'node')) {
      const { failure } = await repeat(session, one, (runs) => runs < 1);
      if (failure !== null) console.error(`${kind}, in the warm-up: ${one.name}: ${failure}`);
    }
    await session.replaceContent(content);
    for (const one of served) {
      const endMs = performance.now() + REPEAT_FOR_MS;
      const wanted = earlier?.get(one)?.runsMs.length;
      const goesOn = (runs: number): boolean =>
        runs === 0 || (wanted === undefined ? runs < MAX_RUNS && performance.now() < endMs : runs < wanted);
      const times = await repeat(session, one, goesOn);
      if (earlier === null) console.error(`${kind}, ${shape.name}: ${one.name}: ${textOf(times)}`);
      yield [one, times];
    }
  } catch (thrown) {
    console.log(`| all | ${shape.name} | the controllers of ${kind} could not be filled: ${errorText(thrown)} | | |`);
    process.exitCode = 1;
  } finally {
    await session.end();
  }
}

function isServed({ cluster }: Session, { name }: Case): boolean {
  const [api = ''] = name.split(' ');
  return !(api in APIS) || commonVersion(cluster.leader.connection, api as ApiName) !== null;
}

async function repeat(session: Session, one: Case, goesOn: (runs: number) => boolean): Promise<Times> {
  const runsMs: number[] = [];
  try {
    while (goesOn(runsMs.length)) {
      const work = await session.prepare(one);
      const startMs = performance.now();
      const outcome = await work(null);
      runsMs.push(performance.now() - startMs);
      await session.finish(one, outcome);
    }
    return { runsMs, failure: null };
  } catch (thrown) {
    return { runsMs, failure: errorText(thrown) };
  }
}

function medianOf({ runsMs }: Times): number {
  return quantile(runsMs, 0.5);
}

function textOf(times: Times): string {
  return times.failure === null ? ms(medianOf(times)) : `fails: ${times.failure}`;
}
