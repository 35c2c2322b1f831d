/** What a simulated node can do to its broker: lock clients out, read logs, and save tails. Each takes some time. */
import type { RemovalMeans } from '../../../src/node/watch/removal-orders.ts';
import type { SimProcess } from '../world/process.ts';
import { uniform } from '../world/random-streams.ts';
import type { KafkaBroker } from './kafka-broker.ts';
import type { SicknessWorld } from './sickness-world.ts';

const READ_MS = [5, 150] as const;

export function simulatedMeans(
  world: SicknessWorld,
  process: SimProcess,
  watch: Pick<RemovalMeans, 'nowMs' | 'reportNow'>,
): RemovalMeans {
  const { timeline, streams, messages, counters, truth, plan } = world;
  const { nodeId } = process;
  const broker = (): KafkaBroker | undefined => world.brokers.get(nodeId);
  // In some chaotic runs, a hung disk blocks reads too.
  const blocksReads = plan.story === 'chaos' && plan.site === undefined && plan.seed % 4 === 0;
  const isBlocked = (): boolean => truth.isDeviceHung(nodeId) || (blocksReads && truth.isDiskHung(nodeId));
  const read = (run: () => void): void => {
    const attempt = (): void => (isBlocked() ? read(run) : run());
    timeline.after(uniform(streams.stream('reads'), ...READ_MS), 'read', nodeId, () => process.run(attempt));
  };
  return {
    ...watch,
    canLockOut: plan.nodes.includes(nodeId),
    runningEpoch: () => broker()?.epoch ?? null,
    isLockedOut: () => broker()?.isLockedOut === true,
    lockOut(done) {
      broker()?.lockOut();
      timeline.after(1, 'lock-out', nodeId, () => process.run(done));
    },
    letIn: () => broker()?.letIn(),
    queryOffset(done) {
      const asked = broker();
      const respond = (): void => process.run(() => done((asked?.metadataEndOffset ?? 0) - 1));
      const attempt = (): void => {
        if (truth.isDeviceHung(nodeId)) timeline.after(READ_MS[1], 'query', nodeId, attempt);
        else asked?.process.run(respond);
      };
      timeline.after(1, 'query', nodeId, attempt);
    },
    readEnds: (logs, done) => read(() => done(logs.map((log) => messages.endAt(nodeId, log)))),
    saveTails: (tails, done) =>
      read(() => {
        const isSaved = plan.savingFails !== true;
        counters.add(isSaved ? 'tails.saved' : 'tails.notSaved');
        if (isSaved) for (const tail of tails) messages.save(nodeId, tail);
        done(isSaved);
      }),
    disconnectFrom(brokers) {
      counters.add('disconnectFrom');
      for (const { brokerId } of brokers) world.invariants.checkReset(nodeId, brokerId);
      for (const { brokerId } of brokers) world.connections.reset(nodeId, brokerId);
    },
    noteCutOff: () => world.invariants.noteCutOff(nodeId),
  };
}
