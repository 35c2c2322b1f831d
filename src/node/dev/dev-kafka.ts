/** The real Kafka brokers of `quorate dev --kafka`: their files, their variables and their JVMs. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Random } from '../../base/random.ts';
import { formatForBroker } from '../../directories/broker-directories.ts';
import { isFormatted } from '../../directories/format-node.ts';
import type { DevBroker, DevLayout } from './dev-layout.ts';

/** For `quorate server`, which runs each broker. */
export const KAFKA_VARIABLES = {
  // Always the release that Quorate fetches.
  KAFKA_HOME: '',
  // Enough for a few thousand partitions; Kafka's own default is 1 GiB.
  KAFKA_HEAP_OPTS: '-Xmx256m',
  // For a quick start and little memory.
  KAFKA_JVM_PERFORMANCE_OPTS: '-XX:+UseSerialGC -XX:TieredStopAtLevel=1',
} as const;

/** Writes a broker's server.properties, and formats its directory on the first start. Returns the file. */
export function writeKafkaBroker(layout: DevLayout, broker: DevBroker, random: Random): string {
  const { config, bootstrap, brokers } = layout;
  const logs = join(broker.dir, 'logs');
  mkdirSync(logs, { recursive: true });
  if (!isFormatted(logs)) formatForBroker(logs, { clusterId: config.clusterId ?? '', nodeId: broker.id }, random);
  const replicas = Math.min(3, brokers.length);
  const lines = [
    "# An unmodified Kafka broker whose controllers are Quorate's. Written by `quorate dev --kafka` at each start.",
    'process.roles=broker',
    `node.id=${broker.id}`,
    `listeners=PLAINTEXT://127.0.0.1:${broker.port}`,
    '# The listener name of the controllers, and the address of the first one.',
    'controller.listener.names=QUORATE',
    `controller.quorum.bootstrap.servers=${bootstrap.join(',')}`,
    `log.dirs=${logs}`,
    `min.insync.replicas=${config.defaults.minInsyncReplicas}`,
    `offsets.topic.replication.factor=${replicas}`,
    `transaction.state.log.replication.factor=${replicas}`,
    `transaction.state.log.min.isr=${Math.max(1, replicas - 1)}`,
    '# Small values, for a single machine.',
    'log.cleaner.dedupe.buffer.size=2097152',
    'group.initial.rebalance.delay.ms=0',
  ];
  const file = join(broker.dir, 'server.properties');
  writeFileSync(file, `${lines.join('\n')}\n`);
  return file;
}

/** Takes a line of a node's log. Returns the process id of its JVM from then on; null: none runs. */
export function jvmAfter(line: string, pidBefore: number | null): number | null {
  if (line.includes('"event":"kafka-broker-ended"')) return null;
  const started = /"event":"kafka-broker-started","pid":(\d+)/.exec(line);
  return started === null ? pidBefore : Number(started[1]);
}
