/** Translates a node's configuration into the options of its driver. */
import { randomBytes } from 'node:crypto';
import { uuidFromBytes } from '../../base/uuid.ts';
import { type GroupRanges, type NodeConfig, QUORATE } from '../../config/config.ts';
import { SETTINGS } from '../../config/settings.ts';
import { topicDefaultsIn } from '../../controller/configs/file-defaults.ts';
import type { DriverOptions } from '../../engine/driver/options.ts';
import { tokenSigner } from '../../net/sasl/token-signer.ts';

function groupSettings(groups: GroupRanges): NonNullable<DriverOptions['groupSettings']> {
  const names = Object.keys(SETTINGS.groups) as (keyof GroupRanges)[];
  return new Map(names.map((name) => [SETTINGS.groups[name].kafka?.key ?? name, groups[name]]));
}

/** Addresses of controllers whose ids are unknown. As in Kafka, they get ids from -2 downwards. */
function unnamedPeers({ bootstrapServers }: NodeConfig): DriverOptions['bootstrapVoters'] {
  return bootstrapServers.map((server, index) => ({ id: -2 - index, endpoints: [{ name: QUORATE, ...server }] }));
}

export function driverOptions(config: NodeConfig): DriverOptions {
  return {
    nodeId: config.nodeId,
    incarnationId: uuidFromBytes(randomBytes(16)),
    endpoints: config.endpoints,
    bootstrapVoters: [...config.controllers, ...unnamedPeers(config)],
    autoJoin: config.quorum.autoJoin,
    timers: config.timers,
    limits: config.limits,
    groupSettings: groupSettings(config.groups),
    topicDefaults: topicDefaultsIn(config.kafkaValue ?? (() => null)),
    policies: config.policies,
    healing: config.healing,
    sickBrokers: config.sickBrokers,
    log: config.log,
    defaults: config.defaults,
    tokens: {
      signToken: tokenSigner(config.security.tokenSecretKey),
      tokenMaxLifetimeMs: config.timers.tokenMaxLifetimeMs,
      tokenExpiryTimeMs: config.timers.tokenExpiryTimeMs,
      tokenExpiryCheckIntervalMs: config.timers.tokenExpiryCheckIntervalMs,
      maxTokensPerOwner: config.limits.maxTokensPerOwner,
    },
  };
}
