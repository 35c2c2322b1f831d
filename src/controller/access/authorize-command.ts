/**
 * The verdict on a command: which part of it a client may run on a state.
 *
 * Invariants:
 * 1. An item of a command is run only if the client has every need that the command declares for it on this state.
 * 2. A refusal names nothing that the client has not named. Without the right to describe a topic, the refusal is the
 *    same whether or not that topic exists.
 * 3. A reply names only topics and tokens that the client may describe, and has the configs of a topic only if it may
 *    describe those. The exception are the lists in which Kafka names every topic (see `acl-rights.ts`).
 */

import { HEAVY_ITEMS_PER_STEP, mapInSteps, PAUSE, type Pausing, withoutPauses } from '../../base/collections/steps.ts';
import { type Failure, failure } from '../../base/error.ts';
import {
  type Command,
  type DeleteTopicsCommand,
  type DescribeTopicsCommand,
  declarationOf,
  type Reply,
} from '../../schema/commands/commands.ts';
import { type Need, onCluster, onTopics } from '../../schema/commands/needs.ts';
import type { Sighted } from '../topics/topic-page.ts';
import { type AllowedPart, allowedPart, codeOf, itemsOf, slicesOf, wholeOf, withoutItems } from './allowed-part.ts';
import { refusalOfForwarder } from './authorize-request.ts';
import type { AccessState, Client } from './client.ts';
import { tokenFilter } from './hidden-tokens.ts';
import { withoutHidden } from './hidden-topics.ts';
import { namesFrom } from './plugin-rights.ts';
import { denialsOf, denialText, LOGIN_ENDED, type Rights, refuse } from './rights.ts';
import { rightsOf } from './rights-of.ts';
import { missingRoleFor, wrongBroker } from './role-rights.ts';

const DELETE_ON_CLUSTER = onCluster('DELETE');
/** Only so many denials of one command are logged, and explained to the client. */
const MAX_DENIALS = 1000;
const LIKE_THE_OTHERS = 'not allowed; the first refusals of this request say why';

/** The part of a command that a client may run, or why it may run nothing. It reports each refusal. */
export function authorizeCommand(client: Client, state: AccessState, command: Command): AllowedPart | Failure {
  return withoutPauses(authorizeInSteps(client, state, command));
}

/** The same in steps, between which the state must not change. */
export function* authorizeInSteps(
  client: Client,
  state: AccessState,
  command: Command,
): Pausing<AllowedPart | Failure> {
  const refusal = refusalOnAnyState(client, command) ?? refusalOfForwarder(client, state);
  if (refusal !== null) return refusal;
  const rights = rightsOf(client, state);
  if (rights === null) return wholeOf(command);
  if (rights.retry !== null) return rights.retry;
  const needsIn = (part: Command): readonly Need[] => needsOf(part, rights, state);
  // Unlike the built-in ACLs, a Java authorizer decides about super users too.
  const isAllAllowed = client.principal.isSuper && client.rules.kind === 'acls';
  const refuseFor = (denied: readonly Need[], first: Need): Failure =>
    rights.retry ??
    refuse(client, command.kind, denialText(client, rights, first), denialsOf(client, rights, command.kind, denied));

  const { topics } = state;
  const rest = withoutItems(command);
  const deniedAsWhole = isAllAllowed ? [] : yield* firstDenied(rest ?? command, needsIn, rights);
  if (deniedAsWhole[0] !== undefined) return refuseFor(deniedAsWhole, deniedAsWhole[0]);
  if (command.kind === 'DescribeDelegationToken' && !client.principal.isSuper) {
    const part = withFilter(wholeOf(command), tokenFilter(client, rights, state));
    return rights.retry ?? part;
  }
  // A command that names its topics has a verdict on each. An explanation of a broker can also name others.
  const from = command.kind === 'ListTopics' || command.kind === 'DescribeTopics' ? command.cursor?.topic : undefined;
  const maySee = rest === null || command.kind === 'Explain' ? rights.visibleTopics(command.kind, from) : null;
  const maySeeConfigs =
    command.kind === 'DescribeTopics' && command.ignoresConfigs !== true
      ? rights.topicsWith('DESCRIBE_CONFIGS', () => describedNames(command, state))
      : null;
  const hiding = (whole: AllowedPart): AllowedPart => {
    const part = maySee === null ? whole : withFilter(whole, (reply) => withoutHidden(reply, { maySee, topics }));
    const { command: allowed } = part;
    if ((maySee ?? maySeeConfigs) === null || (allowed.kind !== 'ListTopics' && allowed.kind !== 'DescribeTopics'))
      return part;
    // These handlers must know too, so that nothing hidden ends a page or decides a filter.
    const sight = { ...(maySee && { maySee }), ...(maySeeConfigs && { maySeeConfigs }) };
    const sighted: Sighted<typeof allowed> = { ...allowed, sight };
    return { ...part, command: sighted };
  };
  if (rest === null) return rights.retry ?? hiding(wholeOf(command));

  const denied = isAllAllowed ? [] : yield* firstDenied(command, needsIn, rights);
  if (denied[0] === undefined) return rights.retry ?? hiding(wholeOf(command));
  let refusals = 0;
  const verdicts = yield* mapInSteps(
    itemsOf(command),
    (item) => {
      const need = needsIn(item).find((each) => !rights.allows(each));
      if (need === undefined) return null;
      return failure(codeOf(item), ++refusals > MAX_DENIALS ? LIKE_THE_OTHERS : denialText(client, rights, need));
    },
    HEAVY_ITEMS_PER_STEP,
  );
  const logged =
    command.kind === 'DeleteTopics'
      ? yield* firstDenied(command, (slice) => askedInDeletion(slice, state), rights)
      : denied;
  refuseFor(logged, denied[0]);
  return rights.retry ?? hiding(yield* allowedPart(command, verdicts));
}

function* firstDenied<C extends Command>(
  command: C,
  needsIn: (slice: C) => readonly Need[],
  rights: Rights,
): Pausing<readonly Need[]> {
  const denied: Need[] = [];
  let slices = 0;
  for (const slice of slicesOf(command, HEAVY_ITEMS_PER_STEP)) {
    if (slices++ > 0) yield PAUSE;
    for (const need of needsIn(slice as C))
      if (!rights.allows(need) && denied.push(need) === MAX_DENIALS) return denied;
  }
  return denied;
}

function describedNames(command: DescribeTopicsCommand, state: AccessState): readonly string[] {
  if (command.topics === null) return namesFrom(state, command.cursor?.topic ?? '');
  return onTopics('DESCRIBE', command.topics, state.topics).flatMap(({ resourceName }) => resourceName ?? []);
}

function withFilter({ command, completion }: AllowedPart, filter: <R extends Reply>(reply: R) => R): AllowedPart {
  return {
    command,
    completion: () => {
      const complete = completion();
      return (reply, isLast) => complete(filter(reply), isLast);
    },
  };
}

/** Why no metadata would let the client run the command, so that it need not wait for its turn; null: some might. */
export function refusalOnAnyState(client: Client, command: Command): Failure | null {
  if (!client.isCurrent()) return refuse(client, command.kind, LOGIN_ENDED);
  const missingRole = client.rules.kind === 'roles' ? missingRoleFor(client, command) : null;
  const reason = missingRole ?? wrongBroker(client.principal, command);
  return reason === null ? null : refuse(client, command.kind, reason);
}

function needsOf(command: Command, rights: Rights, { topics }: AccessState): readonly Need[] {
  // As in Kafka, a client that may delete on the cluster need not be able to describe the topic.
  if (command.kind === 'DeleteTopics' && command.topics.length > 0 && rights.allowsQuietly(DELETE_ON_CLUSTER))
    return rights.relevant(onTopics('DELETE', command.topics, topics));
  return rights.relevant(declarationOf(command.kind).needs(command, topics));
}

/** Kafka checks both operations for each topic of a deletion, and logs each that is denied. */
function askedInDeletion(command: DeleteTopicsCommand, { topics }: AccessState): readonly Need[] {
  return [...onTopics('DESCRIBE', command.topics, topics), ...onTopics('DELETE', command.topics, topics)];
}
