/** `npm test -- tls`: compares Quorate's verdicts on TLS set-ups with Kafka's. See README.md. */
import { rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { compare, isWrong, VERDICTS } from './compare.ts';
import { drawSetup } from './draw.ts';
import { KafkaEnds } from './kafka-ends.ts';

const USAGE = `usage: npm test -- tls [options]

  --seed N     the first set-up (default 1)
  --setups N   how many (default 2000)
  --dir DIR    where the files of wrong set-ups stay (default dist-test/tls-setups)
  --verbose    also print each refusal`;

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    setups: { type: 'string', default: '2000' },
    dir: { type: 'string', default: join('dist-test', 'tls-setups') },
    verbose: { type: 'boolean' },
    help: { type: 'boolean' },
  },
});

if (values.help) console.log(USAGE);
else await main(countIn(values.seed), countIn(values.setups));

async function main(first: number, count: number): Promise<void> {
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
