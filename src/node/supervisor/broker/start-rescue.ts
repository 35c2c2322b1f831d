/**
 * Helps a Kafka broker that a stored config keeps from starting. After a failed start, it names the config, and brings
 * the broker's snapshot up to date once the operator has deleted or changed it (`snapshot-configs.ts`).
 *
 * It never leaves out a config that is still stored. A broker that meets such a config only after its start ignores all
 * the others too, and could delete messages by the retention in its file.
 */
import { messageOf, QuorateError, succeeded } from '../../../base/error.ts';
import type { Log } from '../../../base/log.ts';
import { shellWord } from '../../../base/text/shell-word.ts';
import type { Admin } from '../../../client/admin.ts';
import type { BrokerConfig } from '../../../client/disks/stored-configs.ts';
import { loadKafkaIdentity } from '../../../directories/kafka-identity.ts';
import { NodeDisk } from '../../../engine/storage/node-disk.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../../metadata/configs.ts';
import { type BrokerSnapshot, correctSnapshot, readSnapshotConfigs } from './snapshot-configs.ts';

/** A shorter value, such as a number, may be in any error by chance. */
const MIN_QUOTED_LENGTH = 8;
/** Kafka allocates these buffers at its start, but accepts any size while it runs. Java's error names no config. */
const BUFFER_SIZES: readonly string[] = ['log.cleaner.dedupe.buffer.size', 'log.cleaner.io.buffer.size'];

export interface StartRescueOptions {
  readonly brokerId: number;
  /** The broker's metadata.log.dir. */
  readonly dir: string;
  openAdmin(): Promise<Pick<Admin, 'execute' | 'describeQuorum' | 'close'>>;
  readonly log: Log;
}

/**
 * Call it between a failed start and the next one. `failure`: the broker's error. Returns what the operator must do if
 * the error points to a config that is still stored, and otherwise null. Never rejects.
 */
export async function rescueStart(options: StartRescueOptions, failure: string): Promise<string | null> {
  const { dir, brokerId, log } = options;
  let suspects: readonly BrokerConfig[] = [];
  try {
    const snapshot = await readSnapshotConfigs(dir, brokerId);
    if (snapshot === null || snapshot.configs.length === 0) return null;
    suspects = snapshot.configs.filter((config) => isSuspect(config, failure));
    const corrections = await correctionsOf(options, snapshot);
    if (corrections.length > 0) {
      await correctSnapshot(snapshot, corrections);
      log('info', 'kafka-broker-configs-corrected', { names: corrections.map(({ name }) => name) });
    }
    suspects = suspects.filter((one) => !corrections.some((other) => isSame(one, other)));
  } catch (thrown) {
    log('warn', 'kafka-broker-configs-unchecked', { error: messageOf(thrown) });
  }
  if (suspects.length === 0) return null;
  const advice = `a stored config may be the cause; run: ${suspects.map(deletionOf).join(' or ')}`;
  log('error', 'kafka-broker-config-suspected', { advice });
  return advice;
}

function isSuspect({ name, value }: BrokerConfig, failure: string): boolean {
  if (BUFFER_SIZES.includes(name) && failure.includes('OutOfMemoryError')) return true;
  const items = (value ?? '').split(',').map((item) => item.trim());
  return failure.includes(name) || items.some((item) => item.length >= MIN_QUOTED_LENGTH && failure.includes(item));
}

function isSame(one: BrokerConfig, other: BrokerConfig): boolean {
  return one.resourceName === other.resourceName && one.name === other.name;
}

function deletionOf({ resourceName, name }: BrokerConfig): string {
  const whose = resourceName === DEFAULT_BROKER_RESOURCE ? '--broker-defaults' : `--broker ${resourceName}`;
  return `quorate configs alter ${whose} --delete-config ${shellWord(name)}`;
}

/** The configs of the snapshot that the controllers no longer have with that value. They do not show a new secret. */
async function correctionsOf(options: StartRescueOptions, snapshot: BrokerSnapshot): Promise<readonly BrokerConfig[]> {
  const admin = await options.openAdmin();
  try {
    const { clusterId, highWatermark } = await admin.describeQuorum();
    if (clusterId !== loadKafkaIdentity(new NodeDisk(options.dir))?.clusterId)
      throw new QuorateError('INCONSISTENT_CLUSTER_ID', 'the controllers belong to another cluster');
    if ((highWatermark ?? 0) < snapshot.endOffset)
      throw new QuorateError('POSITION_OUT_OF_RANGE', "the broker's snapshot is newer than the controllers' metadata");
    const resources = snapshot.configs.map(
      ({ resourceName, name }) => ({ resourceType: 'BROKER', resourceName, names: [name] }) as const,
    );
    const reply = await admin.execute({ kind: 'DescribeConfigs', resources });
    return reply.resources.flatMap(({ result }, at): BrokerConfig[] => {
      const config = snapshot.configs[at];
      if (config === undefined) return [];
      const isForAll = config.resourceName === DEFAULT_BROKER_RESOURCE;
      const source = isForAll ? 'DYNAMIC_DEFAULT_BROKER_CONFIG' : 'DYNAMIC_BROKER_CONFIG';
      const stored = succeeded(result).configs.find((each) => each.source === source);
      if (stored === undefined) return [{ ...config, value: null }];
      return stored.isSensitive || stored.value === config.value ? [] : [{ ...config, value: stored.value }];
    });
  } finally {
    await admin.close();
  }
}
