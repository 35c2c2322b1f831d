/** A controller's requests to the brokers for the ends of their logs. The size of disks is not modelled. */

import type { ReplicaLogs } from '../../../src/engine/driver/ports.ts';
import { logTo } from '../../fixtures/reported-logs.ts';
import type { SimProcess } from '../world/process.ts';
import type { SicknessWorld } from './sickness-world.ts';

const RESPONSE_MS = 5;
const TIMEOUT_MS = 2_000;
const NO_DISKS = { reason: 'the simulated brokers have no disks', isPermanent: true } as const;

export function simulatedReplicaLogs(world: SicknessWorld, process: SimProcess): ReplicaLogs {
  const { timeline, truth, brokers, messages } = world;
  const later = (delayMs: number, run: () => void): void =>
    void timeline.after(delayMs, 'log ends', process.nodeId, () => process.run(run));
  return {
    requestLogEnds({ broker: { brokerId }, partitions }, done) {
      const responds = brokers.get(brokerId)?.canAppend === true && truth.reachesPort(process.nodeId, brokerId);
      const results = partitions.map(({ topic, partition }) =>
        responds ? logTo(messages.endOf(brokerId, `${topic}-${partition}`)) : { reason: 'timeout', isPermanent: false },
      );
      later(responds ? RESPONSE_MS : TIMEOUT_MS, () => done(results));
    },
    requestDisks: (_request, done) => later(RESPONSE_MS, () => done(NO_DISKS)),
    requestSpace: (_broker, done) => later(RESPONSE_MS, () => done(NO_DISKS)),
  };
}
