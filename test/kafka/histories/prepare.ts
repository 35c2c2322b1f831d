/** Makes what all runs share, once: a class archive that shortens each start of Java, and another cluster's disk. */
import assert from 'node:assert/strict';
import { existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { KAFKA_VERSION, kafkaClassPath } from '../../../src/jvm/kafka-release.ts';
import { installKafka } from '../real/kafka-home.ts';
import { Cluster, REST_TIMEOUT_MS } from './cluster.ts';
import { type Layout, nodesOf, type Topic } from './history.ts';
import { HEAP, JVM, Nodes, type Programs, SHOW_TIME } from './nodes.ts';
import { Traffic } from './traffic.ts';

export interface Prepared {
  readonly programs: Programs;
  /** The disk of a broker that has served another cluster. */
  readonly foreignDisk: string;
}

const ONE_NODE: Layout = { name: 'combined', brokers: [1], controllers: [1] };
const OTHER_CLUSTER: Layout = { name: 'separate', brokers: [1], controllers: [9] };

export async function prepare(dir: string, quorate: string): Promise<Prepared> {
  const programs = await preparePrograms(dir, quorate, KAFKA_VERSION);
  const foreignDisk = join(dir, `foreign-disk-${KAFKA_VERSION}`);
  if (!existsSync(foreignDisk)) {
    const scratch = join(dir, 'preparation');
    const nodes = await Nodes.create(scratch, OTHER_CLUSTER, 'kafka', programs);
    await useCluster(nodes, 4);
    renameSync(nodes.disk(1), foreignDisk);
    rmSync(scratch, { recursive: true });
  }
  return { programs, foreignDisk };
}

export async function preparePrograms(dir: string, quorate: string, release: string): Promise<Programs> {
  const archive = join(dir, `kafka-${release}.jsa`);
  const archiveOptions = [`-XX:SharedArchiveFile=${archive}`];
  const kafkaHome = release === KAFKA_VERSION ? null : join(dir, `kafka-${release}`);
  if (kafkaHome !== null && !existsSync(kafkaHome))
    await installKafka(kafkaHome, release, [...HEAP, ...JVM, SHOW_TIME, ...archiveOptions]);
  const classPath = kafkaHome === null ? await kafkaClassPath(release) : join(kafkaHome, 'libs', '*');
  const programs = { quorate, release, kafkaHome, classPath, archiveOptions };
  if (!existsSync(archive)) {
    const scratch = join(dir, 'preparation');
    const written = join(scratch, 'classes.jsa');
    const writing = { ...programs, archiveOptions: [`-XX:ArchiveClassesAtExit=${written}`] };
    await useCluster(await Nodes.create(scratch, ONE_NODE, 'kafka', writing), 1);
    renameSync(written, archive);
    rmSync(scratch, { recursive: true });
  }
  return programs;
}

/** Gives a cluster a short life, in which its controller starts so many times, and stops it in order. */
async function useCluster(nodes: Nodes, starts: number): Promise<void> {
  const cluster = new Cluster(nodes, (problem) => assert.fail(`${problem}: see ${nodes.logFile(1)}`));
  const topic: Topic = { name: 'scratch', replicas: [1], minIsr: 1, allowsUnclean: false, isCompacted: false };
  const traffic = new Traffic(cluster, [topic], 0);
  try {
    for (let start = 0; start < starts; start++) {
      await cluster.kill(nodes.layout.controllers);
      cluster.start(nodesOf(nodes.layout));
      await cluster.settle();
    }
    await traffic.create(nodes.brokerPort(1), traffic.names);
    await traffic.outcomes(REST_TIMEOUT_MS);
    for (const id of nodesOf(nodes.layout)) assert(await nodes.stop(id, REST_TIMEOUT_MS), `node ${id} does not stop`);
  } finally {
    cluster.client.close();
    await nodes.killAll();
  }
}
