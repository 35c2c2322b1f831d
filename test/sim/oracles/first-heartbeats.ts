/** M10 after a fail-over: a broker that fetches is alive, although its first heartbeat has not arrived yet. */
import type { NodeId } from '../../../src/base/ids.ts';
import type { BrokerEvidence, FetchEvidence } from '../../../src/controller/brokers/broker-evidence.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { CrashEvidence } from './crash-evidence.ts';
import { type NodeView, type PlacedRecord, type ReceivedCommand, RecordOracle } from './oracle.ts';

/** The part of a session that has certainly not ended, although a controller's clock may run fast. */
const SURE_SHARE = 0.94;

export class FirstHeartbeats extends RecordOracle<{
  readonly now: () => number;
  readonly sessionMs: number;
  readonly leaderOf: (epoch: number) => NodeId | null;
  readonly ledSinceMs: (epoch: number) => number;
  readonly evidence: Pick<CrashEvidence, 'provesCrash'>;
}> {
  readonly id = 'M10';
  readonly invariant = 'a new active controller does not fence a broker within a session of its fetch';
  /** By leader epoch and broker. Only fetches of the first session count: a later one may follow the decision. */
  readonly #fetchedMs = new Map<string, number>();
  /** By controller and broker: the last heartbeat or registration. From then on the usual session counts. */
  readonly #askedMs = new Map<string, number>();

  override evidenceSeen({ raft }: NodeView, { kind, brokerId }: BrokerEvidence | FetchEvidence): void {
    if (kind !== 'fetched' || raft.role !== 'leader') return;
    const { now, ledSinceMs, sessionMs } = this.given;
    if (now() - ledSinceMs(raft.epoch) < sessionMs * SURE_SHARE)
      this.#fetchedMs.set(`${raft.epoch} ${brokerId}`, now());
  }

  override asked({ controller, command }: ReceivedCommand): void {
    if (command.kind === 'BrokerHeartbeat' || command.kind === 'RegisterBroker')
      this.#askedMs.set(`${controller} ${command.brokerId}`, this.given.now());
  }

  override before({ record, epoch }: PlacedRecord, { brokers }: MetadataState): void {
    if (record.kind !== 'BrokerRegistrationChange' || record.fenced !== true) return;
    const { now, leaderOf, ledSinceMs, sessionMs, evidence } = this.given;
    const broker = brokers.get(record.brokerId);
    const fetchedMs = this.#fetchedMs.get(`${epoch} ${record.brokerId}`);
    const askedMs = this.#askedMs.get(`${leaderOf(epoch)} ${record.brokerId}`) ?? Number.NEGATIVE_INFINITY;
    if (broker === undefined || fetchedMs === undefined || askedMs >= ledSinceMs(epoch)) return;
    const silentMs = now() - fetchedMs;
    if (silentMs >= sessionMs * SURE_SHARE || evidence.provesCrash(epoch, broker, ledSinceMs(epoch))) return;
    this.fail(`broker ${broker.brokerId} is fenced ${silentMs.toFixed(1)} ms after its fetch`);
  }
}
