/** The files that deploy/systemd/install.sh writes for each role. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readProperties } from '../../src/config/kafka/properties-text.ts';

function install(args: string): { status: number | null; stdout: string; stderr: string } {
  return spawnSync('sh', ['deploy/systemd/install.sh', '--print', ...args.split(' ')], { encoding: 'utf8' });
}

function valuesFor(args: string): Record<string, string> {
  return Object.fromEntries(readProperties(install(args).stdout).map(({ key, value }) => [key, value]));
}

test('without options, it writes the template of a combined node', () => {
  const template = readFileSync('deploy/systemd/server.properties', 'utf8');
  const filled = template.replace('@ID@', '2').replace(/@HOST(\d?)@/g, (_, id) => `k${id || 2}`);
  expect(install('2 k1 k2 k3').stdout).toBe(filled);
});

test('a controller alone listens only for the quorum, and five are all super users', () => {
  const values = valuesFor('--role controller --rack b 5 k1 k2 k3 k4 k5');
  expect(values).toMatchObject({
    'process.roles': 'controller',
    'node.id': '5',
    listeners: 'CONTROLLER://:9093',
    'controller.quorum.voters': '1@k1:9093,2@k2:9093,3@k3:9093,4@k4:9093,5@k5:9093',
    'super.users': expect.stringContaining('User:CN=controller-5;User:CN=broker;'),
    'broker.rack': 'b',
  });
  expect(values).not.toHaveProperty(['advertised.listeners']);
});

test('a broker alone advertises its own host, and has the same users as the controllers', () => {
  const [broker, controller] = ['--role broker --host k9 101 k1 k2 k3', '--role controller 1 k1 k2 k3'].map(valuesFor);
  expect(broker).toMatchObject({
    'process.roles': 'broker',
    listeners: 'CLIENTS://:9092,REPLICAS://:9094',
    'advertised.listeners': 'CLIENTS://k9:9092,REPLICAS://k9:9094',
    'super.users': controller?.['super.users'],
    'ssl.principal.mapping.rules': 'RULE:^CN=broker-[0-9]+$/CN=broker/,DEFAULT',
  });
  expect(broker).not.toHaveProperty(['quorate.backup.dir']);
});

test.each([
  ['1 k1 k2', 'three or five voters'],
  ['1 k1 k2 k3 k4', 'three or five voters'],
  ['1 k1 k2 k3 --role broker', "'--role' is no host name"],
  ['ID k1 k2 k3', "'ID' is no id"],
  ['4 k1 k2 k3', 'give --role broker'],
  ['1 k1 k2 k1', 'k1 is named twice'],
  ['1 k1:9093 k2 k3', 'without a port'],
  ['--role ROLE 1 k1 k2 k3', "'ROLE' is no role"],
  ['--role controller --host k2 1 k1 k2 k3', 'voter 1 is k1, but this machine is k2'],
  ['--role broker --host k4 3 k1 k2 k3', 'belong to the voters'],
  ['--role broker --host k2 4 k1 k2 k3', 'k2 is a voter'],
  ['--role broker 4 k1 k2 k3', 'with --host'],
  ['--rack a/b 1 k1 k2 k3', "the rack 'a/b'"],
  ['--rack', '--rack needs a value'],
])('refuses %s', (args, message) => {
  expect(install(args)).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(message) });
});
