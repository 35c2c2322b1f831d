/** Runs commands against the real controller logic, with three mock Kafka brokers. Each has two log directories. */

import type { QuorateError } from '../../src/base/error.ts';
import type { BrokerLogin } from '../../src/brokers/broker-login.ts';
import type { ConfigQuery, ConfigReport } from '../../src/brokers/config-reader.ts';
import type { CliIo } from '../../src/cli/cli-io.ts';
import { FileMinimums } from '../../src/controller/configs/file-minimums.ts';
import type { LogEndResult } from '../../src/metadata/partitions/log-end.ts';
import type { DiskReport } from '../../src/planner/broker-space.ts';
import type { ConfigDescription, ConfigSource, RegisterBrokerCommand } from '../../src/schema/commands/commands.ts';
import { named, newIsr, startBroker } from '../controller/requests.ts';
import { activeWorld, type World } from '../controller/world.ts';
import { diskReport } from '../fixtures/disks.ts';
import { logTo } from '../fixtures/reported-logs.ts';
import { type Outcome, run } from './run-in-process.ts';
import { WorldAdmin } from './world-admin.ts';

export class KafkaWorld {
  readonly world: World;
  /** The settings that a broker reports for any resource. By default they are from its file. */
  settingsOf: (brokerId: number) => Readonly<Record<string, string | readonly [string, ConfigSource]>> = () => ({});
  /** What a broker reports if it is asked for one log. */
  logOf: (brokerId: number) => LogEndResult = () => logTo(0);
  /** If set, requests to the brokers fail with it. */
  failure: QuorateError | null = null;
  /** If set, it replaces the fixed description of the quorum. */
  describeQuorum: WorldAdmin['describeQuorum'] | null = null;
  readonly logins: BrokerLogin[] = [];
  readonly #fileMinimums = new FileMinimums();

  constructor(options: Parameters<typeof activeWorld>[0] = {}, listeners?: RegisterBrokerCommand['listeners']) {
    this.world = activeWorld(options, this.#fileMinimums);
    const features = [
      { name: 'metadata.version', minVersion: 7, maxVersion: 30 },
      { name: 'eligible.leader.replicas.version', minVersion: 0, maxVersion: 1 },
      { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
    ];
    for (const id of [1, 2, 3])
      startBroker(this.world, id, {
        brokerKind: 'kafka',
        features,
        ...(listeners && { listeners }),
        logDirs: [named(`${id}a`), named(`${id}b`)],
      });
  }

  /** The controller learns the min.insync.replicas in each broker's file, or why it cannot. */
  reportMinimums(inFile: (brokerId: number) => number | string): void {
    const { state, nowMs } = this.world;
    for (const broker of this.#fileMinimums.takeRequests(state, nowMs))
      this.#fileMinimums.complete(broker, inFile(broker.brokerId), nowMs);
  }

  /** The leader, which is the first of `isr`, reports this ISR. */
  setIsr(topic: string, partition: number, isr: readonly number[]): void {
    const members = isr.map((brokerId) => ({ brokerId, brokerEpoch: -1 }));
    this.world.run(newIsr(this.world, isr[0] ?? -1, topic, partition, { isr: members }));
  }

  run(line: string): Promise<Outcome> {
    const ask = async (
      login: BrokerLogin,
      kind: string,
      query: ConfigQuery,
    ): Promise<readonly (ConfigReport | DiskReport | LogEndResult)[]> => {
      this.logins.push(login);
      if (this.failure !== null) throw this.failure;
      if (kind === 'logEnds') return login.brokers.map(({ id }) => this.logOf(id));
      if (kind === 'replicaSizes') return [];
      if (kind === 'diskReports') return login.brokers.map(({ id }) => diskReport(id, 100));
      return login.brokers.map(({ id }) => ({ brokerId: id, resources: query.resources.map(() => this.#configs(id)) }));
    };
    const admin = new WorldAdmin(this.world);
    admin.nodes = new Map([['controller:1', { id: 2, leader: 2, changes: [] }]]);
    if (this.describeQuorum !== null) admin.describeQuorum = this.describeQuorum;
    return run([...line.split(' '), '--bootstrap-server', 'controller:1'], {
      openAdmin: async () => admin,
      openBrokers: async () => ({ ask }) as Awaited<ReturnType<CliIo['openBrokers']>>,
    });
  }

  #configs(brokerId: number): readonly ConfigDescription[] {
    return Object.entries(this.settingsOf(brokerId)).map(([name, given]) => {
      const [value, source] = typeof given === 'string' ? ([given, 'STATIC_BROKER_CONFIG'] as const) : given;
      return {
        name,
        value,
        source,
        type: 'STRING',
        isSensitive: false,
        synonyms: source === 'DEFAULT_CONFIG' ? [] : [{ name, value, source }],
      };
    });
  }
}
