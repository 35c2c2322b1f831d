/** An active controller with three brokers, and the evidence about them that a test gives it. */
import type { BrokerEvidence, ListenerEvidence } from '../../../src/base/brokers/broker-evidence.ts';
import { brokerEpochOf, heartbeat, named, registration, startBroker } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

export const BROKER_IDS: readonly number[] = [1, 2, 3];
const HEARTBEAT_MS = 500;
const STEP_MS = 10;

export class WatchedBrokers {
  readonly world: World = activeWorld();
  /** The brokers that send heartbeats. */
  readonly beating = new Set<number>();
  #starts = 0;

  /** `watched`: the brokers whose listeners the controller reaches. */
  constructor(watched: readonly number[] = BROKER_IDS) {
    for (const brokerId of BROKER_IDS) {
      startBroker(this.world, brokerId, { logDirs: [named(`directory ${brokerId}`)] });
      this.connect(brokerId);
    }
    for (const brokerId of watched) this.#noteListener(brokerId, 'listenerAccepted');
    this.pass(1_000);
  }

  get fenced(): readonly number[] {
    return BROKER_IDS.filter((brokerId) => !this.world.state.brokers.isActive(brokerId));
  }

  note(evidence: BrokerEvidence): void {
    this.world.crashes.note(evidence, this.world.state.brokers, this.world.endOffset, this.world.nowMs);
  }

  connect(...brokerIds: readonly number[]): void {
    for (const brokerId of brokerIds) {
      this.beating.add(brokerId);
      this.note({ kind: 'connected', brokerId });
    }
  }

  disconnect(...brokerIds: readonly number[]): void {
    for (const brokerId of brokerIds) {
      this.beating.delete(brokerId);
      this.note({ kind: 'disconnected', brokerId });
    }
  }

  /** Their listeners close the controller's connections, and refuse new ones. */
  refuse(...brokerIds: readonly number[]): void {
    for (const brokerId of brokerIds) {
      this.#noteListener(brokerId, 'listenerClosed');
      this.#noteListener(brokerId, 'listenerRefused');
    }
  }

  /** A new process of broker 1 tries to register. Returns 'registered', or the code of the error. */
  registerAnother(previousBrokerEpoch: number | null = null): string {
    const incarnationId = named(`start ${++this.#starts}`);
    const logDirs = [named('directory 1')];
    const { outcome } = this.world.run(registration(1, { incarnationId, logDirs, previousBrokerEpoch }));
    return outcome.kind === 'failed' ? outcome.failure.code : 'registered';
  }

  pass(ms: number): void {
    const { world } = this;
    for (const endMs = world.nowMs + ms; ; world.nowMs += STEP_MS) {
      while (world.controller.nextDeadlineMs() <= world.nowMs) world.tick();
      if (world.nowMs >= endMs) return;
      if (world.nowMs % HEARTBEAT_MS === 0) for (const brokerId of this.beating) world.run(heartbeat(world, brokerId));
    }
  }

  #noteListener(brokerId: number, kind: ListenerEvidence['kind']): void {
    this.note({ kind, brokerId, brokerEpoch: brokerEpochOf(this.world, brokerId), address: `broker${brokerId}:9092` });
  }
}
