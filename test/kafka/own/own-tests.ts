/**
 * Prepares the published jars of Kafka's tests, and the agent that replaces their controllers by Quorate (outside/).
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { KAFKA_VERSION, mavenClassPath } from '../../../src/jvm/kafka-release.ts';

const HERE = join('test', 'kafka', 'own');
const MANIFEST = 'Premain-Class: outside.Agent\nCan-Retransform-Classes: true\n';

export interface OwnTests {
  /** For `java -cp`. */
  readonly classPath: string;
  readonly agent: string;
  /** All classes in the jars that start a cluster. */
  readonly classes: () => readonly string[];
}

/** Fetches the jars once, and compiles the agent into `folder`. */
export async function ownTests(folder: string): Promise<OwnTests> {
  const project = readFileSync(join(HERE, 'pom.xml'), 'utf8').replace('KAFKA_VERSION', KAFKA_VERSION);
  const digest = createHash('sha256').update(project).digest('hex').slice(0, 8);
  const jars = await mavenClassPath(`${KAFKA_VERSION}-own-tests-${digest}`, project, () =>
    console.log("Fetching Kafka's own tests, 100 MB, once …"),
  );
  const sources = readdirSync(join(HERE, 'outside')).map((name) => join(HERE, 'outside', name));
  const classes = join(folder, 'classes');
  execFileSync('javac', ['-nowarn', '-d', classes, '-cp', jars, ...sources], { stdio: ['ignore', 'inherit', 'pipe'] });
  const agent = join(folder, 'outside.jar');
  writeFileSync(join(folder, 'manifest'), MANIFEST);
  execFileSync('jar', ['cfm', agent, join(folder, 'manifest'), '-C', classes, '.']);
  const classPath = `${agent}:${jars}`;
  const list = (): string =>
    execFileSync('java', ['-cp', classPath, 'outside.Run', '--list', jars.replace(/\/\*$/, '')], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    });
  return { classPath, agent, classes: () => list().trim().split('\n') };
}
