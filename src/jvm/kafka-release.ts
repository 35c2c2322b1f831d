/** Finds Java on this machine, and fetches releases of Apache Kafka through Maven, each of them once. */

import { execFile, spawnSync } from 'node:child_process';
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { usageError } from '../base/common-errors.ts';
import { messageOf, QuorateError, systemCodeOf } from '../base/error.ts';
import { removeTree } from '../base/remove-tree.ts';
import { withoutImplicitOptions } from './java-options.ts';

/** The release that `quorate dev --kafka` runs. */
export const KAFKA_VERSION = '4.4.0';
const OLDEST_JAVA = 17;

/** The folder for releases: `QUORATE_KAFKA_CACHE`, or else one in the user's cache. */
export function cacheFolder(): string {
  const { QUORATE_KAFKA_CACHE, XDG_CACHE_HOME } = process.env;
  return QUORATE_KAFKA_CACHE || join(XDG_CACHE_HOME || join(homeFolder(), '.cache'), 'quorate', 'kafka');
}

/** A user id that the system does not know has no home. `cacheProblem` then names the way out. */
function homeFolder(): string {
  try {
    return homedir();
  } catch (thrown) {
    if (systemCodeOf(thrown) === null) throw thrown;
    return '/nonexistent';
  }
}

function canWrite(dir: string): boolean {
  if (!existsSync(dir)) return canWrite(dirname(dir));
  try {
    accessSync(`${dir}/`, constants.W_OK | constants.X_OK);
    return true;
  } catch (thrown) {
    if (systemCodeOf(thrown) === null) throw thrown;
    return false;
  }
}

/** Why nothing can be fetched into the cache, as a sentence; null: it can. */
function cacheProblem(): string | null {
  const cache = cacheFolder();
  if (canWrite(cache)) return null;
  const what = `Kafka is fetched into ${cache}, but this user cannot write there`;
  return `${what}. Give the user a home directory, or set QUORATE_KAFKA_CACHE to a directory that it can write to`;
}

/** The version of the Kafka release in a folder; null: it has none. */
export function releaseIn(home: string): string | null {
  const libs = join(home, 'libs');
  return releaseAmong(existsSync(libs) ? readdirSync(libs) : []);
}

/** The same for the names of the files in its folder `libs`. */
export function releaseAmong(names: readonly string[]): string | null {
  return /kafka_[\d.]+-(\d+\.\d+\.\d+)[^/]*\.jar/.exec(names.join('/'))?.[1] ?? null;
}

/** The version of the broker that `quorate server` runs on this machine; null: KAFKA_HOME has no release. */
export function brokerRelease(): string | null {
  const { KAFKA_HOME } = process.env;
  return KAFKA_HOME ? releaseIn(KAFKA_HOME) : KAFKA_VERSION;
}

/** The program that runs Java, found as Kafka's own scripts find it. */
export function javaProgram(): string {
  const { JAVA_HOME } = process.env;
  return JAVA_HOME ? join(JAVA_HOME, 'bin', 'java') : 'java';
}

/** Why this machine's Java cannot run Kafka brokers, as a sentence; null: it can. */
export function javaProblem(oldest: number = OLDEST_JAVA): string | null {
  const program = javaProgram();
  const java = spawnSync(program, ['-version'], { encoding: 'utf8', env: withoutImplicitOptions(process.env) });
  const where = program === 'java' ? 'java on the PATH' : program;
  const need = `Kafka's brokers need Java ${oldest} or newer: install it (Debian: default-jre-headless)`;
  if (systemCodeOf(java.error) === 'ENOENT') return `there is no ${where}. ${need}`;
  if (java.status !== 0) {
    const [error] = (java.error?.message ?? `${java.stdout}${java.stderr}`).trim().split('\n', 1);
    return `${where} does not run (${error || 'it has ended without a message'}). ${need}`;
  }
  const [, found = '0'] = /version "(?:1\.)?(\d+)/.exec(java.stderr) ?? [];
  return Number(found) < oldest ? `${where} is version ${found}. ${need}` : null;
}

/** What is missing on this machine for Kafka to run, as a sentence; null: nothing. */
export function kafkaProblem(version: string = KAFKA_VERSION): string | null {
  return javaProblem() ?? mavenProblem(version);
}

export function isFetched(version: string = KAFKA_VERSION): boolean {
  return existsSync(join(cacheFolder(), version));
}

/** The folder with the jars of this machine's release. Without KAFKA_HOME it exists once the release is fetched. */
export function releaseLibraries({ KAFKA_HOME }: Readonly<NodeJS.ProcessEnv>): string {
  return KAFKA_HOME ? join(KAFKA_HOME, 'libs') : join(cacheFolder(), KAFKA_VERSION);
}

/** The class path of a folder `libs`. As with Kafka's scripts, it has the folders in it too, and not only the jars. */
export function librariesIn(libs: string): string {
  const paths = existsSync(libs) ? readdirSync(libs).map((name) => join(libs, name)) : [];
  const folders = paths.filter((path) => statSync(path, { throwIfNoEntry: false })?.isDirectory());
  return [join(libs, '*'), ...folders.sort()].join(delimiter);
}

/** Why a release is not here and cannot be fetched, as a sentence; null: it is, or it can. */
export function mavenProblem(version: string = KAFKA_VERSION): string | null {
  if (isFetched(version)) return null;
  const unwritable = cacheProblem();
  if (unwritable !== null || spawnSync('mvn', ['--version']).status === 0) return unwritable;
  return `there is no mvn on the PATH. Kafka is fetched through Maven, once: install it (Debian: maven)`;
}

const BROKER_AND_TOOLS = ['kafka_2.13', 'kafka-tools'];

/**
 * The class path of a release, for `java -cp`. If the release is not in the cache, calls `fetching` and fetches it
 * (about 55 MB). Rejects with UNREACHABLE if Maven cannot fetch it. `artifacts`: parts of the release, if not broker
 * and tools.
 */
export function kafkaClassPath(
  version: string,
  fetching: () => void = () => {},
  artifacts: readonly string[] = BROKER_AND_TOOLS,
): Promise<string> {
  const name = artifacts === BROKER_AND_TOOLS ? version : `${version}-${artifacts.join('-')}`;
  return mavenClassPath(name, pom(version, artifacts), fetching);
}

/** The class path of what connects Kafka to a version of Log4j, and reads the files of Log4j 1. */
export function log4jClassPath(version: string): Promise<string> {
  const dependencies = ['log4j-slf4j-impl', 'log4j-1.2-api'].map(
    (artifact) =>
      `<dependency><groupId>org.apache.logging.log4j</groupId><artifactId>${artifact}</artifactId><version>${version}</version></dependency>`,
  );
  return mavenClassPath(`log4j-${version}`, projectOf(dependencies));
}

/**
 * The class path of a Maven project's dependencies, which are cached as `name`. Calls `fetching` before it fetches
 * them.
 */
export async function mavenClassPath(name: string, project: string, fetching: () => void = () => {}): Promise<string> {
  const cache = cacheFolder();
  const folder = join(cache, name);
  if (!existsSync(folder)) {
    const unwritable = cacheProblem();
    if (unwritable !== null) throw usageError(unwritable);
    fetching();
    mkdirSync(cache, { recursive: true });
    const part = mkdtempSync(join(cache, '.part-'));
    try {
      writeFileSync(join(part, 'pom.xml'), project);
      await copyDependencies(part);
      rename(join(part, 'lib'), folder);
    } finally {
      removeTree(part);
    }
  }
  return join(folder, '*');
}

function copyDependencies(folder: string): Promise<void> {
  const args = ['-q', '-B', '-f', join(folder, 'pom.xml'), 'dependency:copy-dependencies', '-DincludeScope=runtime'];
  // Maven keeps its downloads in the user's home.
  if (!canWrite(join(homeFolder(), '.m2'))) args.push(`-Dmaven.repo.local=${join(folder, 'repository')}`);
  return new Promise((resolve, reject) => {
    execFile('mvn', [...args, `-DoutputDirectory=${join(folder, 'lib')}`], (error, stdout) => {
      if (error === null) resolve();
      else reject(new QuorateError('UNREACHABLE', `Maven cannot fetch Kafka: ${stdout.trim() || error.message}`));
    });
  });
}

/** If another process was faster, its files are complete, and stay. */
function rename(from: string, to: string): void {
  try {
    renameSync(from, to);
  } catch (thrown) {
    if (!existsSync(to)) throw usageError(`cannot write ${to}: ${messageOf(thrown)}`);
  }
}

/** A Maven project with these artifacts. All releases get the same small log binding. */
function pom(version: string, artifacts: readonly string[]): string {
  const kafka = (artifact: string): string =>
    `<dependency><groupId>org.apache.kafka</groupId><artifactId>${artifact}</artifactId><version>${version}</version>
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-reload4j</artifactId></exclusion></exclusions>
    </dependency>`;
  const logger =
    '<dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>';
  return projectOf([...artifacts.map(kafka), logger]);
}

export function projectOf(dependencies: readonly string[]): string {
  return `<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>quorate</groupId><artifactId>kafka-release</artifactId><version>1</version><packaging>pom</packaging>
  <dependencies>
    ${dependencies.join('\n    ')}
  </dependencies>
  <build><plugins><plugin>
    <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.8.1</version>
  </plugin></plugins></build>
</project>
`;
}
