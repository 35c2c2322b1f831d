/** What the worlds for one subject share: production controllers on simulated disks, clocks and network. */

import { randomUuid, type Uuid } from '../../../src/base/uuid.ts';
import { Counters } from '../counters.ts';
import { LeaderRemovals } from '../oracles/leader-removals.ts';
import { LogMirror } from '../oracles/log-mirror.ts';
import type { Violation } from '../oracles/oracle.ts';
import type { Scenario } from '../scenario.ts';
import { SimClock } from './clock.ts';
import { RAFT_CODEC, UNWATCHED } from './connection.ts';
import { driverOptions } from './driver-options.ts';
import { formatDisks } from './format-disks.ts';
import { Links } from './links.ts';
import { SimNetwork } from './network.ts';
import { type NodeHost, type NodeParts, SimNode } from './node.ts';
import { hasOutsidersInSeparateWorld, OutsideReaders } from './outside-readers.ts';
import { RandomStreams } from './random-streams.ts';
import { NO_CLIENTS, RpcLinks } from './rpc.ts';
import { SimDisk } from './sim-disk.ts';
import { Timeline } from './timeline.ts';

export abstract class SmallWorld implements NodeHost {
  readonly timeline = new Timeline();
  readonly counters = new Counters();
  readonly removals: LeaderRemovals = new LeaderRemovals(this.timeline, this.counters, (found) => {
    this.violation ??= found;
  });
  readonly streams: RandomStreams;
  readonly outsiders: OutsideReaders;
  readonly clusterId: string;
  readonly links: Links;
  /** The first one ends the run. */
  violation: Violation | null = null;
  protected readonly scenario: Scenario;
  readonly #network: SimNetwork;
  readonly #rpc: RpcLinks;

  protected constructor(scenario: Scenario) {
    this.scenario = scenario;
    this.streams = new RandomStreams(scenario.seed);
    this.outsiders = new OutsideReaders(this, hasOutsidersInSeparateWorld(scenario.seed), (found) => {
      this.violation ??= found;
    });
    this.clusterId = randomUuid(this.streams.stream('cluster'));
    this.links = new Links(scenario.config.network, this.streams, this.counters);
    this.#network = new SimNetwork(this.timeline, this.links, RAFT_CODEC, UNWATCHED);
    this.#rpc = new RpcLinks(this.timeline, this.links, () => null, NO_CLIENTS);
  }

  /** Its disk is empty. `own`: the parts that differ from the usual ones. */
  protected newController(id: number, own: Partial<NodeParts> = {}): SimNode {
    const { timeline, counters, removals, outsiders, streams, scenario } = this;
    const [latency, platter] = [streams.stream(`disk ${id}`), streams.stream(`platter ${id}`)];
    return new SimNode({
      id,
      timeline,
      counters,
      removals,
      outsiders,
      disk: new SimDisk(timeline, scenario.config.disk, latency, platter, counters),
      mirror: new LogMirror(),
      clock: new SimClock(timeline, 1, 1000 * id, 0),
      network: this.#network,
      rpc: this.#rpc,
      seed: scenario.seed,
      options: () => driverOptions(scenario, id),
      turnMs: 0,
      formerStarts: [],
      isLucky: null,
      host: this,
      ...own,
    });
  }

  /** Returns the directory id of each. */
  protected formatAll(controllers: Iterable<SimNode>): ReadonlyMap<number, Uuid> {
    const { timeline, clusterId, streams, scenario } = this;
    const disks = new Map(Array.from(controllers, ({ id, disk }) => [id, disk]));
    return formatDisks({ timeline, disks, clusterId, config: scenario.config, streams });
  }

  // --- callbacks of the controllers ---

  abstract started(node: SimNode): void;
  abstract stopped(node: SimNode): void;
  abstract failed(node: SimNode, error: unknown): void;
  abstract log(node: SimNode, level: string, event: string, detail: Readonly<Record<string, unknown>>): void;

  mayStart(): boolean {
    return true;
  }

  died(_node: SimNode): void {}

  powerLost(_node: SimNode): void {}

  fatal(node: SimNode, error: Error): void {
    this.failed(node, error);
  }
}
