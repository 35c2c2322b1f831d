/**
 * A machine with a controller, a broker, or both. Its disk lasts for the whole run. Its files decide which program
 * starts: Kafka, unless it finds the guard. One process stands for all that run on it.
 */
import type { Random } from '../../../src/base/random.ts';
import { randomUuid, type Uuid } from '../../../src/base/uuid.ts';
import type { DiskOp } from '../../../src/engine/storage/disk.ts';
import { LOG_DIRECTORY, PART_SUFFIX } from '../../../src/engine/storage/layout.ts';
import { subReader } from '../../../src/engine/storage/sub-disk.ts';
import { hasQuorateController } from '../../../src/migration/adoption/adopt-node.ts';
import { KAFKA_FOLDER, type NodeLayout, STAGING_FOLDER } from '../../../src/migration/adoption/node-layout.ts';
import { SimClock } from '../world/clock.ts';
import { SimProcess } from '../world/process.ts';
import type { KafkaReplica } from './kafka/replica.ts';
import { canStartKafka, startKafka } from './kafka-process.ts';
import type { Speaker } from './ledger.ts';
import { MachineDisk, MachineFiles } from './machine-disk.ts';
import type { MigrationWorld } from './migration-world.ts';
import { BROKER, type Crash, type Lateness, type Trigger } from './plan.ts';
import { QuorateServer } from './quorate-server.ts';

const HOME = '/data';

/** One start of a program. */
export interface Running {
  readonly world: MigrationWorld;
  readonly machine: Machine;
  readonly process: SimProcess;
  readonly layout: NodeLayout;
}

interface Armed {
  readonly trigger: Trigger;
  readonly crash: Crash;
  /** Disk operations until the crash; null: they are not counted yet. */
  left: number | null;
}

export class Machine {
  readonly id: number;
  readonly directoryId: Uuid;
  readonly disk: MachineDisk;
  readonly clock: SimClock;
  readonly random: Random;
  /** For looks from outside, and for formatting. */
  readonly layout: NodeLayout;
  readonly #world: MigrationWorld;
  #process: SimProcess | null = null;
  #kafka: KafkaReplica | null = null;
  #server: QuorateServer | null = null;
  #starts = 0;
  #armed: Armed | null = null;
  /** Whether the process is within a conversion. */
  isConverting = false;
  /** null: it seals only by its rule. */
  sealsAfter: Lateness | null = null;

  constructor(world: MigrationWorld, id: number) {
    const { timeline, streams, plan } = world;
    this.#world = world;
    this.id = id;
    this.random = streams.stream(`machine ${id}`);
    this.directoryId = randomUuid(this.random);
    this.clock = new SimClock(timeline, 1, 1000 * id, 0);
    this.disk = new MachineDisk(streams.stream(`disk ${id}`), plan.kafka.flushMs);
    this.disk.beforeOp = (op) => this.#countOp(op);
    this.layout = this.#layoutFor(new SimProcess(timeline, id, 0));
  }

  get process(): SimProcess | null {
    return this.#process;
  }

  /** null: Kafka does not run, except perhaps as the broker of `quorate server`. */
  get kafka(): KafkaReplica | null {
    return this.#kafka;
  }

  get server(): QuorateServer | null {
    return this.#server;
  }

  get isSealed(): boolean {
    return hasQuorateController(this.layout);
  }

  get speaker(): Speaker {
    const { home, dir, files } = this.layout;
    const kept = `${dir}/${KAFKA_FOLDER}`;
    const durable = subReader(this.disk.durable, files.isDirectory(`${kept}/${LOG_DIRECTORY}`) ? kept : home);
    return { id: this.id, isSealed: this.isSealed, durable };
  }

  start(): void {
    if (this.#process !== null) return;
    this.run((running) => {
      if (canStartKafka(running)) this.#kafka = startKafka(running);
      else {
        this.#server = new QuorateServer(running);
        this.#server.start();
      }
    });
  }

  /** Starts a process. The machine has no other. */
  run(program: (running: Running) => void): void {
    const world = this.#world;
    const process = new SimProcess(world.timeline, this.id, ++this.#starts, (error) => world.fail(this.id, error));
    this.#process = process;
    world.network.dark.delete(this.id);
    process.run(() => program({ world, machine: this, process, layout: this.#layoutFor(process) }));
  }

  /** Ends the process at once. */
  kill(power: Crash['power']): void {
    const { network, peers, counters } = this.#world;
    const process = this.#process;
    process?.die();
    if (power !== null) {
      network.dark.add(this.id);
      this.disk.losePower(power);
      if (this.isConverting) counters.add('conversion.powerLost');
    }
    if (process !== null) {
      network.died(process);
      peers.died(process, power !== null);
    }
    [this.#process, this.#kafka, this.#server, this.isConverting] = [null, null, null, false];
  }

  /** Ends the process, and starts the node again later. */
  crash({ power, downMs }: Crash): void {
    const starts = this.#starts;
    this.#world.note(this.id, `is down for ${Math.round(downMs)} ms${power === null ? '' : `, power lost (${power})`}`);
    this.kill(power);
    this.#world.timeline.after(downMs, 'start', this.id, () => starts === this.#starts && this.start());
  }

  /** null: no crash waits any more. */
  arm(armed: Omit<Armed, 'left'> | null): void {
    this.#armed = armed && { ...armed, left: armed.trigger.kind === 'diskOps' ? armed.trigger.count : null };
  }

  /** Must be called just before the node sends a promise to the machine `to`. */
  notePromise(kind: Lateness['kind'], to: number): void {
    const [armed, sealing] = [this.#armed, this.sealsAfter];
    if (this.#server === null) return;
    if (sealing?.kind === kind) {
      this.sealsAfter = null;
      this.#afterPromise(sealing, to, () => this.#server?.seal());
    } else if (armed?.trigger.kind === kind)
      this.#afterPromise(armed.trigger, to, () => armed === this.#armed && this.#strike(armed));
  }

  describe(): string {
    const what = this.#kafka === null ? (this.#server?.describe() ?? 'down') : `Kafka, ${this.#kafka.describe()}`;
    return `${this.id}: ${what}`;
  }

  #afterPromise({ lateMs }: Lateness, to: number, act: () => void): void {
    this.#world.cut(
      [
        [this.id, to],
        [to, this.id],
      ],
      lateMs,
    );
    this.#world.timeline.after(0, 'promised', this.id, act);
  }

  #layoutFor(process: SimProcess): NodeLayout {
    const files = new MachineFiles(this.#world.timeline, process, this.disk);
    const isCombined = this.#world.plan.isCombined && this.id !== BROKER;
    return { files, home: HOME, dir: isCombined ? `${HOME}/__cluster_metadata-1` : HOME };
  }

  #countOp(op: DiskOp): void {
    const armed = this.#armed;
    if (armed === null || !('count' in armed.trigger)) return;
    const { kind, count } = armed.trigger;
    const isInstalling = op.kind === 'flush' && op.path.endsWith(PART_SUFFIX) && !op.path.includes(STAGING_FOLDER);
    if (kind === 'conversion' ? this.isConverting : isInstalling) armed.left ??= count;
    if (armed.left !== null && --armed.left === 0) this.#strike(armed);
  }

  /** The rest of the present step has no effect. The crash itself is a separate event. */
  #strike({ trigger, crash }: Armed): void {
    const process = this.#process;
    this.#armed = null;
    this.#world.counters.add(`crash.at.${trigger.kind}`);
    process?.die();
    this.#world.timeline.after(0, 'crash', this.id, () => process === this.#process && this.crash(crash));
  }
}
