/** Sends every request in every way to one node, and reads what a user can learn from the responses. */
import { ERROR_NUMBERS } from '../../../../../src/base/error.ts';
import { nameOfNumber } from '../../../../../src/net/kafka/wire/schema.ts';
import { TIMEOUT_MS } from '../../../../e2e/until.ts';
import { forwardable, type KafkaRequest, ofBrokers, onlyDirect, type Reading, type RequestName } from '../requests.ts';
import type { User } from '../staff.ts';
import { inEnvelope, inKafkasProtocol, OwnClient, overHttp } from './client.ts';
import { type ComparedNode, EXISTING_TOPICS } from './compared-node.ts';
import { WHOLE } from './differences.ts';
import {
  type CallName,
  CONSOLE_CHANGES,
  type Counterpart,
  OWN_CALLS,
  ownCommands,
  READ_ROUTES,
} from './own-requests.ts';

export const WAYS = [
  ...["Kafka's protocol", 'Envelope', 'unary gRPC', 'gRPC stream', 'frames', 'Follow', 'HTTP', 'raft port'],
] as const;
export type Way = (typeof WAYS)[number];

/** One request in one way. */
export interface Attempt extends Counterpart {
  readonly way: Way;
  /** Quorate's name for it: that of the request, command, method or route. */
  readonly name: string;
  /** Everything that the client has said, for the search for names. */
  readonly sent: unknown;
  send(): Promise<unknown>;
}

export interface Outcome {
  readonly attempt: Attempt;
  /** The error code of each item. */
  readonly codes: ReadonlyMap<string, string>;
  /** The values of the fields that the request's `Reading` names. */
  readonly fields: ReadonlyMap<string, unknown>;
  /** The topics whose name or id is in the response, but not in the request. */
  readonly revealed: readonly string[];
  /** The topics that were gone afterwards. */
  readonly deleted: readonly string[];
  readonly response: unknown;
}

export function requestsTo({ topicIds }: ComparedNode): Readonly<Record<RequestName, KafkaRequest>> {
  return { ...forwardable(topicIds.doomed), ...onlyDirect(1), ...ofBrokers(topicIds.payroll) };
}

/** In the same order for each user. */
export async function outcomesAt(node: ComparedNode, user: User): Promise<readonly Outcome[]> {
  const client = node.program === 'Quorate' ? new OwnClient(user, node.controller) : null;
  const attempts = (): readonly Attempt[] => [
    ...kafkaAttempts(node, user),
    ...(client === null ? [] : [...ownAttempts(node, client), ...httpAttempts(node, user)]),
  ];
  const deletions = (): readonly Attempt[] => attempts().filter(isDeletion);
  try {
    const others = attempts().filter((attempt) => !isDeletion(attempt) && !makesPlan(attempt));
    const outcomes = await Promise.all(others.map((attempt) => outcomeOf(attempt, node)));
    for (const attempt of attempts().filter(makesPlan)) outcomes.push(await outcomeOf(attempt, node));
    // A restored topic has a new id, so each deletion is built again.
    for (const at of deletions().keys()) {
      const outcome = await outcomeOf(deletions()[at] as Attempt, node);
      outcomes.push({ ...outcome, deleted: await node.restoreTopics() });
    }
    await node.untilTopicsAreKnown();
    return outcomes;
  } finally {
    client?.close();
  }
}

function isDeletion({ like }: Attempt): boolean {
  return like === 'DeleteTopics' || like === 'DeleteTopicById';
}

/** The console makes one plan at a time. */
function makesPlan({ name }: Attempt): boolean {
  return ['POST decommission', 'POST rebalance', 'POST set-replication-factor'].includes(name);
}

function kafkaAttempts(node: ComparedNode, user: User): readonly Attempt[] {
  const { doomed, payroll } = node.topicIds;
  const each = (way: Way, requests: object, send: (request: KafkaRequest) => Promise<unknown>): readonly Attempt[] =>
    (Object.entries(requests) as [RequestName, KafkaRequest][]).map(([like, request]) => {
      return { way, name: like, like, sent: request.body, send: () => send(request) };
    });
  const direct = { ...forwardable(doomed), ...onlyDirect(1) };
  return [
    ...each("Kafka's protocol", direct, (request) => inKafkasProtocol(user, node.controller, request)),
    ...each("Kafka's protocol", ofBrokers(payroll), (request) => inKafkasProtocol(user, node.broker, request)),
    ...each('Envelope', forwardable(doomed), (request) => inEnvelope(user, node.controller, request)),
  ];
}

function ownAttempts(node: ComparedNode, client: OwnClient): readonly Attempt[] {
  const commands = ownCommands(node.topicIds).flatMap(([counterpart, command]): readonly Attempt[] => {
    const attempt = { ...counterpart, name: command.kind, sent: command };
    return [
      { ...attempt, way: 'unary gRPC', send: () => client.unaryCommand(command) },
      { ...attempt, way: 'gRPC stream', send: () => client.grpcStream.send(command) },
      { ...attempt, way: 'frames', send: () => client.frames.send(command) },
    ];
  });
  const calls = Object.entries(OWN_CALLS).map(([name, [counterpart, bytes]]): Attempt => {
    return { ...counterpart, way: 'unary gRPC', name, sent: null, send: () => client.unary(name as CallName, bytes) };
  });
  return [
    ...commands,
    ...calls,
    { way: 'Follow', name: 'Follow', like: 'Fetch', sent: null, send: () => client.follow() },
    { way: 'raft port', name: 'by frames', like: 'Vote', sent: null, send: () => client.raftByFrames() },
    { way: 'raft port', name: 'by gRPC', like: 'Vote', sent: null, send: () => client.raftByGrpc() },
  ];
}

function httpAttempts({ http }: ComparedNode, user: User): readonly Attempt[] {
  const way = 'HTTP';
  return [
    ...READ_ROUTES.map(([counterpart, path]): Attempt => {
      return { ...counterpart, way, name: `GET ${path}`, sent: path, send: () => overHttp(user, http, path) };
    }),
    ...CONSOLE_CHANGES.map(([counterpart, change]): Attempt => {
      const send = () => overHttp(user, http, '/api/changes', change);
      return { ...counterpart, way, name: `POST ${change.kind}`, sent: change, send };
    }),
  ];
}

async function outcomeOf(attempt: Attempt, node: ComparedNode): Promise<Outcome> {
  const { items = [WHOLE], fields = [] }: Reading = requestsTo(node)[attempt.like];
  const response = await responseTo(attempt, node);
  const [said, heard] = [JSON.stringify(attempt.sent), JSON.stringify(response)];
  const isNews = (word: string): boolean => mentions(heard, word) && !mentions(said, word);
  const parts = objectsIn(response);
  const codeFor = (item: string): string => {
    const code = codeOf(attempt.failsAsWhole ? parts.slice(0, 1) : parts, item);
    // Kafka gives a heartbeat one second after it has authorized it, which a busy machine can exceed.
    const isLateHeartbeat =
      node.program === 'Kafka' && attempt.like === 'BrokerHeartbeat' && code === 'REQUEST_TIMED_OUT';
    return isLateHeartbeat ? 'STALE_BROKER_EPOCH' : code;
  };
  return {
    attempt,
    codes: new Map((attempt.item === undefined ? items : [attempt.item]).map((item) => [item, codeFor(item)])),
    fields: new Map(
      (attempt.name === attempt.like ? fields : []).map((field) => [
        field,
        parts.find((part) => field in part)?.[field],
      ]),
    ),
    revealed: EXISTING_TOPICS.filter((topic) => isNews(topic) || isNews(node.idOf(topic))),
    deleted: [],
    response,
  };
}

async function responseTo({ way, name, send }: Attempt, { program }: ComparedNode): Promise<unknown> {
  let timer: NodeJS.Timeout | undefined;
  const silence = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`${program} has not responded to ${name} (${way})`)), TIMEOUT_MS);
  });
  return Promise.race([send(), silence]).finally(() => clearTimeout(timer));
}

function mentions(text: string, word: string): boolean {
  return text.includes(word) && new RegExp(`(?<![a-z-])${word}(?![a-z-])`).test(text);
}

type Part = Readonly<Record<string, unknown>>;

/** The value itself comes first, and each object before those inside it. */
function objectsIn(value: unknown): readonly Part[] {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return [];
  return [value as Part, ...Object.values(value).flatMap(objectsIn)];
}

/** The error of the whole response, or else the first one in the part about the item. */
function codeOf(parts: readonly Part[], item: string): string {
  const about = parts.find((part) => item === labelOf(part));
  const codes = [...parts.slice(0, 1), ...(about === undefined ? parts : objectsIn(about))].map(errorOf);
  return codes.find((code) => code !== null) ?? 'NONE';
}

function labelOf({ name, resourceName, topic }: Part): unknown {
  return name ?? resourceName ?? (topic as Part | null | undefined)?.name ?? topic;
}

function errorOf({ code, errorCode }: Part): string | null {
  if (typeof errorCode === 'number' && errorCode !== 0) return nameOfNumber(ERROR_NUMBERS, errorCode) ?? `${errorCode}`;
  return typeof code === 'string' ? code : null;
}
