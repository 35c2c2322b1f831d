/** `npm run bench -- sizes`: every operation through every interface, on large clusters. See README.md. */
import { kafkaProblem } from '../../src/jvm/kafka-release.ts';
import { compareWithKafka } from './comparison.ts';
import { measureGrowth } from './growth.ts';
import type { SizeOptions } from './options.ts';

export async function sizes(options: SizeOptions): Promise<void> {
  const problem = options.comparesWithKafka ? kafkaProblem() : null;
  if (problem !== null) throw new Error(`Kafka's controllers cannot run: ${problem}`);
  // The handlers of `exit` end the controllers.
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));
  const missed = await (options.comparesWithKafka ? compareWithKafka(options) : measureGrowth(options));
  if (missed > 0) process.exitCode = 1;
}
