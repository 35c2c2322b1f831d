/** Connects the orders about a sick broker to the sockets and files of this node's broker. */

import type { SecureContext } from 'node:tls';
import { CUT_OFF_LOCK_OUT_MS } from '../../base/brokers/watch-times.ts';
import type { Log } from '../../base/log.ts';
import type { Address } from '../../config/address.ts';
import type { BrokerListener } from '../../metadata/records.ts';
import type { WatchedBroker } from '../../schema/commands/node-reports.ts';
import type { LogReader } from '../broker-data/logs/log-reader.ts';
import type { RemovalMeans } from './removal-orders.ts';
import { type ListenerChoice, replicaListeners } from './replica-listeners.ts';

/** What the supervisor can do with its broker's connections. No promise rejects. */
export interface BrokerConnections {
  readonly canLockOut: boolean;
  readonly isLockedOut: boolean;
  /** The registration of its running process; null: none has finished its start. */
  runningEpoch(): number | null;
  lockOut(): Promise<boolean>;
  letIn(): void;
  metadataOffset(listener: BrokerListener, secureContext: SecureContext | null): Promise<number | null>;
  /** Keeps the connections that may lead to one of the `others`. */
  disconnectFrom(addresses: readonly Address[], others: readonly Address[]): void;
}

export interface RemovalParts extends Pick<RemovalMeans, 'reportNow' | 'nowMs'> {
  readonly broker: BrokerConnections;
  readonly logs: LogReader;
  readonly choice: ListenerChoice;
  readonly log: Log;
  /** The brokers that the node probes. Its own is among them. */
  watched(): readonly WatchedBroker[];
  secureContext(): SecureContext | null;
}

export function removalMeansOf(parts: RemovalParts): RemovalMeans {
  const { broker, logs, choice, reportNow, nowMs } = parts;
  return {
    get canLockOut() {
      return broker.canLockOut;
    },
    runningEpoch: () => broker.runningEpoch(),
    isLockedOut: () => broker.isLockedOut,
    lockOut: (done) => void broker.lockOut().then(done),
    letIn: () => broker.letIn(),
    queryOffset(done) {
      const listener = replicaListeners(parts.watched(), choice).get(choice.ownBrokerId ?? -1);
      if (listener === undefined) queueMicrotask(() => done(null));
      else void broker.metadataOffset(listener, parts.secureContext()).then(done);
    },
    readLogs(topics, done) {
      const startMs = nowMs();
      void logs.read(topics).then((reading) => {
        const { plainTopics, isComplete } = reading;
        const tookMs = Math.round(nowMs() - startMs);
        parts.log('info', 'logs-read', { topicsWithoutIdempotence: plainTopics.length, isComplete, tookMs });
        done(reading);
      });
    },
    disconnectFrom(lost) {
      const addressesOf = (brokers: readonly WatchedBroker[]): Address[] => [
        ...replicaListeners(brokers, choice).values(),
      ];
      const others = parts.watched().filter(({ brokerId }) => !lost.some((one) => one.brokerId === brokerId));
      broker.disconnectFrom(addressesOf(lost), addressesOf(others));
    },
    noteCutOff: (cause) => parts.log('warn', 'node-cut-off', { cause, lockOutMs: CUT_OFF_LOCK_OUT_MS }),
    reportNow,
    nowMs,
  };
}
