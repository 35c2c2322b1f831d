/**
 * Second processes on copies of controllers' directories. They run the production driver with the ids of the originals.
 * Each runs until it stops by itself, as it must, or until it would be accepted as the replica (see
 * fault-tolerance.ts).
 */

import { QuorateError } from '../../../src/base/error.ts';
import type { NodeId } from '../../../src/base/ids.ts';
import type { RaftResponse } from '../../../src/raft/messages.ts';
import { COPY_ENDS, type CopyEnd } from '../fault-tolerance.ts';
import { LogMirror } from '../oracles/log-mirror.ts';
import { FIRST_COPY_ID } from '../scenario.ts';
import { Actor } from './actor.ts';
import { SimClock } from './clock.ts';
import type { NetworkTap } from './connection.ts';
import { driverOptions } from './driver-options.ts';
import { type NodeHost, SimNode } from './node.ts';

interface Copy {
  /** The second process. It has its own host and disk. */
  readonly second: SimNode;
  readonly original: NodeId;
  /** The end of the log when it was copied. The original has the log up to there, too. */
  readonly copiedEnd: number;
}

export class CopiedDirectories extends Actor implements NodeHost {
  /** By host. */
  readonly #copies = new Map<NodeId, Copy>();
  #hosts = FIRST_COPY_ID;

  /** Copies the durable data of a controller's disk. The caller starts the second process. */
  copy(original: SimNode): SimNode {
    const { scenario, timeline, counters, oracles, network, rpc } = this.world;
    const host = this.#hosts++;
    const disk = this.world.newDisk(host);
    disk.copyFrom(original.disk);
    const second = new SimNode({
      id: host,
      timeline,
      disk,
      mirror: new LogMirror(),
      clock: new SimClock(timeline, 1, 1000 * host, 0),
      network,
      rpc,
      counters,
      removals: this.world.removals,
      outsiders: this.world.outsiders,
      seed: scenario.seed,
      options: () => driverOptions(scenario, original.id),
      turnMs: scenario.config.turnMs,
      formerStarts: [],
      isLucky: null,
      host: this,
    });
    const { names, mirror } = oracles.disk(original.id);
    this.#copies.set(host, { second, original: original.id, copiedEnd: mirror.durableEnd(names) });
    return second;
  }

  get areAny(): boolean {
    return this.#copies.size > 0;
  }

  /** Wraps the tap for all messages between controllers. */
  watch(tap: NetworkTap): NetworkTap {
    return {
      request: (...args) => tap.request(...args),
      response: (from, to, response, asked) => {
        tap.response(from, to, response, asked);
        if (isServing(response)) this.#end(to, 'served');
      },
      requestArrives: (...args) => tap.requestArrives(...args),
      responseArrives: (...args) => tap.responseArrives(...args),
      inTransit: (...args) => tap.inTransit(...args),
      cancelled: (...args) => tap.cancelled(...args),
    };
  }

  /** Must be called after each operation on a controller's disk has been recorded. */
  originalHasWritten(original: NodeId): void {
    for (const [host, copy] of this.#copies) {
      const isShorter =
        copy.original === original && this.world.oracles.disk(original).mirror.endOffset < copy.copiedEnd;
      if (isShorter) this.#end(host, 'originalCut');
    }
  }

  /** Ends all copies for good. */
  endAll(): void {
    for (const host of [...this.#copies.keys()]) this.#end(host, 'healed');
  }

  mayStart({ id }: SimNode): boolean {
    return this.#copies.has(id);
  }

  started({ id }: SimNode): void {
    this.world.log(id, 'info', 'copy-started', { original: this.#copies.get(id)?.original });
    this.world.counters.add('copy.started');
  }

  /** It must stop because another process runs as its node, and for no other reason. */
  fatal(node: SimNode, error: Error): void {
    const { oracles, counters } = this.world;
    this.world.log(node.id, 'error', 'fatal', { why: error.message });
    const original = this.#copies.get(node.id)?.original;
    const says = `another process is running as node ${original} with the same directory`;
    if (!(error instanceof QuorateError) || error.code !== 'STORAGE_STATE' || !error.message.startsWith(says)) {
      this.failed(node, error);
      return;
    }
    counters.add('copy.gaveUp');
    oracles.gaveUp(node.id);
    this.#forget(node);
  }

  failed(node: SimNode, error: unknown): void {
    const what = error instanceof Error ? error.stack : String(error);
    this.world.oracles.crashed(`the second process of node ${this.#copies.get(node.id)?.original} failed: ${what}`);
  }

  log(node: SimNode, level: string, event: string, detail: Readonly<Record<string, unknown>>): void {
    this.world.log(node.id, level, event, detail);
    if (event === 'role-changed' && detail.to === 'leader') this.#end(node.id, 'elected');
  }

  died(): void {}
  stopped(): void {}
  powerLost(): void {}

  #end(host: NodeId, how: CopyEnd): void {
    const copy = this.#copies.get(host);
    if (copy === undefined) return;
    const { isUp } = copy.second;
    if (isUp) this.world.counters.add(`copy.${how}`);
    if (isUp) this.world.log(host, 'info', 'copy-ended', { why: COPY_ENDS[how] });
    this.#forget(copy.second);
  }

  /** The present step has no effect any more. The end of the process is a separate event. */
  #forget(second: SimNode): void {
    this.#copies.delete(second.id);
    second.process?.die();
    this.world.timeline.after(0, 'copy.ends', second.id, () => second.kill(null, false));
  }
}

function isServing({ kind, error }: RaftResponse): boolean {
  return error === 'NONE' && (kind === 'Fetch' || kind === 'FetchSnapshot');
}
