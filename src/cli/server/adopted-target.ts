/** The node that `quorate adopt` works on: where Kafka's metadata is, who uses it, and what the other voters say. */

import { shellWord } from '../../base/shell-word.ts';
import type { NodeConfig } from '../../config/config.ts';
import { ENVIRONMENT } from '../../config/environment/environment-source.ts';
import type { KafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { holderOf, javaHolderOf } from '../../engine/storage/directory-lock.ts';
import type { VoterAccess, VoterResponse } from '../../server/join/stand-in/ask-voters.ts';
import { knownVoters } from '../../server/join/stand-in/configured-voters.ts';
import { stateError } from '../errors.ts';
import type { KafkaMetadata } from '../migration/kafka-metadata.ts';
import { brokerHolder } from '../storage/broker-directories.ts';
import { checkNotHeld } from '../storage/format-node.ts';
import { kafkaMetadataIn } from './adopt-node.ts';
import { exists } from './file-tree.ts';
import { guardState } from './kafka-guard.ts';
import { hasIdentity, kafkaLogOf, type NodeLayout } from './node-layout.ts';

/** How long to wait for the other voters. */
export const VOTERS_TIMEOUT_MS = 5_000;

export interface Target {
  readonly node: NodeConfig;
  readonly broker: KafkaBroker | null;
  readonly layout: NodeLayout;
  /** The configuration. */
  readonly file: string;
}

/** The Java process that uses the node's directories; null: there is none. */
export function kafkaPid({ broker, layout }: Target): number | null {
  return broker === null ? javaHolderOf(layout.home) : (brokerHolder(broker)?.pid ?? null);
}

/** Throws if Kafka runs the node, or Quorate does in another process. This one may have taken the lock. */
export function checkStopped(target: Target): void {
  const { home, dir } = target.layout;
  const holder = holderOf(dir);
  checkNotHeld(home, holder === process.pid ? null : holder, 'stop this node first');
  checkNotHeld(home, kafkaPid(target), 'stop Kafka on this node first');
}

export function serverCommand(file: string): string {
  return `quorate server${file === ENVIRONMENT ? '' : ` -c ${shellWord(file)}`}`;
}

export function kafkaCommand(file: string): string {
  return file === ENVIRONMENT ? "Kafka's image" : `kafka-server-start.sh ${shellWord(file)}`;
}

/**
 * The directory to adopt. Throws if there is none, or more than one. `isRolling`: beside a broker too, a log in
 * Kafka's place must not be taken for the broker's copy.
 */
export function findSource(layout: NodeLayout, isRolling = false): string {
  const { files, home, dir } = layout;
  const source = kafkaMetadataIn(layout);
  if (source === null) {
    const what = `${home} has no metadata of Kafka's own controller`;
    throw stateError(`${what}: there is nothing to adopt. A new node begins with \`quorate storage format\``);
  }
  const canKafkaStart = guardState(layout) === null && hasIdentity(files, home) && exists(files, kafkaLogOf(layout));
  if ((home === dir || isRolling) && source !== home && canKafkaStart) {
    const what = `both ${home} and ${source} have a log of Kafka's controller`;
    throw stateError(`${what}. Move away the one that your cluster does not use`);
  }
  return source;
}

/** Asks the voters other than this node. If they are not known, it asks the other bootstrap servers. */
export function askOtherVoters(
  io: VoterAccess,
  config: NodeConfig,
  { clusterId, voters }: Pick<KafkaMetadata, 'clusterId' | 'voters'>,
  timeoutMs: number,
): Promise<readonly VoterResponse[]> {
  const known = knownVoters(config, voters);
  const addresses =
    known.length > 0
      ? known.flatMap(({ id, address }) => (id === config.nodeId ? [] : address))
      : config.bootstrapServers.filter(
          (each) => !config.endpoints.some(({ host, port }) => host === each.host && port === each.port),
        );
  return io.askVoters({ config, clusterId, addresses, timeoutMs });
}
