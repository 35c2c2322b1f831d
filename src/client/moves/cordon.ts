/**
 * Changes the stored list of a broker's cordoned directories.
 *
 * Invariants:
 * 1. The new list has every directory that is cordoned now, also if the broker does not enforce that.
 * 2. It spells each like log.dirs. With any other entry, a broker uses none of its stored configs.
 */
import { isAbsolute } from 'node:path/posix';
import { succeeded, throwFailure } from '../../base/error.ts';
import { filledItemsOf } from '../../base/settings/config-values.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import { isSameDirectory } from '../../brokers/directory-names.ts';
import { CORDONED_LOG_DIRS, renewedCordon } from '../../metadata/configs.ts';
import { CORDONED_DIRECTORIES, METADATA_VERSION } from '../../metadata/features.ts';
import type { DiskReport, LogDirectory } from '../../planner/broker-space.ts';
import type { AdminClient } from '../admin-client.ts';

type Admin = Pick<AdminClient, 'execute'>;

export interface Cordon {
  readonly brokerId: number;
  /** The paths whose cordon is not in force yet. */
  readonly added: readonly string[];
  /** Their entries in log.dirs, where these differ from the paths. Kafka 4.3 and 4.4 never enforce such a cordon. */
  readonly respelled: readonly string[];
  /** The entries of the list for other directories. */
  readonly others: readonly string[];
  /** The value to store. */
  readonly value: string;
}

/** Changes nothing. `paths`: as the broker reports them. null: the brokers have no cordons. */
export async function planCordon(admin: Admin, report: DiskReport, paths: readonly string[]): Promise<Cordon | null> {
  if (!(await hasCordons(admin))) return null;
  const { brokerId, directories } = report;
  const stored = (await readStoredCordon(admin, brokerId)) ?? '';
  const listed = filledItemsOf(stored);
  const storedEntry = ({ path }: LogDirectory): string | undefined =>
    listed.find((each) => isSameDirectory(each, path));
  const entryOf = (directory: LogDirectory): string =>
    directory.configuredAs ?? storedEntry(directory) ?? directory.path;
  const isCordoned = (directory: LogDirectory): boolean =>
    directory.isCordoned || directory.isCordonIgnored || listed.includes('*') || storedEntry(directory) !== undefined;
  const wanted = directories.filter(({ path }) => paths.includes(path));
  const entries = wanted.map(entryOf);
  // Without the permission to read the broker's configs, nothing says which directory a relative entry means.
  const relative = listed.filter((entry) => entry !== '*' && !isAbsolute(entry));
  const cordoned = new Set([...directories.filter(isCordoned).map(entryOf), ...relative]);
  const others = [...cordoned.difference(new Set(entries))];
  const list = [...others, ...entries].join();
  const value = list === stored.trimEnd() ? renewedCordon(stored) : list;
  const open = wanted.filter((directory) => !directory.isCordoned);
  const respelled = open.flatMap(({ configuredAs }) => configuredAs ?? []);
  return { brokerId, added: open.map(({ path }) => path), respelled, others, value };
}

/** Does nothing if the cordon is in force already, or the brokers have none. */
export async function storeCordon(admin: Admin, cordon: Cordon | null, validateOnly: boolean): Promise<void> {
  if (cordon !== null && cordon.added.length > 0) await writeCordon(admin, cordon.brokerId, cordon.value, validateOnly);
}

/** `value` null deletes the stored cordon. */
export async function writeCordon(
  admin: Admin,
  brokerId: number,
  value: string | null,
  validateOnly: boolean,
): Promise<void> {
  const configs = [{ name: CORDONED_LOG_DIRS, operation: value === null ? 'DELETE' : 'SET', value }] as const;
  const resources = [{ resourceType: 'BROKER', resourceName: String(brokerId), configs }] as const;
  const reply = await admin.execute({ kind: 'IncrementalAlterConfigs', resources, validateOnly });
  throwFailure(reply.resources[0]?.failure);
}

/** The command that leaves only these entries in a broker's cordon. */
export function liftCommand(brokerId: number, others: readonly string[]): string {
  const change =
    others.length === 0
      ? `--delete-config ${CORDONED_LOG_DIRS}`
      : `--add-config ${shellWord(`${CORDONED_LOG_DIRS}=[${others.join()}]`)}`;
  return `quorate configs alter --broker ${brokerId} ${change}`;
}

/** null: the broker has none. */
async function readStoredCordon(admin: Admin, brokerId: number): Promise<string | null> {
  const resources = [{ resourceType: 'BROKER', resourceName: String(brokerId), names: [CORDONED_LOG_DIRS] }] as const;
  const [described] = (await admin.execute({ kind: 'DescribeConfigs', resources })).resources.map(({ result }) =>
    succeeded(result),
  );
  return (
    described?.configs.find(({ name, source }) => name === CORDONED_LOG_DIRS && source === 'DYNAMIC_BROKER_CONFIG')
      ?.value ?? null
  );
}

async function hasCordons(admin: Admin): Promise<boolean> {
  const { features } = await admin.execute({ kind: 'DescribeFeatures' });
  return (features.find(({ name }) => name === METADATA_VERSION)?.level ?? 0) >= CORDONED_DIRECTORIES;
}
