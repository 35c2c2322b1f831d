/**
 * The replicas of this broker. It opens a log when the metadata assigns a replica, and removes the log when the replica
 * is taken away. It connects each replica to the controller and to waiting requests.
 */
import type { BrokerClient, LocalPartition, StoppedReplica, Uuid } from 'quorate';
import { QuorateError } from 'quorate';
import type { IsrMember, LeaderPorts } from './core/leader.ts';
import type { ReplicaOptions } from './core/options.ts';
import { Replica } from './core/replica.ts';
import type { DataDir, StoredReplica } from './log/data-dir.ts';
import { DiskLog, type FlushPolicy } from './log/disk-log.ts';
import { Watchers } from './watchers.ts';

export interface ReplicaSetOptions {
  readonly brokerId: number;
  readonly dataDir: DataDir;
  readonly flush: FlushPolicy;
  readonly replica: ReplicaOptions;
  /** For logs. */
  readonly report: (text: string) => void;
  /** The data cannot be served any more: the process has to end. */
  readonly onFatal: (error: Error) => void;
}

/** A replica together with its local state. */
export interface HostedReplica {
  readonly topic: string;
  readonly topicId: Uuid;
  readonly partition: number;
  readonly replica: Replica;
  /** Notified of each change: new entries, newly committed entries, another role. */
  readonly watchers: Watchers;
}

interface Hosted extends HostedReplica {
  readonly log: DiskLog;
}

/** Errors after which an ISR change may be in effect. Then both ISRs count until the metadata shows the outcome. */
const UNCLEAR: ReadonlySet<string> = new Set([
  'SHUTTING_DOWN',
  'OUTCOME_UNKNOWN',
  'REQUEST_TIMED_OUT',
  // The change is in effect, and has moved the leadership. The metadata will name the new leader.
  'NEW_LEADER_ELECTED',
]);

export class ReplicaSet {
  readonly #options: ReplicaSetOptions;
  readonly #client: () => BrokerClient;
  readonly #hosted = new Map<string, Hosted>();

  constructor(options: ReplicaSetOptions, client: () => BrokerClient) {
    this.#options = options;
    this.#client = client;
  }

  get(topicId: string, partition: number): HostedReplica | null {
    return this.#hosted.get(keyOf(topicId, partition)) ?? null;
  }

  all(): Iterable<HostedReplica> {
    return this.#hosted.values();
  }

  becomeLeader(partition: LocalPartition): void {
    this.#host(partition).replica.becomeLeader(partition, performance.now());
  }

  becomeFollower(partition: LocalPartition & { readonly leader: number }): void {
    this.#host(partition).replica.becomeFollower(partition.leader, partition.leaderEpoch);
  }

  updated(partition: LocalPartition): void {
    this.#host(partition).replica.updated(partition, performance.now());
  }

  stopped({ topicId, partition, seen }: StoppedReplica): void {
    const key = keyOf(topicId, partition);
    const hosted = this.#hosted.get(key);
    if (hosted !== undefined) {
      hosted.replica.stop();
      hosted.log.close();
      this.#hosted.delete(key);
      hosted.watchers.notify();
    }
    if (seen) this.#options.dataDir.remove({ topicId, partition });
    else this.#setAside({ topicId, partition });
  }

  /** Sets the files of replicas aside that this broker lost while it was not running. */
  setStraysAside(): void {
    for (const stored of this.#options.dataDir.replicas())
      if (!this.#hosted.has(keyOf(stored.topicId, stored.partition))) this.#setAside(stored);
  }

  /**
   * Most likely the topic was deleted. But a cluster that was formatted again has no topics either, and these may be
   * the last copies.
   */
  #setAside(stored: StoredReplica): void {
    const file = this.#options.dataDir.setAside(stored);
    if (file === null) return;
    const what = `partition ${stored.partition} of ${stored.topicId} is not in the metadata any more`;
    this.#options.report(
      `${what}: its messages are kept in ${file}. Delete them if the topic was deleted or has moved`,
    );
  }

  tick(): void {
    for (const { replica } of this.#hosted.values()) replica.tick(performance.now());
  }

  close(): void {
    for (const { replica, log, watchers } of this.#hosted.values()) {
      replica.stop();
      watchers.notify();
      log.close();
    }
    this.#hosted.clear();
  }

  #host(partition: LocalPartition): Hosted {
    const { topic, topicId } = partition;
    const key = keyOf(topicId, partition.partition);
    const known = this.#hosted.get(key);
    if (known !== undefined) return known;
    const watchers = new Watchers();
    const log = this.#open(partition, () => {
      replica.flushed(performance.now());
      watchers.notify();
    });
    const replica: Replica = new Replica(
      log,
      this.#portsOf(partition, watchers, () => replica),
      this.#options.replica,
    );
    const hosted = { topic, topicId, partition: partition.partition, replica, watchers, log };
    this.#hosted.set(key, hosted);
    return hosted;
  }

  #open({ topic, topicId, partition }: LocalPartition, onFlushed: () => void): DiskLog {
    const { dataDir, flush, onFatal, report } = this.#options;
    dataDir.takeBack({ topicId, partition });
    const path = dataDir.logFile({ topicId, partition });
    const log = DiskLog.open({ path, flush, onFlushed, onFailed: onFatal });
    const cut = log.cutBytes === 0 ? '' : `; cut ${log.cutBytes} bytes of a torn write`;
    if (log.endOffset > 0 || cut !== '') report(`recovered ${topic}-${partition}: end offset ${log.endOffset}${cut}`);
    return log;
  }

  #portsOf({ topic, topicId, partition }: LocalPartition, watchers: Watchers, replica: () => Replica): LeaderPorts {
    const { brokerId } = this.#options;
    return {
      brokerId,
      name: `${topic}-${partition}`,
      changed: () => watchers.notify(),
      isAlive: (id, brokerEpoch) => {
        const broker = this.#client().metadata?.broker(id) ?? null;
        return broker !== null && broker.brokerEpoch === brokerEpoch && !broker.fenced && !broker.inControlledShutdown;
      },
      alterIsr: (members) => {
        this.#alterIsr(topicId, partition, members, replica()).catch(this.#options.onFatal);
      },
    };
  }

  /** Sends an ISR change to the controller, and passes the outcome to the leader that requested it. */
  async #alterIsr(topicId: Uuid, partition: number, members: readonly IsrMember[], replica: Replica): Promise<void> {
    const requested = replica.role;
    if (requested.kind !== 'leader') return;
    const wanted = members.map((member) => (member.brokerEpoch < 0 ? member.brokerId : member));
    try {
      const altered = await this.#client().alterIsr({ topicId }, partition, wanted, {
        leaderRecoveryState: 'RECOVERED',
      });
      requested.leader.isrAltered(altered.isr, altered.partitionEpoch, performance.now());
      this.#options.report(`isr of ${replica.name} is ${altered.isr} (leaderEpoch=${altered.leaderEpoch})`);
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      if (!UNCLEAR.has(thrown.code)) requested.leader.isrRefused(performance.now());
      const ids = members.map(({ brokerId }) => brokerId);
      this.#options.report(`isr ${ids} of ${replica.name} was rejected: ${thrown.code}: ${thrown.message}`);
    }
  }
}

function keyOf(topicId: string, partition: number): string {
  return `${topicId}/${partition}`;
}
