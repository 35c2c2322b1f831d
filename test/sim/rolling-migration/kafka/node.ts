/** What the parts of a Kafka process share. */
import type { Random } from '../../../../src/base/random.ts';
import type { Uuid } from '../../../../src/base/uuid.ts';
import type { Address } from '../../../../src/config/address.ts';
import type { Disk } from '../../../../src/engine/storage/disk.ts';
import type { ApiName, RequestFields, ResponseBody } from '../../../../src/net/kafka/wire/apis.ts';
import type { Batch, Position, Voters } from './batches.ts';

export const CLUSTER_ID = 'Am9pbi1zaW0tY2x1c3RlcQ';
export const LOG_TOPIC = '__cluster_metadata';
export const LISTENER = 'CONTROLLER';

/** Kafka's defaults. */
export const FETCH_TIMEOUT_MS = 2_000;
export const ELECTION_TIMEOUT_MS = 1_000;
export const REQUEST_TIMEOUT_MS = 2_000;
export const FETCH_WAIT_MS = 500;
/** Kafka's backoff grows from 20 to 500 ms. */
export const BACKOFF_MS = 150;

/** Only 4.4 has pre-vote and ClearElr, and sends a new high watermark at once. */
export type Release = '3.9.2' | '4.4.0';

export interface KafkaSettings {
  readonly release: Release;
  readonly segmentBytes: number;
  /** The size limit that a replica asks for in a fetch, and for a piece of a snapshot. */
  readonly maxBytes: number;
  readonly flushMs: number;
  /** Probability of a snapshot after a commit. */
  readonly snapshotChance: number;
}

export interface Peer {
  readonly id: number;
  readonly address: Address;
}

export interface KafkaNode extends KafkaSettings {
  readonly id: number;
  readonly directoryId: Uuid;
  /** false: a broker only, which is an observer whatever the log says. */
  readonly isController: boolean;
  /** controller.quorum.voters, or none. */
  readonly staticVoters: Voters;
  readonly bootstrapServers: readonly Address[];
  readonly disk: Disk;
  readonly random: Random;
  readonly events: KafkaEvents;
  nowMs(): number;
  after(ms: number, callback: () => void): void;
  /** `done` gets null if there is no response. */
  send<A extends ApiName>(
    to: Address,
    api: A,
    body: RequestFields<A>,
    done: (body: ResponseBody<A> | null) => void,
  ): void;
}

export interface KafkaEvents {
  count(name: string): void;
  note(text: string): void;
  campaigned(epoch: number): void;
  elected(epoch: number): void;
  /** This leader's high watermark has passed these batches. */
  committed(batches: readonly Batch[]): void;
  /** The process shows these topics as committed. */
  applied(topics: readonly string[], end: Position): void;
}

/** Who leads, as each response says it. -1: none is known. */
export interface LeaderAndEpoch {
  readonly leaderId: number;
  readonly leaderEpoch: number;
}

export type NodeEndpoints = readonly (Address & { readonly nodeId: number })[];
