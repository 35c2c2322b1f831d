import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { KAFKA_VERSION, kafkaClassPath } from '../../../../src/jvm/kafka-release.ts';

export const SOURCES = 'test/kafka/real/habits';

/** Compiles classes of this folder into `dir`. Returns Kafka's class path. */
export async function compile(dir: string, ...names: readonly string[]): Promise<string> {
  const classPath = await kafkaClassPath(KAFKA_VERSION);
  const files = names.map((name) => join(SOURCES, `${name}.java`));
  execFileSync('javac', ['-J-XX:TieredStopAtLevel=1', '-proc:none', '-cp', classPath, '-d', dir, ...files]);
  return classPath;
}
