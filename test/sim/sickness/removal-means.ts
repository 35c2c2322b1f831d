/** What a simulated node can do to its broker: lock clients out, and read logs. Each takes some time. */
import type { RemovalMeans } from '../../../src/node/watch/removal-orders.ts';
import type { SimProcess } from '../world/process.ts';
import { uniform } from '../world/random-streams.ts';
import { readFaultAt } from './clients.ts';
import type { KafkaBroker } from './kafka-broker.ts';
import type { SicknessWorld } from './sickness-world.ts';

const READ_MS = [5, 150] as const;
/** A node gives up on a directory that is silent for this long. */
const READ_TIMEOUT_MS = 500;
/** Some of these end before the controller gives up, and some after. */
const LATE_READ_MS = [1_000, 6_000] as const;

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
  const readFault = readFaultAt(plan, nodeId);
  const [fromMs, toMs] = readFault === 'late' ? LATE_READ_MS : READ_MS;
  const later = (delayMs: number, run: () => void): void =>
    void timeline.after(delayMs, 'read', nodeId, () => process.run(run));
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
    readLogs: (topics, done) =>
      later(isBlocked() ? READ_TIMEOUT_MS : uniform(streams.stream('reads'), fromMs, toMs), () => {
        const isComplete = readFault !== 'unreadable' && !isBlocked();
        const found = isComplete ? messages.plainTopicsAt(nodeId) : [];
        done({ plainTopics: found.filter((topic) => topics?.includes(topic) ?? true), isComplete });
      }),
    disconnectFrom(brokers) {
      counters.add('disconnectFrom');
      for (const { brokerId } of brokers) world.invariants.checkReset(nodeId, brokerId);
      for (const { brokerId } of brokers) world.connections.reset(nodeId, brokerId);
    },
    noteCutOff: () => world.invariants.noteCutOff(nodeId),
  };
}
