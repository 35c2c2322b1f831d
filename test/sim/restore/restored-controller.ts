/** The controller after a restore or a recovery. The production guard decides which brokers get its metadata. */
import { must } from '../../../src/base/assert.ts';
import { offset } from '../../../src/base/ids.ts';
import { type HostedReplica, RestoreGuard } from '../../../src/brokers/core/restore-guard.ts';
import type { LogEndRequest } from '../../../src/controller/partitions/log-end-reports.ts';
import type { LogEndResult } from '../../../src/metadata/partitions/log-end.ts';
import type { Broker, Partition } from './broker.ts';
import { partitionsOf, TOPIC } from './controllers.ts';
import type { RestoredDirectory } from './saved-metadata.ts';
import { SingleController, TIMEOUT } from './single-controller.ts';

/** The operator restarts a broker that is held back for this long, as the log advises. */
const RESTART_AFTER_MS = 5_000;

export class RestoredController extends SingleController {
  /** How many brokers the operator had to restart. */
  restarts = 0;
  readonly #guard: RestoreGuard;
  /** The snapshot with which the new log begins. */
  readonly #base: readonly Partition[];
  readonly #heldSinceMs = new Map<Broker, number>();

  constructor({ state, point }: RestoredDirectory) {
    super(state);
    this.#guard = new RestoreGuard(point);
    this.#base = partitionsOf({ state });
  }

  override sendMetadata(broker: Broker): void {
    const { epoch } = this.#guard.point.base;
    const fetch = { brokerId: broker.id, position: broker.metadataEnd, quorumEpoch: epoch };
    const admission = this.#guard.admit(this.state, fetch, this.nowMs);
    for (const effect of this.#guard.takeEffects()) {
      if (effect.kind !== 'request-replicas') continue;
      const result = broker.failsToReport ? TIMEOUT : this.#replicasOf(broker);
      this.#guard.noteReplicas(this.state, effect.broker, result, this.nowMs);
    }
    if (admission.kind === 'hold') {
      this.#restartIfDue(broker);
      return;
    }
    this.#heldSinceMs.delete(broker);
    broker.dropOtherReplicas();
    // A broker acts on each response, and the log begins before its registration.
    if (admission.kind === 'serve' && broker.metadataEnd.epoch < epoch) broker.applyMetadata(this.#base);
    broker.applyMetadata(partitionsOf(this));
    broker.metadataEnd = { offset: offset(this.endOffset), epoch };
  }

  protected override requestLogEnds(request: LogEndRequest, broker: Broker | undefined): readonly LogEndResult[] {
    const failure = this.#guard.logEndFailureOf(request.broker);
    return failure === null ? super.requestLogEnds(request, broker) : request.partitions.map(() => failure);
  }

  #replicasOf(broker: Broker): readonly HostedReplica[] {
    const topicId = must(this.state.topics.byName(TOPIC), 'the saved metadata has the topic').id;
    const own = broker.hostedPartitions().map((partition) => ({ topic: TOPIC, topicId, partition }));
    return [...own, ...broker.otherReplicas];
  }

  #restartIfDue(broker: Broker): void {
    const sinceMs = this.#heldSinceMs.get(broker) ?? this.nowMs;
    this.#heldSinceMs.set(broker, sinceMs);
    if (this.nowMs - sinceMs < RESTART_AFTER_MS) return;
    broker.stop();
    this.restarts++;
  }
}
