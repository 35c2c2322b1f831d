import { execFileSync } from 'node:child_process';
import { KAFKA_VERSION, kafkaClassPath } from '../../../../src/jvm/kafka-release.ts';

/** Compiles the classes of this folder into `dir`. Returns the class path of Kafka. */
export async function compileRules(dir: string): Promise<string> {
  const kafka = await kafkaClassPath(KAFKA_VERSION);
  const sources = ['Rules', 'Requests'].map((name) => `test/kafka/real/policies/${name}.java`);
  execFileSync('javac', ['-proc:none', '-cp', kafka, '-d', dir, ...sources]);
  return kafka;
}
