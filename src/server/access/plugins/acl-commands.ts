/**
 * As in Kafka, the authorizer serves the commands for ACLs. If it keeps them in the metadata, it passes each change to
 * its AclMutator, and that mutation is submitted here.
 */
import { errorCodeOf, type Failure, failure } from '../../../base/error.ts';
import type { ControllerService, Sender } from '../../../engine/driver/ports.ts';
import type { JavaService } from '../../../jvm/java-service.ts';
import type { Acl } from '../../../metadata/security/security-records.ts';
import type { Command, Reply } from '../../../schema/commands/commands.ts';
import type { CommandResult } from '../../../schema/descriptions.ts';
import { failureOf } from '../../../schema/refuse.ts';
import { problemOf } from '../../kafka/errors.ts';
import type { RequestContext } from './request-context.ts';

type AclChange = Extract<Command, { readonly kind: 'CreateAcls' | 'DeleteAcls' }>;
export type AclCommand = AclChange | Extract<Command, { readonly kind: 'DescribeAcls' }>;

export function isAclCommand(command: Command): command is AclCommand {
  return command.kind === 'CreateAcls' || command.kind === 'DeleteAcls' || command.kind === 'DescribeAcls';
}

/** A call of the AclMutator. */
export interface Mutation {
  readonly id: string;
  readonly command: AclChange;
  readonly principal: string | null;
}

interface JavaError {
  readonly errorCode: number;
  readonly errorMessage: string;
}

interface Results {
  readonly results: readonly unknown[];
}

export interface AclCommandsOptions {
  readonly title: string;
  /** Calls the authorizer, after it has got the current ACLs. */
  readonly call: JavaService['call'];
  readonly usesMetadata: () => boolean;
  readonly submit: ControllerService['submit'];
}

export class AclCommands {
  readonly #options: AclCommandsOptions;
  /** One change runs at a time. Each blocks a thread of the JVM, and its mutation needs another. */
  #lastChange: Promise<unknown> = Promise.resolve();
  #running: { readonly origin: Sender | undefined; failed: CommandResult | null } | null = null;

  constructor(options: AclCommandsOptions) {
    this.#options = options;
  }

  /** Never rejects. */
  async run(command: AclCommand, context: RequestContext, origin?: Sender): Promise<CommandResult> {
    const { title, usesMetadata } = this.#options;
    if (command.kind === 'DescribeAcls') {
      // The read waits until this node has all committed ACLs.
      const read = await this.#submit({ ...command, filter: { ...command.filter, principal: '' } }, origin);
      return read.kind === 'failed' ? read : this.#ask(command, context);
    }
    if (command.validateOnly) {
      if (usesMetadata()) return this.#submit(command, origin);
      return failed(failure('INVALID_REQUEST', `${title} has no dry run for ACLs; use its own tools, or no dry run`));
    }
    const result = this.#lastChange.then(() => this.#change(command, context, origin));
    this.#lastChange = result;
    return result;
  }

  /** Rejects with PluginError if the authorizer cannot take the result. */
  async mutate({ id, command, principal }: Mutation): Promise<void> {
    const running = this.#running?.origin?.principal === principal ? this.#running : null;
    const result = await this.#submit(command, running?.origin ?? { principal, address: 'authorizer', client: null });
    if (result.kind === 'failed' && running !== null) running.failed = result;
    const outcome = result.kind === 'failed' ? problemOf(result.failure) : { results: resultsOf(result.reply) };
    await this.#options.call('endMutation', { id, ...outcome });
  }

  async #change(command: AclChange, context: RequestContext, origin: Sender | undefined): Promise<CommandResult> {
    const running = { origin, failed: null };
    this.#running = running;
    const result = await this.#ask(command, context);
    this.#running = null;
    // The controller's own failure names the leader, and says whether the change may have been applied.
    return running.failed ?? result;
  }

  async #ask(command: AclCommand, context: RequestContext): Promise<CommandResult> {
    const { call, title } = this.#options;
    const refusal = ({ errorCode, errorMessage }: JavaError): Failure =>
      failure(errorCodeOf(errorCode), `${title} refuses ${command.kind}: ${errorMessage}`);
    try {
      const outcome = (await call(command.kind, { ...context, command })) as JavaError | Results;
      if ('errorCode' in outcome) return failed(refusal(outcome));
      const { results } = outcome;
      if (command.kind === 'DescribeAcls') return { kind: 'reply', reply: replyOf(command, results, refusal) };
      const wanted = command.kind === 'CreateAcls' ? command.acls.length : command.filters.length;
      if (results.length < wanted) return failed(tooFewResults(title, command.kind, results.length, wanted));
      return { kind: 'reply', reply: replyOf(command, results.slice(0, wanted), refusal) };
    } catch (thrown) {
      return failed(failureOf(thrown));
    }
  }

  #submit(command: Command, origin: Sender | undefined): Promise<CommandResult> {
    return new Promise((done) => this.#options.submit(command, done, origin));
  }
}

/** Some authorizers keep their rules elsewhere, and return an empty list for every change. */
function tooFewResults(title: string, kind: AclChange['kind'], count: number, wanted: number): Failure {
  const what = `${title} has returned ${count} of ${wanted} results for ${kind}, so it may have changed nothing`;
  return failure('UNKNOWN_SERVER_ERROR', `${what}; check its rules, and change them with its own tools`);
}

function replyOf({ kind }: AclCommand, results: unknown, refusal: (error: JavaError) => Failure): Reply {
  if (kind === 'DescribeAcls') return { kind, acls: (results as Acl[]).sort(byResource) };
  if (kind === 'DeleteAcls') return { kind, results: (results as Acl[][]).map((acls) => ({ acls })) };
  return { kind, results: (results as (JavaError | null)[]).map((error) => ({ failure: error && refusal(error) })) };
}

function resultsOf(reply: Reply): readonly unknown[] {
  if (reply.kind === 'CreateAcls') return reply.results.map((each) => each.failure && problemOf(each.failure));
  return reply.kind === 'DeleteAcls' ? reply.results.map(({ acls }) => acls) : [];
}

function byResource(a: Acl, b: Acl): number {
  const field = (['resourceType', 'resourceName', 'patternType', 'principal'] as const).find((f) => a[f] !== b[f]);
  return field === undefined ? 0 : a[field] < b[field] ? -1 : 1;
}

function failed(why: Failure): CommandResult {
  return { kind: 'failed', failure: why, leader: null };
}
