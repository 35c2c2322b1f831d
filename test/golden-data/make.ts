/**
 * `npm run generate -- golden-data`: records the golden data of this release, with real processes. Run it once for each
 * release. It never overwrites existing data.
 */
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AdminClient } from '../../src/client/admin-client.ts';
import { Cluster } from '../e2e/cluster.ts';
import { createTopic, finishMoveJob, PAPER_YAML, registerPaperBrokers } from '../e2e/paper-broker.ts';
import { until } from '../e2e/until.ts';
import { formatLists } from './name-lists.ts';
import { openDirectory, readDirectory } from './open-directory.ts';
import { GOLDEN_DATA, PRESENT } from './releases.ts';
import { responseFields, startOnCopy } from './responses.ts';
import { presentSurface, printedAnchors } from './surface.ts';

const target = join(GOLDEN_DATA, PRESENT);
if (existsSync(target)) throw new Error(`${target} is there already: a directory of a release is never made again`);
const directory = join(target, 'node-1');

/** With one move at a time, a job has both moves in progress and moves that wait. */
const yaml = `${PAPER_YAML}limits: {maxMovesPerBroker: 1}
log: {preallocateBytes: 65536, snapshotIntervalMs: 1000, retentionBytes: 0}
`;
const cluster = await Cluster.create({ controllers: 2, standalone: true, yaml });
try {
  cluster.startAll();
  const admin = cluster.admin();
  await writeSnapshot(admin);
  // Restart without frequent snapshots, so that the following records are only in the log.
  for (const id of [2, 1]) await cluster.kill(id, 'SIGTERM');
  const config = readFileSync(cluster.config, 'utf8');
  writeFileSync(cluster.config, config.replace('snapshotIntervalMs: 1000', 'snapshotIntervalMs: 3600000'));
  cluster.startAll();
  await cluster.activeController(admin);
  await writeLog(admin);
  await admin.close();
  await cluster.kill(2);
  await cluster.kill(1, 'SIGTERM');
  cpSync(cluster.controllerDir(1), directory, { recursive: true });
  rmSync(join(directory, '.lock'), { force: true });
} finally {
  await cluster.destroy();
}
writeFileSync(join(target, 'expected.json'), `${JSON.stringify(openDirectory(readDirectory(directory)))}\n`);
writeFileSync(join(target, 'surface.txt'), formatLists(await presentSurface()));
writeFileSync(join(target, 'anchors.txt'), formatLists(printedAnchors()));
cpSync('proto/quorate', join(target, 'proto', 'quorate'), { recursive: true });
const copy = await startOnCopy(directory);
try {
  writeFileSync(join(target, 'responses.txt'), formatLists(await responseFields(copy)));
} finally {
  await copy.destroy();
}
process.stdout.write(`${target} is created. Read its files, then commit the folder.\n`);

async function writeSnapshot(admin: AdminClient): Promise<void> {
  const hasObserver = async (): Promise<boolean> => (await admin.describeQuorum()).observers.some(({ id }) => id === 2);
  await until(hasObserver, 'controller 2 to follow');
  await command('quorum', 'add-controller', '--controller-id', '2');
  await addUser('alice');
  await command('configs', 'alter', '--broker-defaults', '--add-config', 'log.retention.ms=86400000');
  await registerPaperBrokers(admin, cluster.clusterId, 5);
  await createTopic(admin, 'plain', 10, 2);
  await createTopic(admin, 'gone', 2, 1);
  await command(
    ...['topics', 'create', '--topic', 'with-configs', '--partitions', '2', '--replication-factor', '3'],
    ...['--config', 'min.insync.replicas=2'],
  );
  await admin.deleteTopics([{ name: 'gone' }]);
  await command('brokers', 'demote', '1001', '--reason', 'new disks', '--wait', '0', '--yes');
  await tryRestart(admin);
  await startDecommission(admin, 1005);
  const end = (await admin.describeQuorum()).highWatermark ?? Number.POSITIVE_INFINITY;
  const files = (): string[] => readdirSync(join(cluster.controllerDir(1), '__cluster_metadata-0'));
  const hasAll = (name: string): boolean => name.endsWith('.checkpoint') && Number.parseInt(name, 10) >= end;
  await until(() => files().some(hasAll), 'a snapshot with the job');
}

async function writeLog(admin: AdminClient): Promise<void> {
  await addUser('bob');
  await finishMoveJob(admin);
  await createTopic(admin, 'after-the-snapshot', 4, 2);
  await admin.createPartitions([{ name: 'plain', count: 12, assignments: null }]);
  await command('brokers', 'promote', '1001', '--wait', '0');
  await command('brokers', 'demote', '1002', '--wait', '0', '--yes');
  await tryRestart(admin);
  await startDecommission(admin, 1004);
  await command('quorum', 'remove-controller', '--controller-id', '2');
}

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

/** The job fails at its first turn, because two voters cannot spare one. */
async function tryRestart(admin: AdminClient): Promise<void> {
  const terms = { acceptsAllTopics: false, acceptedTopics: ['plain'], assumedMinimum: 2 };
  const start = { kind: 'StartRestart', nodeIds: [1, 2], byRack: false, terms, checksAgain: false } as const;
  await until(async () => {
    const { nodes } = await admin.execute({ ...start, validateOnly: true });
    return nodes.every(({ isAwaited, problem }) => !isAwaited && problem === null);
  }, 'both nodes to check their files');
  await admin.execute({ ...start, validateOnly: false });
  await until(
    async () => (await admin.execute({ kind: 'DescribeRestart' })).job?.state === 'FAILED',
    'the restart to fail',
  );
}

/** The job stays at its first move, because paper brokers copy nothing. */
async function startDecommission(admin: AdminClient, brokerId: number): Promise<void> {
  await command('brokers', 'decommission', `${brokerId}`, '--throttle', '1MiB', '--no-follow', '--yes');
  await until(async () => (await admin.listPartitionReassignments()).topics.length > 0, 'a move to begin');
}
