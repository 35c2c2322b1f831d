/** The image `quorate-server`, as deploy/compose/nodes.yaml runs it. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { NODE_IDS } from '../machines/addresses.ts';
import { ComposeServices } from './compose.ts';
import { Hosts } from './hosts.ts';
import { SERVER_IMAGE } from './images.ts';
import { podman } from './podman.ts';
import { Producer } from './producer.ts';

const VARIABLES = { QUORATE_SERVER_IMAGE: SERVER_IMAGE, QUORATE_CLUSTER_ID: 'vPeOCWypqUOSepEvx0cbog' };
/** The producer gets this many acknowledgements in each of five phases. */
const MESSAGES = 20_000;

test('three nodes lose none of 100,000 messages when one is killed and all restart in turn', async () => {
  const hosts = new Hosts();
  const services = new ComposeServices(hosts, 'nodes.yaml', 'node');
  const nodes = { 1: services.start(1, VARIABLES), 2: services.start(2, VARIABLES), 3: services.start(3, VARIABLES) };
  const quorate = (...args: readonly string[]): string => nodes[1].exec('quorate', ...args);
  for (const id of NODE_IDS) await nodes[id].untilHealthy();
  expect(nodes[1].tryExec('touch', '/etc/quorate/file').error).toContain('Read-only file system');
  // The format of deploy/docker/log4j2.yaml.
  expect(nodes[1].log(2000)).toMatch(/Kafka Server started \(kafka\.server\.KafkaRaftServer\)/);
  const brokers = NODE_IDS.map((id) => `node-${id}:9092`);
  const producer = new Producer(hosts, brokers, quorate);
  await producer.goesOn(MESSAGES);

  const leader: keyof typeof nodes = JSON.parse(quorate('quorum', 'describe', '--status', '-o', 'json')).leaderId;
  nodes[leader].kill();
  await producer.goesOn(MESSAGES);
  await nodes[leader].start().untilHealthy();

  for (const id of NODE_IDS) {
    quorate('cluster', 'ok-to-stop', '--id', `${id}`, '--wait', '90');
    expect(nodes[id].stop()).toBe(0);
    const data = podman('volume', 'inspect', '--format={{.Mountpoint}}', hosts.volume(`node-${id}`));
    expect(existsSync(join(data, '.kafka_cleanshutdown')), `broker ${id} has closed its logs`).toBe(true);
    // As in an upgrade, only the volume stays.
    nodes[id].remove();
    nodes[id] = services.start(id, VARIABLES);
    await producer.goesOn(MESSAGES);
    await nodes[id].untilHealthy();
  }

  quorate('cluster', 'health', '--wait', '90');
  const acknowledged = producer.stopAndCheck();
  console.log(`${acknowledged} messages were acknowledged, and all were read`);
  expect(acknowledged).toBeGreaterThanOrEqual(5 * MESSAGES);
});
