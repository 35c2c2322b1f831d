/**
 * Works out what `storage format` writes, from its options and the configuration, before anything is changed.
 * Rules and messages are those of Kafka's storage tool where it has them.
 */

import { firstDuplicate } from '../base/collections/first-duplicate.ts';
import { usageError } from '../base/common-errors.ts';
import { QuorateError } from '../base/error.ts';
import type { Host } from '../base/host.ts';
import { MAX_INT32 } from '../base/ids.ts';
import type { Random } from '../base/random.ts';
import { isReservedDirectoryId, parseUuid, randomUuid, type Uuid, uuidProblem } from '../base/uuid.ts';
import { type Address, addressText, parseAddress } from '../config/address.ts';
import { type NodeConfig, QUORATE } from '../config/config.ts';
import { listItems } from '../config/plain-data.ts';
import { METADATA_VERSION } from '../metadata/features.ts';
import { DEFAULT_METADATA_VERSION } from '../metadata/metadata-versions.ts';
import { SUPPORTED_KRAFT_VERSIONS, type Voter } from '../raft/membership/voters.ts';
import { firstLevels } from './feature-levels.ts';

/** The options of `storage format` that decide what is written. */
export interface FormatOptions {
  readonly clusterId?: string;
  readonly releaseVersion?: string;
  readonly feature?: readonly string[];
  readonly standalone?: true;
  readonly initialControllers?: string;
  readonly noInitialControllers?: true;
}

/** One directory to format. */
export interface FormatPlan {
  readonly dir: string;
  /** What the directory will be, in the words of Kafka's tool. */
  readonly dirKind: 'metadata directory' | 'dynamic metadata directory' | 'dynamic metadata voter directory';
  readonly clusterId: string;
  readonly nodeId: number;
  readonly directoryId: Uuid;
  readonly metadataVersion: number;
  /** The first feature levels, including that of metadata.version. */
  readonly features: ReadonlyMap<string, number>;
  /** The first voters; null: this node joins later, and learns them then. */
  readonly voters: readonly Voter[] | null;
}

/** `formerVoters`: the voters to use if neither the options nor the configuration name any. */
export function planFormat(
  options: FormatOptions,
  node: NodeConfig,
  random: Random,
  formerVoters: readonly Voter[] | null = null,
): FormatPlan {
  const chosen = [options.standalone, options.initialControllers, options.noInitialControllers];
  if (chosen.filter((option) => option !== undefined).length > 1) {
    throw usageError('give only one of --standalone, --initial-controllers and --no-initial-controllers');
  }
  const clusterId = readClusterId(options.clusterId, node);
  const features = firstLevels(options.releaseVersion, options.feature ?? []);
  const voters = readVoters(options, node, random, formerVoters);
  const self = voters?.find((voter) => voter.id === node.nodeId);
  const isDynamic = chosen.some((option) => option !== undefined);
  return {
    dir: node.dir,
    dirKind: !isDynamic ? 'metadata directory' : `dynamic metadata ${self === undefined ? '' : 'voter '}directory`,
    clusterId,
    nodeId: node.nodeId,
    directoryId: self?.directoryId ?? newDirectoryId(random),
    metadataVersion: features.get(METADATA_VERSION) ?? DEFAULT_METADATA_VERSION,
    features,
    voters,
  };
}

/** The limit for the cluster id in messages between controllers, in characters. */
const MAX_CLUSTER_ID = 1000;

/** Any text is allowed, as in Kafka. Blanks and line ends around it are removed, because files and shells add them. */
function readClusterId(given: string | undefined, node: NodeConfig): string {
  const text = given?.trim() ?? node.clusterId;
  if (text === null) {
    throw usageError('give the cluster id with -t; `quorate storage random-uuid` creates a new one');
  }
  const what = `Cluster id ${JSON.stringify(text)}`;
  if (text === '') throw usageError('the cluster id is empty. Create one with `quorate storage random-uuid`');
  if ([...text].some((character) => character < ' ')) throw usageError(`${what} has a control character: remove it`);
  if (text.length > MAX_CLUSTER_ID)
    throw usageError(`the cluster id has ${text.length} characters; at most ${MAX_CLUSTER_ID} are allowed`);
  if (node.clusterId !== null && node.clusterId !== text) {
    const what = `-t names cluster ${text}, but ${node.file} says clusterId: ${node.clusterId}`;
    throw new QuorateError('INCONSISTENT_CLUSTER_ID', `${what}. Use the same id in both, or leave -t out`);
  }
  return text;
}

/** Warns if the cluster id is not a uuid: the user may have mistyped it. */
export function warnOfClusterId(io: Pick<Host, 'err'>, { clusterId }: FormatPlan): void {
  const problem = uuidProblem(clusterId);
  if (problem === null) return;
  const todo = 'Keep it if brokers or other controllers already use it; otherwise run `quorate storage random-uuid`';
  io.err(`warning: the cluster id '${clusterId}' is not a uuid: ${problem}. ${todo}\n`);
}

function readVoters(
  options: FormatOptions,
  node: NodeConfig,
  random: Random,
  formerVoters: readonly Voter[] | null,
): readonly Voter[] | null {
  const { nodeId: id, endpoints } = node;
  const kraftVersion = SUPPORTED_KRAFT_VERSIONS;
  if (options.noInitialControllers === true) return null;
  if (options.standalone === true) return [{ id, directoryId: newDirectoryId(random), endpoints, kraftVersion }];
  if (options.initialControllers !== undefined) {
    return parseInitialControllers(options.initialControllers, node.kafkaListenerName);
  }
  const [other] = node.bootstrapServers;
  // With other controllers but no voters in the file, each controller would form a quorum of its own.
  if (node.controllers.length <= 1 && other !== undefined) {
    if (formerVoters === null) throw unknownVoters(node.file, other);
    return formerVoters;
  }
  // Machines can be formatted independently: the first leader records the directory id of each voter when it connects.
  return node.controllers.map((each) => ({ id: each.id, directoryId: null, endpoints: each.endpoints, kraftVersion }));
}

function unknownVoters(file: string, other: Address): QuorateError {
  const what = `${file} names another controller (${addressText(other)}), but no controller.quorum.voters`;
  const flags =
    '--standalone (the first and only voter), --initial-controllers or --no-initial-controllers (joins later)';
  return usageError(`the first voters are not known: ${what}. Give one of ${flags}`);
}

/**
 * Parses `id@host:port:directoryId,…`, and sorts by id. Kafka brokers find the address of a voter by
 * `kafkaListenerName`.
 */
export function parseInitialControllers(text: string, kafkaListenerName: string): readonly Voter[] {
  const voters = listItems(text).map((item) => parseInitialController(item, kafkaListenerName));
  if (voters.length === 0) throw usageError('No initial controllers specified: write id@host:port:directoryId,…');
  voters.sort((a, b) => a.id - b.id);
  const id = firstDuplicate(voters.map((voter) => voter.id));
  if (id !== undefined) throw usageError(`Initial controllers name node id ${id} twice`);
  const directoryId = firstDuplicate(voters.map((voter) => voter.directoryId));
  if (directoryId !== undefined) throw usageError(`Initial controllers name directory id ${directoryId} twice`);
  return voters;
}

function parseInitialController(text: string, kafkaListenerName: string): Voter {
  const wrong = (why: string): QuorateError =>
    usageError(`Initial controller '${text}' cannot be read: ${why}. Write id@host:port:directoryId`);
  const at = text.indexOf('@');
  if (at < 0) throw wrong("there is no '@'");
  const idText = text.slice(0, at);
  const id = /^\d{1,10}$/.test(idText) ? Number(idText) : Number.NaN;
  if (!(id <= MAX_INT32)) throw wrong(`the id '${idText}' is not a whole number from 0 to 2147483647`);
  const rest = text.slice(at + 1);
  if (rest.startsWith('[') && !rest.includes(']')) throw wrong('the bracket of the host is not closed');
  const directoryAt = rest.lastIndexOf(':');
  if (directoryAt < 0) throw wrong('there is no port');
  const address = parseAddress(rest.slice(0, directoryAt));
  if (address === null || address.host === '') throw wrong(`'${rest.slice(0, directoryAt)}' is not host:port`);
  const idOfDirectory = rest.slice(directoryAt + 1);
  const directoryId = parseUuid(idOfDirectory);
  if (directoryId === null)
    throw wrong(`the directory id '${idOfDirectory}' is not valid (${uuidProblem(idOfDirectory)})`);
  if (isReservedDirectoryId(directoryId)) throw wrong(`the directory id ${directoryId} is reserved`);
  const endpoints = [...new Set([QUORATE, kafkaListenerName])].map((name) => ({ name, ...address }));
  return { id, directoryId, endpoints, kraftVersion: SUPPORTED_KRAFT_VERSIONS };
}

export function newDirectoryId(random: Random): Uuid {
  for (;;) {
    const id = randomUuid(random);
    if (!isReservedDirectoryId(id)) return id;
  }
}
