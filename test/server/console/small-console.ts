/** A real single-voter controller with its console, for tests that send requests as the page does. */

import { rmSync } from 'node:fs';
import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import { ELR_FEATURE } from '../../../src/metadata/features.ts';
import type { Command, Replies } from '../../../src/schema/commands/commands.ts';
import { type RunningController, startController } from '../../../src/server/runtime/start-controller.ts';
import { kafkaFeatures } from '../../controller/requests.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { formattedNode } from '../runtime/formatted-node.ts';
import { eventsOf, getJson, type PageResponse, postJson } from './page-requests.ts';

export class SmallConsole {
  readonly #dir: string;
  readonly #url: string;
  readonly #running: RunningController;
  readonly #random = new SeededRandom(1, 'small-console');
  /** Events and details of the controller's log. */
  readonly lines: readonly (readonly [event: string, detail: Readonly<Record<string, unknown>>])[];

  /** Ready when it leads. */
  static async start(yaml = ''): Promise<SmallConsole> {
    const [port = 0, httpPort = 0] = await freePorts(2);
    const { dir, config } = formattedNode([port], { httpPort, yaml });
    const lines: (readonly [string, Readonly<Record<string, unknown>>])[] = [];
    const logger = {
      log: (_level: string, event: string, detail: Readonly<Record<string, unknown>> = {}) =>
        void lines.push([event, detail]),
      setEpochSource: () => {},
    };
    const running = await startController({ config, logger });
    await until(() => running.service.status().active, 'the controller to lead');
    return new SmallConsole(dir, `http://127.0.0.1:${httpPort}`, running, lines);
  }

  private constructor(dir: string, url: string, running: RunningController, lines: SmallConsole['lines']) {
    this.#dir = dir;
    this.#url = url;
    this.#running = running;
    this.lines = lines;
  }

  get<T>(path: string): Promise<PageResponse<T>> {
    return getJson(`${this.#url}${path}`);
  }

  post<T>(path: string, body: unknown): Promise<PageResponse<T>> {
    return postJson(`${this.#url}${path}`, body);
  }

  events<T>(path: string): AsyncGenerator<T> {
    return eventsOf(`${this.#url}${path}`);
  }

  run<C extends Command>(command: C): Promise<Replies[C['kind']]> {
    return new Promise((resolve, reject) => {
      this.#running.service.submit(command, (result) => {
        if (result.kind === 'reply') resolve(result.reply as Replies[C['kind']]);
        else reject(new Error(result.failure.message));
      });
    });
  }

  /** Registers a broker, and unfences it unless it `staysFenced`. Gives its epoch. */
  async addBroker(brokerId: number, staysFenced = false): Promise<number> {
    const { brokerEpoch } = await this.run({
      kind: 'RegisterBroker',
      brokerKind: 'native',
      clusterId: this.#running.service.status().clusterId,
      brokerId,
      incarnationId: randomUuid(this.#random),
      listeners: [{ name: 'PLAINTEXT', host: `host${brokerId}`, port: 0, securityProtocol: 'PLAINTEXT' }],
      features: [
        { name: 'metadata.version', minVersion: 1, maxVersion: 25 },
        { name: 'quorate.native', minVersion: 1, maxVersion: 1 },
        { name: 'quorate.version', minVersion: 0, maxVersion: 2 },
      ],
      rack: brokerId % 2 === 0 ? 'east' : null,
      logDirs: [randomUuid(this.#random)],
      previousBrokerEpoch: null,
    });
    await this.heartbeat(brokerId, brokerEpoch, { wantFence: staysFenced });
    return brokerEpoch;
  }

  /** It stays fenced. */
  async addKafkaBroker(brokerId: number): Promise<void> {
    await this.run({
      kind: 'RegisterBroker',
      brokerKind: 'kafka',
      clusterId: this.#running.service.status().clusterId,
      brokerId,
      incarnationId: randomUuid(this.#random),
      listeners: [{ name: 'PLAINTEXT', host: '127.0.0.1', port: 0, securityProtocol: 'PLAINTEXT' }],
      features: [...kafkaFeatures(), { name: ELR_FEATURE, minVersion: 0, maxVersion: 1 }],
      rack: null,
      logDirs: [randomUuid(this.#random)],
      previousBrokerEpoch: null,
    });
  }

  heartbeat(
    brokerId: number,
    brokerEpoch: number,
    wants: { readonly wantFence?: boolean; readonly wantShutDown?: boolean },
  ): Promise<Replies['BrokerHeartbeat']> {
    const { wantFence = false, wantShutDown = false } = wants;
    const metadataEndOffset = brokerEpoch + 1_000;
    const heartbeat = { brokerId, brokerEpoch, metadataEndOffset, wantFence, wantShutDown, offlineLogDirs: [] };
    return this.run({ kind: 'BrokerHeartbeat', ...heartbeat });
  }

  async stop(): Promise<void> {
    await this.#running.stop('a test');
    rmSync(this.#dir, { recursive: true, force: true, maxRetries: 5 });
  }
}
