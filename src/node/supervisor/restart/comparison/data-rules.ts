/** The rules about a node's identity and its data. Pure. */

import { type Circumstances, type NodeSetup, never, type Objection, risky } from './node-setup.ts';

const REPLACE_NODE = 'Add a new node, and remove this one: see docs/change-the-quorum.md';
const MIN_ISR = 'min.insync.replicas';
const FACTOR = 'default.replication.factor';
/** With Kafka's defaults. */
const REPLICA_COUNTS: Readonly<Record<string, number>> = {
  [FACTOR]: 1,
  [MIN_ISR]: 1,
  'offsets.topic.replication.factor': 3,
  'transaction.state.log.replication.factor': 3,
  'transaction.state.log.min.isr': 2,
  'share.coordinator.state.topic.replication.factor': 3,
  'share.coordinator.state.topic.min.isr': 2,
};
const USUAL_FACTOR = 3;
const CODECS = ['lz4-java', 'snappy-java', 'zstd-jni'];
const DELETES = /^(log\.retention\.(ms|minutes|hours|bytes)|log\.cleanup\.policy|offsets\.retention\.minutes)$/;
const TIERED = 'remote.log.storage.system.enable';

export function* identityObjections(old: NodeSetup, next: NodeSetup): Iterable<Objection> {
  if (old.nodeId !== next.nodeId) yield never('node.id', `it would become node ${next.nodeId}`, REPLACE_NODE);
  else if (old.roles !== next.roles)
    yield never('process.roles', `its roles would change from ${old.roles} to ${next.roles}`, REPLACE_NODE);
  else if (old.metadataDir !== next.metadataDir) {
    const what = `its metadata is in ${old.metadataDir}, but it would look in ${next.metadataDir}`;
    yield never('log.dirs', what, 'To move a directory, stop the node first: see docs/directories.md');
  }
}

export function* dataObjections(old: NodeSetup, next: NodeSetup, around: Circumstances): Iterable<Objection> {
  if (old.backupDir !== null && next.backupDir === null)
    yield risky('quorate.backup.dir', 'no more backups would be saved', 'Name a directory');
  if (old.values[TIERED] === 'true' && next.values[TIERED] !== 'true')
    yield risky(TIERED, 'messages in tiered storage could not be read', 'Turn it off for each topic first');
  const has = ({ jars }: NodeSetup, codec: string): boolean => jars?.some((jar) => jar.includes(codec)) ?? true;
  const lost = CODECS.filter((codec) => has(old, codec) && !has(next, codec));
  if (lost.length > 0) {
    const what = `the new Kafka lacks ${lost.join(', ')}, so compressed messages would fail`;
    yield risky('KAFKA_HOME', what, 'Unpack the whole release again');
  }
  yield* replicaObjections(old, next, around.brokerCount);
  for (const key of Object.keys({ ...old.values, ...next.values }))
    if (DELETES.test(key) && old.values[key] !== next.values[key])
      yield { kind: 'warning', key, text: 'it decides what brokers delete, and applies to existing data' };
}

function* replicaObjections(old: NodeSetup, next: NodeSetup, brokerCount: number): Iterable<Objection> {
  const countOf = ({ values }: NodeSetup, key: string): number => Number(values[key] ?? REPLICA_COUNTS[key]);
  for (const key of Object.keys(REPLICA_COUNTS)) {
    const [before, after] = [countOf(old, key), countOf(next, key)];
    const keep = `Keep it at ${before}`;
    if (after < before) yield risky(key, `it would fall to ${after}, so messages would have fewer copies`, keep);
    if (!(after > before)) continue;
    if (brokerCount > 0 && after > brokerCount)
      yield risky(key, `${after} is more than the number of brokers, ${brokerCount}`, 'Add brokers first');
    else if (key.includes('min.') && after >= Math.max(USUAL_FACTOR, countOf(next, FACTOR)))
      yield risky(key, `topics with ${after} replicas would refuse writes whenever a broker is away`, keep);
  }
}
