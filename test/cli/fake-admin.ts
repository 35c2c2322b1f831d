/** A fake cluster that returns prepared replies and records its requests. */

import { expect } from 'vitest';
import { errorOf, failure, QuorateError } from '../../src/base/error.ts';
import type { Epoch } from '../../src/base/ids.ts';
import { offset } from '../../src/base/ids.ts';
import type { Uuid } from '../../src/base/uuid.ts';
import type { Admin } from '../../src/client/admin.ts';
import type { FollowedRecord } from '../../src/client/follow/follow-records.ts';
import type { MetadataSnapshot } from '../../src/client/metadata-snapshot.ts';
import type { VoterChange } from '../../src/raft/membership/voter-changes.ts';
import type { AuditFilter, AuditLogDescription } from '../../src/schema/audit.ts';
import { withUpgradeAdvice } from '../../src/schema/command-frames.ts';
import type {
  Command,
  PartitionDescription,
  Query,
  Replies,
  TopicDescription,
} from '../../src/schema/commands/commands.ts';
import type {
  ControllerDescription,
  ElectionHistory,
  LeadershipTransfer,
  QuorumDescription,
  ReplicaDescription,
  RoleChange,
} from '../../src/schema/descriptions.ts';
import type { NodeDescription } from '../../src/schema/node-description.ts';
import type { StateAlarm } from '../../src/schema/state-alarm.ts';
import { controllerDescription } from '../fixtures/descriptions.ts';
import { type Outcome, run } from './run-in-process.ts';

export const TOPIC_ID = 'tbxQsAZZS_mF1CNrPQw4cA' as Uuid;
export const DIRECTORY_IDS = ['kNKVMSSPSBCWNs_EbeSDVA', 'B7gbKZSXTFmVmFBUUbJl0g', 'd9mGUWcqRGGzoJYk6ScEgA'] as Uuid[];

/** A fake controller, for requests that go to a single controller. */
export interface FakeNode {
  readonly id: number;
  /** The leader that it knows. */
  readonly leader: number | null;
  readonly changes: readonly RoleChange[];
}

const UNKNOWN_COMMAND = failure('INVALID_REQUEST', 'the command has no request that this release knows');
const NODE_1: FakeNode = { id: 1, leader: null, changes: [] };

export class FakeAdmin implements Admin {
  readonly asked: Command[] = [];
  isClosed = false;
  readonly replies: { [K in Command['kind']]?: (command: Extract<Command, { kind: K }>) => Replies[K] };
  records: readonly FollowedRecord[] = [];
  quorum: QuorumDescription = QUORUM;

  constructor(replies: FakeAdmin['replies'] = {}) {
    this.replies = replies;
  }

  async execute<C extends Command>(command: C): Promise<Replies[C['kind']]> {
    // Unless the test has a reply, it is like a controller of release 0.5.0, which cannot even read the request.
    if (command.kind === 'PreviewChange' && this.replies.PreviewChange === undefined)
      throw errorOf(withUpgradeAdvice(command.kind, UNKNOWN_COMMAND));
    this.asked.push(command);
    const reply = this.replies[command.kind] as ((command: C) => Replies[C['kind']]) | undefined;
    if (reply === undefined) throw new Error(`the test has no reply to ${command.kind}`);
    return reply(command);
  }

  readonly askedOfQuorum: Query[] = [];

  async describeQuorum(query: Query = {}): Promise<QuorumDescription> {
    this.askedOfQuorum.push(query);
    return this.quorum;
  }

  readonly changes: { readonly kind: string; readonly [field: string]: unknown }[] = [];

  async changeVoters(change: VoterChange, { dryRun }: { readonly dryRun: boolean }): Promise<void> {
    this.changes.push({ ...change, dryRun });
  }

  async transferLeadership(to: number | null, { dryRun }: { readonly dryRun: boolean }): Promise<LeadershipTransfer> {
    this.changes.push({ kind: 'transfer', to, dryRun });
    return { to: to ?? 3 };
  }

  saved: MetadataSnapshot | null = null;

  async snapshot(): Promise<MetadataSnapshot> {
    if (this.saved === null) throw new Error('the test has no snapshot');
    return this.saved;
  }

  /** The controllers by address; other addresses do not respond. By default every address is node 1. */
  nodes: ReadonlyMap<string, FakeNode> | null = null;

  async describeElectionHistory({ address }: { readonly address: string }): Promise<ElectionHistory> {
    const { id, changes } = this.#nodeAt(address);
    return { nodeId: id, wallMs: 1_700_000_000_000, changes };
  }

  async describeAuditLog(address: string, _filter?: AuditFilter): Promise<AuditLogDescription> {
    return { nodeId: this.#nodeAt(address).id, sinceMs: 0, entries: [], omitted: 0 };
  }

  /** Like a controller of release 0.3.0. */
  async describeNode(address: string): Promise<NodeDescription> {
    throw new QuorateError('UNSUPPORTED_VERSION', `controller ${this.#nodeAt(address).id} does not know DescribeNode`);
  }

  #nodeAt(address: string): FakeNode {
    const node = this.nodes === null ? NODE_1 : this.nodes.get(address);
    if (node === undefined) throw new QuorateError('UNREACHABLE', `${address}: refused`);
    return node;
  }

  async describeCluster(options?: { readonly address: string }): Promise<ControllerDescription> {
    const node = this.#nodeAt(options?.address ?? '');
    const { clusterId, leaderEpoch: epoch } = this.quorum;
    const leader = node.leader === null ? null : { id: node.leader, epoch, endpoints: [] };
    return controllerDescription(118, { clusterId, nodeId: node.id, epoch, leader, logEndOffset: offset(120) });
  }

  async *follow(): AsyncIterable<FollowedRecord> {
    yield* this.records;
  }

  async close(): Promise<void> {
    this.isClosed = true;
  }
}

/** Runs a command on this cluster: a line without quotes, and further arguments. */
export async function runOn(admin: FakeAdmin, line: string, ...more: readonly string[]): Promise<Outcome> {
  let isOpen = false;
  const openAdmin = async (): Promise<Admin> => {
    isOpen = true;
    return admin;
  };
  const outcome = await run([...line.split(' '), ...more, '--bootstrap-server', '127.0.0.1:19091'], { openAdmin });
  expect(admin.isClosed || !isOpen).toBe(true);
  return outcome;
}

/** A cluster that never responds, for commands that check whether a quorum is running. */
export async function openSilentAdmin(): Promise<FakeAdmin> {
  const admin = new FakeAdmin();
  admin.describeQuorum = () => Promise.reject(new QuorateError('UNREACHABLE', 'nobody answers'));
  return admin;
}

function replica(id: number, logEndOffset: number, ago: number): ReplicaDescription {
  return {
    id,
    directoryId: DIRECTORY_IDS[id - 1] ?? null,
    endpoints: [{ name: 'QUORATE', host: '127.0.0.1', port: 19_090 + id }],
    logEndOffset: offset(logEndOffset),
    lastFetchTimestampMs: 1_700_000_000_000 - ago,
    lastCaughtUpTimestampMs: 1_700_000_000_000 - ago * 2,
  };
}

/** An alarm in which the state of controller 3 differs from the others. */
export const STATE_ALARM: StateAlarm = {
  offset: offset(96),
  groups: [
    {
      hash: '0123456789abcdef',
      members: [1, 2].map((id) => ({ id, directoryId: DIRECTORY_IDS[id - 1] as Uuid })),
    },
    { hash: 'fedcba9876543210', members: [{ id: 3, directoryId: DIRECTORY_IDS[2] as Uuid }] },
  ],
  hasMajority: true,
  suspects: [3],
};

export const QUORUM: QuorumDescription = {
  clusterId: 'vPeOCWypqUOSepEvx0cbog',
  leaderId: 2,
  leaderEpoch: 7 as Epoch,
  highWatermark: offset(118),
  voters: [replica(1, 117, 12), replica(2, 120, 0), replica(3, 120, 3)],
  observers: [
    {
      id: 101,
      directoryId: null,
      endpoints: [],
      logEndOffset: null,
      lastFetchTimestampMs: null,
      lastCaughtUpTimestampMs: null,
    },
  ],
  stateAlarm: null,
};

export function partition(
  number: number,
  leader: number,
  isr: readonly number[],
  more: Partial<PartitionDescription> = {},
): PartitionDescription {
  return {
    partition: number,
    leader,
    leaderEpoch: 0,
    partitionEpoch: 1,
    leaderRecoveryState: 'RECOVERED',
    replicas: [101, 102, 103],
    isr,
    directories: [],
    addingReplicas: [],
    removingReplicas: [],
    elr: [],
    lastKnownElr: [],
    ...more,
  };
}

export const TOPIC: TopicDescription = {
  name: 't',
  topicId: TOPIC_ID,
  configs: [{ name: 'min.insync.replicas', value: '2' }],
  partitions: [
    partition(0, 101, [101, 102, 103]),
    partition(1, 102, [102, 103]),
    partition(2, -1, [101], { elr: [102], lastKnownElr: [103] }),
    partition(3, 101, [101, 102, 103], {
      replicas: [101, 102, 103, 104],
      addingReplicas: [104],
      removingReplicas: [103],
    }),
  ],
};
