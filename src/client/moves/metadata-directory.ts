/** Finds the directory with a node's metadata. It must not be wiped with a disk, but no move of replicas empties it. */
import { normalize } from 'node:path/posix';
import type { Admin } from '../admin.ts';
import { type BrokerClientAccess, type BrokerQueryOptions, kafkaBrokers, requestConfigs } from '../broker-requests.ts';

/** Beside a controller, the broker's metadata.log.dir is a folder in the node's directory. */
const OWN_FOLDER = /\/__cluster_metadata-\d$/;

/** null: the broker does not say, for example because the user lacks the permission DescribeConfigs. */
export async function findMetadataDirectory(
  io: BrokerClientAccess,
  admin: Admin,
  options: BrokerQueryOptions,
  brokerId: number,
): Promise<string | null> {
  const all = await kafkaBrokers(admin, options);
  const brokers = typeof all === 'string' ? all : all.filter((broker) => broker.brokerId === brokerId);
  const resources = [{ resourceType: 'BROKER', resourceName: String(brokerId) }] as const;
  const names = ['metadata.log.dir', 'log.dirs', 'log.dir'];
  const reports = await requestConfigs(io, options, brokers, { resources, names });
  const configs = typeof reports === 'string' ? [] : (reports[0]?.resources[0] ?? []);
  const [own, logDirs, logDir] = names.map((wanted) => configs.find(({ name }) => name === wanted)?.value);
  const path = own || (logDirs || logDir)?.split(',')[0]?.trim();
  return path
    ? normalize(path)
        .replace(/(?<=.)\/$/, '')
        .replace(OWN_FOLDER, '')
    : null;
}
