/** Runs the guard of a restored quorum: passes it the brokers' fetches, and carries out its effects. */
import { assertNever } from '../../base/assert.ts';
import type { OffsetAndEpoch } from '../../base/ids.ts';
import type { Log } from '../../base/log.ts';
import { requestFailure } from '../../brokers/broker-errors.ts';
import {
  type FetchAdmission,
  type GuardEffect,
  type HostedReplica,
  RestoreGuard,
} from '../../brokers/core/restore-guard.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { RestorePoint } from '../../metadata/partitions/restored-partitions.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';

export interface RestoreWatchOptions {
  readonly point: RestorePoint;
  readonly state: () => ReadonlyState;
  readonly hostedReplicas: (broker: BrokerRegistration) => Promise<readonly HostedReplica[]>;
  readonly log: Log;
}

export class RestoreWatch {
  readonly guard: RestoreGuard;
  readonly #options: RestoreWatchOptions;

  constructor(options: RestoreWatchOptions) {
    this.guard = new RestoreGuard(options.point);
    this.#options = options;
  }

  admit(brokerId: number, position: OffsetAndEpoch, quorumEpoch: number): FetchAdmission {
    const admission = this.guard.admit(this.#options.state(), { brokerId, position, quorumEpoch }, performance.now());
    this.#runEffects();
    return admission;
  }

  #runEffects(): void {
    for (const effect of this.guard.takeEffects()) this.#run(effect);
  }

  #run(effect: GuardEffect): void {
    const { point, log } = this.#options;
    switch (effect.kind) {
      case 'request-replicas':
        void this.#requestReplicas(effect.broker);
        return;
      case 'log-newer-metadata': {
        const { brokerId, position } = effect;
        log('warn', 'broker-has-newer-metadata', { brokerId, ...position, restoredOffset: point.from.offset });
        return;
      }
      case 'log-held-back':
        log('warn', 'broker-held-back', { brokerId: effect.brokerId, reason: effect.reason });
        return;
      default:
        assertNever(effect);
    }
  }

  async #requestReplicas(broker: BrokerRegistration): Promise<void> {
    const { state, hostedReplicas } = this.#options;
    const result = await hostedReplicas(broker).catch(requestFailure);
    this.guard.noteReplicas(state(), broker, result, performance.now());
    this.#runEffects();
  }
}
