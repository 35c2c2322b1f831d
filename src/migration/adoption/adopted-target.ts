/** The node that `quorate adopt` works on: where Kafka's metadata is, who uses it, and what the other voters say. */

import { stateError, usageError } from '../../base/common-errors.ts';
import type { Host } from '../../base/host.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import type { NodeConfig } from '../../config/config.ts';
import { ENVIRONMENT } from '../../config/environment/environment-source.ts';
import type { KafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { brokerHolder } from '../../directories/broker-directories.ts';
import { exists, LocalFiles } from '../../directories/file-tree.ts';
import { checkNotHeld } from '../../directories/format-node.ts';
import { holderOf, javaHolderOf } from '../../engine/storage/directory-lock.ts';
import type { KafkaMetadata } from '../kafka-files/kafka-metadata.ts';
import type { VoterAccess, VoterResponse } from '../stand-in/ask-voters.ts';
import { knownVoters } from '../stand-in/configured-voters.ts';
import { kafkaMetadataIn } from './adopt-node.ts';
import { adoptCommand, guardState, refuseInterruptedStep } from './kafka-guard.ts';
import { hasIdentity, kafkaLogOf, localLayout, type NodeLayout } from './node-layout.ts';

/** How long to wait for the other voters. */
export const VOTERS_TIMEOUT_MS = 5_000;

export interface Target {
  readonly node: NodeConfig;
  readonly broker: KafkaBroker | null;
  readonly layout: NodeLayout;
  /** The configuration. */
  readonly file: string;
}

export type AdoptionHost = Pick<Host, 'err' | 'random' | 'wallMs'> & VoterAccess;

export interface AdoptOptions {
  /** Nothing will be carried out, so Kafka may be running. */
  readonly dryRun: boolean;
  /** Rejects if the node could not start on this machine. */
  checkStartable(clusterId: string): Promise<void>;
}

/** Throws INVALID_ARGUMENT for a node with only a broker. */
export function targetOf(
  configured: Pick<Target, 'file' | 'broker'> & { readonly controller: NodeConfig | null },
): Target {
  const { file, controller: node, broker } = configured;
  if (node === null)
    throw usageError(`${file} has only a broker, which needs no adoption: it works with either controller`);
  return { node, broker, layout: localLayout(node, broker), file };
}

/** Whether the node's file has controller.quorum.voters. */
export function hasStaticVoters({ node, broker }: Target): boolean {
  return broker?.hasVoters ?? Boolean(node.kafkaConfigs?.['controller.quorum.voters']);
}

/** The Java process that uses the node's directories; null: there is none. */
function kafkaPid({ broker, layout }: Target): number | null {
  return broker === null ? javaHolderOf(layout.home) : (brokerHolder(broker)?.pid ?? null);
}

/** Throws if Kafka runs the node, or Quorate does in another process. This one may have taken the lock. */
export function checkStopped(target: Target): void {
  const { home, dir } = target.layout;
  const holder = holderOf(dir);
  checkNotHeld(home, holder === process.pid ? null : holder, 'stop this node first');
  checkNotHeld(home, kafkaPid(target), 'stop Kafka on this node first');
}

/** Like `checkStopped`, but a dry run may read beside Kafka, and gets its process id. null: the node is stopped. */
export function kafkaPidOrStopped(target: Target, dryRun: boolean): number | null {
  const pid = dryRun ? kafkaPid(target) : null;
  if (pid === null) checkStopped(target);
  return pid;
}

/** The process that runs the node: Quorate's, or else Kafka's; null: the node is stopped. */
export function runningPid(target: Target): number | null {
  return holderOf(target.layout.dir) ?? kafkaPid(target);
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
  { clusterId, voters, state }: Pick<KafkaMetadata, 'clusterId' | 'voters'> & Partial<Pick<KafkaMetadata, 'state'>>,
  timeoutMs: number,
): Promise<readonly VoterResponse[]> {
  const known = knownVoters(config, voters);
  const addresses =
    known.length > 0
      ? known.flatMap(({ id, address }) => (id === config.nodeId ? [] : address))
      : config.bootstrapServers.filter(
          (each) => !config.endpoints.some(({ host, port }) => host === each.host && port === each.port),
        );
  const stored = state?.configs.configsOf('BROKER', String(config.nodeId));
  return io.askVoters({ config, ...(stored?.size && { stored }), clusterId, addresses, timeoutMs });
}

/**
 * Rejects a directory that has metadata of Kafka's own controller: a new controller would begin without it. `dir`: the
 * directory of this node's controller, `file`: the configuration.
 */
export function refuseKafkaMetadata({ dirs: [first] }: KafkaBroker, dir: string, file: string): void {
  const layout = { files: new LocalFiles(), home: first, dir };
  refuseInterruptedStep(layout, file);
  if (kafkaMetadataIn(layout) === null) return;
  const what = `${first} has the metadata of Kafka's own controller`;
  throw stateError(
    `${what}. To keep that metadata, run \`${adoptCommand(file)}\`, with --rolling while the other controllers run`,
  );
}
