/** A controller whose broker 1 has several disks, and all replicas of the topic `t`. The other brokers have one. */
import { filledItemsOf } from '../../../../src/base/settings/config-values.ts';
import type { ControllerOptions } from '../../../../src/controller/options.ts';
import { CORDONED_LOG_DIRS } from '../../../../src/metadata/configs.ts';
import type { MoveJob, PartitionMove } from '../../../../src/metadata/moves/move-records.ts';
import { diskMove, jobsNewestFirst } from '../../../../src/metadata/moves/move-tables.ts';
import { BrokerDisks, type TestDisk } from '../../../fixtures/broker-disks.ts';
import { asRequested, GIB } from '../../../fixtures/disks.ts';
import { createTopics, heartbeat, named, startBroker, startKafkaBroker, topic } from '../../requests.ts';
import { activeWorld, type World } from '../../world.ts';
import { successorOf } from './move-world.ts';

const STEP_MS = 100;
const NEWEST_METADATA = 33;

/** A move of 10 GiB on broker 1. */
export function toDisk(partition: number, path: string): PartitionMove {
  return diskMove({ topic: 't', partition }, { brokerId: 1, path }, 10 * GIB);
}

export class JbodWorld {
  world: World;
  readonly broker: BrokerDisks;
  readonly brokers: readonly BrokerDisks[];
  gibPerStep = 0.1;
  /** Whether broker 1 responds. It follows orders even if not. */
  responds = true;
  /** How often a broker was asked for all its replicas. */
  wholeReports = 0;
  /** What broker 1 does in one step. */
  work: (ms: number) => void = () => this.broker.copy(this.gibPerStep);

  constructor(disks: readonly TestDisk[], options: Partial<ControllerOptions> = {}) {
    this.world = activeWorld({ brokerSessionTimeoutMs: 1e9, requestsDisks: true, ...options });
    this.broker = new BrokerDisks(1, disks);
    this.brokers = [this.broker, new BrokerDisks(2, [{ path: '/data' }])];
    for (const { brokerId } of this.brokers) startKafkaBroker(this.world, brokerId, NEWEST_METADATA);
    const assignments = [...this.broker.logs.keys()].map((_, partition) => ({ partition, replicas: [1] }));
    createTopics(this.world, [topic('t', { assignments })]);
  }

  get job(): MoveJob | undefined {
    return jobsNewestFirst(this.world.state)[0];
  }

  get problems(): readonly string[] {
    return this.job?.problems.map(({ reason }) => reason) ?? [];
  }

  configOf(name: string): string | null {
    return this.world.state.configs.valueOf('BROKER', '1', name);
  }

  failOver(): void {
    this.world = successorOf(this.world);
  }

  /** Broker 1 registers again. */
  restartBroker(): void {
    const { world } = this;
    const { logDirs = [], features = [] } = world.state.brokers.get(1) ?? {};
    world.run(heartbeat(world, 1, { wantFence: true, wantShutDown: true }));
    startBroker(world, 1, {
      brokerKind: 'kafka',
      logDirs,
      features,
      incarnationId: named(`run at ${world.endOffset}`),
    });
  }

  pass(ms: number, stepMs = STEP_MS): void {
    const { world, broker } = this;
    for (let passed = 0; passed < ms; passed += stepMs) {
      world.nowMs += stepMs;
      while (world.controller.nextDeadlineMs() <= world.nowMs) world.tick();
      const cordoned = filledItemsOf(this.configOf(CORDONED_LOG_DIRS) ?? '');
      for (const disk of broker.disks) disk.isCordoned = cordoned.includes(disk.path);
      for (const { request } of world.take('requestDisks')) {
        if (request.names === null) this.wholeReports++;
        const report = this.#brokerOf(request.broker.brokerId).report(request.orders);
        const result = this.responds ? report : { reason: 'it has timed out', isPermanent: false };
        world.controller.noteDisks(request, asRequested(request, result), world.nowMs);
      }
      for (const { broker: asked } of world.take('requestSpace')) {
        const { directories, hasFailedDirectory = false } = this.#brokerOf(asked.brokerId).report();
        world.controller.noteSpace(asked, { directories, hasFailedDirectory }, world.nowMs);
      }
      this.work(stepMs);
    }
  }

  #brokerOf(brokerId: number): BrokerDisks {
    return this.brokers[brokerId - 1] as BrokerDisks;
  }
}
