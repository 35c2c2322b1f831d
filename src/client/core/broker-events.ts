/** The events and effects of {@link BrokerCore}. The shell carries effects out in their order. */

import type { Failure } from '../../base/error.ts';
import type { Offset, OffsetAndEpoch } from '../../base/ids.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { LeaderRecoveryState, MetadataRecord, PartitionReplicas, RecordBatch } from '../../metadata/records.ts';
import type {
  AlteredPartition,
  AlterPartitionCommand,
  BrokerHeartbeatCommand,
  RegisterBrokerCommand,
} from '../../schema/commands/commands.ts';
import type { CommandResult } from '../../schema/descriptions.ts';
import type { LinkEffect, LinkNumber, LostLink } from './controller-link.ts';

/** The commands a broker sends on its session. */
export type BrokerCommand = RegisterBrokerCommand | BrokerHeartbeatCommand | AlterPartitionCommand;

/** Identifies one follow stream; late messages of an older one are ignored. */
export type StreamNumber = number & { readonly __brand: 'StreamNumber' };

/** A member of a requested ISR; −1 as its epoch: not checked. */
export interface IsrMember {
  readonly brokerId: number;
  readonly brokerEpoch: number;
}

export type BrokerEvent =
  /** Finds the active controller, registers, and follows the metadata. */
  | { readonly kind: 'start' }
  /** `nextDeadlineMs` has been reached. Early or late ticks do no harm. */
  | { readonly kind: 'tick' }
  /** The broker can serve clients: asks to be unfenced. */
  | { readonly kind: 'ready' }
  /** Controlled shutdown: moves all leadership away, then stops. */
  | { readonly kind: 'shutdown' }
  /** Stops at once, without notifying the controller. */
  | { readonly kind: 'close' }
  /** The leader of a partition requests another ISR. Answered by `isrAltered` with the same number. */
  | {
      readonly kind: 'alterIsr';
      readonly requestNumber: number;
      readonly topicId: Uuid;
      readonly partition: number;
      readonly isr: readonly IsrMember[];
      /** null: unchanged. RECOVERED ends the recovery after an unclean election. */
      readonly leaderRecoveryState: LeaderRecoveryState | null;
    }
  | LostLink
  | {
      readonly kind: 'reply';
      readonly link: LinkNumber;
      readonly correlationId: number;
      readonly result: CommandResult;
    }
  // The decoded messages of a follow stream, in order.
  | { readonly kind: 'snapshotBegin'; readonly stream: StreamNumber; readonly id: OffsetAndEpoch }
  | { readonly kind: 'snapshotRecords'; readonly stream: StreamNumber; readonly records: readonly MetadataRecord[] }
  | { readonly kind: 'snapshotEnd'; readonly stream: StreamNumber }
  | {
      readonly kind: 'batches';
      readonly stream: StreamNumber;
      /** A control batch comes without records. */
      readonly batches: readonly RecordBatch[];
      readonly stableEndOffset: Offset;
    }
  /** The follow stream ended; POSITION_OUT_OF_RANGE: the requested position does not exist there. */
  | { readonly kind: 'followFailed'; readonly stream: StreamNumber; readonly failure: Failure };

/** The present state of a partition with a replica on this broker. */
export interface LocalPartition extends PartitionReplicas {
  readonly topic: string;
  readonly topicId: Uuid;
  readonly partition: number;
}

/** Changes of this broker's replicas. The leader epochs of a partition only increase, and each is reported once. */
export type LeadershipEffect =
  | ({ readonly kind: 'becomeLeader' } & LocalPartition)
  | ({
      readonly kind: 'becomeFollower';
      /** −1: the partition has no leader now. */
      readonly leader: number;
    } & LocalPartition)
  /**
   * The ISR or the replica list of a partition has changed, and this broker still leads it in the same leader epoch.
   */
  | ({ readonly kind: 'leaderUpdated' } & LocalPartition)
  | {
      readonly kind: 'stopReplica';
      readonly topic: string;
      readonly topicId: Uuid;
      readonly partition: number;
      /** True: the topic was deleted. False: the replica has moved to other brokers. */
      readonly deleted: boolean;
      /** True: removed by a record. False: missing in metadata that replaced the old one as a whole. */
      readonly seen: boolean;
    };

export type BrokerEffect =
  | LinkEffect
  | LeadershipEffect
  | {
      readonly kind: 'send';
      readonly link: LinkNumber;
      readonly correlationId: number;
      readonly command: BrokerCommand;
    }
  /** Follows the metadata over this link from a position (null: from the beginning). */
  | {
      readonly kind: 'follow';
      readonly link: LinkNumber;
      readonly stream: StreamNumber;
      readonly position: OffsetAndEpoch | null;
    }
  /** Ends a follow stream, from which no more events may come. The streams of a closed link end with it. */
  | { readonly kind: 'stopFollow'; readonly stream: StreamNumber }
  /** The image has changed. Leadership effects of the same change came before. */
  | { readonly kind: 'metadataChanged'; readonly endOffset: Offset }
  /** The registration was accepted. */
  | { readonly kind: 'registered'; readonly brokerEpoch: number }
  /** The controller has fenced or unfenced this broker. */
  | { readonly kind: 'fenced'; readonly fenced: boolean }
  | {
      readonly kind: 'isrAltered';
      readonly requestNumber: number;
      readonly result: AlteredPartition | Failure;
    }
  /** Something failed and will be retried; for logs. */
  | { readonly kind: 'trouble'; readonly failure: Failure }
  /** The broker has stopped. `clean`: after a controlled shutdown that the controller has confirmed. */
  | { readonly kind: 'stopped'; readonly clean: boolean }
  /** The broker has stopped for a reason that the operator must see. */
  | { readonly kind: 'fatal'; readonly failure: Failure };
