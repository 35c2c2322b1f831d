/** Follows the logs of the nodes, and keeps their own events. The lines of the brokers are left out. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import type { LogEventName } from '../../../src/base/log-events.ts';
import { NODE_IDS, type NodeId } from '../addresses.ts';

export interface NodeEvent {
  readonly event: LogEventName;
  /** In ISO format. */
  readonly time: string;
  readonly nodeId: NodeId;
  readonly [detail: string]: unknown;
}

export class NodeEvents {
  readonly #fileOf: (node: NodeId) => string;
  readonly #positions = new Map<NodeId, number>();
  readonly #events: NodeEvent[] = [];

  constructor(fileOf: (node: NodeId) => string) {
    this.#fileOf = fileOf;
  }

  /** All events until now. */
  read(): readonly NodeEvent[] {
    for (const node of NODE_IDS) this.#events.push(...this.#readLines(node).flatMap(parseLine));
    return this.#events;
  }

  /** The winner of the last election. It may have failed since. */
  lastLeader(): NodeId {
    const elections = this.read().filter(({ event, to }) => event === 'role-changed' && to === 'leader');
    const last = elections.toSorted((a, b) => Number(a.epoch) - Number(b.epoch)).at(-1);
    if (last === undefined) throw new Error('no node has logged that it leads');
    return last.nodeId;
  }

  #readLines(node: NodeId): readonly string[] {
    const position = this.#positions.get(node) ?? 0;
    const file = openSync(this.#fileOf(node), 'r');
    const buffer = Buffer.alloc(fstatSync(file).size - position);
    const bytes = buffer.subarray(0, readSync(file, buffer, { position }));
    closeSync(file);
    const end = bytes.lastIndexOf('\n') + 1;
    this.#positions.set(node, position + end);
    return bytes.toString('utf8', 0, end).split('\n');
  }
}

function parseLine(line: string): readonly NodeEvent[] {
  // A process that is killed may leave half a line, which the next one continues.
  const start = line.lastIndexOf('{"level":');
  const isWhole = start >= 0 && line.endsWith('}');
  return isWhole && !line.includes('"event":"kafka-log"', start) ? [JSON.parse(line.slice(start))] : [];
}
