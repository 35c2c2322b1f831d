/**
 * Controllers whose disks forget, with the production driver on simulated disks, clocks and network. Each change
 * registers a new broker id, and the world notes which change it followed. So it can tell histories apart.
 */
import { must } from '../../../src/base/assert.ts';
import { QuorateError } from '../../../src/base/error.ts';
import { offset } from '../../../src/base/ids.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import type { Driver } from '../../../src/engine/driver/driver.ts';
import { walkLog } from '../../../src/engine/storage/log/log-inspection.ts';
import { readBatchHeader } from '../../../src/schema/bytes/batch.ts';
import { registerCommand } from '../../fixtures/records.ts';
import { format } from '../../fixtures/stored.ts';
import { Violation } from '../oracles/oracle.ts';
import { scenarioSchema } from '../scenario.ts';
import { SimDiskPort } from '../world/disk.ts';
import { simEndpoint } from '../world/network.ts';
import type { SimNode } from '../world/node.ts';
import { SimProcess } from '../world/process.ts';
import { SimDisk } from '../world/sim-disk.ts';
import { SmallWorld } from '../world/small-world.ts';
import { violation } from './invariants.ts';
import { NodeLedger } from './node-ledger.ts';
import type { Plan } from './plan.ts';

const FIRST_CHANGE = 1_000;

export class ForgettingWorld extends SmallWorld {
  readonly nodes: readonly SimNode[];
  /** The processes that have got a fetch of a Kafka broker. */
  readonly fetchedAt = new WeakSet<Driver>();
  readonly acknowledged: number[] = [];
  readonly #ledgers: readonly NodeLedger[];
  /** For each change, the one that it followed. */
  readonly #parents = new Map<number, number | undefined>();
  readonly #busy = new WeakSet<Driver>();
  readonly #trace: ((line: string) => void) | undefined;

  constructor({ seed, voters, limits }: Plan, trace?: (line: string) => void) {
    const config = { voters, limits: { ...limits, preallocateBytes: 2_048 } };
    super(scenarioSchema.parse({ profile: 'lite', seed, config }));
    const { timeline, counters, scenario } = this;
    this.#trace = trace;
    const first = Array.from({ length: voters }, (_, at) => ({
      id: at + 1,
      directoryId: randomUuid(this.streams.stream('directories')),
      endpoints: [simEndpoint(at + 1)],
    }));
    this.nodes = first.map(({ id, directoryId }) => {
      const random = this.streams.stream(`disk ${id}`);
      const disk = new SimDisk(timeline, scenario.config.disk, random, random, counters);
      const port = new SimDiskPort(timeline, new SimProcess(timeline, id, 0), disk);
      format(port, { clusterId: this.clusterId, nodeId: id, directoryId }, first);
      disk.beforeOp = (op) => this.check(() => this.ledger(id).beforeOp(op));
      return this.newController(id, { disk });
    });
    this.#ledgers = this.nodes.map((node) => new NodeLedger(node));
  }

  node(id: number): SimNode {
    return must(this.nodes[id - 1], `no controller ${id}`);
  }

  ledger(id: number): NodeLedger {
    return must(this.#ledgers[id - 1], `no controller ${id}`);
  }

  get hasForgotten(): boolean {
    return this.#ledgers.some(({ hasForgotten }) => hasForgotten);
  }

  changesOf({ driver }: SimNode): readonly number[] {
    return driver?.state.brokers.all().map(({ brokerId }) => brokerId) ?? [];
  }

  isOneHistory(changes: readonly number[]): boolean {
    return changes.every((id, at) => this.#parents.get(id) === changes[at - 1]);
  }

  /** The epoch of a record of a running controller, from its memory or its files; null: neither has the record. */
  epochAt(node: SimNode, at: number): number | null {
    const { log } = must(node.driver, 'it runs').inspect();
    const cached = log.readCached(offset(at), log.endOffset, 1)?.[0];
    if (cached !== undefined) return readBatchHeader(cached).epoch;
    const disk = new SimDiskPort(this.timeline, must(node.process, 'it runs'), node.disk);
    for (const item of walkLog(disk, { fromOffset: at }))
      if (item.kind === 'batch' && item.header.baseOffset <= at && at < item.header.endOffset) return item.header.epoch;
    return null;
  }

  /** Makes a change at each controller that is active, and has finished its last one. */
  change(): void {
    for (const node of this.nodes) {
      const { driver, process } = node;
      if (driver === null || node.isPaused || !driver.status().active || this.#busy.has(driver)) continue;
      const brokerId = FIRST_CHANGE + this.#parents.size;
      this.#parents.set(brokerId, this.changesOf(node).at(-1));
      this.#busy.add(driver);
      const id = randomUuid(this.streams.stream('changes'));
      const command = registerCommand({ clusterId: this.clusterId, brokerId, incarnationId: id, logDirs: [id] });
      process?.run(() =>
        driver.submit(command, ({ kind }) => {
          this.#busy.delete(driver);
          if (kind === 'reply') this.acknowledged.push(brokerId);
        }),
      );
    }
  }

  check(look: () => void): void {
    try {
      look();
    } catch (thrown) {
      if (!(thrown instanceof Violation)) throw thrown;
      this.fail(thrown);
    }
  }

  fail(found: Violation): void {
    this.violation ??= found;
  }

  note(text: string): void {
    this.#trace?.(`${this.timeline.nowMs.toFixed(0)} ms: ${text}`);
  }

  // --- callbacks of the nodes ---

  mayForget({ id }: SimNode, event: string): boolean {
    return event === 'files-gone' ? this.ledger(id).hasLostFiles : this.hasForgotten;
  }

  started({ id }: SimNode): void {
    this.check(() => this.ledger(id).noteStart());
  }

  override died({ id }: SimNode): void {
    this.ledger(id).noteDeath();
  }

  override powerLost({ id }: SimNode): void {
    this.ledger(id).notePowerLoss();
  }

  stopped(): void {}

  /** A controller may end, or refuse to start, if it needs a file that is gone. */
  failed(node: SimNode, error: unknown): void {
    this.note(`controller ${node.id} ends: ${error}`);
    const isOfFiles = error instanceof QuorateError || String(error).includes('the disk failed');
    if (!isOfFiles || !this.ledger(node.id).hasLostFiles)
      this.fail(violation('G2', `controller ${node.id}: ${error instanceof Error ? error.stack : error}`));
    this.counters.add(node.driver === null ? 'files.startRefused' : 'files.ended');
    this.timeline.after(0, 'exit', node.id, () => node.kill(null, false));
  }

  log(node: SimNode, _level: string, event: string, detail: Readonly<Record<string, unknown>>): void {
    if (event !== 'broker-registered') this.note(`controller ${node.id} ${event} ${JSON.stringify(detail)}`);
    const ledger = this.ledger(node.id);
    if (event === 'log-truncated') this.check(() => ledger.noteCut(Number(detail.endOffset), String(detail.copy)));
    if (['log-truncated', 'controller-log-shrank', 'files-written-again'].includes(event))
      this.counters.add(`logged.${event}`);
  }
}
