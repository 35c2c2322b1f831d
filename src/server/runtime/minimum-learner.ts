/**
 * Learns the min.insync.replicas in the brokers' files. The active controller asks the brokers. Another controller asks
 * the active one, and only if it serves metrics and the console. It keeps what it has learnt when it becomes active.
 */

import { succeeded } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import type { AdminClient } from '../../client/admin-client.ts';
import type { DefaultsInFile } from '../../controller/configs/file-defaults.ts';
import type { FileMinimums } from '../../controller/configs/file-minimums.ts';
import type { DriverInspection } from '../../engine/driver/inspection.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { type FileValueWatch, type RequestValue, watchMinimums } from '../brokers/file-value-watch.ts';

export interface MinimumLearnerParts {
  readonly minimums: FileMinimums;
  readonly requestFromBroker: RequestValue<number>;
  /** The client for the active controller; null: this controller needs no values until it is active. */
  readonly client: { get(): Pick<AdminClient, 'execute'> } | null;
  /** The active controller also asks for the other defaults in the files. */
  readonly defaultsWatch?: FileValueWatch<DefaultsInFile>;
  readonly log: Log;
}

type Node = Pick<DriverInspection, 'active' | 'state'> & {
  readonly raft: Pick<DriverInspection['raft'], 'epoch' | 'leader' | 'role'>;
};

export class MinimumLearner {
  readonly #parts: MinimumLearnerParts;
  readonly #watch: FileValueWatch<number>;
  #epoch = -1;

  constructor(parts: MinimumLearnerParts) {
    this.#parts = parts;
    this.#watch = watchMinimums(parts.minimums, parts.requestFromBroker, parts.log);
  }

  /** Call this several times a second. */
  update({ active, raft, state }: Node): void {
    const { minimums, client } = this.#parts;
    if (raft.epoch !== this.#epoch) minimums.resetBackoffs(performance.now());
    this.#epoch = raft.epoch;
    if (active) this.#parts.defaultsWatch?.update(state);
    if (active) this.#watch.update(state);
    else if (client !== null && raft.leader !== null && raft.role !== 'leader')
      this.#watch.update(state, async (broker) => requestFromLeader(client.get(), broker));
  }
}

async function requestFromLeader(
  admin: Pick<AdminClient, 'execute'>,
  { brokerId, brokerEpoch }: BrokerRegistration,
): Promise<number | string> {
  const { brokers } = await admin.execute({ kind: 'DescribeBrokers', brokerIds: [brokerId] });
  const described = brokers.map(succeeded).find((broker) => broker.brokerEpoch === brokerEpoch);
  if (described === undefined) return 'it has registered again';
  const { minInsyncReplicas: minimum } = described;
  if (minimum === undefined) return 'the active controller is of an earlier release, which does not ask for it';
  if (!minimum.isFromFile) return 'a value that was set in the cluster overrides it';
  return minimum.value ?? minimum.problem ?? 'the active controller does not know it';
}
