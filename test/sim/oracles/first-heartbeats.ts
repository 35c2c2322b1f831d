/** M10 after a fail-over: a broker that fetches is alive, although its first heartbeat has not arrived yet. */

import type { BrokerEvidence, FetchEvidence } from '../../../src/base/brokers/broker-evidence.ts';
import type { NodeId } from '../../../src/base/ids.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { CrashEvidence } from './crash-evidence.ts';
import {
  type CompletedCommand,
  type NodeView,
  type PlacedRecord,
  type ReceivedCommand,
  RecordOracle,
} from './oracle.ts';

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
  /** By controller and broker: the last response to a heartbeat or registration. Then the usual session counts. */
  readonly #respondedMs = new Map<string, number>();
  /** Such requests without a response, by number. A controller holds them through an election. */
  readonly #open = new Map<number, { readonly controller: NodeId; readonly brokerId: number }>();

  override evidenceSeen({ raft }: NodeView, { kind, brokerId }: BrokerEvidence | FetchEvidence): void {
    if (kind !== 'fetched' || raft.role !== 'leader') return;
    const { now, ledSinceMs, sessionMs } = this.given;
    if (now() - ledSinceMs(raft.epoch) < sessionMs * SURE_SHARE)
      this.#fetchedMs.set(`${raft.epoch} ${brokerId}`, now());
  }

  override asked({ number, controller, command }: ReceivedCommand): void {
    if (command.kind === 'BrokerHeartbeat' || command.kind === 'RegisterBroker')
      this.#open.set(number, { controller, brokerId: command.brokerId });
  }

  override completed({ number, completedMs }: CompletedCommand): void {
    const request = this.#open.get(number);
    if (request !== undefined) this.#respondedMs.set(`${request.controller} ${request.brokerId}`, completedMs);
    this.#open.delete(number);
  }

  /** What it decided before it died may be committed later. */
  override died(node: NodeId): void {
    for (const [number, { controller, brokerId }] of this.#open) {
      if (controller !== node) continue;
      this.#respondedMs.set(`${controller} ${brokerId}`, this.given.now());
      this.#open.delete(number);
    }
  }

  #isHeard(brokerId: number, epoch: number): boolean {
    const leader = this.given.leaderOf(epoch);
    if ((this.#respondedMs.get(`${leader} ${brokerId}`) ?? -1) >= this.given.ledSinceMs(epoch)) return true;
    return [...this.#open.values()].some((request) => request.controller === leader && request.brokerId === brokerId);
  }

  override before({ record, epoch }: PlacedRecord, { brokers }: MetadataState): void {
    if (record.kind !== 'BrokerRegistrationChange' || record.fenced !== true) return;
    const { now, ledSinceMs, sessionMs, evidence } = this.given;
    const broker = brokers.get(record.brokerId);
    const fetchedMs = this.#fetchedMs.get(`${epoch} ${record.brokerId}`);
    if (broker === undefined || fetchedMs === undefined || this.#isHeard(record.brokerId, epoch)) return;
    const silentMs = now() - fetchedMs;
    if (silentMs >= sessionMs * SURE_SHARE || evidence.provesCrash(epoch, broker, ledSinceMs(epoch))) return;
    this.fail(`broker ${broker.brokerId} is fenced ${silentMs.toFixed(1)} ms after its fetch`);
  }
}
