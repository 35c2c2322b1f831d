/**
 * Controllers that are formatted, stopped, emptied and formatted again. They run production code on simulated disks,
 * clocks and network, as in `test/sim/world`. The only client registers brokers.
 */

import type { NodeId } from '../../../src/base/ids.ts';
import { randomUuid, type Uuid } from '../../../src/base/uuid.ts';
import { tryReadBatchHeader } from '../../../src/schema/bytes/batch.ts';
import { registerCommand } from '../../fixtures/records.ts';
import { format } from '../../fixtures/stored.ts';
import { Violation } from '../oracles/oracle.ts';
import { scenarioSchema } from '../scenario.ts';
import { SimDiskPort } from '../world/disk.ts';
import { driverOptions } from '../world/driver-options.ts';
import { simEndpoint } from '../world/network.ts';
import type { SimNode } from '../world/node.ts';
import { SimProcess } from '../world/process.ts';
import { SmallWorld } from '../world/small-world.ts';
import { Ledger } from './ledger.ts';
import { type Plan, WAIT_MS } from './plan.ts';

export class FormationWorld extends SmallWorld {
  readonly plan: Plan;
  readonly ledger: Ledger;
  readonly nodes: ReadonlyMap<NodeId, SimNode>;
  /** Controllers that have logged the problem, with advice. */
  readonly reported = new Set<NodeId>();
  /** A test has removed records from the disks on purpose. */
  isDamaged = false;
  readonly #directories = new Map<NodeId, Uuid>();
  #brokers = 0;

  constructor(plan: Plan) {
    super(scenarioSchema.parse({ profile: 'lite', seed: plan.seed, config: { voters: plan.voters } }));
    this.plan = plan;
    this.ledger = new Ledger(plan);
    const ids = plan.firstStartsMs.map((_, index) => index + 1);
    this.nodes = new Map(ids.map((id) => [id, this.#newNode(id)]));
    for (const id of ids) this.#directories.set(id, randomUuid(this.streams.stream('directories')));
    for (const id of ids) this.#format(id);
  }

  #newNode(id: NodeId): SimNode {
    const usual = driverOptions(this.scenario, id);
    const options = { ...usual, timers: { ...usual.timers, firstLeaderWaitMs: WAIT_MS } };
    return this.newController(id, { options: () => options });
  }

  /** Formats a directory like `storage format` for the controllers of a configuration. */
  #format(id: NodeId): void {
    const process = new SimProcess(this.timeline, id, 0);
    const disk = this.node(id).disk;
    format(
      new SimDiskPort(this.timeline, process, disk),
      { clusterId: this.clusterId, nodeId: id, directoryId: this.#directories.get(id) as Uuid },
      [...this.nodes.keys()].map((voter) => ({
        id: voter,
        directoryId: this.plan.knownDirectories ? (this.#directories.get(voter) ?? null) : null,
        endpoints: [simEndpoint(voter)],
      })),
    );
  }

  node(id: NodeId): SimNode {
    const node = this.nodes.get(id);
    if (node === undefined) throw new Error(`no controller ${id}`);
    return node;
  }

  /** Replaces the lost disks by new ones, which are formatted like any empty directory. */
  replaceDisks(): void {
    const { emptied, sameDirectoryIds } = this.plan;
    this.ledger.disksLost(this.timeline.nowMs);
    for (const id of emptied) {
      this.node(id).disk.names.clear();
      if (!sameDirectoryIds) this.#directories.set(id, randomUuid(this.streams.stream('directories')));
    }
    for (const id of emptied) this.#format(id);
  }

  /** The bytes of a log, up to its end. */
  logOf(id: NodeId): Uint8Array {
    const logs = this.node(id)
      .disk.names.files()
      .filter(([path]) => path.endsWith('.log'));
    const [, file] = logs[0] ?? [];
    if (file === undefined || logs.length > 1) return new Uint8Array(0);
    const bytes = file.volatile.read(0, file.volatile.size);
    for (let end = 0; ;) {
      const header = tryReadBatchHeader(bytes, end);
      if (typeof header === 'string') return bytes.subarray(0, end);
      end += header.length;
    }
  }

  /** Registers a broker at the leader, so that there is something to remember. */
  register(): void {
    const leader = [...this.nodes.values()].find((node) => node.driver?.status().active === true);
    if (leader?.driver === undefined || leader.driver === null) return;
    const { driver, process } = leader;
    const brokerId = 100 + ++this.#brokers;
    const stream = this.streams.stream('brokers');
    process?.run(() =>
      driver.submit(
        registerCommand({
          clusterId: this.clusterId,
          brokerId,
          incarnationId: randomUuid(stream),
          logDirs: [randomUuid(stream)],
        }),
        ({ kind }) => {
          if (kind === 'reply') this.ledger.acknowledge(brokerId);
        },
      ),
    );
  }

  knownTo(id: NodeId): ReadonlySet<number> {
    return new Set(
      this.node(id)
        .driver?.inspect()
        .state.brokers.all()
        .map(({ brokerId }) => brokerId),
    );
  }

  // --- callbacks of the nodes ---

  mayForget(): boolean {
    return this.isDamaged;
  }

  started(node: SimNode): void {
    this.ledger.lives.push({ node: node.id, fromMs: this.timeline.nowMs, toMs: null });
  }

  override died(node: SimNode): void {
    const life = this.ledger.lives.findLast((each) => each.node === node.id);
    if (life !== undefined) life.toMs = this.timeline.nowMs;
  }

  failed(node: SimNode, error: unknown): void {
    const what = `controller ${node.id} ended: ${error instanceof Error ? error.stack : String(error)}`;
    this.violation ??= new Violation('F2', 'no controller ends by what others say', what);
  }

  stopped(node: SimNode): void {
    this.timeline.after(0, 'exit', node.id, () => node.kill(null, false));
  }

  log(node: SimNode, _level: string, event: string, detail: Readonly<Record<string, unknown>>): void {
    if (event === 'quorum-stands-still' && String(detail.why).includes('A majority was emptied'))
      this.reported.add(node.id);
    if (event !== 'active-controller') return;
    this.timeline.after(0, 'active', node.id, () => {
      if (node.driver?.status().active === true)
        this.check(() => this.ledger.leads(node.id, this.knownTo(node.id), this.timeline.nowMs));
    });
  }

  check(look: () => void): void {
    try {
      look();
    } catch (thrown) {
      if (!(thrown instanceof Violation)) throw thrown;
      this.violation ??= thrown;
    }
  }
}
