/** The same failures under Kafka, stand-ins and Quorate, seen by one Prometheus through the real JMX exporter. */
import { dirname, join, resolve } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import { kafkaProblem, mavenClassPath, projectOf } from '../../../../src/jvm/kafka-release.ts';
import { freePorts } from '../../../e2e/cluster.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { RealPrometheus } from '../../../server/metrics/real-prometheus.ts';
import { isInstalled } from '../../../server/metrics/tools.ts';
import { type ClusterShape, MigratingCluster } from '../migrating-cluster.ts';
import { destroyAfterTest, MIGRATION_TIMEOUT } from '../migration-fixture.ts';
import { RollingMigration } from '../rolling-migration.ts';
import { compileMonitor, HERE, type Monitor } from './monitor.ts';

const [EXPORTER, EXPORTER_VERSION] = ['jmx_prometheus_javaagent', '1.0.1'];
const ACTIVE = 'kafka_controller_kafkacontroller_activecontrollercount';
const OFFLINE = 'kafka_controller_kafkacontroller_offlinepartitionscount';
const UNCLEAN = 'kafka_controller_controllerstats_uncleanleaderelections_total';
const WAIT = { timeout: 60_000, interval: 250 } as const;

const dir = scratchForEachTest();

interface Monitored {
  readonly cluster: MigratingCluster;
  readonly prometheus: RealPrometheus;
  readonly monitor: Monitor;
}

async function exporterJar(): Promise<string> {
  const name = `${EXPORTER}-${EXPORTER_VERSION}`;
  const artifact = `<groupId>io.prometheus.jmx</groupId><artifactId>${EXPORTER}</artifactId><version>${EXPORTER_VERSION}</version>`;
  return join(dirname(await mavenClassPath(name, projectOf([`<dependency>${artifact}</dependency>`]))), `${name}.jar`);
}

async function startMonitored(shape: Partial<ClusterShape>): Promise<Monitored> {
  const [jar, ports, monitor] = await Promise.all([exporterJar(), freePorts(3), compileMonitor(dir)]);
  const targets = ports.map((port) => `127.0.0.1:${port}`);
  const agents = targets.map((target) => `-javaagent:${jar}=${target}:${resolve(HERE, 'exporter.yml')}`);
  const cluster = await MigratingCluster.start({
    ...shape,
    quorum: 'static',
    variablesOf: (id) => ({ KAFKA_OPTS: agents[id - 1] ?? '' }),
  });
  destroyAfterTest(cluster);
  const nodes = targets.map((target, at) => ({ targets: [target], labels: { node: `${at + 1}` } }));
  const config = {
    global: { scrape_interval: '2s', evaluation_interval: '2s' },
    rule_files: ['alerts.yml'],
    scrape_configs: [{ job_name: 'kafka', static_configs: nodes }],
  };
  const prometheus = await RealPrometheus.start(dir, stringify(config), join(HERE, 'alerts.yml'));
  onTestFinished(() => prometheus.stop());
  return { cluster, prometheus, monitor };
}

async function untilValue({ prometheus }: Monitored, query: string, value: number): Promise<void> {
  await expect.poll(() => prometheus.value(query), { ...WAIT, message: query }).toBe(value);
}

/** An alert also ends when its metric is missing, so each voter must show all of them. */
async function untilQuiet(monitored: Monitored): Promise<void> {
  for (const series of [ACTIVE, OFFLINE, UNCLEAN]) await untilValue(monitored, `count(${series})`, 3);
  await untilValue(monitored, 'sum(raft_state{state="leader"})', 1);
  await untilValue(monitored, 'sum(raft_state{state="follower"})', 2);
  await expect.poll(() => monitored.prometheus.firing(), WAIT).toEqual([]);
}

/** Pauses the leader and one more voter. Under Quorate, their JVMs go on. */
async function loseQuorum(monitored: Monitored): Promise<void> {
  const { cluster, prometheus } = monitored;
  await untilQuiet(monitored);
  const paused = (await prometheus.value(`${ACTIVE}{node="1"}`)) === 1 ? [1, 2] : [2, 3];
  for (const id of paused) cluster.signal(id, 'SIGSTOP');
  try {
    await untilValue(monitored, `sum(${ACTIVE})`, 0);
    await prometheus.untilFired('ActiveControllers');
  } finally {
    for (const id of paused) cluster.signal(id, 'SIGCONT');
  }
  await untilQuiet(monitored);
}

/** Stops a voter, and loses a partition's only replica. Both other voters must show that, and the election. */
async function stopAndLosePartition(monitored: Monitored, id: number, topic: string): Promise<void> {
  const { cluster, prometheus, monitor } = monitored;
  const [lost = 0, heir = 0] = cluster.brokerIds.includes(id) ? [id, 3] : cluster.brokerIds;
  const [broker, others] = [cluster.address(heir, 'broker'), `{node!="${id}"}`];
  await monitor('create', broker, topic, lost);
  await untilQuiet(monitored);
  const before = await prometheus.value(`sum(${UNCLEAN}${others})`);
  await cluster.stop(lost);
  await cluster.stop(id);
  await untilValue(monitored, `sum(${OFFLINE}${others})`, 2);
  await prometheus.untilFired('OfflinePartitions');
  await monitor('elect', broker, topic, lost, heir);
  await prometheus.untilFired('UncleanElections');
  await untilValue(monitored, `sum(${UNCLEAN}${others})`, before + 2);
  if (lost !== id) await cluster.startKafka(lost);
  console.info(`the alerts have fired: ${topic}`);
}

describe.skipIf(kafkaProblem() !== null || !isInstalled('prometheus'))("Kafka's alerts", MIGRATION_TIMEOUT, () => {
  test.for([
    ['combined nodes', {}],
    ['separate controllers', { separateBrokers: 2 }],
  ] as const)('fire and end through a migration and the way back, on %s', async ([, shape]) => {
    const monitored = await startMonitored(shape);
    const migration = new RollingMigration(monitored.cluster);
    await loseQuorum(monitored);
    for (const [id, topic] of [
      [1, 'under-kafka'],
      [2, 'with-stand-in'],
    ] as const) {
      await migration.untilMayStop(id);
      await stopAndLosePartition(monitored, id, topic);
      await migration.adoptAndStart(id);
    }
    await migration.migrateNode(3);
    await migration.untilSettled();
    await loseQuorum(monitored);
    for (const [id, topic] of [
      [1, 'under-quorate'],
      [2, 'on-the-way-back'],
    ] as const) {
      await migration.untilMayHandBack(id);
      await stopAndLosePartition(monitored, id, topic);
      await migration.runHandBack(id);
      await monitored.cluster.startKafka(id);
    }
    await migration.handBackRolling(3);
    await untilQuiet(monitored);
  });
});
