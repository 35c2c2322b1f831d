/** The rights of one client on one state, if ACLs or a Java authorizer decide, and the words for a refusal. */
import { type Failure, failure } from '../../base/error.ts';
import { excerptOf } from '../../base/text/excerpt.ts';
import type { Command } from '../../schema/commands/commands.ts';
import type { Need } from '../../schema/commands/needs.ts';
import type { Client, Denial, Lag, Principal } from './client.ts';

export interface Rights {
  /** Why these rights cannot be known yet, so that the client must try again; null: they are known. */
  readonly retry: Failure | null;
  /** Why a need is denied, as a clause for the client. */
  readonly reason: string;
  /** Whether the client may do what it has requested. */
  allows(need: Need): boolean;
  /** The same for something that it has not requested, and that is only left out if it is denied. */
  allowsQuietly(need: Need): boolean;
  /** The opposite of `allowsQuietly`. Without a name: whether that may be so for any resource of the type. */
  denies(need: Need): boolean;
  /** Those of a command's needs that must be checked. */
  relevant(needs: readonly Need[]): readonly Need[];
  /** Which topics the reply to a command may list; null: all. `from`: no name in the reply is below it. */
  visibleTopics(kind: Command['kind'], from?: string): ((topic: string) => boolean) | null;
  /** On which topics the client has this right. `names` are those that the result will be asked about. */
  topicsWith(operation: Need['operation'], names: () => Iterable<string>): (topic: string) => boolean;
  /** The rule that denies a need, for the log. */
  ruleAgainst(denial: Omit<Denial, 'rule'>): string;
}

/** A client can make up names of any length, and refusals are logged. No topic has a name as long as this. */
const MAX_NAME_LETTERS = 300;

export const LOGIN_ENDED = 'the user of this connection was removed, or its password has changed; authenticate again';

/** Reports a refusal to the node's log, and returns it. */
export function refuse(client: Client, request: string, message: string, denials: readonly Denial[] = []): Failure {
  client.onRefusal({ request, message, denials });
  return failure('CLUSTER_AUTHORIZATION_FAILED', message);
}

/** The sentence for the client. It names only what the client has named itself. */
export function denialText({ principal, host }: Client, rights: Rights, need: Need): string {
  const who = principal.name === null ? `${nameOf(principal)}, which matches no principal rule,` : principal.name;
  return `${who} at ${host} is not allowed the operation ${need.operation} on ${resourceText(need)}: ${rights.reason}`;
}

export function nameOf({ name, subject }: Principal): string {
  return name ?? `the certificate of ${subject}`;
}

function resourceText({ resourceType, resourceName, topicId }: Need): string {
  if (topicId !== undefined) return `the topic with the id ${topicId}`;
  return resourceName === null ? `any ${resourceType}` : `${resourceType} ${shownName(resourceName)}`;
}

function shownName(name: string): string {
  return name.length > MAX_NAME_LETTERS ? excerptOf(name, MAX_NAME_LETTERS) : name;
}

/** What Kafka would log about these denied needs. */
export function denialsOf(client: Client, rights: Rights, request: string, denied: readonly Need[]): readonly Denial[] {
  const { principal, host } = client;
  return denied.flatMap(({ operation, resourceType, resourceName }) => {
    if (resourceName === null) return [];
    const action = { operation, resourceType, resourceName };
    const denial = { principal: principal.name ?? principal.subject, host, ...action, request };
    return { ...denial, resourceName: shownName(resourceName), rule: rights.ruleAgainst(denial) };
  });
}

/** Every client takes NOT_CONTROLLER as the advice to try again, here or at another controller. */
export function notCaughtUp(lag: Lag): Failure {
  const why =
    lag === 'no leader'
      ? 'it knows no leader; a super user learns why from `quorate cluster health`'
      : 'it is still applying the log of the leader';
  const what = 'this controller has not caught up since its start, and serves only super users until it has';
  return failure('NOT_CONTROLLER', `${what}: ${why}. Try again, or ask another controller`);
}
