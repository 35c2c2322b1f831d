/** Machines with an address and a disk each, and one for clients. They run any program, and fail on request. */
import { join } from 'node:path';
import { assertNever } from '../../src/base/assert.ts';
import { until } from '../e2e/until.ts';
import { type MachineId, NODE_IDS, type NodeId } from './addresses.ts';
import type { Command } from './command.ts';
import { conflictOf, droppedPackets, type Failure, preventsStart } from './failure.ts';
import { isJvm, signalAll } from './processes.ts';
import { machinesProblem } from './requirements.ts';
import { Service } from './service.ts';
import { type Hardware, Site } from './site.ts';

type Undo = () => void | Promise<void>;

/** A failure of the JVM cannot begin, because none runs. */
export class NoJvmError extends Error {}

export class Machines {
  readonly #site: Site;
  readonly #services = new Map<NodeId, Service>();
  readonly #failures = new Map<Failure, Undo>();

  /** Throws if the host lacks something, which {@link machinesProblem} reports beforehand. */
  static create(nodes: readonly NodeId[] = NODE_IDS, hardware: Hardware = {}): Machines {
    const problem = machinesProblem();
    if (problem !== null) throw new Error(problem);
    return new Machines(Site.create(nodes, hardware));
  }

  private constructor(site: Site) {
    this.#site = site;
  }

  /** A directory on the host's disk, for configurations and logs. No failure affects it. */
  get dir(): string {
    return this.#site.dir;
  }

  /** The directory at which the node's disk is mounted. */
  diskOf(node: NodeId): string {
    return this.#site.disk(node).path;
  }

  /** An fsync on the node no longer waits for the host's disk. */
  speedUpDisk(node: NodeId): void {
    this.#site.disk(node).removeBarriers();
  }

  /** Put this before a command to run it on the machine. The process ends with the machines. */
  wrapper(machine: MachineId): Command {
    return this.#site.network.wrapper(machine);
  }

  /** Starts the node's program. A mend starts it again if it has ended. */
  start(node: NodeId, command: Command, env: NodeJS.ProcessEnv = process.env): void {
    if (this.#services.has(node)) throw new Error(`node ${node} already has a program`);
    this.#services.set(node, new Service([...this.wrapper(node), ...command], env, this.logFile(node)));
  }

  logFile(node: NodeId): string {
    return join(this.dir, `node-${node}.log`);
  }

  /** The output of the node's program, including that before restarts. */
  log(node: NodeId): string {
    return this.#services.get(node)?.log ?? '';
  }

  isRunning(node: NodeId): boolean {
    return (this.#services.get(node)?.pid ?? null) !== null;
  }

  /** Starts the programs that have ended, except those that a failure keeps down. */
  startEnded(): void {
    const down = [...this.#failures.keys()].filter(preventsStart).map(({ node }) => node);
    for (const [node, service] of this.#services) if (!down.includes(node)) service.startIfEnded();
  }

  /** The failures are in effect when this returns. Each lasts until the same object is passed to {@link mend}. */
  inject(...failures: readonly Failure[]): void {
    const active = [...this.#failures.keys()];
    for (const failure of failures) {
      const conflict = conflictOf(failure, active);
      if (conflict !== null) throw new Error(conflict);
      active.push(failure);
    }
    // The rules come first, so that the resets of a lost machine reach no peer.
    this.#site.network.drop(droppedPackets(active));
    for (const failure of failures) this.#failures.set(failure, this.#begin(failure));
  }

  /** Ends only these failures. A killed process cannot end while its disk hangs: mend the disk first. */
  async mend(...failures: readonly Failure[]): Promise<void> {
    for (const failure of failures) {
      const undo = this.#failures.get(failure);
      if (undo === undefined) throw new Error(`the failure ${JSON.stringify(failure)} is not in effect`);
      await undo();
      this.#failures.delete(failure);
    }
    this.#site.network.drop(droppedPackets([...this.#failures.keys()]));
    this.startEnded();
  }

  /** Ends all processes on the machines, and removes the machines from the host. */
  destroy(): void {
    // A program that has just started may not have entered its namespace yet.
    for (const service of this.#services.values()) service.kill();
    this.#site.remove();
  }

  /** Does the part of a failure that the switch's rules do not cover. */
  #begin(failure: Failure): Undo {
    const { node } = failure;
    const { network } = this.#site;
    const disk = this.#site.disk(node);
    switch (failure.kind) {
      case 'blocked-port':
      case 'cut-link':
      case 'no-new-connections':
      case 'lost-packets':
        return () => {};
      case 'slow-link':
        network.limitRate(node, failure.kilobitsPerSecond);
        return () => network.removeRateLimit(node);
      case 'hung-disk':
        disk.freeze();
        return () => disk.thaw();
      case 'hung-device':
        disk.medium.freeze();
        return () => disk.medium.thaw();
      case 'full-disk':
        disk.fill();
        return () => disk.removeFiller();
      case 'capped-disk':
        disk.limitRate(failure.bytesPerSecond, failure.readBytesPerSecond);
        return () => disk.removeRateLimit();
      case 'cpu-limit':
        return this.#limitCpu(node, network.processes([node]), failure.processors);
      case 'slow-jvm':
        return this.#limitCpu(node, this.#jvms(node), failure.processors);
      case 'frozen-jvm':
        signalAll(this.#jvms(node), 'SIGSTOP');
        return () => signalAll(network.processes([node]), 'SIGCONT');
      case 'stopped-jvm':
        return this.#end(node, this.#jvms(node), 'SIGTERM');
      case 'stopped-node':
        return this.#end(node, this.#program(node), 'SIGTERM');
      case 'killed-program':
        return this.#end(node, this.#program(node), 'SIGKILL');
      case 'frozen-program':
        signalAll(this.#program(node), 'SIGSTOP');
        return () => signalAll(this.#program(node), 'SIGCONT');
      case 'killed-jvm':
        return this.#end(node, this.#jvms(node), 'SIGKILL');
      case 'killed-node':
      case 'lost-machine':
        return this.#end(node, network.processes([node]), 'SIGKILL');
      default:
        return assertNever(failure);
    }
  }

  #limitCpu(node: NodeId, pids: readonly number[], processors: number): Undo {
    this.#site.cpuLimit(node).impose(pids, processors);
    return () => until(() => this.#site.cpuLimit(node).tryRemove(), `the CPU limit of node ${node} to end`);
  }

  /** Empty: the program has ended. */
  #program(node: NodeId): readonly number[] {
    const pid = this.#services.get(node)?.pid ?? null;
    return pid === null ? [] : [pid];
  }

  #jvms(node: NodeId): readonly number[] {
    const pids = this.#site.network.processes([node]).filter(isJvm);
    if (pids.length === 0) throw new NoJvmError(`no JVM runs on node ${node}`);
    return pids;
  }

  #end(node: NodeId, pids: readonly number[], signal: NodeJS.Signals): Undo {
    signalAll(pids, signal);
    const isOver = (running: readonly number[]): boolean => !running.some((pid) => pids.includes(pid));
    // The first test starts no process, so a long stop costs little CPU time.
    const haveEnded = (): boolean => isOver(this.#program(node)) && isOver(this.#site.network.processes([node]));
    return () => until(haveEnded, `the processes of node ${node} to end after ${signal}`);
  }
}
