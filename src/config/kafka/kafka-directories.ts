/**
 * Finds the directories and stores that a Kafka file names. In Kafka, a relative path starts at the working directory,
 * and a name is read as Latin-1. Earlier releases started at the directory of the file, and read UTF-8. What they left
 * there is still found.
 */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { ENVIRONMENT } from '../environment/environment-source.ts';
import { DEFAULT_DIRECTORY } from '../environment/environment-value.ts';
import { foreignPathProblem } from '../environment/placeholders.ts';
import { type HostEnvironment, workingDirectoryOf } from '../host-environment.ts';
import { imagePath } from './image-variables.ts';
import type { KafkaFile } from './kafka-file.ts';
import { readProperties, trimLikeJava } from './properties-text.ts';

/** Kafka's default for log.dirs. */
const KAFKA_LOG_DIR = '/tmp/kafka-logs';
/** The defaults of the images of Apache, Confluent and Bitnami. */
const IMAGE_LOG_DIRS = [KAFKA_LOG_DIR, '/var/lib/kafka/data', '/bitnami/kafka/data'];

/**
 * The folder of a controller that shares its log.dirs with a broker. The broker ignores all folders of the metadata
 * topic. With a folder of any other name, it would not start.
 */
export const FOLDER_BESIDE_BROKER = '__cluster_metadata-1';
/** Files that only Quorate leaves in a directory. */
const OWN_FILES = [FOLDER_BESIDE_BROKER, 'election-history', 'broker.properties'];

/** All paths are absolute. */
export interface NodeDirectories {
  /** The directory of the metadata. */
  readonly home: string;
  readonly logDirs: readonly string[];
  readonly metadataDir: string | null;
  /** The directories in another key, by the same rules. */
  pathsIn(key: string): readonly string[];
}

export function readDirectories(file: KafkaFile, nodeId: number | null, host: HostEnvironment): NodeDirectories {
  const logKey = logDirsKey(file);
  const hasMetadataDir = file.isSet('metadata.log.dir');
  const keys = [
    ...(hasMetadataDir ? ['metadata.log.dir'] : []),
    ...(file.isForBroker || !hasMetadataDir ? [logKey] : []),
  ];
  const pathsIn = chooseReading(file, keys, nodeId, workingDirectoryOf(host));
  for (const key of keys) refuseTemplates(file, key, pathsIn(key));
  const [metadataDir = null] = pathsIn('metadata.log.dir');
  const named = keys.includes(logKey) ? pathsIn(logKey) : [];
  const logDirs = named.length === 0 && keys.includes(logKey) ? [defaultLogDir(file, nodeId, host)] : named;
  return { home: metadataDir ?? logDirs[0] ?? KAFKA_LOG_DIR, logDirs, metadataDir, pathsIn };
}

export function logDirsKey(file: KafkaFile): string {
  return file.isSet('log.dirs') || !file.isSet('log.dir') ? 'log.dirs' : 'log.dir';
}

/** Kafka's reading of the `keys`, unless the node has its data where earlier releases looked. */
function chooseReading(
  file: KafkaFile,
  keys: readonly string[],
  nodeId: number | null,
  workingDirectory: string,
): NodeDirectories['pathsIn'] {
  const reading = (from: KafkaFile, base: string) => (key: string) =>
    namesIn(from, key).map((dir) => resolve(base, dir));
  const kafkas = reading(file, workingDirectory);
  const earlier = reading(file.inUtf8(), earlierBase(file, workingDirectory));
  const differing = keys
    .flatMap((key) => kafkas(key).map((dir, index) => ({ key, dir, other: earlier(key)[index] ?? dir })))
    .filter(({ dir, other }) => !isSamePath(dir, other));
  const found = differing.find(({ other }) => hasNode(other, nodeId));
  if (found === undefined) {
    const [first] = differing.filter(({ dir }) => !hasNode(dir, nodeId));
    if (first !== undefined)
      file.warn(first.key, `means ${first.dir}, as in Kafka, and not ${first.other}; ${WAY_OUT}`);
    return kafkas;
  }
  const isOwn = differing.some(({ other }) => OWN_FILES.some((name) => existsSync(join(other, name))));
  if (!isOwn && differing.some(({ dir }) => hasNode(dir, nodeId))) {
    file.warn(found.key, `means ${found.dir}, as in Kafka, but ${found.other} has data of this node too; ${WAY_OUT}`);
    return kafkas;
  }
  file.warn(
    found.key,
    `${found.other} is used, which has this node's data, but Kafka would use ${found.dir}; ${WAY_OUT}`,
  );
  return earlier;
}

/** metadata.log.dir is one path, which may have commas. */
function namesIn(file: KafkaFile, key: string): readonly string[] {
  const value = file.value(key);
  return key === 'metadata.log.dir' && value !== null ? [value] : file.list(key);
}

const WAY_OUT = 'to avoid this ambiguity, write an absolute path, with \\uXXXX for non-ASCII characters';

/** Kafka would create a directory named `~` or `$HOME`. That is a mistake, unless the node already lives there. */
function refuseTemplates(file: KafkaFile, key: string, paths: readonly string[]): void {
  for (const [index, dir] of namesIn(file, key).entries()) {
    const found = foreignPathProblem(dir);
    if (found !== null && !existsSync(paths[index] ?? dir)) file.refuse(key, found);
  }
}

function defaultLogDir(file: KafkaFile, nodeId: number | null, host: HostEnvironment): string {
  if (file.has('log.dirs') && !file.isSet('metadata.log.dir'))
    file.refuse('log.dirs', 'is empty; allowed: a directory for the data of this node');
  if (file.source().file !== ENVIRONMENT) {
    file.warn('log.dirs', `is missing: ${KAFKA_LOG_DIR} is used, which may be empty after the next boot`);
    return KAFKA_LOG_DIR;
  }
  // Quorate's image has a volume for the log. A node that comes from another image stays where it is.
  const known = [DEFAULT_DIRECTORY, ...IMAGE_LOG_DIRS].map((dir) => imagePath(host, dir));
  const unused = file.isSet('metadata.log.dir') ? KAFKA_LOG_DIR : DEFAULT_DIRECTORY;
  const dir = known.find((each) => hasNode(each, nodeId)) ?? unused;
  file.warn('log.dirs', `is not set, so ${dir} is used; set it to a directory on a volume`);
  return dir;
}

/** Gives a store the path that earlier releases used, if the file is only there. */
export function findStores(file: KafkaFile, workingDirectory: string): void {
  for (const property of file.written()) {
    const { key, value, utf8Value = value } = property;
    if (!/ssl\.(key|trust)store\.location$/.test(key) || value.trim() === '' || value.includes('${')) continue;
    const exists = (path: string): boolean => existsSync(path.includes('{nodeId}') ? dirname(path) : path);
    const kafkas = resolve(workingDirectory, trimLikeJava(value));
    const earlier = resolve(earlierBase(file, workingDirectory), utf8Value.trim());
    if (isSamePath(kafkas, earlier) || !exists(earlier)) continue;
    if (existsSync(kafkas)) {
      file.warn(key, `means ${kafkas}, as in Kafka, and not ${earlier}; ${WAY_OUT}`);
      continue;
    }
    file.replace(property, earlier);
    file.warn(key, `${earlier} is used, but Kafka would look for ${kafkas}; ${WAY_OUT}`);
  }
}

function earlierBase(file: KafkaFile, workingDirectory: string): string {
  const name = file.source().file;
  return name === ENVIRONMENT ? workingDirectory : dirname(resolve(workingDirectory, name));
}

export function isSamePath(a: string, b: string): boolean {
  return a === b || (existsSync(a) && existsSync(b) && realpathSync(a) === realpathSync(b));
}

/** Whether the directory has data of a node, and does not say that it is another one. Damaged data counts too. */
export function hasNode(dir: string, nodeId: number | null): boolean {
  const identity = join(dir, 'meta.properties');
  if (!existsSync(identity))
    return ['__cluster_metadata-0', FOLDER_BESIDE_BROKER].some((name) => existsSync(join(dir, name)));
  try {
    const id = readProperties(readFileSync(identity, 'latin1')).find(({ key }) => /^(node|broker)\.id$/.test(key));
    return id === undefined || Number(id.value) === nodeId;
  } catch {
    // The command that opens the directory reports why the file cannot be read.
    return true;
  }
}
