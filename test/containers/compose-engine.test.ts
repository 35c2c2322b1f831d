/** Docker Compose starts the files in deploy/compose. A producer writes by the published ports. */
import { describe, expect, test } from 'vitest';
import { addressOf } from '../machines/addresses.ts';
import { tryCommand } from '../machines/command.ts';
import { isOnPath } from '../machines/requirements.ts';
import { ComposeEngine } from './compose-engine.ts';
import { Hosts } from './hosts.ts';
import { brokerImage, CONTROLLER_IMAGE, SERVER_IMAGE } from './images.ts';
import { Producer } from './producer.ts';

const HOST = addressOf('clients');
const VARIABLES = {
  QUORATE_IMAGE: CONTROLLER_IMAGE,
  QUORATE_SERVER_IMAGE: SERVER_IMAGE,
  QUORATE_CLUSTER_ID: 'vPeOCWypqUOSepEvx0cbog',
  KAFKA_HOST: HOST,
  KAFKA_BIND: HOST,
  ACCEPT_NO_AUTHENTICATION: 'true',
};
const BROKERS = [29101, 29102, 29103].map((port) => `${HOST}:${port}`);
const MESSAGES = 5_000;

const hasCompose = isOnPath('docker-compose');
if (!hasCompose) console.warn('skipped: there is no docker-compose on the PATH');

function quorateIn(compose: ComposeEngine, service: string): (...args: readonly string[]) => string {
  return (...args) => compose.run('exec', '-T', service, 'quorate', ...args);
}

/** Returns the name of a service that is left. */
function killLeader(compose: ComposeEngine, prefix: string): string {
  const { leaderId } = JSON.parse(quorateIn(compose, `${prefix}-1`)('quorum', 'describe', '--status', '-o', 'json'));
  compose.run('kill', `${prefix}-${leaderId}`);
  return `${prefix}-${(leaderId % 3) + 1}`;
}

describe.skipIf(!hasCompose)('Docker Compose', () => {
  const ID = `QUORATE_CLUSTER_ID=${VARIABLES.QUORATE_CLUSTER_ID}`;
  const read = (file: string, ...variables: readonly string[]): ReturnType<typeof tryCommand> =>
    tryCommand(['env', ...variables, 'docker-compose', '-f', `deploy/compose/${file}`, '--profile=*', 'config']);

  test.each(['compose.yaml', 'kafka.yaml', 'nodes.yaml'])('publishes the ports of %s only on 127.0.0.1', (file) => {
    const { stdout, error } = read(file, ID);
    const published = stdout.match(/published: /g) ?? [];
    expect(published.length, error).toBeGreaterThanOrEqual(3);
    expect(stdout.match(/host_ip: 127\.0\.0\.1\n/g)).toHaveLength(published.length);
  });

  test.each([
    ['kafka.yaml', [ID, 'KAFKA_BIND=0.0.0.0'], 'ACCEPT_NO_AUTHENTICATION'],
    ['nodes.yaml', [ID, 'KAFKA_BIND=0.0.0.0'], 'ACCEPT_NO_AUTHENTICATION'],
    ['nodes.yaml', [ID, 'KAFKA_HOST=kafka.example'], 'KAFKA_BIND'],
    ['nodes.yaml', [], 'QUORATE_CLUSTER_ID'],
  ])('refuses %s with %j, and names %s', (file, variables, name) => {
    expect(read(file, ...variables)).toMatchObject({ isOk: false, error: expect.stringContaining(name) });
  });

  test('runs compose.yaml, whose controllers keep a change after their leader is killed', async () => {
    const compose = await ComposeEngine.start(new Hosts(), 'compose.yaml', VARIABLES);
    await compose.up();
    quorateIn(compose, 'controller-1')(
      'configs',
      'alter',
      '--broker-defaults',
      '--add-config',
      'log.retention.ms=123456',
    );
    const quorate = quorateIn(compose, killLeader(compose, 'controller'));
    expect(quorate('configs', 'describe', '--broker-defaults')).toContain('123456');
    await compose.up();
    quorate('cluster', 'health', '--wait');
  });

  test('runs nodes.yaml, which has every message after a node is killed', async () => {
    const hosts = new Hosts();
    const compose = await ComposeEngine.start(hosts, 'nodes.yaml', VARIABLES);
    await compose.up();
    const producer = new Producer(hosts, BROKERS, quorateIn(compose, 'node-1'));
    await producer.goesOn(MESSAGES);
    const quorate = quorateIn(compose, killLeader(compose, 'node'));
    await producer.goesOn(MESSAGES);
    expect(producer.stopAndCheck()).toBeGreaterThanOrEqual(2 * MESSAGES);
    await compose.up();
    quorate('cluster', 'health', '--wait', '90');
  });

  test('runs the brokers of kafka.yaml, which have every message after a controller and a broker are killed', async () => {
    brokerImage();
    const hosts = new Hosts();
    const compose = await ComposeEngine.start(hosts, 'kafka.yaml', VARIABLES);
    await compose.up('kafka-101', 'kafka-102', 'kafka-103');
    const producer = new Producer(hosts, BROKERS, quorateIn(compose, 'controller-1'));
    await producer.goesOn(MESSAGES);
    killLeader(compose, 'controller');
    compose.run('kill', 'kafka-102');
    await producer.goesOn(MESSAGES);
    expect(producer.stopAndCheck()).toBeGreaterThanOrEqual(2 * MESSAGES);
  });
});
