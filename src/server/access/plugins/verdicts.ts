/**
 * The verdicts of a Java authorizer for one request. It is asked what Kafka's controllers ask it. Neither roles nor
 * super users count here.
 */
import { type Failure, failure } from '../../../base/error.ts';
import type { Log } from '../../../base/log.ts';
import type { Role } from '../../../base/roles.ts';
import { type Command, declarationOf } from '../../../schema/commands/commands.ts';
import { type Need, onCluster, onTopic } from '../../../schema/commands/needs.ts';
import { defaultNeed, denialText } from '../acl-authorizer.ts';
import { type AllowedPart, allowedPart, codeOf, divided, wholeOf, withoutHidden } from '../allowed-part.ts';
import type { Rights } from '../caller.ts';
import { logDenial } from '../denial.ts';
import { isAclCommand } from './acl-commands.ts';
import type { JavaAuthorizer } from './java-authorizer.ts';
import type { Action, RequestContext } from './request-context.ts';

export interface VerdictsOptions {
  readonly authorizer: JavaAuthorizer;
  readonly context: RequestContext;
  /** It is one of `MEMBER_REQUESTS`, and no broker has forwarded it. */
  readonly isOfMember: boolean;
  readonly log: Log;
  /** Logs that the request `what` is rejected, and returns the failure. */
  readonly refuse: (what: string, message: string) => Failure;
}

export class Verdicts implements Rights {
  readonly #options: VerdictsOptions;
  readonly #known = new Map<string, boolean>();
  /** During a trial, the actions without a verdict. They pass, so that the trial finds all of them. */
  #missing: Map<string, Action> | null = null;
  /** The topics when the request began. A list leaves out later ones. */
  #topicNames: readonly string[] | null = null;

  constructor(options: VerdictsOptions) {
    this.#options = options;
  }

  /** Gets all verdicts that `check` needs. Rejects with PluginError. */
  async load(check: () => unknown): Promise<void> {
    for (let actions = this.#trial(check); actions.length > 0; actions = this.#trial(check)) {
      const verdicts = await this.#ask(actions);
      for (const [at, action] of actions.entries()) this.#known.set(keyOf(action), verdicts[at] === true);
    }
  }

  authorizeParts(command: Command): AllowedPart | Failure {
    const parts = divided(command);
    const denied = this.#refusal(command.kind, this.#needsOf(parts?.rest ?? command));
    if (denied !== null) return denied;
    if (parts === null) return this.#whole(command);
    const items = parts.items();
    const verdicts = items.map((item) => {
      const refusal = this.#refusal(command.kind, this.#needsOf(item));
      return refusal && failure(codeOf(item), refusal.message);
    });
    return verdicts.every((each) => each === null) ? wholeOf(command) : allowedPart(command, items, verdicts);
  }

  authorizeRequest(what: string, role: Role, need: Need | null = defaultNeed(what, role)): Failure | null {
    const wanted = role === 'controller' ? onCluster('CLUSTER_ACTION') : need;
    return wanted === null ? null : this.#refusal(what, [wanted]);
  }

  aclsAllow(need: Need): boolean {
    return this.#lookUp(need, false);
  }

  #trial(check: () => unknown): readonly Action[] {
    const missing = new Map<string, Action>();
    this.#missing = missing;
    try {
      check();
    } finally {
      this.#missing = null;
    }
    return [...missing.values()];
  }

  async #ask(actions: readonly Action[]): Promise<readonly boolean[]> {
    const { authorizer, context, isOfMember } = this.#options;
    const [first] = actions;
    if (isOfMember && actions.length === 1 && first?.resourceType === 'CLUSTER')
      return [await authorizer.authorizeMember(context, first)];
    return authorizer.authorize(context, actions);
  }

  /** Unlike with the built-in ACLs, a right to change the cluster leaves nothing to ask about its topics. */
  #needsOf(command: Command): readonly Need[] {
    const needs = declarationOf(command.kind).needs(command, this.#options.authorizer.node.state().topics);
    if (command.kind !== 'DeleteTopics')
      return needs.filter(
        ({ operation, orOnCluster }) =>
          orOnCluster !== true || operation === 'DESCRIBE' || !this.aclsAllow(onCluster(operation)),
      );
    if (this.aclsAllow(onCluster('DELETE'))) return [];
    // A topic must also be visible, unless it is given by its id.
    const named = command.topics.flatMap((topic) => ('name' in topic ? onTopic('DESCRIBE', topic.name) : []));
    return [...named, ...needs.filter(({ operation }) => operation === 'DELETE')];
  }

  #whole(command: Command): AllowedPart {
    const { authorizer, context } = this.#options;
    if (isAclCommand(command)) {
      const service: AllowedPart['service'] = {
        submit: (_command, done, origin) => void authorizer.aclCommands.run(command, context, origin).then(done),
      };
      return { ...wholeOf(command), service };
    }
    if (command.kind !== 'ListTopics' && command.kind !== 'DescribeTopics') return wholeOf(command);
    this.#topicNames ??= Array.from(authorizer.node.state().topics.all(), ({ name }) => name);
    const visible = new Set(this.#topicNames.filter((name) => this.aclsAllow(onTopic('DESCRIBE', name))));
    return { command, completion: () => (reply) => withoutHidden(reply, (name) => visible.has(name)) };
  }

  #refusal(what: string, needs: readonly Need[]): Failure | null {
    const denied = needs.filter((need) => !this.#lookUp(need, true));
    if (denied[0] === undefined) return null;
    const { authorizer, context, log, refuse } = this.#options;
    const { principal, host, api: request } = context;
    const message = `${denialText(principal.name, host, denied[0])}: ${authorizer.title} denies it (see its rules)`;
    if (this.#missing !== null) return failure('CLUSTER_AUTHORIZATION_FAILED', message);
    for (const { operation, resourceType, resourceName } of denied) {
      const action = { operation, resourceType, resourceName: resourceName ?? '' };
      logDenial(log, { ...action, principal: principal.name, host, request, rule: authorizer.className });
    }
    return refuse(what, message);
  }

  #lookUp({ operation, resourceType, resourceName }: Need, logIfDenied: boolean): boolean {
    // The need of a list, whose topics are authorized one by one.
    if (resourceName === null) return true;
    const action = { operation, resourceType, resourceName, logIfAllowed: true, logIfDenied };
    const key = keyOf(action);
    const verdict = this.#known.get(key);
    if (verdict !== undefined || this.#missing === null) return verdict === true;
    if (logIfDenied || !this.#missing.has(key)) this.#missing.set(key, action);
    return true;
  }
}

function keyOf({ operation, resourceType, resourceName }: Action): string {
  return `${operation} ${resourceType} ${resourceName}`;
}
