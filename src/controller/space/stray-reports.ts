/** The stray partitions that each node has last reported of its broker. This is soft state. */
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { MAX_STRAY_NAMES, type StrayPartitions } from '../../schema/commands/stray-partitions.ts';

/** The limit of file systems for the name of a folder. */
const MAX_NAME_LENGTH = 255;

export class StrayReports {
  readonly #entries = new Map<number, { readonly brokerEpoch: number; readonly strays: StrayPartitions }>();

  note({ brokerId, brokerEpoch }: BrokerRegistration, reported: StrayPartitions | undefined): void {
    this.#entries.delete(brokerId);
    if (reported === undefined) return;
    const names = reported.names.slice(0, MAX_STRAY_NAMES).map((name) => name.slice(0, MAX_NAME_LENGTH));
    this.#entries.set(brokerId, { brokerEpoch, strays: { count: reported.count, names } });
  }

  /** null: there are none, or nothing was reported since the broker registered. */
  of({ brokerId, brokerEpoch }: BrokerRegistration): StrayPartitions | null {
    const entry = this.#entries.get(brokerId);
    return entry?.brokerEpoch === brokerEpoch ? entry.strays : null;
  }
}
