/**
 * Sends each query to a controller that can answer it: this one if possible, else others, through the client. If no
 * leader is known, queries for the leader fail at once.
 */

import { errorOf, type Failure, QuorateError, succeeded } from '../../base/error.ts';
import type { HealthAdmin } from '../../client/health/health-admin.ts';
import { quorateAddresses } from '../../config/listeners.ts';
import type { AuditLogDescription, AuditQuery } from '../../schema/audit.ts';
import type { Command, Replies } from '../../schema/commands/commands.ts';
import type {
  CommandResult,
  ControllerDescription,
  ElectionHistory,
  LeadershipTransfer,
  Origin,
  QuorumDescription,
} from '../../schema/descriptions.ts';
import { isAudited } from '../audit/audited-service.ts';
import { type ChangedResource, changedResources } from '../audit/changed-resources.ts';
import { type ConsoleNode, type ControllerNode, leaderOf } from './console-node.ts';
import type { OwnClient } from './own-client.ts';

/** Controllers that do not answer within this time are shown as silent. */
const TIMEOUT_MS = 1_000;
/** Commands may wait for other commands, and for a majority of the disks. */
const COMMAND_TIMEOUT_MS = 10_000;

/** The queries of the pages that a shadow and a stand-in have too. */
export interface ConsoleReader extends HealthAdmin {
  readonly node: ConsoleNode;
  /** The addresses at which `describeCluster` may get a response. */
  addresses(): readonly string[];
  executeHere<C extends Command>(command: C): Promise<Replies[C['kind']]>;
  /** What this node knows. Only the leader knows the progress of the others. */
  describeQuorumHere(): Promise<QuorumDescription>;
}

export class ConsoleClient implements ConsoleReader {
  readonly node: ControllerNode;
  readonly client: OwnClient;

  constructor(node: ControllerNode, client: OwnClient) {
    this.node = node;
    this.client = client;
  }

  /** Whether this controller leads. */
  get leads(): boolean {
    return this.node.driver.inspect().raft.role === 'leader';
  }

  addresses(): readonly string[] {
    return this.client.addresses();
  }

  /** Runs a command on the active controller. `origin`: who asked for it. */
  async execute<C extends Command>(command: C, origin?: Origin): Promise<Replies[C['kind']]> {
    if (this.leads) return this.executeHere(command, origin);
    this.#mustKnowLeader();
    const reply = await this.client.get().execute(command, { timeoutMs: COMMAND_TIMEOUT_MS });
    // The active controller sees only this controller as the client, so the user is recorded here.
    if (isAudited(command)) this.node.audit.add(command.kind, forwarded(changedResources(command, reply)), origin);
    return reply;
  }

  executeHere<C extends Command>(command: C, origin?: Origin): Promise<Replies[C['kind']]> {
    return replyOf(this.node, command, origin);
  }

  /** Returns the new leader. */
  async transferLeadership(to: number | null, dryRun: boolean, origin: Origin): Promise<LeadershipTransfer> {
    if (!this.leads) {
      this.#mustKnowLeader();
      return this.client.get().transferLeadership(to, { dryRun, timeoutMs: COMMAND_TIMEOUT_MS });
    }
    return resultOf<LeadershipTransfer>((done) =>
      this.node.service.transferLeadership(to, dryRun, done, { ...origin, client: null }),
    );
  }

  async describeQuorum(): Promise<QuorumDescription> {
    if (this.leads) return this.describeQuorumHere();
    this.#mustKnowLeader();
    const quorum = await this.client.get().describeQuorum({ timeoutMs: TIMEOUT_MS });
    this.client.learn(quorum.observers.flatMap(({ endpoints }) => quorateAddresses(endpoints)));
    return quorum;
  }

  describeQuorumHere(): Promise<QuorumDescription> {
    return resultOf<QuorumDescription>((done) => this.node.service.describeQuorum(done, 'local'));
  }

  async describeCluster({ address }: { readonly address: string }): Promise<ControllerDescription> {
    if (this.#isOwn(address)) return this.node.describe();
    return this.client.get().describeCluster({ address, timeoutMs: TIMEOUT_MS });
  }

  async describeElectionHistory({ address }: { readonly address: string }): Promise<ElectionHistory> {
    if (!this.#isOwn(address)) return this.client.get().describeElectionHistory({ address, timeoutMs: TIMEOUT_MS });
    return { nodeId: this.node.config.nodeId, wallMs: Date.now(), changes: this.node.history.changes };
  }

  async describeAuditLog(address: string, filter: AuditQuery): Promise<AuditLogDescription> {
    if (this.#isOwn(address)) return this.node.audit.describe(filter);
    return this.client.get().describeAuditLog(address, filter, { timeoutMs: TIMEOUT_MS });
  }

  #isOwn(address: string): boolean {
    return quorateAddresses(this.node.config.endpoints).includes(address);
  }

  #mustKnowLeader(): void {
    if (leaderOf(this.node) === null) throw new QuorateError('UNREACHABLE', 'no leader is known here');
  }
}

function* forwarded(changed: Iterable<ChangedResource>): Iterable<ChangedResource> {
  for (const { resource, detail } of changed)
    yield { resource, detail: `forwarded by the console${detail === null ? '' : `: ${detail}`}` };
}

/** Submits a command to the node's own service, and throws its failure. */
export async function replyOf<C extends Command>(
  { service }: { readonly service: Pick<ConsoleNode['service'], 'submit'> },
  command: C,
  origin?: Origin,
): Promise<Replies[C['kind']]> {
  const result = await new Promise<CommandResult>((done) =>
    service.submit(command, done, origin && { ...origin, client: null }),
  );
  if (result.kind === 'failed') throw errorOf(result.failure);
  return result.reply as Replies[C['kind']];
}

/** Waits for a call of the service, and throws its failure. */
export async function resultOf<T extends object>(call: (done: (result: T | Failure) => void) => void): Promise<T> {
  return succeeded(await new Promise<T | Failure>(call));
}

/** Throws the failure in a reply about one thing. */
export function unlessFailed<T extends object>(result: T | undefined): Exclude<T, Failure> {
  if (result === undefined) throw new QuorateError('UNKNOWN_SERVER_ERROR', 'the response is empty');
  return succeeded(result);
}
