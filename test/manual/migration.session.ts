/** The examples of docs/migrate.md, on three combined nodes that begin with Kafka's controllers. */
import { copyFileSync, mkdirSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { MigratingCluster, RARE_SNAPSHOTS } from '../kafka/real/migrating-cluster.ts';
import { runExample, type Shell } from './examples.ts';
import { shellIn } from './shell.ts';

const PAGE = 'docs/migrate.md';
const PORTS = [
  ['broker', 9092],
  ['controller', 9093],
  ['http', 9190],
] as const;

/** The page has the host names, ports and paths of three machines. */
function shellOn(cluster: MigratingCluster, id: number): Shell {
  const cwd = join(cluster.dir, `home-${id}`);
  mkdirSync(cwd, { recursive: true });
  copyFileSync(cluster.file(id), join(cwd, 'server.properties'));
  const shell = shellIn(cwd, { ...cluster.environment, PATH: `${resolve('bin')}${delimiter}${process.env.PATH}` });
  const addresses = cluster.ids.flatMap((each) =>
    PORTS.map(([listener, port]) => [cluster.address(each, listener), `kafka-${each}:${port}`] as const),
  );
  const names = [
    ...addresses,
    [cluster.logDir(id), '/var/lib/kafka/data'],
    [cwd, '/etc/kafka'],
    [join(cluster.dir, 'kafka'), '/opt/kafka'],
  ] as const;
  return async (command) => {
    const output = await shell(addresses.reduce((text, [real, shown]) => text.replaceAll(shown, real), command));
    return names.reduce((text, [real, shown]) => renamed(text, real, shown), output);
  };
}

/** The columns of a table stay where they are. */
function renamed(text: string, real: string, shown: string): string {
  return text.replaceAll(`${real}  `, `${shown.padEnd(real.length)}  `).replaceAll(real, shown);
}

test('the page on migrating takes a cluster to Quorate, and begins the way back', async () => {
  const cluster = await MigratingCluster.start({ quorum: 'static', lines: [RARE_SNAPSHOTS, 'min.insync.replicas=2'] });
  onTestFinished(() => cluster.destroy());
  const topic = ['--create', '--topic', 'orders', '--partitions', '3', '--replication-factor', '3'];
  await cluster.tool('org.apache.kafka.tools.TopicCommand', '--bootstrap-server', cluster.brokers, ...topic);
  const leader = await cluster.leader();
  const [first = 0, ...others] = [...cluster.ids.filter((id) => id !== leader), leader];
  const shell = shellOn(cluster, first);
  const withId = (command: string): string => command.replace(/--id \d/, `--id ${first}`);

  await runExample(PAGE, 'shadow', shell);
  await runExample(PAGE, 'dry run', shell);
  await runExample(PAGE, 'may stop', shell, withId);
  await cluster.stop(first);
  await runExample(PAGE, 'adopt', shell);
  cluster.launchQuorate(first);
  for (const id of others) {
    await cluster.quorate('adopt', cluster.file(id), '--status', '--wait');
    if (id !== leader) expect(await runExample(PAGE, 'under way', shell)).toContain('stand-in');
    await cluster.stop(id);
    await cluster.quorate('adopt', cluster.file(id), '--rolling');
    cluster.launchQuorate(id);
  }
  await cluster.quorate('adopt', cluster.file(first), '--status', '--wait');
  await cluster.quorate('cluster', 'health', '--wait', '-c', cluster.file(first));
  await runExample(PAGE, 'done', shell);
  await runExample(PAGE, 'way back', shell);
});
