/** Writes the configuration and the files of a node that Kafka has run. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { epoch } from '../../../src/base/ids.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import { writeKafkaQuorumState } from '../../../src/migration/kafka-files/kafka-controller.ts';
import { type Entry, writeKafkaFiles } from '../../migration/kafka-files/kafka-log-files.ts';

export const KAFKA_CHECKPOINT = 'what kafka-storage wrote';

export interface KafkaNodeShape {
  readonly id: number;
  /** The ports of the voters, whose ids begin at 1. */
  readonly ports: readonly number[];
  readonly log: readonly Entry[];
  /** 0 or left out: there is no snapshot. */
  readonly snapshotEnd?: number;
  /** Default: the-cluster. */
  readonly clusterId?: string;
  readonly hasBroker?: boolean;
  readonly lines?: readonly string[];
}

export interface KafkaNode {
  readonly file: string;
  /** Its log.dirs. */
  readonly home: string;
}

export function writeKafkaNode(dir: string, shape: KafkaNodeShape): KafkaNode {
  const { id, ports, log, snapshotEnd, clusterId = 'the-cluster', hasBroker = false, lines = [] } = shape;
  const [file, home] = [join(dir, `server-${id}.properties`), join(dir, `node-${id}`)];
  const all = [
    `process.roles=${hasBroker ? 'broker,' : ''}controller`,
    `node.id=${id}`,
    `controller.quorum.voters=${ports.map((port, index) => `${index + 1}@127.0.0.1:${port}`).join()}`,
    `listeners=${hasBroker ? 'PLAINTEXT://127.0.0.1:0,' : ''}CONTROLLER://127.0.0.1:${ports[id - 1]}`,
    'controller.listener.names=CONTROLLER',
    `log.dirs=${home}`,
    ...lines,
  ];
  mkdirSync(home, { recursive: true });
  writeFileSync(file, `${all.join('\n')}\n`);
  writeKafkaFiles(new NodeDisk(home), id, log, snapshotEnd);
  writeKafkaQuorumState(new NodeDisk(home), epoch(log.at(-1)?.epoch ?? 0), []);
  writeFileSync(join(home, 'bootstrap.checkpoint'), KAFKA_CHECKPOINT);
  const identity = join(home, 'meta.properties');
  writeFileSync(identity, readFileSync(identity, 'utf8').replace('the-cluster', clusterId));
  return { file, home };
}
