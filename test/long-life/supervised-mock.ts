/**
 * The broker of a node. The supervisor runs a real process, which only waits. A mock in this process uses the network
 * for it, because thousands of starts of a program would take most of the run.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, must } from '../../src/base/assert.ts';
import type { Uuid } from '../../src/base/uuid.ts';
import { readBrokerStatus } from '../../src/node/supervisor/broker/broker-status.ts';
import { LogPosition } from './log-position.ts';
import { MockIncarnation } from './mock-incarnation.ts';
import type { ServerProcess } from './server-process.ts';
import { waitFor } from './wait.ts';

/** Stands for Kafka's start script. The node probes only a directory that has Kafka's lock file. */
export const BROKER_SCRIPT = ': > "$(dirname "$1")/.lock"; echo "INFO process $$ has started"; exec sleep 1000000';

export class SupervisedMock {
  readonly node: ServerProcess;
  readonly #controllers: readonly string[];
  readonly #position: LogPosition;
  #incarnation: MockIncarnation | null = null;

  constructor(node: ServerProcess, controllers: readonly string[]) {
    this.node = node;
    this.#controllers = controllers;
    this.#position = new LogPosition(node.id);
  }

  get incarnation(): MockIncarnation {
    return must(this.#incarnation, 'the broker has started');
  }

  /** The controllers that the node has named to its broker. On a combined node, these include the relay. */
  get bootstrapServers(): readonly string[] {
    return this.#property('broker.properties', 'controller.quorum.bootstrap.servers')?.split(',') ?? [];
  }

  async start(previousBrokerEpoch = -1): Promise<void> {
    const { node } = this;
    await waitFor(() => node.brokerPid !== null, `node ${node.id} to start its broker`);
    this.#incarnation = new MockIncarnation({
      brokerId: node.id,
      port: node.options.ports.broker,
      directoryId: must(this.#property('meta.properties', 'directory.id'), 'a directory has an id') as Uuid,
      controllers: this.#controllers,
      position: this.#position,
      previousBrokerEpoch,
    });
    await this.#incarnation.untilServing();
  }

  async restart(how: 'crash' | 'shutdown'): Promise<void> {
    const { node, incarnation } = this;
    await waitFor(() => this.#isUp(), `node ${node.id} to notice that its broker serves`);
    const previousBrokerEpoch = how === 'shutdown' ? await incarnation.shutDown() : -1;
    const pid = must(node.brokerPid, 'the broker runs');
    incarnation.end();
    process.kill(pid, 'SIGKILL');
    await waitFor(() => node.brokerPid !== pid, `node ${node.id} to notice the end of its broker`);
    await this.start(previousBrokerEpoch);
    assert((await node.request({ kind: 'skippedPauses' })) > 0, "preload.ts no longer finds the supervisor's pause");
  }

  /** After so many crashes the node is never ready, but it says why. */
  async #isUp(): Promise<boolean> {
    const response = await fetch(`${this.node.url}/readyz?verbose`);
    const text = `${await response.text()}${readBrokerStatus({ dirs: [this.node.dataDir] })?.problem}`;
    if (!response.ok && !text.includes('has not stayed up')) throw new Error(text);
    return true;
  }

  #property(file: string, key: string): string | undefined {
    const lines = readFileSync(join(this.node.dataDir, file), 'utf8').split('\n');
    return lines.findLast((line) => line.startsWith(`${key}=`))?.slice(key.length + 1);
  }
}
