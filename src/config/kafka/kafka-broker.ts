/**
 * Reads the broker in a Kafka server's .properties file, alone or beside a controller, and creates the file with which
 * an unmodified Kafka process runs only this broker.
 */
import { relative } from 'node:path';
import { concatenated } from '../../base/bytes.ts';
import { isLikeKey } from '../../base/settings/key-names.ts';
import { type Address, addressText } from '../address.ts';
import { configError, problemLines, shown } from '../config-problem.ts';
import { ENVIRONMENT, hasControllers } from '../environment/environment-source.ts';
import { type HostEnvironment, thisMachine, workingDirectoryOf } from '../host-environment.ts';
import { defaultFile, isKafkaFile, readConfigFile } from '../load-config.ts';
import { readVoters } from './kafka-controllers.ts';
import { type NodeDirectories, readDirectories } from './kafka-directories.ts';
import type { KafkaFile } from './kafka-file.ts';
import { openKafkaFile } from './kafka-input.ts';
import { brokerItems, EARLY_START, readBrokerListeners } from './kafka-listeners.ts';
import { readClusterId, readKafkaConfig, readNodeId } from './kafka-properties.ts';
import { FETCH_TIMEOUT, REQUEST_TIMEOUT } from './kafka-settings.ts';
import { readStopTimeout, warnOfUnusedOwnKeys } from './own-keys.ts';
import { propertyLine } from './properties-text.ts';

export interface KafkaBroker {
  readonly nodeId: number;
  /** The cluster id in the variables of a container image; null: there is none. */
  readonly clusterId: string | null;
  /** The same node has a controller. */
  readonly hasController: boolean;
  /** The file has controller.quorum.voters. */
  readonly hasVoters: boolean;
  /** The file says how long the broker waits for the metadata. */
  readonly hasQuorumTimeout: boolean;
  /** The directory that has only the broker's copy of the metadata; null: that is in one of `log.dirs`. */
  readonly metadataOnlyDir: string | null;
  /** The data directories: absolute paths, without duplicates. The first one has the broker's copy of the metadata. */
  readonly dirs: readonly [string, ...string[]];
  /** The addresses that it binds, except those with a port that the system chooses. */
  readonly listeners: readonly (Address & { readonly name: string })[];
  /** It is killed if it takes longer to stop. */
  readonly stopTimeoutMs: number;
  /** Its own .properties file. It may hold passwords. */
  readonly properties: Uint8Array;
  /** Warnings for the user, one line each. Empty beside a controller, whose configuration has them. */
  readonly warnings: readonly string[];
}

const VOTERS = 'controller.quorum.voters';
const BOOTSTRAP_SERVERS = 'controller.quorum.bootstrap.servers';
const AUTO_JOIN = 'controller.quorum.auto.join.enable';
/** A broker looks for another leader when both have expired. */
/**
 * A follower pauses for this long when it is disconnected, or asks a new leader too early. With Kafka's second, the
 * sidelining of a paused broker could cost producers more than the pause.
 */
const FETCH_BACKOFF = ['replica.fetch.backoff.ms', '200'] as const;
const QUORUM_TIMEOUTS = [FETCH_TIMEOUT, REQUEST_TIMEOUT];

/**
 * The broker in the named file, or else in the variables of Kafka's container images; null: the configuration has no
 * broker. Throws INVALID_ARGUMENT.
 */
export function loadKafkaBroker(named: string | undefined, host: HostEnvironment = thisMachine): KafkaBroker | null {
  const file = named ?? defaultFile(host);
  if (file === null && hasControllers(host.environment)) return null;
  const { bytes, text } = file === null ? { bytes: new Uint8Array(), text: null } : readConfigFile(file);
  if (file !== null && text !== null && !isKafkaFile(file, text)) return null;
  return readKafkaBroker(file ?? ENVIRONMENT, bytes, text, host);
}

/** `text`: the decoded `bytes`; null: there is no file. */
export function readKafkaBroker(
  name: string,
  bytes: Uint8Array,
  text: string | null,
  host: HostEnvironment,
): KafkaBroker | null {
  const file = openKafkaFile({ name, text, bytes }, host, { mayStartJava: true });
  if (!file.isForBroker) return null;
  const hasController = file.list('process.roles').includes('controller');
  const listeners = readBrokerListeners(file, hasController);
  const nodeId = readNodeId(file);
  const directories = readDirectories(file, nodeId, host);
  checkFile(file);
  checkQuorum(file, nodeId, hasController);
  const stopTimeoutMs = readStopTimeout(file);
  if (!hasController) warnOfUnusedOwnKeys(file, false);
  const changes = [
    ['process.roles', 'broker'] as const,
    ...directoryChanges(file, directories, workingDirectoryOf(host)),
    ...(file.isSet(FETCH_BACKOFF[0]) ? [] : [FETCH_BACKOFF]),
    ...(hasController ? besideController(file) : []),
  ];
  if (file.problems.length > 0) throw configError(file.source(), file.problems);
  const warnings = hasController ? [] : problemLines(file.source(), file.warnings);
  // Broker and controller must get the same value for a placeholder that the controller replaces. The controller
  // reports its problems.
  if (hasController) readKafkaConfig(file, host);
  const { home, logDirs } = directories;
  return {
    nodeId: nodeId ?? 0,
    clusterId: readClusterId(file),
    hasController,
    metadataOnlyDir: logDirs.includes(home) ? null : home,
    hasVoters: file.isSet(VOTERS),
    hasQuorumTimeout: QUORUM_TIMEOUTS.some((key) => file.isSet(key)),
    dirs: [home, ...new Set(logDirs.filter((dir) => dir !== home))],
    listeners: listeners.filter(({ port }) => port !== 0).map(({ name, host, port }) => ({ name, host, port })),
    stopTimeoutMs,
    properties: brokerFile(file, changes),
    warnings,
  };
}

/** The broker, with this one controller in place of those in its file. */
export function withOnlyController(broker: KafkaBroker, id: number, address: Address): KafkaBroker {
  return withValues(broker, { [VOTERS]: `${id}@${addressText(address)}`, [BOOTSTRAP_SERVERS]: '' });
}

/** The broker, which asks only at these addresses who leads. */
export function withBootstrapServers(broker: KafkaBroker, addresses: readonly Address[]): KafkaBroker {
  return withValues(broker, { [BOOTSTRAP_SERVERS]: addresses.map(addressText).join(',') });
}

/** The broker, which looks for another leader when its own has been silent for this long. */
export function withQuorumTimeout(broker: KafkaBroker, timeoutMs: number): KafkaBroker {
  return withValues(broker, Object.fromEntries(QUORUM_TIMEOUTS.map((key) => [key, `${timeoutMs}`])));
}

/** The last line for a key counts. */
function withValues(broker: KafkaBroker, values: Readonly<Record<string, string>>): KafkaBroker {
  const lines = Object.entries(values).map(([key, value]) => propertyLine(key, value));
  return { ...broker, properties: concatenated([broker.properties, new TextEncoder().encode(lines.join(''))]) };
}

/** A key and its value in the broker's file; null: that file does not have the key. */
type Change = readonly [key: string, value: string | null];

/** The file is ASCII, so the encoding of the original does not matter to Kafka. */
function brokerFile(file: KafkaFile, changes: readonly Change[]): Uint8Array {
  const values = new Map<string, string | null>([...file.forKafka(), ...changes]);
  const lines = [...values].flatMap(([key, value]) => (value === null ? [] : [propertyLine(key, value)]));
  return new TextEncoder().encode(`# Written by \`quorate server\` at each start.\n${lines.join('')}`);
}

function checkFile(file: KafkaFile): void {
  const roles = file.list('process.roles');
  if (roles.some((role) => role !== 'broker' && role !== 'controller'))
    file.refuse('process.roles', `is ${shown(roles.join(','))}; allowed: controller, broker, or both`);
  for (const { key, hasBadEscape, keyPlace } of file.written()) {
    if (hasBadEscape !== true) continue;
    const message = 'has \\u without four hexadecimal digits; allowed: \\\\ for a backslash';
    if (isLikeKey(key)) file.refuse(key, message);
    else file.problems.push({ path: [], atKey: true, message: `line ${keyPlace.line} ${message}` });
  }
}

function checkQuorum(file: KafkaFile, nodeId: number | null, hasController: boolean): void {
  if (!file.isSet(VOTERS) && !file.isSet(BOOTSTRAP_SERVERS)) {
    const allowed = `host:port of the controllers, or ${VOTERS} instead`;
    file.refuse(BOOTSTRAP_SERVERS, `is missing, so the broker cannot find a controller; allowed: ${allowed}`);
  }
  if (hasController) return;
  if (file.canRead(VOTERS) && readVoters(file).some(({ id }) => id === nodeId))
    file.refuse('node.id', `${nodeId} is among ${VOTERS}, but this node is only a broker; allowed: another id`);
}

/** The broker gets the directories that Quorate has chosen, wherever it is started. */
function directoryChanges(file: KafkaFile, directories: NodeDirectories, workingDirectory: string): readonly Change[] {
  const { logDirs, metadataDir, pathsIn } = directories;
  // A list cannot hold a path with a comma. If that is in the working directory, the relative path has none.
  const listOf = (dirs: readonly string[]): string =>
    dirs.map((dir) => (dir.includes(',') ? relative(workingDirectory, dir) : dir)).join(',');
  const cordoned = 'cordoned.log.dirs';
  const namesDirs = file.isSet(cordoned) && !file.list(cordoned).includes('*');
  const unknown = namesDirs ? pathsIn(cordoned).find((dir) => !logDirs.includes(dir)) : undefined;
  if (unknown !== undefined) file.refuse(cordoned, `${unknown} is not among log.dirs; allowed: some of those, or *`);
  return [
    ['log.dirs', listOf(logDirs)],
    ['metadata.log.dir', metadataDir],
    ...(namesDirs ? [[cordoned, listOf(pathsIn(cordoned))] as const] : []),
  ];
}

/**
 * More changes for a Kafka process without a controller. For example, it rejects a list of voters that has its own id.
 */
function besideController(file: KafkaFile): readonly Change[] {
  const servers = file.list(BOOTSTRAP_SERVERS);
  const known = servers.length > 0 ? servers : readVoters(file).map(({ address }) => addressText(address));
  const ofBroker = (key: string): Change => [key, brokerItems(file, key).join(',') || null];
  return [
    ofBroker('listeners'),
    ofBroker('advertised.listeners'),
    ofBroker(EARLY_START),
    ['controller.listener.names', file.controllerListeners.join(',')],
    [VOTERS, ''],
    [BOOTSTRAP_SERVERS, known.join(',')],
    [AUTO_JOIN, null],
  ];
}
