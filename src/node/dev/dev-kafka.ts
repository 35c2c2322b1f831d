/** Writes the files of real Kafka brokers for `quorate dev --kafka`, and has the commands that run them. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Random } from '../../base/random.ts';
import { formatForBroker } from '../../directories/broker-directories.ts';
import { isFormatted } from '../../directories/format-node.ts';
import { javaProgram } from '../../jvm/kafka-release.ts';
import type { DevBroker, DevLayout } from './dev-layout.ts';

/** Enough for a few thousand partitions; Kafka's own default is 1 GiB. */
const HEAP = '-Xmx256m';
/** For a quick start and little memory. */
const JVM = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dorg.slf4j.simpleLogger.showDateTime=true'];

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

/** The command that runs a broker, program first. */
export function kafkaBrokerCommand(classPath: string, propertiesFile: string): readonly string[] {
  return [javaProgram(), HEAP, ...JVM, '-cp', classPath, 'kafka.Kafka', propertiesFile];
}
