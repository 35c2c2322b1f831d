/** Runs KafkaFacts.java, and reads what it has printed. */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { createReadStream, existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { javaProgram, kafkaClassPath } from '../../../../../src/jvm/kafka-release.ts';
import { JVM, type Release } from '../run-plan.ts';
import type { Facts } from './facts.ts';
import type { Reading } from './readings.ts';

const PROGRAM = resolve('test/kafka/real/random-log/read/KafkaFacts.java');

/**
 * Kafka's facts at each end of each reading, in their order. Each is valid until the next is requested. They are kept
 * in `cache`, so the same readings need no Java the next time.
 */
export async function* kafkaFacts(
  release: Release,
  readings: readonly Reading[],
  cache: string,
): AsyncGenerator<Facts> {
  const input = JSON.stringify(readings);
  const file = join(
    cache,
    `facts-${createHash('sha256').update(input).update(readFileSync(PROGRAM)).digest('hex').slice(0, 12)}`,
  );
  if (!existsSync(file)) {
    writeFileSync(`${file}.readings`, input);
    const program = [...JVM, '-cp', await kafkaClassPath(release), PROGRAM];
    await promisify(execFile)(javaProgram(), [...program, `${file}.readings`, `${file}.part`]);
    renameSync(`${file}.part`, file);
  }
  const facts = new Map<string, string>();
  for await (const line of createInterface({ input: createReadStream(file) })) {
    for (const [id, value] of JSON.parse(line) as readonly (readonly [unknown, unknown])[]) {
      if (value === null) facts.delete(JSON.stringify(id));
      else facts.set(JSON.stringify(id), JSON.stringify(value));
    }
    yield facts;
  }
}
