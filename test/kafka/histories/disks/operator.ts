/**
 * Removes and replaces disks by the manual, and by what the build under test prints. It knows nothing that those do not
 * say, so a step that they lack is missing here too.
 */
import { type Start, startBroker, tryAcceptLosses } from '../broker-start.ts';
import type { Cluster } from '../cluster.ts';
import { CLUSTER_ID } from '../nodes.ts';
import type { Commands } from './commands.ts';
import { BROKER, type DiskHistory } from './history.ts';
import type { Journal } from './journal.ts';
import type { Disk } from './mounts.ts';

/** So often the operator does what a refusal says. */
const MAX_REFUSALS = 3;

type Habits = Pick<DiskHistory, 'deadDisk' | 'asksFirst'>;

/** Ends a history, because nothing more can happen to a broker that is down for good. */
export class BrokerIsDown extends Error {}

export class Operator {
  /** Those in log.dirs. */
  disks: readonly Disk[];
  /** The disks that are to be removed, with what `empty-disk` has printed when it had emptied them. */
  readonly leaving = new Map<Disk, string | null>();
  readonly #habits: Habits;
  readonly #cluster: Cluster;
  readonly #commands: Commands;
  readonly #journal: Journal;

  constructor(habits: Habits, disks: readonly Disk[], cluster: Cluster, commands: Commands, journal: Journal) {
    this.#habits = habits;
    this.disks = disks;
    this.#cluster = cluster;
    this.#commands = commands;
    this.#journal = journal;
  }

  /** Returns the steps that the command prints; null: it has not emptied the disk. */
  async empty(disk: Disk): Promise<string | null> {
    const { isOk, text } = await this.#commands.attempt(`brokers empty-disk ${BROKER} ${disk.path} --yes`);
    this.leaving.set(disk, isOk ? text : null);
    return isOk ? text : null;
  }

  /** The files and disks stay the same. With a dead disk the node need not start, unless health has said yes. */
  async restart(how: 'stop' | 'kill'): Promise<void> {
    const isHealthy = (await this.#commands.run('cluster health')).isOk;
    await this.#cluster[how]([BROKER]);
    const start = await this.#start();
    if (start.kind === 'serves') return;
    if (isHealthy) this.#journal.harm('wrong-health', 'health has said yes, but the broker could not start again');
    if (!this.disks.some(({ isDead }) => isDead)) throw new BrokerIsDown(start.why);
    await this.mendDeadDisk();
  }

  async mendDeadDisk(): Promise<void> {
    const { deadDisk: how, asksFirst } = this.#habits;
    const disk = this.disks.find(({ isDead }) => isDead);
    if (disk === undefined) return;
    this.#journal.log(`the operator is to ${how} ${disk.name}, which is dead`);
    await this.#cluster.stop([BROKER]);
    this.leaving.delete(disk);
    // The disk goes even after a no, because the start then names what is left to do.
    if (asksFirst) await this.#commands.run(`storage ok-to-remove ${disk.path} --lift-cordon`);
    if (how === 'remove') this.#setDisks(this.disks.filter((other) => other !== disk));
    else {
      disk.replace();
      await this.#commands.attempt(`storage format --ignore-formatted -t ${CLUSTER_ID}`);
    }
    const start = await this.#startAsAdvised(disk);
    if (start.kind !== 'serves') throw new BrokerIsDown(start.why);
  }

  /** If a command or the node says no, the operator keeps the disk, and empties it once more. */
  async removeLeavingDisks(): Promise<void> {
    for (const [disk, printed] of this.leaving) {
      // The manual says to run the command again where brokers cannot cordon a directory.
      const steps = printed !== null && /cordon/.test(printed) ? printed : await this.empty(disk);
      if (steps !== null && !(await this.#tryRemove(disk, steps))) {
        const again = await this.empty(disk);
        if (again === null || !(await this.#tryRemove(disk, again))) this.#journal.note(`${disk.name} stays`);
      }
    }
    this.leaving.clear();
  }

  async #tryRemove(disk: Disk, steps: string): Promise<boolean> {
    const before = this.disks;
    this.#journal.log(`the operator removes ${disk.name}, which has ${disk.folders.join(' ')}`);
    await this.#cluster.stop([BROKER]);
    let mayGo = true;
    for (const [, line = ''] of steps.matchAll(/^ +\d\. .*?quorate ((?:configs|storage) .*)$/gm))
      mayGo &&= (await this.#commands.attempt(line)).isOk;
    if (mayGo) {
      this.#setDisks(before.filter((other) => other !== disk));
      const start = await this.#startAsAdvised(null);
      if (start.kind === 'serves') return true;
      if (start.kind === 'fails') throw new BrokerIsDown(start.why);
      this.#setDisks(before);
    }
    const start = await this.#start();
    if (start.kind !== 'serves') throw new BrokerIsDown(start.why);
    return false;
  }

  /** Does what each refusal says. `lost`: the only disk whose loss the operator accepts. */
  async #startAsAdvised(lost: Disk | null): Promise<Start> {
    let start = await this.#start();
    for (let refusals = 0; start.kind === 'refused' && refusals < MAX_REFUSALS; refusals++) {
      const [, command] = /To lift .*?, run `quorate (.*?)`/.exec(start.why) ?? [];
      if (command !== undefined) await this.#commands.attempt(command);
      else if (lost === null || !tryAcceptLosses(this.#cluster.nodes, BROKER, start.why)) break;
      start = await this.#start();
    }
    return start;
  }

  /** Leaves the node stopped unless it serves. */
  async #start(): Promise<Start> {
    this.#journal.log('the node starts');
    const start = await startBroker(this.#cluster.nodes, BROKER);
    if (start.kind === 'refused') this.#journal.note(`the node refuses to start: ${start.why}`);
    if (start.kind !== 'serves') return start;
    this.#cluster.start([BROKER]);
    await this.#cluster.settle();
    return start;
  }

  #setDisks(disks: readonly Disk[]): void {
    this.disks = disks;
    this.#cluster.nodes.configure(BROKER, { 'log.dirs': disks.map(({ path }) => path).join() });
  }
}
