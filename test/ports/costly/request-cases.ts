/** Valid requests that are large or repeated, without credentials or from the user without permissions. */

import { counted } from '../../../src/base/text/sentences.ts';
import { APIS, type ApiName, type RequestFields } from '../../../src/net/kafka/wire/apis.ts';
import { encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { GREETINGS } from '../../../src/net/port/detect-protocol.ts';
import { type Listeners, OFFERED, type Spoken } from '../clients/client-case.ts';
import { httpScript } from '../clients/http.ts';
import { USER } from '../clients/sasl.ts';
import { type Described, NOTHING, sized, uint } from '../generate/bytes.ts';
import type { Draw } from '../generate/draw.ts';
import { controlFrame, encodeFrame, FLAGS, headerBlock, PREFACE, TYPES } from '../generate/http2-frames.ts';
import { usualStruct } from '../generate/kafka-messages.ts';
import { encodeMessage, METHODS, pathOf, usualMessage } from '../generate/proto-messages.ts';
import { frameOf, KINDS, requestTypeOf } from '../generate/quorate-frames.ts';
import type { Fields } from '../generate/trees.ts';
import { LOOPBACK, shown } from '../generate/values.ts';
import { type DrawPlan, type Plan, usualContext } from './visit.ts';

/** Of all connections of a case together. */
const MAX_BYTES = 4 << 20;
const CANCEL = 8;

/** All lists in a message, at any depth. */
function listsIn(value: unknown): unknown[][] {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return [];
  return [...(Array.isArray(value) && value.length > 0 ? [value] : []), ...Object.values(value).flatMap(listsIn)];
}

/** Makes one list of the message long, if it has any. Its items get different names, and keep their addresses. */
function lengthen(draw: Draw, message: Fields, bytesOf: () => number): string {
  const [lists, before] = [listsIn(message), shown(message)];
  if (lists.length === 0) return before;
  const list = draw.pick(lists);
  const [first] = list;
  const length = Math.min(draw.pick([2_000, 50_000]), Math.floor(MAX_BYTES / bytesOf()));
  const key = Object.keys(first ?? {}).find((name) => /^(name|topic|topicName|resourceName)$/.test(name));
  const isNamed = key !== undefined && typeof (first as Fields)[key] === 'string';
  while (list.length < length) list.push(isNamed ? { ...(first as Fields), [key]: `name-${list.length}` } : first);
  return `${before}, with ${length} items like ${shown(first)}`;
}

function kafkaRequest(draw: Draw, port: number, isLarge: boolean): Described {
  const api = draw.pick(Object.keys(APIS) as ApiName[]);
  const body = usualStruct(draw, APIS[api].request, port);
  const encode = (): Buffer =>
    sized(4, encodeRequest(api, APIS[api].versions[1], 1, 'ports', body as RequestFields<ApiName>));
  const text = isLarge ? lengthen(draw, body, () => encode().length) : shown(body);
  return { text: `${api} ${text}`, bytes: encode() };
}

function commandFrame(draw: Draw, port: number, isLarge: boolean): Described {
  const type = requestTypeOf(KINDS.commands);
  const message = usualMessage(draw, type, port);
  const text = isLarge ? lengthen(draw, message, () => encodeMessage(type, message).length) : shown(message);
  return { text, bytes: frameOf(KINDS.commands, encodeMessage(type, message)) };
}

/** What a connection begins with, and what it then repeats. */
interface Repetition {
  readonly text: string;
  readonly start: Buffer;
  readonly bytesAt: (index: number) => Buffer;
}

const same = (start: Buffer, { text, bytes }: Described): Repetition => ({ text, start, bytesAt: () => bytes });

function http2Repetition(draw: Draw): Repetition {
  const start = Buffer.concat([PREFACE, encodeFrame({ type: TYPES.SETTINGS, flags: 0, stream: 0, payload: NOTHING })]);
  if (draw.chance(0.4)) return same(start, controlFrame(draw, 1));
  const [method, isReset] = [draw.pick(METHODS), draw.chance(0.5)];
  const payload = headerBlock([
    [':method', 'POST'],
    [':scheme', 'https'],
    [':path', pathOf(method)],
    [':authority', LOOPBACK],
    ['content-type', 'application/grpc'],
  ]);
  const end = isReset
    ? { type: TYPES.RST_STREAM, flags: 0, payload: uint(4, CANCEL) }
    : { type: TYPES.DATA, flags: FLAGS.endStream, payload: uint(5, 0) };
  const bytesAt = (index: number): Buffer => {
    const frames = [{ type: TYPES.HEADERS, flags: FLAGS.endHeaders, payload }, end];
    return Buffer.concat(frames.map((frame) => encodeFrame({ ...frame, stream: 2 * index + 1 })));
  };
  return { text: `a call of ${method.name}${isReset ? ', which is cancelled' : ''}`, start, bytesAt };
}

function repetitionOf(draw: Draw, spoken: Spoken, port: number, isLarge: boolean): Repetition {
  if (spoken === 'Kafka') return same(NOTHING, kafkaRequest(draw, port, isLarge));
  if (spoken === 'frames') return same(Buffer.from(GREETINGS.client), commandFrame(draw, port, isLarge));
  if (spoken === 'gRPC') return http2Repetition(draw);
  const authorization = draw.pick([null, `Basic ${btoa(`${USER.name}:${draw.pick([USER.password, 'wrong'])}`)}`]);
  return same(NOTHING, draw.pick(httpScript({ draw, port, breaks: 0, authorization }).steps));
}

function requestPlan(draw: Draw, { port, mechanisms }: Listeners, spoken: Spoken, isLarge: boolean): Plan {
  const { text, start, bytesAt } = repetitionOf(draw, spoken, port, isLarge);
  const [isUser, connections] = [draw.chance(0.7), draw.pick(isLarge ? [1, 10] : [1, 10, 100])];
  const fitting = Math.ceil(MAX_BYTES / connections / bytesAt(0).length);
  const count = isLarge ? 1 : Math.min(draw.pick([5, 500, 20_000]), fitting);
  const bytes = Buffer.concat([start, ...Array.from({ length: count }, (_, index) => bytesAt(index))]);
  const context = usualContext(draw, isUser);
  return {
    text: `${isUser ? 'the user' : 'a client without credentials'} sends ${counted(count, 'time')}: ${text}`,
    protocol: spoken,
    connections,
    async run(visit) {
      const tls = await visit.secure(context, OFFERED[spoken]);
      if (tls === null) return;
      if (isUser && mechanisms.length > 0 && spoken !== 'HTTP') {
        const password = Buffer.from(`\0${USER.name}\0${USER.password}`);
        if ((await visit.beginLogin(tls.data, 'PLAIN', password)) !== null) visit.depths.add('logged in');
      }
      tls.data.send(bytes);
      await visit.awaitResponse(tls.data);
      await visit.awaitSilence(tls.data);
    },
  };
}

export const REQUEST_CASES: Readonly<Record<string, DrawPlan>> = {
  'a large request': (draw, listeners) => requestPlan(draw, listeners, draw.pick(['Kafka', 'frames']), true),
  'repeated requests': (draw, listeners) =>
    requestPlan(draw, listeners, draw.pick(['Kafka', 'frames', 'gRPC', 'HTTP']), false),
};
