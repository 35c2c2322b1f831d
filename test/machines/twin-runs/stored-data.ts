/** Gigabytes of old messages on each broker, and what can happen to them. */
import { execFile } from 'node:child_process';
import { renameSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { promisify } from 'node:util';
import { must } from '../../../src/base/assert.ts';
import { pause } from '../../e2e/until.ts';
import { NODE_IDS, type NodeId } from '../addresses.ts';
import type { KafkaNodes } from '../kafka-nodes.ts';
import { replicasFrom } from '../node-properties.ts';
import type { Case } from './cases.ts';
import type { Clients } from './clients.ts';

const run = promisify(execFile);
export const LARGE_DISK_GIB = 8;
const TOPIC = 'stored';
const MESSAGE_BYTES = 2 ** 19;
const MESSAGES = 4096;
/** Kafka notices a failed directory at its next checkpoint, within 5 s. */
const UNTIL_REPLACEMENT_MS = 12_000;

export class StoredData {
  readonly #nodes: KafkaNodes;
  readonly #java: Clients['java'];

  constructor(nodes: KafkaNodes, { java }: Clients) {
    this.#nodes = nodes;
    this.#java = java;
  }

  /** No log gets a second segment, so Kafka recovers all of it after a crash. */
  async write(): Promise<void> {
    const replicas = [...NODE_IDS, ...NODE_IDS].map((leader) => replicasFrom(leader, this.#nodes.layout).join(':'));
    await this.#java.execute('create', TOPIC, replicas.join());
    await this.#java.execute('store', TOPIC, MESSAGES, MESSAGE_BYTES);
  }

  /** Flushes the logs, and removes them from the page cache. A real broker has far more data than memory. */
  async evict(): Promise<void> {
    const eachLog = ['-path', `*/${TOPIC}-*.log`, '-exec', 'dd', 'of={}', 'oflag=nocache', 'conv=notrunc,fdatasync'];
    const dirs = NODE_IDS.flatMap((node) => this.#nodes.logDirs(node));
    await run('find', [...dirs, '-ignore_readdir_race', ...eachLog, 'count=0', ';']);
  }

  async cause(incident: Case['incident'], node: NodeId): Promise<void> {
    if (incident === 'recovery') await this.#crash(node);
    if (incident === 'replacement') await this.#replaceDirectory(node);
    if (incident === 'reading') await this.#readAll();
  }

  async #crash(node: NodeId): Promise<void> {
    const kill = { kind: 'killed-node', node } as const;
    this.#nodes.machines.inject(kill);
    await this.#nodes.machines.mend(kill);
  }

  /** The steps of the manual, but the node is killed, because an orderly stop would outlast the case. */
  async #replaceDirectory(node: NodeId): Promise<void> {
    const { machines } = this.#nodes;
    const dir = must(this.#nodes.logDirs(node)[1], 'the node has only one log directory');
    renameSync(dir, `${dir}.failed`);
    writeFileSync(dir, '');
    await pause(UNTIL_REPLACEMENT_MS);
    const kill = { kind: 'killed-node', node } as const;
    machines.inject(kill);
    for (const path of [dir, `${dir}.failed`]) await rm(path, { recursive: true });
    await this.#nodes.format(node, '--ignore-formatted');
    await machines.mend(kill);
  }

  async #readAll(): Promise<void> {
    const count = await this.#java.execute('count', TOPIC);
    if (count !== MESSAGES) throw new Error(`${count} of ${MESSAGES} stored messages are left`);
  }
}
