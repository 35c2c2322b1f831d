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
import { Counters } from '../counters.ts';
import { LeaderRemovals } from '../oracles/leader-removals.ts';
import { LogMirror } from '../oracles/log-mirror.ts';
import { Violation } from '../oracles/oracle.ts';
import { scenarioSchema } from '../scenario.ts';
import { SimClock } from '../world/clock.ts';
import { RAFT_CODEC, UNWATCHED } from '../world/connection.ts';
import { SimDiskPort } from '../world/disk.ts';
import { driverOptions } from '../world/driver-options.ts';
import { Links } from '../world/links.ts';
import { SimNetwork, simEndpoint } from '../world/network.ts';
import { type NodeHost, SimNode } from '../world/node.ts';
import { SimProcess } from '../world/process.ts';
import { RandomStreams } from '../world/random-streams.ts';
import { NO_CLIENTS, RpcLinks } from '../world/rpc.ts';
import { SimDisk } from '../world/sim-disk.ts';
import { Timeline } from '../world/timeline.ts';
import { violation } from './invariants.ts';
import { NodeLedger } from './node-ledger.ts';
import type { Plan } from './plan.ts';

const FIRST_CHANGE = 1_000;

export class ForgettingWorld implements NodeHost {
  readonly timeline = new Timeline();
  readonly counters = new Counters();
  readonly streams: RandomStreams;
  readonly clusterId: string;
  readonly links: Links;
  readonly nodes: readonly SimNode[];
  /** The processes that have got a fetch of a Kafka broker. */
  readonly fetchedAt = new WeakSet<Driver>();
  readonly acknowledged: number[] = [];
  violation: Violation | null = null;
  readonly #ledgers: readonly NodeLedger[];
  /** For each change, the one that it followed. */
  readonly #parents = new Map<number, number | undefined>();
  readonly #busy = new WeakSet<Driver>();
  readonly #trace: ((line: string) => void) | undefined;

  constructor({ seed, voters, limits }: Plan, trace?: (line: string) => void) {
    const { timeline, counters } = this;
    this.#trace = trace;
    this.streams = new RandomStreams(seed);
    this.clusterId = randomUuid(this.streams.stream('cluster'));
    const config = { voters, limits: { ...limits, preallocateBytes: 2_048 } };
    const scenario = scenarioSchema.parse({ profile: 'lite', seed, config });
    this.links = new Links(scenario.config.network, this.streams, counters);
    const shared = {
      ...{ timeline, counters, seed, turnMs: 0, formerStarts: [], isLucky: null, host: this },
      network: new SimNetwork(timeline, this.links, RAFT_CODEC, UNWATCHED),
      rpc: new RpcLinks(timeline, this.links, () => null, NO_CLIENTS),
      removals: new LeaderRemovals(timeline, counters, (found) => this.fail(found)),
    };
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
      const clock = new SimClock(timeline, 1, 1000 * id, 0);
      const options = driverOptions(scenario, id);
      return new SimNode({ ...shared, id, disk, clock, mirror: new LogMirror(), options: () => options });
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

  mayStart(): boolean {
    return true;
  }

  mayForget({ id }: SimNode, event: string): boolean {
    return event === 'files-gone' ? this.ledger(id).hasLostFiles : this.hasForgotten;
  }

  started({ id }: SimNode): void {
    this.check(() => this.ledger(id).noteStart());
  }

  died({ id }: SimNode): void {
    this.ledger(id).noteDeath();
  }

  powerLost({ id }: SimNode): void {
    this.ledger(id).notePowerLoss();
  }

  stopped(): void {}

  fatal(node: SimNode, error: Error): void {
    this.failed(node, error);
  }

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
