/** Gives the nodes of a history their disks and their settings. */
import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { CLUSTER_ID, type Nodes, type Settings } from '../nodes.ts';
import { BROKER, type DiskHistory, isTiered } from './history.ts';
import { Disk } from './mounts.ts';

/** A node keeps no deleted topic on a much smaller disk. Equal disks with the same free space would count as one. */
const SIZES_MIB = [440, 420, 400];
/** The tests run from the root of the checkout, and the compiler copies no Java. */
const TIER_SOURCE = 'test/kafka/real/kept-topics/past/SharedFolderTier.java';

const TIERED = 'remote.log.storage.system.enable';
const BROKER_SETTINGS: Settings = {
  // Kafka's default.
  'log.retention.ms': `${7 * 86_400_000}`,
  // Kafka applies its stored configs only after it has loaded the logs.
  'log.initial.task.delay.ms': '3000',
  // A throttle acts between fetches, so only small ones make a copy slow.
  'replica.fetch.max.bytes': '32768',
  'metadata.log.max.snapshot.interval.ms': '1500',
};

/** The nodes are formatted, and have not run yet. `dir` is theirs. */
export function setUp(nodes: Nodes, history: DiskHistory, dir: string, classPath: string): readonly Disk[] {
  const tier = history.topics.some(isTiered) ? installTier(dir, classPath) : {};
  for (const id of history.layout.brokers) nodes.configure(id, { ...BROKER_SETTINGS, ...tier });
  if (TIERED in tier) for (const id of history.layout.controllers) nodes.configure(id, { [TIERED]: 'true' });
  const formatted = nodes.disk(BROKER);
  const disks = SIZES_MIB.map((sizeMib, index) => {
    if (index === 0 && !history.hasMetadataDisk) return new Disk(formatted, sizeMib);
    const disk = new Disk(`${formatted}${'abc'[index]}`, sizeMib);
    nodes.label(BROKER, CLUSTER_ID, disk.path);
    return disk;
  });
  nodes.configure(BROKER, {
    'log.dirs': disks.map(({ path }) => path).join(),
    ...(history.hasMetadataDisk && { 'metadata.log.dir': formatted }),
  });
  return disks;
}

function installTier(dir: string, classPath: string): Settings {
  const [classes, folder] = [join(dir, 'tier-classes'), join(dir, 'tier')];
  mkdirSync(folder);
  execFileSync('javac', ['-proc:none', '-cp', classPath, '-d', classes, TIER_SOURCE]);
  return {
    [TIERED]: 'true',
    'remote.log.storage.manager.class.name': 'SharedFolderTier',
    'remote.log.storage.manager.class.path': classes,
    'rsm.config.folder': folder,
    'remote.log.metadata.manager.listener.name': 'PLAINTEXT',
    'rlmm.config.remote.log.metadata.topic.num.partitions': '1',
    'remote.log.manager.task.interval.ms': '1000',
  };
}
