/** Three real brokers with three small disks each, whose replicas move between these while transactions run. */
import { randomBytes } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { JobPlan } from '../../../src/client/moves/plan-job.ts';
import { KAFKA_VERSION, kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { hasEnded } from '../../../src/metadata/moves/move-tables.ts';
import type { MoveJobDescription } from '../../../src/schema/commands/commands.ts';
import { quorate } from '../../e2e/cluster.ts';
import { run, runJson } from '../../e2e/program.ts';
import { pause, until } from '../../e2e/until.ts';
import { Applications, UNHARMED } from './applications.ts';
import { KafkaProcesses } from './kafka-processes.ts';
import { LoadProcess } from './load/load-process.ts';
import { readMessages, writeMessages } from './messages.ts';
import { mountSmallDisks } from './small-disks.ts';

const MIB = 1024 * 1024;
const DISK_MIB = 100;
const BROKERS = [101, 102, 103];
/** Each has 6 MiB. */
const PARTITIONS = 6;
const WAIT_MS = 120_000;
const POLL_MS = 300;
const PROPERTIES = [
  'log.segment.delete.delay.ms=100',
  'log.initial.task.delay.ms=100',
  'metadata.log.max.snapshot.interval.ms=10000',
  'broker.session.timeout.ms=4000',
  'broker.heartbeat.interval.ms=500',
];

interface Disks {
  readonly directories: readonly { readonly path: string; readonly isCordoned: boolean }[];
  readonly replicas: readonly {
    readonly topic: string;
    readonly directory: string;
    readonly movingTo: string | null;
  }[];
}

function freeMib(disk: string): number {
  const { bavail, bsize } = statfsSync(disk);
  return (bavail * bsize) / MIB;
}

/** Returns the file that it has written. */
function fillUp(disk: string, leftMib: number): string {
  const file = join(disk, `other-file-${leftMib}`);
  writeFileSync(file, Buffer.alloc(Math.round((freeMib(disk) - leftMib) * MIB)));
  return file;
}

/** The commands of an operator, about broker 101. */
class Operator {
  readonly #cluster: KafkaProcesses;

  constructor(cluster: KafkaProcesses) {
    this.#cluster = cluster;
  }

  args(line: string): string[] {
    return [...line.split(' '), '--bootstrap-controller', this.#cluster.controllers];
  }

  /** The output is logged, because the manual's examples come from it. */
  async run(line: string): Promise<string> {
    const { code, stdout, stderr } = await run(this.args(line));
    console.log(`$ quorate ${line}\n${stderr}${stdout}`);
    expect(code, stderr).toBe(0);
    return stdout;
  }

  disks(): Promise<Disks> {
    return runJson(this.args('brokers disks 101'));
  }

  async untilCopying(): Promise<void> {
    const isCopying = ({ topic, movingTo }: Disks['replicas'][number]): boolean =>
      topic === 'bulk' && movingTo !== null;
    await this.until(async () => (await this.disks()).replicas.some(isCopying), 'a copy between disks');
  }

  async endOfJob(): Promise<MoveJobDescription | undefined> {
    const newest = async (): Promise<MoveJobDescription | undefined> =>
      (await runJson<MoveJobDescription[]>(this.args('jobs list')))[0];
    await this.until(async () => hasEnded((await newest()) ?? { state: 'RUNNING' }), 'the end of the job');
    return newest();
  }

  /** Each look starts a process, so it pauses between them. */
  until(holds: () => Promise<boolean>, what: string): Promise<void> {
    return until(() => pause(POLL_MS).then(holds), what, WAIT_MS);
  }
}

test.skipIf(kafkaProblem() !== null).for(['3.9.2', KAFKA_VERSION])(
  'brokers of %s relieve a disk at 93 percent and give up another, through crashes and under transactions',
  { timeout: 900_000 },
  async (version, { skip }) => {
    const hasCordons = version === KAFKA_VERSION;
    const cluster = await KafkaProcesses.start(3, [], 'quorate', ['--release-version', version.slice(0, 3)]);
    const diskOf = mountSmallDisks(cluster, BROKERS, DISK_MIB, skip, 3);
    const [first, full, removed] = [0, 1, 2].map((index) => diskOf(101, index)) as [string, string, string];
    const operator = new Operator(cluster);
    await Promise.all(BROKERS.map((id) => cluster.startBroker(id, { version, logDirs: 3, properties: PROPERTIES })));
    const applications = await Applications.startLight(await LoadProcess.java(cluster.bootstrap, [], 'orders'), 200);
    onTestFinished(() => applications.stop());

    // A plan with log_dirs puts a whole topic on one disk. Half of its replicas are new on that broker.
    const assignment = Array.from({ length: PARTITIONS }, (_, at) => (at % 2 === 0 ? '101:102' : '102:103'));
    await quorate(...operator.args(`topics create --topic bulk --replica-assignment ${assignment.join()}`));
    const values = Array.from({ length: 24 * PARTITIONS }, () => randomBytes(MIB / 8).toString('hex'));
    for (let at = 0; at < values.length; at += 2 * PARTITIONS)
      await writeMessages(cluster.brokers, 'bulk', values.slice(at, at + 2 * PARTITIONS), PARTITIONS);
    const partitions = assignment.map((_, partition) => {
      const replicas =
        [
          [101, 102],
          [102, 103],
          [103, 101],
        ][partition % 3] ?? [];
      const all = [...replicas, ...BROKERS.filter((id) => !replicas.includes(id))];
      return { topic: 'bulk', partition, replicas: all, log_dirs: all.map((id) => (id === 101 ? full : 'any')) };
    });
    const plan = cluster.writeFile('plan.json', JSON.stringify({ version: 1, partitions }));
    await operator.run(`partitions reassign execute --yes --reassignment-json-file ${plan}`);
    await operator.run(`partitions reassign verify --watch --reassignment-json-file ${plan}`);
    expect(await operator.endOfJob()).toMatchObject({ type: 'LOG_DIRS', state: 'COMPLETED' });
    expect(readdirSync(full).filter((name) => /^bulk-\d$/.test(name))).toHaveLength(PARTITIONS);

    fillUp(full, 7);
    // Disks of one size with the same free space can count as one.
    fillUp(first, DISK_MIB - 1);
    const health = async (): Promise<string> => (await run(operator.args('cluster health'))).stdout;
    await operator.until(async () => (await health()).includes('nearly full'), 'the nearly full disk');
    expect(await operator.run('cluster health')).toMatch(/but\s+job 1 has\s+just\s+moved/);
    await operator.run('brokers disks 101');

    await operator.run('partitions rebalance --yes --no-follow --measure 0 --throttle 100KiB');
    await operator.untilCopying();
    const active = await cluster.activeController();
    await cluster.kill(`controller-${active}`);
    cluster.startController(active);
    await operator.untilCopying();
    await cluster.kill('broker-101');
    await cluster.startBroker(101);
    await operator.untilCopying();
    await operator.run('jobs describe 2');
    await operator.run('jobs throttle 2 20MiB');
    expect(await operator.endOfJob()).toMatchObject({ type: 'REBALANCE', state: 'COMPLETED' });
    await until(() => freeMib(full) > 25, 'the deletion of the old logs', WAIT_MS);
    // The applications go on writing, so one of their small replicas may have become worth a move.
    const second = await runJson<{ plan: JobPlan }>(operator.args('partitions rebalance --dry-run --measure 0'));
    expect(second.plan.moves.map(({ topic }) => topic)).not.toContain('bulk');

    // Kafka refuses to stop a copy out of a cordoned directory, so the job must lift the cordon for that.
    const expectNoCopyAndTheCordon = async (): Promise<void> => {
      expect((await operator.disks()).replicas.filter(({ movingTo }) => movingTo !== null)).toEqual([]);
      const isCordoned = async (): Promise<boolean> =>
        (await operator.disks()).directories.some((one) => one.path === removed && one.isCordoned);
      await operator.until(async () => (await isCordoned()) === hasCordons, 'the cordon');
    };
    await operator.run(`brokers empty-disk 101 ${removed} --yes --no-follow --throttle 100KiB`);
    await operator.untilCopying();
    await operator.run('jobs cancel 3 --yes');
    expect(await operator.endOfJob()).toMatchObject({ state: 'CANCELLED', problems: [] });
    await expectNoCopyAndTheCordon();

    await operator.run(`brokers empty-disk 101 ${removed} --yes --no-follow --throttle 100KiB`);
    await operator.untilCopying();
    const fillers = [first, full].map((disk) => fillUp(disk, 4));
    const stopped = await operator.endOfJob();
    await operator.run('jobs describe 4');
    expect(stopped?.state).toBe('INCOMPLETE');
    expect(stopped?.problems.map(({ reason }) => reason)).toContainEqual(expect.stringContaining('was stopped before'));
    await expectNoCopyAndTheCordon();
    expect((await run(operator.args(`brokers empty-disk 101 ${removed} --yes`))).stderr).toContain('do not fit');
    for (const file of fillers) rmSync(file);

    const steps = await operator.run(`brokers empty-disk 101 ${removed} --yes`);
    expect(steps).toContain(`Broker 101 has no replicas in ${removed}.`);
    if (hasCordons) {
      // By itself, a broker does not enforce a cordon that it has read from its snapshot.
      const copy = join(first, '__cluster_metadata-0');
      const hasCordon = (name: string): boolean => readFileSync(join(copy, name)).includes(removed);
      const snapshots = (): readonly string[] => readdirSync(copy).filter((name) => name.endsWith('.checkpoint'));
      await until(() => snapshots().some(hasCordon), 'a snapshot with the cordon', WAIT_MS);
      await cluster.kill('broker-101', 'SIGTERM');
      await cluster.startBroker(101);
      await operator.run('topics create --topic late --replica-assignment 101,101');
      const late = async (): Promise<Disks['replicas']> =>
        (await operator.disks()).replicas.filter(({ topic }) => topic === 'late');
      await operator.until(async () => (await late()).length === 2, 'the new replicas');
      expect((await late()).map(({ directory }) => directory)).not.toContain(removed);
      await applications.untilBalanced();
    }
    await cluster.kill('broker-101', 'SIGTERM');
    const file = join(cluster.dir, 'broker-101.properties');
    const check = /quorate (storage ok-to-remove .*)/.exec(steps)?.[1] ?? '';
    const verdict = await operator.run(check.replace('server.properties', file));
    expect(verdict.includes('lifted')).toBe(hasCordons);
    writeFileSync(file, readFileSync(file, 'utf8').replace(`,${removed}`, ''));
    await cluster.startBroker(101);
    await applications.untilBalanced();
    expect((await operator.disks()).directories.map(({ path }) => path).sort()).toEqual([first, full]);
    await operator.run('cluster health');
    expect(await operator.run('configs describe --broker 101')).not.toContain('replica.alter.log.dirs');

    const outcome = await applications.verify();
    console.log(JSON.stringify(outcome));
    expect(outcome, applications.errors).toMatchObject(UNHARMED);
    expect(outcome.transactions.committed).toBeGreaterThan(0);
    // Only the broker whose replicas have moved serves these reads.
    for (const id of [102, 103]) await operator.run(`brokers demote ${id} --yes --force`);
    expect(await readMessages(cluster.brokers, ['bulk'])).toEqual(new Set(values));
  },
);
