/** Calls of gRPC, written as frames of HTTP/2. */
import { gzipSync } from 'node:zlib';
import type protobuf from 'protobufjs';
import { type Described, NOTHING, uint, wrongLength } from '../generate/bytes.ts';
import type { Draw } from '../generate/draw.ts';
import {
  brokenFrame,
  controlFrame,
  encodeFrame,
  FLAGS,
  type Http2Frame,
  headerBlock,
  PREFACE,
  splitFrames,
  splitMessages,
  TYPES,
} from '../generate/http2-frames.ts';
import { brokenMessage, METHODS, pathOf, usualMessage } from '../generate/proto-messages.ts';
import { LOOPBACK, oddText, shown } from '../generate/values.ts';
import { grantsInMessage } from './proto-grants.ts';
import { type Script, type ScriptContext, type Step, spread } from './script.ts';

const MAX_PAYLOAD_BYTES = 16_384;
const FURTHER_HEADERS: Readonly<Record<string, readonly string[]>> = {
  'grpc-timeout': ['1n', '0S', '1m', '99999999H', '-1S', '1'],
  'grpc-encoding': ['gzip', 'deflate', 'identity', 'snappy'],
  'grpc-accept-encoding': ['gzip', ''],
  'content-length': ['0', '5', '-1'],
  'trace-bin': ['AA==', '=', 'a,b'],
  ':method': ['GET', 'CONNECT', 'HEAD'],
  ':protocol': ['websocket'],
  'content-type': ['text/plain', 'application/grpc+json'],
  connection: ['close'],
  expect: ['100-continue'],
  host: ['other.invalid'],
};

type Headers = readonly (readonly [string, string])[];

function brokenHeaders(draw: Draw, headers: Headers): readonly [string, Headers] {
  const [name] = draw.pick(headers);
  const [further, values] = draw.entry(FURTHER_HEADERS);
  const [value, odd] = [draw.pick(values), oddText(draw).slice(0, 4000)];
  const set = (key: string, text: string): readonly [string, Headers] => [
    `${key}: ${shown(text)}`,
    headers.some(([other]) => other === key)
      ? headers.map(([other, old]) => [other, other === key ? text : old])
      : [...headers, [key, text]],
  ];
  return draw.pick<readonly [string, Headers]>([
    [`no ${name}`, headers.filter(([other]) => other !== name)],
    [`${name} twice`, [...headers, ...headers.filter(([other]) => other === name)]],
    set(name, odd),
    set(further, value),
    set(further, value),
    set(further, odd),
  ]);
}

/** A message with the five bytes before it. */
function prefixed(draw: Draw, { text, bytes }: Described, isBroken: boolean): Described {
  const make = (words: string, flag: number, content: Buffer, length = content.length): Described => ({
    text: text + words,
    bytes: Buffer.concat([uint(1, flag), uint(4, length), content]),
  });
  if (!isBroken) return make('', 0, bytes);
  const length = wrongLength(draw, bytes.length);
  return draw.pick([
    make(`, with the length ${length}`, 0, bytes, length),
    make(', marked as compressed', draw.pick([1, 2, 255]), bytes),
    make(', compressed', 1, gzipSync(bytes)),
  ]);
}

function call(draw: Draw, method: protobuf.Method, stream: number, port: number, breaks: number): readonly Step[] {
  const flaws = Array.from({ length: breaks }, () =>
    draw.pick(['header', 'header', 'message', 'message', 'prefix', 'frame', 'control']),
  );
  const usual: Headers = [
    [':method', 'POST'],
    [':scheme', 'http'],
    [':path', pathOf(method)],
    [':authority', LOOPBACK],
    ['content-type', 'application/grpc'],
    ['te', 'trailers'],
  ];
  const [words, headers] = flaws.includes('header') ? brokenHeaders(draw, usual) : ['the usual headers', usual];
  const type = method.resolvedRequestType as protobuf.Type;
  const count = flaws.filter((flaw) => flaw === 'message').length;
  const message = brokenMessage(draw, type, usualMessage(draw, type, port), port, count);
  const { text, bytes } = prefixed(draw, message, flaws.includes('prefix'));
  const head = { type: TYPES.HEADERS, flags: FLAGS.endHeaders, stream, payload: headerBlock(headers) };
  const frames: [string, Http2Frame][] = [[`HEADERS of ${method.name} with ${words}`, head]];
  for (let at = 0; at < bytes.length; at += MAX_PAYLOAD_BYTES) {
    const flags = at + MAX_PAYLOAD_BYTES >= bytes.length && draw.chance(0.9) ? FLAGS.endStream : 0;
    const payload = bytes.subarray(at, at + MAX_PAYLOAD_BYTES);
    frames.push([at === 0 ? `DATA ${text}` : 'more DATA', { type: TYPES.DATA, flags, stream, payload }]);
  }
  const brokenAt = flaws.includes('frame') ? draw.below(frames.length) : -1;
  const steps = frames.map(([name, frame], at): Step => {
    const broken = at === brokenAt ? brokenFrame(draw, frame) : null;
    return {
      text: `stream ${stream}: ${name}${broken ? `, with ${broken.text}` : ''}`,
      bytes: broken?.bytes ?? encodeFrame(frame),
    };
  });
  return flaws.includes('control') ? withFurther(draw, steps, controlFrame(draw, stream)) : steps;
}

/** The steps, with another one somewhere after the first. */
function withFurther(draw: Draw, steps: readonly Step[], further: Step): readonly Step[] {
  return steps.toSpliced(1 + draw.below(steps.length), 0, further);
}

/** A client may cancel any call, so that breaks no rule. */
function cancelled(draw: Draw, steps: readonly Step[], stream: number): readonly Step[] {
  const bytes = encodeFrame({ type: TYPES.RST_STREAM, flags: 0, stream, payload: uint(4, draw.pick([0, 8, 8])) });
  return withFurther(draw, steps, { text: `stream ${stream}: cancelled`, bytes });
}

export function grpcScript({ draw, port, breaks }: ScriptContext): Script {
  const shares = spread(draw, breaks, 1 + draw.below(3));
  // Streams have more code of their own than the many unary calls.
  const streams = METHODS.filter(({ responseStream }) => responseStream);
  const methods = shares.map(() => draw.pick(draw.chance(0.3) ? streams : METHODS));
  const settings = encodeFrame({ type: TYPES.SETTINGS, flags: 0, stream: 0, payload: NOTHING });
  // Every other id stays free, so that a frame with a wrong id does not begin a call under that of another.
  const streamOf = (index: number): number => 4 * index + 1;
  const isCancelled = methods.map(() => draw.chance(0.3));
  const steps = [
    { text: 'the preface and SETTINGS', bytes: Buffer.concat([PREFACE, settings]) },
    ...methods.flatMap((method, index) => {
      const frames = call(draw, method, streamOf(index), port, shares[index] ?? 0);
      return isCancelled[index] ? cancelled(draw, frames, streamOf(index)) : frames;
    }),
  ];
  const responses = (received: Buffer): readonly Http2Frame[] =>
    splitFrames(received).filter(({ type }) => type === TYPES.HEADERS || type === TYPES.RST_STREAM);
  return {
    steps,
    requestCount: isCancelled.filter((is) => !is).length,
    countResponses: (received) =>
      new Set(
        responses(received).flatMap(({ type, flags, stream }) =>
          type === TYPES.HEADERS && !(flags & FLAGS.endStream) ? [] : [stream],
        ),
      ).size,
    grantsIn: (received, standing) =>
      methods.flatMap((method, index) => {
        const data = splitFrames(received).filter(
          ({ type, stream }) => type === TYPES.DATA && stream === streamOf(index),
        );
        const messages = splitMessages(Buffer.concat(data.map(({ payload }) => payload)), 'grpc');
        return messages.flatMap(({ kind, content }) => (kind === 0 ? grantsInMessage(method, content, standing) : []));
      }),
  };
}
