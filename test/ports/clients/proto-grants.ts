/** Says whether a response in gRPC or in a frame grants something. Both carry the same messages. */
import type protobuf from 'protobufjs';
import { decodedMessage, resultsFieldOf } from '../generate/proto-messages.ts';
import { type Fields, fieldsIn } from '../generate/trees.ts';
import { shown } from '../generate/values.ts';
import type { Standing } from './script.ts';

/** Probes have no login. */
const OPEN = ['check', 'watch'];
/** With ACLs, these need only a principal. Each shows only what that principal may see. */
const FOR_EVERY_USER = [
  'createDelegationToken',
  'describeDelegationToken',
  'describeCluster',
  'describeFeatures',
  'serverReflectionInfo',
];

/** A reply without an error. One that has only empty lists responds to a request for nothing. */
function isSuccess(reply: Fields, type: protobuf.Type | null): boolean {
  if (fieldsIn(reply).some(([name, value]) => /error$/i.test(name) || (name === 'errorCode' && value !== 0)))
    return false;
  const lists = type?.fieldsArray.filter(({ repeated }) => repeated) ?? [];
  return lists.length === 0 || lists.some(({ name }) => name in reply);
}

/** The replies in a message, each with the name of its command. A stream of commands has several. */
function repliesIn(method: protobuf.Method, message: Fields): readonly (readonly [string, Fields, protobuf.Type])[] {
  const type = method.resolvedResponseType as protobuf.Type;
  const results = resultsFieldOf(method);
  if (results === undefined) return [[method.name.replace(/^./, (first) => first.toLowerCase()), message, type]];
  const list = results.resolvedType as protobuf.Type;
  return ((message[results.name] ?? []) as Fields[]).flatMap((result) =>
    Object.entries(result)
      .filter(([name]) => name !== 'number' && name !== 'error')
      .map(([name, reply]) => [name, reply as Fields, list.fields[name]?.resolvedType as protobuf.Type] as const),
  );
}

export function grantsInMessage(method: protobuf.Method, bytes: Buffer, standing: Standing): readonly string[] {
  const message = decodedMessage(method.resolvedResponseType as protobuf.Type, bytes);
  if (message === null) return [`${method.name} with a response that cannot be decoded: ${shown(bytes)}`];
  const allowed = standing.mayBeUser && standing.access === 'acls' ? [...OPEN, ...FOR_EVERY_USER] : OPEN;
  return repliesIn(method, message)
    .filter(([name, reply, type]) => !allowed.includes(name) && isSuccess(reply, type))
    .map(([name, reply]) => `${name} ${shown(reply)}`);
}
