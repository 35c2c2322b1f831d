/**
 * Sends each query to a controller that can answer it: this one if possible, else others, through the client. If no
 * leader is known, queries for the leader fail at once.
 */

import { errorOf, type Failure, QuorateError, succeeded, throwFailure } from '../../base/error.ts';
import type { HealthAdmin } from '../../client/health/health-admin.ts';
import { quorateAddresses } from '../../config/listeners.ts';
import { TRANSFER_LEADERSHIP } from '../../controller/access/authorize-request.ts';
import type { AuditLogDescription, AuditQuery } from '../../schema/audit.ts';
import { type Command, declarationOf, isRead, type Replies } from '../../schema/commands/commands.ts';
import type {
  CommandResult,
  ControllerDescription,
  ElectionHistory,
  LeadershipTransfer,
  Origin,
  QuorumDescription,
} from '../../schema/descriptions.ts';
import type { ConsoleUser } from '../../schema/request-context.ts';
import { type Caller, consulted } from '../access/caller.ts';
import { consultedOn, senderOf, submitFor } from '../access/submit-for.ts';
import { isAudited } from '../audit/audited-service.ts';
import { type ChangedResource, changedResources } from '../audit/changed-resources.ts';
import type { HttpRequest } from '../http/http-route.ts';
import { type ConsoleNode, type ControllerNode, leaderOf } from './console-node.ts';
import type { OwnClient } from './own-client.ts';

/** Controllers that do not answer within this time are shown as silent. */
const TIMEOUT_MS = 1_000;
/** Commands may wait for other commands, and for a majority of the disks. */
const COMMAND_TIMEOUT_MS = 10_000;

/** Who has sent a request to the console. */
export type RequestUser = Pick<HttpRequest, 'principal' | 'address' | 'rights'>;

/** The queries of the pages that a shadow and a stand-in have too. */
export interface ConsoleReader extends HealthAdmin {
  readonly node: ConsoleNode;
  /** The addresses at which `describeCluster` may get a response. */
  addresses(): readonly string[];
  /** `user` left out: the command runs with the rights of this node. */
  execute<C extends Command>(command: C, user?: RequestUser): Promise<Replies[C['kind']]>;
  executeHere<C extends Command>(command: C, user?: RequestUser): Promise<Replies[C['kind']]>;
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

  /** Runs a command with the rights of `user`, or else of this controller. The result is never out of date. */
  async execute<C extends Command>(command: C, user?: RequestUser): Promise<Replies[C['kind']]> {
    if (this.leads) return this.executeHere(command, user);
    this.#mustKnowLeader();
    // This controller makes a long reply in steps, but would decode the leader's in one.
    if (isRead(command) && declarationOf(command.kind).servedBy === 'any controller')
      return this.executeHere<C>(command, user);
    const reply = await this.#forward(command, user);
    // A leader of release 0.5.0 or earlier records only this controller as the client.
    if (isAudited(command))
      this.node.audit.add(command.kind, forwarded(changedResources(command, reply)), user && originOf(user));
    return reply;
  }

  executeHere<C extends Command>(command: C, user?: RequestUser): Promise<Replies[C['kind']]> {
    return replyOf(this.node, command, user);
  }

  /** Returns the new leader. */
  async transferLeadership(to: number | null, dryRun: boolean, user: RequestUser): Promise<LeadershipTransfer> {
    const { caller } = user.rights;
    const { name, role } = TRANSFER_LEADERSHIP;
    const client = caller && (await consulted(caller, { api: name }, (each) => each.authorizeRequest(name, role)));
    throwFailure(client?.authorizeRequest(name, role));
    if (this.leads) {
      const sender = succeeded(senderOf(client, originOf(user)));
      return resultOf<LeadershipTransfer>((done) => this.node.service.transferLeadership(to, dryRun, done, sender));
    }
    this.#mustKnowLeader();
    const options = { timeoutMs: COMMAND_TIMEOUT_MS };
    if (client === null) return this.client.get().transferLeadership(to, { dryRun, ...options });
    return this.client.onBehalfOf(namedFor(client, user), (calls) =>
      calls.submit<'TransferLeadership'>({ kind: 'TransferLeadership', to, dryRun }, options),
    );
  }

  /** This node checks the rights too, because a leader of release 0.5.0 or earlier skips the name of the user. */
  async #forward<C extends Command>(command: C, user: RequestUser | undefined): Promise<Replies[C['kind']]> {
    const options = { timeoutMs: COMMAND_TIMEOUT_MS };
    const caller = user?.rights.caller ?? null;
    if (user === undefined || caller === null) return this.client.get().execute(command, options);
    const client = await consultedOn(caller, command);
    const part = succeeded(client.authorizeParts(command));
    const reply = await this.client.onBehalfOf(namedFor(client, user), (calls) =>
      calls.submit<C['kind']>(part.command, options),
    );
    return part.completion()(reply);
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

function originOf({ principal, address }: RequestUser): Origin {
  return { principal, address };
}

function namedFor({ name, serializedPrincipal }: Caller, { address }: RequestUser): ConsoleUser {
  return { principal: name ?? '', address, serializedPrincipal: serializedPrincipal ?? '' };
}

/** Submits a command to the node's own service, and throws its failure. `user` left out: the node itself asks. */
export async function replyOf<C extends Command>(
  { service }: { readonly service: Pick<ConsoleNode['service'], 'submit'> },
  command: C,
  user?: RequestUser,
): Promise<Replies[C['kind']]> {
  const caller = user?.rights.caller ?? null;
  const client = caller && (await consultedOn(caller, command));
  const result = await new Promise<CommandResult>((done) =>
    user === undefined
      ? service.submit(command, done)
      : submitFor(client, service, { command, origin: originOf(user), done }),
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
