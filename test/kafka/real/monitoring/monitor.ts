/** Compiles and runs Monitor.java. */
import { execFile } from 'node:child_process';
import { delimiter } from 'node:path';
import { promisify } from 'node:util';
import { KAFKA_VERSION, kafkaClassPath } from '../../../../src/jvm/kafka-release.ts';

export const HERE = 'test/kafka/real/monitoring';
const QUICK = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];
const run = promisify(execFile);

export type Monitor = (...args: readonly (string | number)[]) => Promise<string>;

export async function compileMonitor(dir: string): Promise<Monitor> {
  const classPath = ['-cp', [dir, await kafkaClassPath(KAFKA_VERSION)].join(delimiter)];
  await run('javac', [
    ...QUICK.map((flag) => `-J${flag}`),
    '-proc:none',
    ...classPath,
    '-d',
    dir,
    `${HERE}/Monitor.java`,
  ]);
  return async (...args) => (await run('java', [...QUICK, ...classPath, 'Monitor', ...args.map(String)])).stdout;
}
