/** Gathers the facts for `removal-verdict.ts` on a node's machine, whether the node runs or not. */
import { resolve } from 'node:path';
import { usageError } from '../../base/common-errors.ts';
import { caught, isFailure, QuorateError } from '../../base/error.ts';
import { filledItemsOf } from '../../base/settings/config-values.ts';
import type { Admin } from '../../client/admin.ts';
import { diskObjections } from '../../client/disks/disk-objections.ts';
import { configFacts } from '../../client/disks/stored-configs.ts';
import { writeCordon } from '../../client/moves/cordon.ts';
import { brokerHolder, readBrokerDirectory } from '../../directories/broker-directories.ts';
import { metadataFolders } from '../../directories/broker-folders.ts';
import { keptFilesIn } from '../broker-data/kept/kept-files.ts';
import { loadManifests } from '../broker-data/kept/manifests.ts';
import type { NodeBroker } from '../configured-node.ts';
import { copyDirectoryOf } from '../maintenance/broker-copy/verify-copy.ts';
import { goneDirectories, type Placement } from './gone-directories.ts';
import { readOwnConfigs } from './own-configs.ts';
import { askControllers, ownPlacement } from './read-placement.ts';
import { type ReadStock, readStock, stockWithout } from './read-stock.ts';
import {
  type LeavingDirectory,
  metadataProblem,
  type RemovalFacts,
  type RemovalOptions,
  type RemovalProblem,
  removalVerdict,
} from './removal-verdict.ts';

/** Runs `work` with a connection to the controllers. */
export type WithAdmin = <T>(work: (admin: Admin) => Promise<T>) => Promise<T>;

export interface Removal {
  readonly okToRemove: boolean;
  readonly directories: readonly string[];
  readonly liftedCordon: boolean;
  readonly problems: readonly RemovalProblem[];
  readonly remarks: readonly string[];
}

interface Metadata extends Pick<RemovalFacts, 'whyUnasked'> {
  /** null: it is not known. */
  readonly placement: Placement | null;
  readonly cordon: string | null;
  readonly isUnfenced: boolean;
}

/** Changes nothing but the stored cordon, and that only if `options` say so. */
export async function checkRemoval(
  withAdmin: WithAdmin,
  broker: NodeBroker,
  given: readonly string[],
  options: RemovalOptions,
): Promise<Removal> {
  const paths = [...new Set(given.map((path) => resolve(path)))];
  const [home] = broker.dirs;
  // Without that directory, nothing else about the node can be read.
  if (paths.includes(home) && readBrokerDirectory(home).kind === 'failed') {
    const problems = [metadataProblem(home, true)];
    return { okToRemove: false, directories: paths, liftedCordon: false, problems, remarks: [] };
  }
  const stock = await stockWith(broker, paths);
  const { placement, cordon, isUnfenced, whyUnasked } = await readMetadata(withAdmin, broker, stock);
  const entries = filledItemsOf(cordon ?? '');
  const leaving = entries.filter((entry) => paths.includes(resolve(entry)));
  const others = entries.filter((entry) => !leaving.includes(entry));
  const facts: RemovalFacts = {
    brokerId: broker.nodeId,
    directories: leavingDirectories(broker, stock, placement, paths),
    cordon: { leaving, others },
    // The lock of a broker in another container cannot be seen.
    isRunning: isUnfenced || brokerHolder(broker) !== null,
    whyUnasked,
    isBlind: placement === null,
  };
  const { problems, remarks, liftsCordon } = removalVerdict(facts, options);
  if (liftsCordon) await shortenCordon(withAdmin, broker.nodeId, others);
  return { okToRemove: problems.length === 0, directories: paths, liftedCordon: liftsCordon, problems, remarks };
}

/** By default the command authenticates as the node's broker, which usually may not change configs. */
async function shortenCordon(withAdmin: WithAdmin, brokerId: number, entries: readonly string[]): Promise<void> {
  try {
    await withAdmin((admin) => writeCordon(admin, brokerId, entries.join() || null, false));
  } catch (thrown) {
    if (!(thrown instanceof QuorateError) || thrown.code !== 'CLUSTER_AUTHORIZATION_FAILED') throw thrown;
    const wayOut = "Give an administrator's credentials with --command-config";
    throw new QuorateError(thrown.code, `only the cordon is left, but it was not lifted: ${thrown.message}. ${wayOut}`);
  }
}

/** The operator may already have taken `paths` out of the file. A path that the node never had is a mistake. */
async function stockWith(broker: NodeBroker, paths: readonly string[]): Promise<ReadStock> {
  const stock = await readStock(broker);
  const known = [...new Set([...broker.dirs, ...stock.noted.map(({ path }) => path)])];
  const unknown = paths.find((path) => !known.includes(path));
  if (unknown !== undefined)
    throw usageError(`${unknown} is not a directory of node ${broker.nodeId}; choose from ${known.join(', ')}`);
  const unlisted = paths.filter((path) => !broker.dirs.includes(path));
  return unlisted.length === 0 ? stock : readStock({ ...broker, dirs: [...broker.dirs, ...unlisted] });
}

/** Like the start, it takes the controllers' word if it can get it, and else the node's own copy. */
async function readMetadata(withAdmin: WithAdmin, broker: NodeBroker, { clusterId }: ReadStock): Promise<Metadata> {
  const { nodeId: brokerId } = broker;
  const own = await readOwnConfigs(copyDirectoryOf(broker), brokerId);
  try {
    return await withAdmin(async (admin) => {
      const { placement, configs } = await askControllers(admin, { brokerId, clusterId, endOffset: own.snapshotEnd });
      const [found] = (await admin.execute({ kind: 'DescribeBrokers', brokerIds: [brokerId] })).brokers;
      const isUnfenced = found !== undefined && !isFailure(found) && !found.fenced;
      return { placement, cordon: configFacts(configs ?? own.latest).cordon, isUnfenced, whyUnasked: null };
    });
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    const read = caught(() => ownPlacement(broker));
    const placement = read instanceof QuorateError ? null : read;
    return { placement, cordon: configFacts(own.latest).cordon, isUnfenced: false, whyUnasked: thrown.message };
  }
}

function leavingDirectories(
  broker: NodeBroker,
  stock: ReadStock,
  placement: Placement | null,
  paths: readonly string[],
): readonly LeavingDirectory[] {
  const gone = goneDirectories(stockWithout(stock, paths, broker.hasController), placement);
  const { nodeId: brokerId, logDirs, acceptedLosses: accepted } = broker;
  const start = { brokerId, logDirs, hasChanged: true, cordon: null, retentionConfigs: [], accepted };
  const registered = placement?.registered ?? [];
  return stock.present
    .filter(({ path }) => paths.includes(path))
    .map(({ path, kind, id }) => {
      const hasFailed = id !== null && registered.length > 0 && !registered.includes(id);
      const hasDied = kind !== 'formatted' || (hasFailed && path !== broker.metadataOnlyDir);
      // Without a note, only the metadata knows a dead directory, and only by its id.
      const own = gone.filter((one) => one.path === path || (hasDied && one.path === null));
      const names = stock.folders.flatMap(({ dir, name }) => (dir === path ? name : []));
      return {
        path,
        hasDied,
        hasMetadata: `${broker.dirs[0]}/`.startsWith(`${path}/`) || metadataFolders(path).length > 0,
        partitions: [...new Set(names)].sort(),
        keptTopics: keptTopicsIn(path),
        objections: diskObjections({ ...start, gone: own.map((one) => ({ ...one, path })) }),
      };
    });
}

/** A topic whose manifest cannot be read is named by its id. */
function keptTopicsIn(dir: string): readonly string[] {
  const names = new Map(loadManifests([dir]).manifests.map(({ topic }) => [topic.topicId, topic.name]));
  const links = keptFilesIn(dir).filter(({ isManifest }) => !isManifest);
  return [...new Set(links.map(({ topicId }) => names.get(topicId) ?? topicId))].sort();
}
