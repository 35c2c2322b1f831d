/** Applies faults to the processes, and reports what it really did. */

import type { PartitionDescription } from '../../schema/commands/commands.ts';
import { WORKLOAD_PARTITIONS } from '../clients/topics.ts';
import type { CheckedProcess } from '../cluster/checked-process.ts';
import { type ClusterView, unhealthy, type WorkloadPartition } from '../cluster/cluster-view.ts';
import type { FaultCluster } from '../cluster/fault-cluster.ts';
import type { Recorder } from '../history/recorder.ts';
import { pause } from '../run.ts';
import { type Fault, faultName, type Strike, type Target } from './fault.ts';

const POLL_MS = 100;
/** How long to wait for the state that a fault needs. */
const PREPARE_MS = 8_000;

interface Applied {
  readonly detail: string;
  /** Whether the whole fault was applied. Otherwise it only killed some processes. */
  readonly complete: boolean;
}

export class FaultInjector {
  readonly #cluster: FaultCluster;
  readonly #view: ClusterView;
  readonly #recorder: Recorder;
  /** Processes to which a fault is being applied. */
  readonly #busy = new Set<CheckedProcess>();

  constructor(cluster: FaultCluster, view: ClusterView, recorder: Recorder) {
    this.#cluster = cluster;
    this.#view = view;
    this.#recorder = recorder;
  }

  /** Waits until the fault is due. */
  async await({ afterMs, fromHealth }: Fault): Promise<void> {
    await pause(afterMs);
    const deadline = this.#recorder.nowMs() + PREPARE_MS;
    while (fromHealth && this.#recorder.nowMs() < deadline) {
      const topics = await this.#view.topics();
      if (topics !== null && unhealthy(topics).length === 0) return;
      await pause(POLL_MS);
    }
  }

  /** Applies the whole fault and records it. Returns a line that describes it. */
  async apply(fault: Fault): Promise<string> {
    const startedMs = this.#recorder.nowMs();
    const applied = await this.#apply(fault);
    const name = faultName(fault);
    if (applied === null) return `${name}: not applied`;
    const kind = applied.complete ? name : `${name} (incomplete)`;
    this.#recorder.faults.push({ kind, detail: applied.detail, startedMs, endedMs: this.#recorder.nowMs() });
    return `${kind}: ${applied.detail}`;
  }

  /** null: no process was affected. */
  async #apply(fault: Fault): Promise<Applied | null> {
    switch (fault.kind) {
      case 'strikes': {
        const done = await Promise.all(fault.strikes.map((strike) => this.#strike(strike)));
        const details = done.flat();
        return details.length === 0 ? null : { detail: details.join('; '), complete: true };
      }
      case 'last one standing':
        return this.#lastOneStanding(fault);
      case 'followers frozen':
        return this.#followersFrozen(fault);
    }
  }

  async #strike(strike: Strike): Promise<readonly string[]> {
    const processes = (await this.#resolve(strike.target)).filter((process) => !this.#busy.has(process));
    for (const process of processes) this.#busy.add(process);
    const details = await this.#hit(processes, strike);
    for (const process of processes) this.#busy.delete(process);
    return details;
  }

  #hit(processes: readonly CheckedProcess[], strike: Strike): Promise<readonly string[]> {
    switch (strike.kind) {
      case 'pause':
        return this.#pause(processes, strike);
      case 'restart':
        return this.#restart(processes, strike);
      case 'cut':
        return this.#cut(processes, strike);
    }
  }

  async #cut(
    processes: readonly CheckedProcess[],
    { from, forMs }: Extract<Strike, { kind: 'cut' }>,
  ): Promise<readonly string[]> {
    const cluster = this.#cluster;
    const others = cluster.processes.filter(
      (other) => from === 'all nodes' || cluster.brokers.includes(other) === (from === 'brokers'),
    );
    // Without a proxy at either end, a link cannot be cut.
    const proxied = cluster.hasProxies ? cluster.network.places : [];
    const links = processes
      .flatMap((one) => others.map((other) => [cluster.idOf(one), cluster.idOf(other)] as const))
      .filter(([a, b]) => a !== b && (proxied.includes(a) || proxied.includes(b)));
    if (links.length === 0) return [];
    await cluster.cut(links);
    await pause(forMs);
    cluster.network.heal();
    return [`cut ${namesOf(processes)} from ${links.map(([, id]) => id).join(', ')} for ${forMs} ms`];
  }

  async #pause(
    processes: readonly CheckedProcess[],
    { forMs }: { readonly forMs: number },
  ): Promise<readonly string[]> {
    const paused = processes.filter((process) => process.pause());
    if (paused.length === 0) return [];
    await pause(forMs);
    for (const process of paused) process.resume();
    return [`paused ${namesOf(paused)} for ${forMs} ms`];
  }

  async #restart(
    processes: readonly CheckedProcess[],
    { stop, downMs }: Extract<Strike, { kind: 'restart' }>,
  ): Promise<readonly string[]> {
    const reached = await Promise.all(processes.map((process) => process.stop(stop)));
    const stopped = processes.filter((_, i) => reached[i]);
    await pause(downMs);
    for (const process of processes) process.start();
    return stopped.length === 0 ? [] : [`${stop} ${namesOf(stopped)}, down for ${downMs} ms`];
  }

  async #lastOneStanding(fault: Extract<Fault, { kind: 'last one standing' }>): Promise<Applied | null> {
    const place = this.#partitionAt(fault.partition);
    const before = await this.#until(place, ({ leader, isr }) => leader >= 0 && isr.length > 1);
    if (before === null) return null;
    const leader = this.#brokers([before.leader]);
    const followers = this.#brokers(before.replicas.filter((id) => id !== before.leader));
    if (fault.followers === 'killed') await Promise.all(followers.map((process) => process.stop('SIGKILL')));
    else for (const process of followers) process.pause();
    const alone = await this.#until(place, ({ leader: now, isr }) => now === before.leader && isr.length === 1);
    await pause(fault.aloneMs);
    await Promise.all(leader.map((process) => process.stop('SIGKILL')));
    for (const process of followers) process.start();
    await pause(fault.followersAheadMs);
    for (const process of leader) process.start();
    const detail =
      `${place.topic}/${place.partition}: ${namesOf(followers)} ${fault.followers}; ${namesOf(leader)} alone for ` +
      `${fault.aloneMs} ms, then killed, and started ${fault.followersAheadMs} ms after its followers`;
    return { detail, complete: alone !== null };
  }

  async #followersFrozen(fault: Extract<Fault, { kind: 'followers frozen' }>): Promise<Applied | null> {
    const place = this.#partitionAt(fault.partition);
    const before = await this.#until(place, ({ leader, isr }) => leader >= 0 && isr.length > 1);
    if (before === null) return null;
    const leader = this.#brokers([before.leader]);
    const followers = this.#brokers(before.replicas.filter((id) => id !== before.leader));
    const frozen = followers.map((process) => process.pause());
    await pause(fault.frozenMs);
    await Promise.all(leader.map((process) => process.stop('SIGKILL')));
    await pause(fault.resumeAfterMs);
    for (const process of followers) process.resume();
    await pause(fault.downMs);
    for (const process of leader) process.start();
    const detail =
      `${place.topic}/${place.partition}: ${namesOf(followers)} frozen for ${fault.frozenMs} ms, then ` +
      `${namesOf(leader)} killed, down for ${fault.downMs} ms, they go on after ${fault.resumeAfterMs} ms`;
    return { detail, complete: frozen.every(Boolean) };
  }

  async #until(
    place: WorkloadPartition,
    condition: (partition: PartitionDescription) => boolean,
  ): Promise<PartitionDescription | null> {
    const deadline = this.#recorder.nowMs() + PREPARE_MS;
    while (this.#recorder.nowMs() < deadline) {
      const partition = await this.#view.partition(place);
      if (partition !== null && condition(partition)) return partition;
      await pause(POLL_MS);
    }
    return null;
  }

  /**
   * The processes that the target means now. If no process is known to have the role, the first process of this kind.
   */
  async #resolve(target: Target): Promise<readonly CheckedProcess[]> {
    const { brokers, processes } = this.#cluster;
    const controllers = this.#cluster.controllers.map(({ process }) => process);
    switch (target.kind) {
      case 'controller':
        return controllers.slice(target.number, target.number + 1);
      case 'broker':
        return brokers.slice(target.number, target.number + 1);
      case 'active controller': {
        const leader = await this.#cluster.leader();
        return leader === null ? controllers.slice(0, 1) : [leader.process];
      }
      case 'partition leader': {
        const partition = await this.#view.partition(this.#partitionAt(target.partition));
        return this.#brokers([partition?.leader ?? -1])
          .concat(brokers)
          .slice(0, 1);
      }
      case 'all controllers':
        return controllers;
      case 'all brokers':
        return brokers;
      case 'everything':
        return processes;
    }
  }

  #partitionAt(number: number): WorkloadPartition {
    const partition = WORKLOAD_PARTITIONS[number];
    if (partition === undefined) throw new RangeError(`the workload has no partition ${number}`);
    return partition;
  }

  #brokers(ids: readonly number[]): CheckedProcess[] {
    return ids.flatMap((id) => this.#cluster.brokerOf(id) ?? []);
  }
}

function namesOf(processes: readonly CheckedProcess[]): string {
  return processes.map(({ name }) => name).join(', ');
}
