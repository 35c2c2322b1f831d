/** Requests in Kafka's protocol. */
import { API_NAMES, APIS, type ApiName, type RequestFields } from '../../../src/net/kafka/wire/apis.ts';
import { decodeRequest, decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { encodePrincipal } from '../../../src/net/kafka/wire/principal.ts';
import { type Described, sized, uint, wrongLength } from '../generate/bytes.ts';
import type { Draw } from '../generate/draw.ts';
import { breakStruct, damagedMessage, unlessMalformed, usualStruct } from '../generate/kafka-messages.ts';
import { type Fields, fieldsIn } from '../generate/trees.ts';
import { oddNumber, shown } from '../generate/values.ts';
import { type Script, type ScriptContext, type Standing, type Step, spread } from './script.ts';

const NAMES = Object.keys(APIS) as ApiName[];
/** A client needs these to log in. */
const OPEN: readonly ApiName[] = ['ApiVersions', 'SaslHandshake', 'SaslAuthenticate'];
/** With ACLs, these need only a principal, as in Kafka. Metadata lists only the topics that it may see. */
const FOR_EVERY_USER: readonly ApiName[] = ['CreateDelegationToken', 'Metadata', 'DescribeCluster'];

function request(draw: Draw, api: ApiName, id: number, port: number, breaks: number): Described {
  const { versions, request: schema } = APIS[api];
  const version = versions[0] + draw.below(versions[1] - versions[0] + 1);
  const body = usualStruct(draw, schema, port);
  const words = [`${api} v${version} ${shown(body)}`];
  if (api === 'Envelope') {
    const inner = request(draw, draw.pick(NAMES), id, port, 0);
    body.requestData = inner.bytes;
    body.requestPrincipal = encodePrincipal({ type: 'User', name: 'admin', tokenAuthenticated: false });
    words.push(`${inner.text} inside, as admin`);
  }
  const flaws = Array.from({ length: breaks }, () => draw.pick(['field', 'field', 'field', 'bytes', 'header']));
  for (const flaw of flaws) if (flaw === 'field') words.push(breakStruct(draw, schema, body, breaks));
  const encode = (fields: Fields): Uint8Array =>
    encodeRequest(api, version, id, 'ports', fields as RequestFields<ApiName>);
  // Some versions cannot express null in a field that later ones can.
  let bytes = unlessMalformed(() => encode(body)) ?? encode(usualStruct(draw, schema, port));
  if (flaws.includes('bytes') && api !== 'Envelope') {
    const result = damagedMessage(draw, bytes, port, decodeRequest);
    words.push(result.text);
    bytes = result.bytes;
  }
  if (flaws.includes('header')) {
    const unknown = draw.pick([-1, versions[1] + 1, oddNumber(draw, 100, 32_767)]);
    words.push(`the version ${unknown}`);
    bytes = Buffer.concat([bytes.subarray(0, 2), uint(2, unknown), bytes.subarray(4)]);
  }
  return { text: words.join(', with '), bytes: Buffer.from(bytes) };
}

/** The complete frames at the start of `bytes`, without their sizes. */
function framesIn(bytes: Buffer): readonly Buffer[] {
  const frames: Buffer[] = [];
  for (let at = 0; at + 4 <= bytes.length;) {
    const end = at + 4 + bytes.readUInt32BE(at);
    if (end > bytes.length) break;
    frames.push(bytes.subarray(at + 4, end));
    at = end;
  }
  return frames;
}

/** False for the response to a request for nothing, such as for no topics, or for a topic without partitions. */
function hasResults(struct: Fields): boolean {
  const lists: readonly unknown[][] = Object.values(struct).filter(Array.isArray);
  const isResult = (element: unknown): boolean =>
    typeof element !== 'object' || 'errorCode' in (element as Fields) || hasResults(element as Fields);
  return lists.length === 0 || lists.some((list) => list.some(isResult));
}

function isSuccess(body: Fields): boolean {
  return hasResults(body) && fieldsIn(body).every(([name, value]) => !/errorCode$/i.test(name) || value === 0);
}

function grantsIn(requests: readonly Buffer[], received: Buffer, { mayBeUser, access }: Standing): readonly string[] {
  const allowed = mayBeUser && access === 'acls' ? [...OPEN, ...FOR_EVERY_USER] : OPEN;
  return framesIn(received).flatMap((frame) => {
    const sent = requests.find((bytes) => bytes.length >= 8 && bytes.subarray(4, 8).equals(frame.subarray(0, 4)));
    const api = sent && API_NAMES.get(sent.readInt16BE());
    if (sent === undefined || api === undefined || allowed.includes(api)) return [];
    const response = unlessMalformed(() => decodeResponse(api, sent.readInt16BE(2), frame));
    return response !== null && isSuccess(response.body) ? [`${api} ${shown(response.body)}`] : [];
  });
}

export function kafkaScript({ draw, port, breaks }: ScriptContext): Script {
  const hasWrongSize = breaks > 0 && draw.chance(0.15);
  const shares = spread(draw, hasWrongSize ? breaks - 1 : breaks, 1 + draw.below(4));
  // Ids that differ in every byte, so that damage does not turn one into another.
  const requests = shares.map((share, index) => request(draw, draw.pick(NAMES), 0x11111111 * (index + 1), port, share));
  const steps = requests.map(({ text, bytes }, index): Step => {
    if (!hasWrongSize || index < requests.length - 1) return { text, bytes: sized(4, bytes) };
    const size = wrongLength(draw, bytes.length);
    return { text: `${text}, with the size ${size}`, bytes: Buffer.concat([uint(4, size), bytes]) };
  });
  const frames = requests.map(({ bytes }) => bytes);
  return {
    steps,
    requestCount: steps.length,
    countResponses: (received) => framesIn(received).length,
    grantsIn: (received, standing) => grantsIn(frames, received, standing),
  };
}
