/** The keys that are known to hold no secret. A test compares them with the keys that Kafka defines. */
import { isSecretConfig } from '../secret-configs.ts';
import { KEYS_OF_KAFKA } from './kafka/find-setting.ts';

const OF_BROKERS = [...KEYS_OF_KAFKA].filter((key) => !isSecretConfig(key)).join(' ');

const OF_TOPICS = `
  cleanup.policy delete.retention.ms errors.deadletterqueue.group.enable file.delete.delay.ms flush.messages flush.ms
  follower.replication.throttled.replicas index.interval.bytes leader.replication.throttled.replicas
  local.retention.bytes local.retention.ms max.compaction.lag.ms max.message.bytes message.downconversion.enable
  message.format.version message.timestamp.after.max.ms message.timestamp.before.max.ms
  message.timestamp.difference.max.ms message.timestamp.type min.cleanable.dirty.ratio min.compaction.lag.ms preallocate
  remote.copy.lag.bytes remote.copy.lag.ms remote.log.copy.disable remote.log.delete.on.disable remote.storage.enable
  retention.bytes retention.ms segment.bytes segment.index.bytes segment.jitter.ms segment.ms`;

/** Quorate's other keys have numbers and switches. */
const OF_QUORATE = `
  quorate.accepted.risks quorate.policies.protectedTopics quorate.protected.topics quorate.unprotected.topics
  quorate.accepted.losses quorate.console.hostNames quorate.early.failover.topics quorate.leader.racks
  quorate.backup.dir quorate.http.listener quorate.ignored.keys quorate.log.level quorate.lossless.topics
  quorate.metrics.compat quorate.policies.fixedSettings quorate.policies.topicNamePattern quorate.unchecked.listeners`;

export const HARMLESS_KEYS: ReadonlySet<string> = new Set([OF_BROKERS, OF_TOPICS, OF_QUORATE].join('').match(/\S+/g));
