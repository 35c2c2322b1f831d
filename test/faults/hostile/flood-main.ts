/**
 * Runs floods until its standard input ends, and then prints how often each one has begun again. It is a process of its
 * own, so that it does not delay the checks. Arguments: the targets as JSON, and the names of the floods.
 */
import { once } from 'node:events';
import { pause } from '../../e2e/until.ts';
import { FLOODS, type Flood, type Target } from './floods.ts';

/** A controller that refuses at once would otherwise have this process spin. */
const GAP_MS = 20;

const [json = '[]', ...names] = process.argv.slice(2);
const targets: readonly Target[] = JSON.parse(json);
const rounds: Record<string, number> = {};

async function keepRunning(name: string, flood: Flood, target: Target): Promise<never> {
  for (;;) {
    rounds[name] = (rounds[name] ?? 0) + 1;
    // The controller may refuse or disconnect this client at any step.
    await Promise.allSettled([flood.run(target)]);
    // Clients that only hold a connection come back slowly, so that the others get processor time too.
    await pause(GAP_MS + Math.random() * flood.clients * 2);
  }
}

for (const [name, flood] of Object.entries(FLOODS).filter(([each]) => names.includes(each)))
  for (const target of targets)
    for (let client = 0; client < flood.clients; client++) void keepRunning(name, flood, target);

await once(process.stdin.resume(), 'end');
process.stdout.write(JSON.stringify(rounds), () => process.exit(0));
