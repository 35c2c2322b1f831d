/** min.insync.replicas=2 is only in the files of real brokers. The controllers have the default of 1. */
import { inspect } from 'node:util';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import type { Overview } from '../../../src/server/console/api.ts';
import { freePorts, quorate } from '../../e2e/cluster.ts';
import { run } from '../../e2e/program.ts';
import { TIMEOUT_MS, until } from '../../e2e/until.ts';
import { newProducer } from './kafka-client.ts';
import { KafkaProcesses } from './kafka-processes.ts';

const properties = ['min.insync.replicas=2'];
/** The share of a third broker is two replicas of `pairs`, and three of `singles`. */
const ASSIGNMENTS = { pairs: '101:102,102:101,101:102', singles: '101,102,101,102,101,102,101,102,101' };
const NEW_BROKER = 103;
const POLL = { timeout: TIMEOUT_MS, interval: 200 };

describe.skipIf(kafkaProblem() !== null)("a minimum that is only in the brokers' files", { timeout: 200_000 }, () => {
  let cluster: KafkaProcesses;
  let httpPorts: readonly number[];
  const onCluster = (line: string): string[] => [...line.split(' '), '--bootstrap-controller', cluster.controllers];
  const get = (port: number, path: string): Promise<Response> => fetch(`http://127.0.0.1:${port}${path}`);

  async function inSyncOnNewBroker(topic: string): Promise<number> {
    const partitions = (await cluster.describeTopics([topic])).flatMap((each) => each.partitions);
    return partitions.filter(({ isr, replicas }) => isr.includes(NEW_BROKER) && isr.length === replicas.length).length;
  }

  /** The partitions under min ISR by `cluster health`, and by the metric and the console of each controller. */
  async function counts(): Promise<unknown> {
    const health = /(\d+) under min ISR/.exec((await run(onCluster('cluster health'))).stdout)?.[1];
    const metricAt = async (port: number): Promise<number> =>
      Number(/^quorate_partitions_under_min_isr (\d+)$/m.exec(await (await get(port, '/metrics')).text())?.[1]);
    const consoleAt = async (port: number): Promise<number> =>
      ((await (await get(port, '/api/overview')).json()) as Overview).partitions.underMinIsr;
    return {
      health: Number(health),
      metrics: await Promise.all(httpPorts.map(metricAt)),
      consoles: await Promise.all(httpPorts.map(consoleAt)),
    };
  }
  const everywhere = (count: number): unknown => ({
    health: count,
    metrics: [count, count, count],
    consoles: [count, count, count],
  });

  beforeAll(async () => {
    vi.stubEnv('QUORATE_HEALING_ENABLED', 'true').stubEnv('QUORATE_HEALING_DELAY_MS', '2000');
    httpPorts = await freePorts(3);
    cluster = await KafkaProcesses.start(3, (id) => [`quorate.http.listener=127.0.0.1:${httpPorts[id - 1]}`]);
    await Promise.all([101, 102].map((id) => cluster.startBroker(id, { properties })));
    for (const [topic, lists] of Object.entries(ASSIGNMENTS))
      await quorate(...onCluster(`topics create --topic ${topic} --replica-assignment ${lists}`));
  }, 240_000);
  afterAll(async () => {
    vi.unstubAllEnvs();
    await cluster?.destroy();
  });

  test('healing gives a new broker no partition that would refuse writes while it is copied', async () => {
    await cluster.startBroker(NEW_BROKER, { properties });
    await until(async () => (await inSyncOnNewBroker('pairs')) > 0, 'healing to move a replica');
    await quorate(...onCluster('jobs follow'));
    await quorate(...onCluster('configs alter --broker-defaults --add-config quorate.healing.paused=true'));
    expect([await inSyncOnNewBroker('pairs'), await inSyncOnNewBroker('singles')]).toEqual([2, 0]);
  });

  test('ok-to-stop predicts the count of cluster health, the metrics and the consoles', async () => {
    expect(await counts()).toEqual(everywhere(0));
    const { stdout } = await run(onCluster(`cluster ok-to-stop --id ${NEW_BROKER} -o json`));
    expect(JSON.parse(stdout)).toMatchObject({
      problems: [{ code: 'under-min-isr-partitions' }],
      underMinIsrPartitions: 2,
    });
    await cluster.kill(`broker-${NEW_BROKER}`, 'SIGTERM');
    await expect.poll(counts, POLL).toEqual(everywhere(2));
  });

  test('the brokers do refuse writes to these partitions', async () => {
    const partitions = (await cluster.describeTopics(['pairs'])).flatMap((each) => each.partitions);
    const partition = partitions.findIndex(({ replicas }) => replicas.includes(NEW_BROKER));
    const write = async (): Promise<string> => {
      const producer = newProducer(cluster.brokers.slice(0, 2), { retries: 0 });
      const sent = producer.send({ messages: [{ topic: 'pairs', value: 'refused', partition }], acks: -1 });
      const outcome = await sent.catch((error: unknown) => error);
      await producer.close();
      return inspect(outcome, { depth: null });
    };
    // A broker may still name the old leader.
    await expect.poll(write, POLL).toContain("'NOT_ENOUGH_REPLICAS'");
  });

  test('controllers that have restarted learn the minimum again', async () => {
    for (const id of cluster.controllerIds) await cluster.kill(`controller-${id}`);
    for (const id of cluster.controllerIds) cluster.startController(id);
    await expect.poll(counts, POLL).toEqual(everywhere(2));
  });
});
