/** `npm test -- tls`: compares Quorate's verdicts on TLS set-ups with Kafka's. See README.md. */
import { rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { compare, isWrong, VERDICTS } from './compare.ts';
import { runControllers } from './controllers/run.ts';
import { drawSetup } from './draw.ts';
import { KafkaEnds } from './kafka-ends.ts';

const USAGE = `usage: npm test -- tls [options]

  --seed N         the first set-up (default 1)
  --setups N       how many set-ups of two ends of a TLS connection
  --controllers N  how many set-ups of whole controllers; without either option, 2000 and 500
  --jobs N         how many set-ups of controllers run at once (default 2)
  --checkout DIR   take Quorate's controller from this built checkout (default .)
  --dir DIR        where the files of wrong set-ups stay (default dist-test/tls-setups)
  --verbose        also print each refusal, and where only Kafka allows something`;

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    setups: { type: 'string' },
    controllers: { type: 'string' },
    jobs: { type: 'string', default: '2' },
    checkout: { type: 'string', default: '.' },
    dir: { type: 'string', default: join('dist-test', 'tls-setups') },
    verbose: { type: 'boolean', default: false },
    help: { type: 'boolean' },
  },
});

if (values.help) console.log(USAGE);
else await main(countIn(values.seed), countIn(values.jobs));

async function main(first: number, jobs: number): Promise<void> {
  const { setups, controllers } =
    (values.setups ?? values.controllers) ? values : { setups: '2000', controllers: '500' };
  if (setups !== undefined) await compareEnds(first, countIn(setups));
  if (controllers === undefined) return;
  const places = { dir: resolve(values.dir, 'controllers'), checkout: resolve(values.checkout) };
  const isRight = await runControllers({
    first,
    count: countIn(controllers),
    jobs,
    isVerbose: values.verbose,
    ...places,
  });
  if (!isRight) process.exitCode = 1;
}

async function compareEnds(first: number, count: number): Promise<void> {
  const kafka = await KafkaEnds.start();
  const verdicts: string[] = [];
  for (let seed = first; seed < first + count; seed++) {
    const [setup, dir] = [drawSetup(seed), resolve(values.dir, String(seed))];
    rmSync(dir, { recursive: true, force: true });
    const comparison = await compare(setup, kafka, dir);
    const { verdict, detail } = comparison;
    verdicts.push(verdict);
    if (isWrong(comparison) || (values.verbose && !verdict.startsWith('both')))
      console.log([`seed ${seed}: ${verdict}`, setup.quirks.join('; '), ...detail.split('\n')].join('\n  '));
    if (isWrong(comparison)) process.exitCode = 1;
    else rmSync(dir, { recursive: true });
  }
  await kafka.stop();
  console.log(`${count} set-ups on Node ${process.versions.node} with OpenSSL ${process.versions.openssl}:`);
  for (const verdict of VERDICTS)
    console.log(`${String(verdicts.filter((each) => each === verdict).length).padStart(6)}  ${verdict}`);
}

function countIn(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text);
  console.error(`${text} is no whole number above 0\n${USAGE}`);
  return process.exit(2);
}
