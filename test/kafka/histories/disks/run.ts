/** Lets a history of disks happen to one cluster on Quorate. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { must } from '../../../../src/base/assert.ts';
import { Cluster, eventually, REST_TIMEOUT_MS } from '../cluster.ts';
import { nodesOf, stepText } from '../history.ts';
import { Nodes, type Programs } from '../nodes.ts';
import { Commands } from './commands.ts';
import { BROKER, type DiskEvent, type DiskHistory, type Side } from './history.ts';
import { type DiskHarm, Journal } from './journal.ts';
import { Messages } from './messages.ts';
import type { Disk } from './mounts.ts';
import { BrokerIsDown, Operator } from './operator.ts';
import { setUp } from './setup.ts';

/** With this throttle, a move outlasts a few steps. */
const SLOW = '40KiB';
const STORED_RETENTION_MS = 365 * 86_400_000;
const COPY_TIMEOUT_MS = 20_000;

export interface DiskOutcome {
  /** Any of it fails the history. */
  readonly harms: readonly DiskHarm[];
  readonly notes: readonly string[];
  /** How many were acknowledged, and counted. */
  readonly messages: number;
  readonly seconds: number;
}

/** Leaves the logs of the nodes in `dir`, and a file `steps.log` with every command and the folders after each step. */
export async function runDiskHistory(history: DiskHistory, programs: Programs, dir: string): Promise<DiskOutcome> {
  const beginMs = performance.now();
  const nodes = await Nodes.create(dir, history.layout, 'quorate', programs);
  const journal = new Journal(join(dir, 'steps.log'));
  const cluster = new Cluster(nodes, (text) => journal.note(text));
  await using cleanUp = new AsyncDisposableStack();
  const disks = setUp(nodes, history, dir, programs.classPath).map((disk) => cleanUp.use(disk));
  cleanUp.defer(() => nodes.killAll());
  cleanUp.defer(() => cluster.client.close());
  let messages = 0;
  try {
    messages = await new Run(
      history,
      cluster,
      disks,
      new Commands(programs.quorate, nodes, journal),
      journal,
    ).execute();
  } catch (thrown) {
    if (!(thrown instanceof BrokerIsDown)) throw thrown;
    journal.harm('no-start', `broker ${BROKER} does not start: ${thrown.message}`);
  }
  const { harms, notes } = journal;
  return { harms, notes, messages, seconds: Math.round((performance.now() - beginMs) / 1000) };
}

class Run {
  readonly #history: DiskHistory;
  readonly #cluster: Cluster;
  readonly #disks: readonly Disk[];
  readonly #commands: Commands;
  readonly #journal: Journal;
  readonly #operator: Operator;
  readonly #messages: Messages;
  /** The disks of the last move. */
  #sides: Readonly<Record<Side, Disk | undefined>> = { source: undefined, target: undefined };

  constructor(history: DiskHistory, cluster: Cluster, disks: readonly Disk[], commands: Commands, journal: Journal) {
    this.#history = history;
    this.#cluster = cluster;
    this.#disks = disks;
    this.#commands = commands;
    this.#journal = journal;
    this.#operator = new Operator(history, disks, cluster, commands, journal);
    this.#messages = new Messages(history.topics, cluster, commands, journal);
  }

  /** Returns the number of messages that it has counted. */
  async execute(): Promise<number> {
    await this.#begin();
    for (const step of this.#history.steps) {
      this.#journal.begin(`day ${step.day}`, stepText(step));
      await this.#happen(step.event);
      await this.#cluster.settle();
      await this.#messages.create([step.creates]);
      await this.#settle();
      await this.#messages.write(step.day);
    }
    return this.#end();
  }

  async #begin(): Promise<void> {
    const { layout, retentionFor, topics, steps } = this.#history;
    this.#journal.begin('the beginning');
    this.#cluster.start(nodesOf(layout));
    await this.#cluster.settle(undefined, 3 * REST_TIMEOUT_MS);
    const whom = retentionFor === 'all' ? ['--broker-defaults'] : layout.brokers.map((id) => `--broker ${id}`);
    for (const option of whom) {
      const stored = await this.#commands.run(
        `configs alter ${option} --add-config log.retention.ms=${STORED_RETENTION_MS} --yes`,
      );
      assert(stored.isOk, stored.text);
    }
    const later = steps.map(({ creates }) => creates);
    await this.#messages.create(topics.map(({ name }) => name).filter((name) => !later.includes(name)));
    await this.#settle();
  }

  async #end(): Promise<number> {
    this.#journal.begin("the manual's steps");
    await this.#tidyUp();
    await this.#messages.restore();
    await this.#operator.removeLeavingDisks();
    await this.#messages.awaitRetention('expires-first');
    // A broker that does not start again would hide what is lost by now.
    await this.#count(1);
    for (const how of ['stop', 'kill'] as const) {
      this.#journal.begin(`the restart after a ${how}`);
      await this.#operator.restart(how);
      await this.#settle();
    }
    this.#journal.begin('the count');
    await this.#messages.awaitRetention('expires-last');
    await this.#commands.attempt('cluster health --wait 20');
    return this.#count(2);
  }

  /** `later`: so many days after the last step. */
  #count(later: number): Promise<number> {
    const working = this.#disks.filter(({ isDead }) => !isDead);
    return this.#messages.count((this.#history.steps.at(-1)?.day ?? 0) + later, working);
  }

  async #happen(event: DiskEvent): Promise<void> {
    switch (event.kind) {
      case 'move':
        return this.#move(event.by, event.disk);
      case 'finish':
        return this.#finish();
      case 'cancel':
        return this.#commands.endJob('cancel');
      case 'disk-dies':
        return this.#die(this.#diskAt(event.side));
      case 'disk-fills':
        return this.#fill(this.#diskAt(event.side));
      case 'restart':
        return this.#restart(event.who, event.how);
      case 'delete': {
        const disk = [this.#diskAt('source'), this.#diskAt('target')].find((each) => (each?.topics.length ?? 0) > 0);
        return disk && this.#messages.delete(disk.topics.slice(0, event.which === 'one' ? 1 : undefined), disk);
      }
      case 'restore':
        return this.#messages.restore();
    }
  }

  /** Ends the job, frees the disks that are full, and mends one that is dead. */
  async #tidyUp(): Promise<void> {
    await this.#commands.endJob('finish');
    for (const disk of this.#operator.disks) disk.removeOtherFiles();
    if (!this.#operator.disks.some(({ isDead }) => isDead)) return;
    await this.#operator.mendDeadDisk();
    await this.#messages.awaitRetention('expires-after-repair');
    await this.#settle();
  }

  async #move(by: 'empty-disk' | 'plan', index: number): Promise<void> {
    await this.#tidyUp();
    const { disks, leaving } = this.#operator;
    const staying = disks.filter((disk) => !leaving.has(disk));
    const removable = staying.filter((disk) => !this.#hasMetadata(disk));
    const source = removable[index % removable.length];
    const target = staying.findLast((disk) => disk !== source);
    if (source === undefined || target === undefined) return;
    const hasReplicas = source.topics.length > 0;
    const { isOk } = await this.#commands.attempt(
      by === 'plan'
        ? `partitions reassign execute --yes --reassignment-json-file ${this.#writePlan(source, target)} --replica-alter-log-dirs-throttle ${SLOW}`
        : `brokers empty-disk ${BROKER} ${source.path} --yes --no-follow --throttle ${SLOW}`,
    );
    if (isOk && by === 'empty-disk') leaving.set(source, null);
    const copying = (): Disk | undefined => disks.findLast((disk) => disk.hasCopyOf());
    if (isOk && hasReplicas && !(await eventually(() => copying() !== undefined, COPY_TIMEOUT_MS)))
      this.#journal.note('no copy begins');
    this.#sides = { source, target: copying() ?? target };
  }

  #writePlan(source: Disk, target: Disk): string {
    const partitions = source.topics.map((topic) => {
      const replicas = this.#cluster.partitions.get(topic)?.replicas ?? [];
      return { topic, partition: 0, replicas, log_dirs: replicas.map((id) => (id === BROKER ? target.path : 'any')) };
    });
    const file = `${source.path}-plan-${Date.now()}.json`;
    writeFileSync(file, JSON.stringify({ version: 1, partitions }));
    return file;
  }

  /** The operator runs `empty-disk` once more, because only then does it print the steps of the removal. */
  async #finish(): Promise<void> {
    await this.#commands.endJob('finish');
    const source = this.#diskAt('source');
    if (source !== undefined && this.#operator.leaving.has(source)) await this.#operator.empty(source);
  }

  async #die(disk: Disk | undefined): Promise<void> {
    const others = this.#operator.disks.filter((other) => other !== disk && !other.isDead);
    if (disk === undefined || this.#hasMetadata(disk) || others.length === 0) return;
    const { nodes } = this.#cluster;
    await nodes.whilePaused([BROKER], async () => {
      this.#messages.noteDeathOf(disk, others);
      disk.die();
    });
    const hasNoticed = (): boolean =>
      readFileSync(nodes.logFile(BROKER), 'utf8').includes(`Stopping serving logs in dir ${disk.path}`);
    if (!(await eventually(hasNoticed, REST_TIMEOUT_MS)))
      this.#journal.note(`the broker does not notice the death of ${disk.name}`);
  }

  #fill(disk: Disk | undefined): void {
    if (disk === undefined) return;
    this.#messages.noteLossOfKeptFiles(disk);
    disk.fill();
  }

  async #restart(who: 'broker' | 'active-controller', how: 'stop' | 'kill'): Promise<void> {
    const port = must(this.#cluster.adminPort, 'no broker serves');
    const id = who === 'broker' ? BROKER : ((await this.#cluster.client.quorum(port))?.leaderId ?? BROKER);
    if (id === BROKER) return this.#operator.restart(how);
    await this.#cluster[how]([id]);
    this.#cluster.start([id]);
  }

  /** undefined: there was no move, or that disk is dead or gone. */
  #diskAt(side: Side): Disk | undefined {
    return this.#operator.disks.find((disk) => disk === this.#sides[side] && !disk.isDead);
  }

  #hasMetadata({ path }: Disk): boolean {
    return path === this.#cluster.nodes.disk(BROKER);
  }

  async #settle(): Promise<void> {
    await this.#cluster.settle();
    for (const { name, folders } of this.#operator.disks) this.#journal.log(`  ${name}: ${folders.join(' ')}`);
  }
}
