/** `quorate storage info`: shows which cluster and node the directories of a configuration belong to. */
import { existsSync, statSync } from 'node:fs';
import { caught, QuorateError } from '../../base/error.ts';
import type { NodeConfig } from '../../config/config.ts';
import { type KafkaBroker, loadKafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { readBrokerDirectories } from '../../directories/broker-directories.ts';
import { identityProblem, inDirectory, readIdentity } from '../../directories/format-node.ts';
import { type KafkaIdentity, loadKafkaIdentity } from '../../directories/kafka-identity.ts';
import { refuseKafkaMetadata } from '../../migration/adoption/adopted-target.ts';
import { localLayout } from '../../migration/adoption/node-layout.ts';
import { standInIdentity } from '../../migration/adoption/stand-in-files.ts';
import type { CliContext } from '../cli-context.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import type { NodeOptions } from '../options.ts';
import { readNode } from '../read-config.ts';

interface Inspection {
  readonly dir: string;
  readonly isDirectory: boolean;
  readonly identity: KafkaIdentity | null;
  readonly problem: string | null;
}

export function info({ io, print, exitWith }: CliContext, options: NodeOptions): void {
  const broker = loadKafkaBroker(options.config);
  const node = broker === null || broker.hasController ? readNode(io, options) : null;
  const ofController = node === null ? null : inspectController(node, broker);
  const ofBroker = broker?.dirs.map((dir) => inspect(dir, () => inDirectory(dir, loadKafkaIdentity))) ?? [];
  const all = ofController === null ? ofBroker : [ofController, ...ofBroker];
  const directories = all.filter(({ isDirectory }) => isDirectory).map(({ dir }) => dir);
  const identity = all.find((each) => each.identity !== null)?.identity ?? null;
  const metadata = identity === null ? null : propertiesOf(identity);
  const problems = all.flatMap(({ problem }) => problem ?? []);
  if (broker !== null && ofBroker[0]?.problem === null) {
    const checked = caught(() => readBrokerDirectories(broker, identity?.clusterId ?? null));
    if (checked instanceof QuorateError && !problems.includes(checked.message)) problems.push(checked.message);
  }
  const fields = Object.entries(metadata ?? {}).map(([key, value]) => `${key}=${value}`);
  print({ directories, metadata, problems }, () => [
    ...listLines('Found log directory:', 'Found log directories:', directories),
    ...(metadata === null ? [] : [`Found metadata: {${fields.join(', ')}}`, '']),
    ...listLines('Found problem:', 'Found problems:', problems),
  ]);
  if (problems.length > 0) exitWith(EXIT_CODES.failed);
}

function listLines(one: string, many: string, items: readonly string[]): readonly string[] {
  return items.length === 0 ? [] : [items.length === 1 ? one : many, ...items.map((item) => `  ${item}`), ''];
}

/** The content of meta.properties, sorted by key. */
function propertiesOf({ version, clusterId, nodeId, directoryId }: KafkaIdentity): Record<string, string | number> {
  return {
    ...(version === 0 ? { 'broker.id': nodeId } : {}),
    'cluster.id': clusterId,
    ...(directoryId === null ? {} : { 'directory.id': directoryId }),
    ...(version === 0 ? {} : { 'node.id': nodeId }),
    version,
  };
}

function inspectController(node: NodeConfig, broker: KafkaBroker | null): Inspection {
  const found = inspect(node.dir, () => {
    const identity = readIdentity(node.dir);
    return standInIdentity(localLayout(node, broker)) ?? (identity === null ? null : { ...identity, version: 1 });
  });
  if (found.identity !== null) return { ...found, problem: identityProblem(found.identity, node) };
  const refusal = broker === null ? null : caught(() => refuseKafkaMetadata(broker, node.dir, node.file));
  return refusal instanceof QuorateError ? { ...found, problem: refusal.message } : found;
}

function inspect(dir: string, read: () => KafkaIdentity | null): Inspection {
  if (!existsSync(dir)) return { dir, isDirectory: false, identity: null, problem: `${dir} does not exist` };
  if (!statSync(dir).isDirectory())
    return { dir, isDirectory: false, identity: null, problem: `${dir} is not a directory` };
  const identity = caught(read);
  if (identity instanceof QuorateError) return { dir, isDirectory: true, identity: null, problem: identity.message };
  return { dir, isDirectory: true, identity, problem: identity === null ? `${dir} is not formatted.` : null };
}
