/** Checks each response against the rights in the states on which it can have been made (A2, A4, A5, A6). */
import { type Failure, isFailure } from '../../../src/base/error.ts';
import type { Reply } from '../../../src/schema/commands/commands.ts';
import type { Counters } from '../counters.ts';
import { type Call, callText, isDenial, type Result } from './calls.ts';
import { exists, type History, type State } from './history.ts';
import { broken } from './invariants.ts';
import { needsOf, TO_FOLLOW } from './needs.ts';
import type { Request } from './requests.ts';
import { cluster, has, isDeniedByAcl, topic as onTopic, type Right, topicOrCluster } from './rights.ts';
import { TOPICS, type User } from './users.ts';

/** Whether the client gets what it has asked for: the request, each of its items, or each topic of a list. */
type Verdicts = readonly boolean[];

/** These show the names in ACLs, which say nothing about the topics that exist. */
const SHOW_ACLS: readonly Request['kind'][] = ['DescribeAcls', 'DeleteAcls'];
/** Kafka's responses to these name every topic to a client that has the right on the cluster. */
const LISTED_BY_KAFKA: readonly Request['kind'][] = ['ElectLeaders', 'ListPartitionReassignments'];
const OF_BROKERS: readonly Request['kind'][] = ['AlterPartition', 'AssignReplicasToDirs'];

export class ResponseOracle {
  readonly #history: History;
  readonly #counters: Counters;
  /** The first denial of a hidden name, by everything that it may depend on. */
  readonly #denials = new Map<string, { readonly text: string; readonly exists: boolean }>();

  constructor(history: History, counters: Counters) {
    this.#history = history;
    this.#counters = counters;
  }

  /** `toOffset`: the response was made on no later state. */
  responded(call: Call, result: Result, toOffset: number): void {
    const readFrom =
      'reply' in result && result.reply !== null && 'readFrom' in result.reply ? result.reply.readFrom : undefined;
    const [from, to] = readFrom === undefined ? [call.fromOffset, toOffset] : [readFrom.endOffset, readFrom.endOffset];
    if (to > this.#history.endOffset)
      throw broken('A2', `${callText(call)} shows offset ${to}, which is not committed`);
    const states = this.#history.between(from, to);
    const got = verdictsIn(call, result, this.#history.latest);
    this.#checkOldRights(call, got, toOffset);
    this.#checkVerdicts(call, result, got, states);
    this.#checkNames(call, result, states);
    this.#checkConfigs(call, result, states);
    if (call.user.isSuper) return;
    if (got.includes(true)) this.#counters.add(`served.${call.request.kind}`);
    if (got.includes(false)) this.#counters.add(`denied.${call.request.kind}`);
    if ('reply' in result && result.reply?.kind === 'ListKeptTopics' && result.reply.topics.length > 0)
      this.#counters.add('response.keptTopics');
    if (readFrom !== undefined) this.#counters.add('response.withOffset');
    if (states.some((state) => `${verdictsOn(call, state)}` !== `${got}`)) this.#counters.add('response.duringChange');
  }

  #checkOldRights(call: Call, got: Verdicts, toOffset: number): void {
    if (call.fromOffset >= call.startOffset || call.user.isSuper || call.user.role === 'controller') return;
    this.#counters.add('check.A4');
    const since = this.#history.between(call.startOffset, Math.max(call.startOffset, toOffset));
    // Old topics may be shown, if the ACLs since the start allow that.
    const shown = this.#history.between(call.fromOffset, toOffset);
    const allowed = since.flatMap(({ acls }) => shown.map((state) => verdictsOn(call, { ...state, acls })));
    if (got.some((isServed, at) => isServed && allowed.every((verdicts) => verdicts[at] === false)))
      throw broken('A4', `${callText(call)} was served, but has had no right since offset ${call.startOffset}`);
  }

  #checkVerdicts(call: Call, result: Result, got: Verdicts, states: readonly State[]): void {
    const expected = states.map((state) => verdictsOn(call, state));
    // A request that is invalid as a whole says nothing about its items.
    const isInvalid = 'failure' in result && !isDenial(result.failure);
    const fits = isInvalid
      ? states.some((state) => hasAll(state, call.user, needsOf(call.request, state, call.user).whole))
      : expected.some((verdicts) => `${verdicts}` === `${got}`);
    this.#counters.add('check.A2');
    if (fits) return;
    const isWronglyDenied = got.some((isServed, at) => !isServed && expected.every((verdicts) => verdicts[at]));
    const isWronglyServed = got.some((isServed, at) => isServed && expected.every((verdicts) => !verdicts[at]));
    const offsets = states.map(({ offset }, at) => `[${expected[at]}] from offset ${offset}`).join(', ');
    const what = `${callText(call)} got [${got}], but its rights give ${offsets}: ${JSON.stringify(result).slice(0, 300)}`;
    throw broken(isWronglyDenied && !isWronglyServed ? 'A6' : 'A2', what);
  }

  #checkNames(call: Call, result: Result, states: readonly State[]): void {
    const { request, user } = call;
    const isHidden = (state: State, right: Right): boolean =>
      !has(state, user, right) && (!LISTED_BY_KAFKA.includes(request.kind) || isDeniedByAcl(state, user, right));
    const hidden = TOPICS.filter((name) => states.every((state) => isHidden(state, onTopic('DESCRIBE', name))));
    if (hidden.length === 0 || SHOW_ACLS.includes(request.kind)) return;
    // A broker's commands name topics by id, and its right lets it read the whole log.
    if (states.some((state) => has(state, user, TO_FOLLOW)) && OF_BROKERS.includes(request.kind)) return;
    this.#counters.add('check.A5');
    const [asked, text] = [JSON.stringify(request), JSON.stringify(withoutDeleted(result))];
    const revealed = hidden.find((name) => text.includes(name) && !asked.includes(name));
    if (revealed !== undefined)
      throw broken('A5', `${callText(call)} has learned the name ${revealed}: ${text.slice(0, 600)}`);
    if (request.kind !== 'DeleteTopics' && request.kind !== 'DescribeTopics') return;
    const failures = 'reply' in result && result.reply !== null ? failuresIn(result.reply) : [];
    for (const [at, selector] of (request.topics ?? []).entries()) {
      const failure = failures[at] ?? null;
      if (failure === null || !isDenial(failure)) continue;
      if (!('name' in selector)) this.#counters.add('denied.byId');
      else if (hidden.includes(selector.name)) this.#compareDenials(call, selector.name, failure, states);
    }
  }

  #checkConfigs(call: Call, result: Result, states: readonly State[]): void {
    if (!('reply' in result) || result.reply?.kind !== 'DescribeTopics') return;
    for (const topic of result.reply.topics) {
      if (isFailure(topic)) continue;
      const verdicts = states.map((state) => has(state, call.user, onTopic('DESCRIBE_CONFIGS', topic.name)));
      const isShown = topic.areConfigsHidden !== true;
      if (!verdicts.includes(isShown))
        throw broken(
          isShown ? 'A2' : 'A6',
          `${callText(call)} gets ${isShown ? 'the' : 'no'} configs of ${topic.name}`,
        );
    }
  }

  /** The denial of a hidden name must be the same whether or not the topic exists. */
  #compareDenials(call: Call, name: string, { code, message }: Failure, states: readonly State[]): void {
    const { request, user } = call;
    const [state] = states;
    if (state === undefined || states.length > 1) return;
    const rights = [cluster('DELETE'), topicOrCluster('DELETE', name)].map((right) => has(state, user, right));
    const key = JSON.stringify([request.kind, user, name, rights]);
    const now = { text: `${code}: ${message}`, exists: exists(state, name) };
    const first = this.#denials.get(key) ?? now;
    this.#denials.set(key, first);
    if (first.exists === now.exists) return;
    this.#counters.add('check.A5.existence');
    if (first.text !== now.text)
      throw broken('A5', `${callText(call)} can see whether ${name} exists: "${first.text}" or "${now.text}"`);
  }
}

function isListing(request: Request): boolean {
  return request.kind === 'ListTopics' || (request.kind === 'DescribeTopics' && request.topics === null);
}

function hasAll(state: State, user: User, rights: readonly Right[]): boolean {
  return rights.every((right) => has(state, user, right));
}

/** What the client must get on this state. */
function verdictsOn({ request, user }: Call, state: State): Verdicts {
  if (isListing(request))
    return TOPICS.map((name) => exists(state, name) && has(state, user, onTopic('DESCRIBE', name)));
  const { whole, items = [[]] } = needsOf(request, state, user);
  return items.map((rights) => hasAll(state, user, [...whole, ...rights]));
}

/** What the client has got. `anyState` only serves to count the items. */
function verdictsIn(call: Call, result: Result, anyState: State): Verdicts {
  if ('failure' in result) return verdictsOn(call, anyState).map(() => !isDenial(result.failure));
  const { reply } = result;
  if (isListing(call.request) && (reply?.kind === 'ListTopics' || reply?.kind === 'DescribeTopics'))
    return TOPICS.map((name) => reply.topics.some((topic) => 'name' in topic && topic.name === name));
  if (reply === null || needsOf(call.request, anyState, call.user).items === undefined) return [true];
  return failuresIn(reply).map((failure) => failure === null || !isDenial(failure));
}

/** For each item of a reply, in the order of the request. */
function failuresIn(reply: Reply): readonly (Failure | null)[] {
  const failureOf = (item: object): Failure | null => (isFailure(item) ? item : null);
  switch (reply.kind) {
    case 'AlterConfigs':
    case 'IncrementalAlterConfigs':
      return reply.resources.map(({ failure }) => failure);
    case 'AlterPartitionReassignments':
      return reply.topics.map(({ partitions }) => partitions[0]?.failure ?? null);
    case 'CreatePartitions':
    case 'DeleteTopics':
      return reply.topics.map(({ failure }) => failure);
    case 'CreateTopics':
      return reply.topics.map(({ result }) => failureOf(result));
    case 'DescribeConfigs':
      return reply.resources.map(({ result }) => failureOf(result));
    case 'DescribeTopics':
      return reply.topics.map(failureOf);
    case 'ElectLeaders':
      return reply.partitions.map(({ failure }) => failure);
    case 'Explain':
      return reply.partitions.map(failureOf);
    default:
      throw new Error(`the oracle does not know the items of ${reply.kind}`);
  }
}

/** As on Kafka, a client that has deleted a topic by its id is told its name. */
function withoutDeleted(result: Result): unknown {
  if (!('reply' in result) || result.reply?.kind !== 'DeleteTopics') return result;
  return result.reply.topics.filter(({ failure }) => failure !== null);
}
