/** The archive and the systemd unit, installed by the commands of docs/deploy.md on a Debian without Node. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import type { Container } from './container.ts';
import { Hosts } from './hosts.ts';
import { ARCHIVE, MACHINE_IMAGE, VERSION } from './images.ts';
import { Producer } from './producer.ts';

const FILE = '/etc/quorate/server.properties';
const CONTROLLER = [
  'node.id=1',
  'controller.quorum.voters=1@kafka-1:9093',
  'controller.listener.names=CONTROLLER',
  'log.dirs=/var/lib/quorate/data',
];

/** The first block of commands below a heading, with its placeholders filled in. */
function commandsOf(heading: string): string {
  const [, section = ''] = readFileSync('docs/deploy.md', 'utf8').split(`# ${heading}\n`);
  const [block] = /(^ {4}.*\n)+/m.exec(section) ?? [];
  if (block === undefined) throw new Error(`docs/deploy.md has no commands below "${heading}"`);
  return block
    .replaceAll('VERSION-linux-x64', `${VERSION}-linux-${process.arch}`)
    .replaceAll('CLUSTER_ID', 'vPeOCWypqUOSepEvx0cbog');
}

const unit = (machine: Container, property: string): string =>
  machine.exec('systemctl', 'show', '--value', `--property=${property}`, 'quorate');

const journal = (machine: Container): string => machine.exec('journalctl', '-u', 'quorate', '-o', 'cat', '-n', '2000');

/** Resolves when systemd has learned that the node is ready. */
async function install(hosts: Hosts, properties: readonly string[]): Promise<Container> {
  hosts.addName('kafka-1', 1);
  const machine = hosts.start(1, {
    hostname: 'kafka-1',
    image: MACHINE_IMAGE,
    // Without the capability, systemd cannot make the mounts of the unit, such as those of ProtectSystem.
    flags: ['--systemd=always', '--cap-add=SYS_ADMIN', `--volume=${ARCHIVE}:/root/${basename(ARCHIVE)}:ro`],
    args: [],
  });
  await machine.until(() => machine.tryExec('systemctl', 'is-active', 'multi-user.target').isOk, 'systemd');
  const shell = (script: string): string => machine.exec('sh', '-ec', `cd /root\n${script}`);
  expect(shell('find / -xdev -type f -name node -o -type f -name nodejs -o -name npm')).toBe('');
  shell(commandsOf('From the archive'));
  shell(`printf '%s\\n' ${properties.join(' ')} >server.properties`);
  shell(commandsOf('systemd'));
  await untilActive(machine);
  return machine;
}

function untilActive(machine: Container): Promise<void> {
  const isActive = (): boolean => {
    const state = unit(machine, 'SubState');
    if (state === 'failed' || state === 'auto-restart') throw new Error(`the node has ended:\n${journal(machine)}`);
    return state === 'running';
  };
  return machine.until(isActive, 'the unit');
}

test('systemd watches a controller, restarts it after a kill, and gives up if it is not formatted', async () => {
  const machine = await install(new Hosts(), [
    ...CONTROLLER,
    'process.roles=controller',
    'listeners=CONTROLLER://:9093',
  ]);
  expect(machine.exec('quorate', '--version')).toContain(VERSION);
  expect(machine.exec('head', '-1', '/opt/quorate/node/LICENSE')).toContain('Node.js is licensed');
  expect(machine.exec('grep', ' / / ', `/proc/${unit(machine, 'MainPID')}/mountinfo`)).toContain(' / / ro');
  const lastSign = unit(machine, 'WatchdogTimestampMonotonic');
  await machine.until(() => unit(machine, 'WatchdogTimestampMonotonic') !== lastSign, 'a sign of life');
  expect(unit(machine, 'NRestarts')).toBe('0');

  machine.exec('systemctl', 'kill', '--signal=KILL', 'quorate');
  await machine.until(() => unit(machine, 'NRestarts') === '1' && unit(machine, 'SubState') === 'running', 'a restart');

  machine.exec('systemctl', 'stop', 'quorate');
  machine.exec('rm', '-r', '/var/lib/quorate/data');
  expect(machine.tryExec('systemctl', 'start', 'quorate').isOk).toBe(false);
  expect([unit(machine, 'SubState'), unit(machine, 'ExecMainStatus')]).toEqual(['failed', '5']);
});

test('a node with a broker keeps its messages when systemd stops and starts it', async () => {
  const hosts = new Hosts();
  const machine = await install(hosts, [
    ...CONTROLLER,
    'process.roles=broker,controller',
    'listeners=PLAINTEXT://:9092,CONTROLLER://:9093',
    'advertised.listeners=PLAINTEXT://kafka-1:9092',
    'offsets.topic.replication.factor=1',
  ]);
  const producer = new Producer(hosts, ['kafka-1:9092'], (...args) => machine.exec('quorate', ...args, '-c', FILE));
  await producer.goesOn(5000);

  machine.exec('systemctl', 'stop', 'quorate');
  expect([unit(machine, 'Result'), unit(machine, 'ExecMainStatus')]).toEqual(['success', '0']);
  machine.exec('test', '-e', '/var/lib/quorate/data/.kafka_cleanshutdown');
  machine.exec('systemctl', 'start', '--no-block', 'quorate');
  await untilActive(machine);
  await producer.goesOn(5000);
  expect(producer.stopAndCheck()).toBeGreaterThanOrEqual(10_000);
  // This needs the optional package in the archive, and the system call that the unit allows.
  expect(journal(machine)).toMatch(/kafka-broker-started.*pidfd/);
});
