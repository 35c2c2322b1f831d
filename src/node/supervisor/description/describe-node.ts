/** Describes the node that runs in this process. */
import { availableParallelism, release, totalmem, type } from 'node:os';
import { bytesText } from '../../../base/text/amount-text.ts';
import { type NodeConfig, type PortConfig, QUORATE } from '../../../config/config.ts';
import { thisMachine } from '../../../config/host-environment.ts';
import type { KafkaBroker } from '../../../config/kafka/kafka-broker.ts';
import type { NodeSetup } from '../../../schema/commands/reports/node-setup.ts';
import type { DescribeNode, PortProtection } from '../../../schema/node-description.ts';
import type { NodeLogger } from '../../../server/runtime/logger.ts';
import { ownVersion } from '../../../server/runtime/own-version.ts';
import type { LimitWatch } from '../../watch/limits/limit-watch.ts';
import type { SocketShutdown } from '../broker/socket-shutdown.ts';
import { shareableLines } from './hide-secrets.ts';
import { brokerSettings, controllerSettings } from './node-settings.ts';

export interface DescribedNode {
  readonly config: NodeConfig;
  readonly logger: Pick<NodeLogger, 'recentLines'>;
  readonly limits: Pick<LimitWatch, 'measured'>;
  /** These two are left out if it runs no broker. */
  readonly broker?: Pick<KafkaBroker, 'properties' | 'dirs'>;
  readonly sockets?: Pick<SocketShutdown, 'means' | 'limit'>;
}

/** It reads all files now: later they may have changed, or their disk may hang. */
export function nodeDescriber({ config, logger, limits, broker, sockets }: DescribedNode): DescribeNode {
  const ofController = controllerSettings(config);
  const ofBroker = brokerSettings(broker?.properties ?? new Uint8Array(), thisMachine.environment);
  const secrets = [...new Set([...ofController.secrets, ...ofBroker.secrets])];
  const version = ownVersion();
  return async ({ includeLog }) => ({
    nodeId: config.nodeId,
    release: version,
    platform: platformText(),
    runsAsRoot: isRoot(),
    settings: ofController.shown,
    brokerSettings: ofBroker.shown,
    ports: config.ports.map(protectionOf),
    dataDirs: [...(broker?.dirs ?? []), config.dir],
    limits: limits.measured,
    disconnectProblem: sockets === undefined ? null : disconnectProblemOf(sockets),
    logLines: includeLog ? await shareableLines(logger.recentLines?.() ?? [], secrets) : [],
  });
}

/** What a node with only a broker puts into its reports. */
export function brokerNodeSetup(sockets: Pick<SocketShutdown, 'means' | 'limit'>): Omit<NodeSetup, 'maxOpenFiles'> {
  return { release: ownVersion(), runsAsRoot: isRoot(), disconnectProblem: disconnectProblemOf(sockets) };
}

function isRoot(): boolean {
  return process.geteuid?.() === 0;
}

function disconnectProblemOf({ means, limit }: Pick<SocketShutdown, 'means' | 'limit'>): string | null {
  return means === 'agent' ? `the node has only the agent, which cannot run in a frozen JVM: ${limit}` : limit;
}

function protectionOf({ names, security: { protocol, sasl } }: PortConfig): PortProtection {
  return {
    listener: names.find((name) => name !== QUORATE) ?? QUORATE,
    isEncrypted: protocol !== 'plaintext',
    needsLogin: protocol === 'mtls' || sasl !== null,
  };
}

function platformText(): string {
  const machine = `${availableParallelism()} processors, ${bytesText(totalmem())}`;
  return `${type()} ${release()} ${process.arch}, Node ${process.versions.node}, ${machine}`;
}
