/**
 * `npm run generate -- golden-data`: uses real processes to make the directory of this release that later releases must
 * open, and records its contents. Run it once for each release. It never overwrites existing data.
 */
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Cluster } from '../e2e/cluster.ts';
import { createTopic, registerPaperBrokers } from '../e2e/paper-broker.ts';
import { until } from '../e2e/until.ts';
import { openDirectory, readDirectory } from './open-directory.ts';

const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { readonly version: string };
const target = join('test', 'golden-data', version);
if (existsSync(target)) throw new Error(`${target} is there already: a directory of a release is never made again`);

const yaml = `timers: {brokerSessionTimeoutMs: 3600000}
log: {preallocateBytes: 65536, snapshotIntervalMs: 1000, retentionBytes: 0}
`;
const cluster = await Cluster.create({ controllers: 2, standalone: true, yaml });
try {
  cluster.startAll();
  const admin = cluster.admin();
  const hasObserver = async (): Promise<boolean> => (await admin.describeQuorum()).observers.some(({ id }) => id === 2);
  await until(hasObserver, 'controller 2 to follow');
  await command('quorum', 'add-controller', '--controller-id', '2');
  await addUser('alice');
  await command('configs', 'alter', '--broker-defaults', '--add-config', 'log.retention.ms=86400000');
  await registerPaperBrokers(admin, cluster.clusterId, 3);
  await createTopic(admin, 'plain', 3, 2);
  await createTopic(admin, 'gone', 2, 1);
  await command(
    ...['topics', 'create', '--topic', 'with-configs', '--partitions', '2', '--replication-factor', '3'],
    ...['--config', 'min.insync.replicas=2'],
  );
  await admin.deleteTopics([{ name: 'gone' }]);
  const snapshots = (): string[] =>
    readdirSync(join(cluster.controllerDir(1), '__cluster_metadata-0')).filter((name) =>
      /^0*[1-9]\d*-\d+\.checkpoint$/.test(name),
    );
  await until(() => snapshots().length > 0, 'a snapshot');
  // Restart without frequent snapshots, so that the following records are only in the log.
  for (const id of [2, 1]) await cluster.kill(id, 'SIGTERM');
  const config = readFileSync(cluster.config, 'utf8');
  writeFileSync(cluster.config, config.replace('snapshotIntervalMs: 1000', 'snapshotIntervalMs: 3600000'));
  cluster.startAll();
  await cluster.activeController(admin);
  await addUser('bob');
  await createTopic(admin, 'after-the-snapshot', 4, 2);
  await admin.execute({
    kind: 'CreatePartitions',
    topics: [{ name: 'plain', count: 5, assignments: null }],
    validateOnly: false,
  });
  await command('quorum', 'remove-controller', '--controller-id', '2');
  await admin.close();
  await cluster.kill(2);
  await cluster.kill(1, 'SIGTERM');
  cpSync(cluster.controllerDir(1), join(target, 'node-1'), { recursive: true });
  rmSync(join(target, 'node-1', '.lock'), { force: true });
  const expected = openDirectory(readDirectory(join(target, 'node-1')));
  writeFileSync(join(target, 'expected.json'), `${JSON.stringify(expected)}\n`);
} finally {
  await cluster.destroy();
}
process.stdout.write(`${target} is created. Read its expected.json, then commit the folder.\n`);

function command(...args: readonly string[]): Promise<string> {
  return cluster.quorate(...args, '-c', cluster.config);
}

/** Adds a user with a password, an ACL and a quota. */
async function addUser(name: string): Promise<void> {
  const passwordFile = join(cluster.dir, `${name}.txt`);
  writeFileSync(passwordFile, 'example-password\n', { mode: 0o600 });
  await command('users', 'add', name, '--password-file', passwordFile);
  await command('acls', 'add', '--allow-principal', `User:${name}`, '--operation', 'Read', '--topic', 'plain');
  await command('quotas', 'alter', '--user', name, '--add-config', 'producer_byte_rate=1048576');
}
