/**
 * Reads and writes whole requests and responses with their headers, but without the four bytes of size before them.
 * Decoded `bytes` are views of the frame: keep the frame unchanged, or copy them.
 */

import { type Pausing, withoutPauses } from '../../../base/collections/steps.ts';
import type { RequestSize } from '../../../base/request-size.ts';
import {
  API_NAMES,
  APIS,
  type ApiName,
  isFlexible,
  KNOWN_APIS,
  type KnownApiName,
  NOT_SERVED,
  type RequestBody,
  type RequestFields,
  type ResponseBody,
  type ResponseFields,
} from './apis.ts';
import { type Coder, EncodedList } from './coder.ts';
import { LimitedReader } from './limited-reader.ts';
import { Pauses, untilUnpaused } from './pauses.ts';
import { WireReader } from './reader.ts';
import type { RequestHeader } from './request-header.ts';
import { coderOf, elementCoder } from './struct-coder.ts';
import { LimitReached, naming, WireError } from './wire-error.ts';
import { WireWriter } from './writer.ts';

/**
 * Limit for the elements of all arrays in one request. A leader that reports new ISRs of 100,000 partitions needs
 * fewer. A frame full of empty names would take gigabytes once it is decoded.
 */
const MAX_ELEMENTS = 500_000;
const ANY_SIZE: RequestSize = { items: MAX_ELEMENTS, elements: MAX_ELEMENTS, textBytes: Number.POSITIVE_INFINITY };

/** A request of one API. */
export interface RequestOf<A extends ApiName> extends RequestHeader {
  readonly api: A;
  readonly clientId: string | null;
  readonly body: RequestBody<A>;
}
/** A decoded request: `api` tells the type of `body`. */
export type Request = { readonly [A in ApiName]: RequestOf<A> }[ApiName];

/**
 * Reads a request. Throws {@link WireError}: UNSUPPORTED_VERSION with the header if the API or its version is not
 * supported, otherwise MALFORMED_MESSAGE.
 */
export function decodeRequest(bytes: Uint8Array): Request {
  return withoutPauses(decodeRequestInSteps(bytes, null)).request;
}

/** If a request is not whole, its remaining fields have their defaults, and it is only good for a refusal. */
export interface DecodedRequest {
  readonly request: Request;
  readonly isWhole: boolean;
}

/** Like {@link decodeRequest}, but stops at a limit. */
export function decodeRequestUpTo(bytes: Uint8Array, limit: RequestSize): DecodedRequest {
  return requestReader(bytes, limit, null)();
}

/** The same in steps. `limit` null: only that of the protocol, which is an error. */
export function* decodeRequestInSteps(bytes: Uint8Array, limit: RequestSize | null): Pausing<DecodedRequest> {
  return yield* untilUnpaused(requestReader(bytes, limit, new Pauses()));
}

/** Reads the start of the header. The result reads the rest, or up to the next pause. */
function requestReader(bytes: Uint8Array, limit: RequestSize | null, pauses: Pauses | null): () => DecodedRequest {
  const reader = new LimitedReader(bytes, limit ?? ANY_SIZE, MAX_ELEMENTS);
  reader.pauses = pauses;
  const header = naming('a request', null, () => readHeader(reader));
  const { apiKey, apiVersion } = header;
  if (NOT_SERVED.has(apiKey))
    throw new WireError('UNSUPPORTED_VERSION', `${NOT_SERVED.get(apiKey)} is not supported`, header);
  const api = API_NAMES.get(apiKey);
  if (api === undefined) throw new WireError('UNSUPPORTED_VERSION', `the API key ${apiKey} is not known`, header);
  const coder = messageCoder(api, 'request', apiVersion, header);
  let clientId: string | null = null;
  const read = (): DecodedRequest => {
    const isFirstStep = pauses?.isContinuing !== true;
    if (isFirstStep) clientId = readClientId(reader);
    let body: unknown;
    let isWhole = true;
    try {
      if (isFirstStep && isFlexible(api, apiVersion)) skipTags(reader);
      // Some clients send more fields than the version has. Kafka ignores them too.
      body = coder.read(reader);
    } catch (thrown) {
      if (!(thrown instanceof LimitReached) || limit === null) throw thrown;
      isWhole = false;
      body = thrown.beginning ?? coder.zero;
    }
    return { request: { api, ...header, clientId, body } as Request, isWhole };
  };
  return () => naming(`${api} request, version ${apiVersion}`, header, read);
}

function readClientId(reader: WireReader): string | null {
  const length = reader.int16();
  if (length < -1) reader.fail(`the client id has the invalid length ${length}`);
  return length < 0 ? null : reader.text(length);
}

/** Reads only the start of a request. Throws {@link WireError}. */
export function headerOf(frame: Uint8Array): RequestHeader {
  return naming('a request', null, () => readHeader(new WireReader(frame)));
}

/** A request begins with its API key. */
export function apiKeyOf(frame: Uint8Array): number {
  return ((frame[0] ?? 0) << 8) | (frame[1] ?? 0);
}

/** Writes a request. Throws {@link WireError} if a field cannot be written. */
export function encodeRequest<A extends KnownApiName>(
  api: A,
  apiVersion: number,
  correlationId: number,
  clientId: string | null,
  body: RequestFields<A>,
): Uint8Array {
  const coder = messageCoder(api, 'request', apiVersion, null);
  return naming(`${api} request, version ${apiVersion}`, null, () => {
    const writer = new WireWriter();
    writer.int16(KNOWN_APIS[api].key);
    writer.int16(apiVersion);
    writer.int32(correlationId);
    if (clientId === null) writer.int16(-1);
    else writer.text(clientId);
    if (isFlexible(api, apiVersion)) writer.uvarint(0);
    coder.write(writer, body);
    return writer.finish();
  });
}

/** Writes a response to a request of that version. Throws {@link WireError} if a field cannot be written. */
export function encodeResponse<A extends KnownApiName>(
  api: A,
  apiVersion: number,
  correlationId: number,
  body: ResponseFields<A>,
): Uint8Array {
  return withoutPauses(encodeResponseInSteps(api, apiVersion, correlationId, body));
}

/** The same in steps. */
export function encodeResponseInSteps<A extends KnownApiName>(
  api: A,
  apiVersion: number,
  correlationId: number,
  body: ResponseFields<A>,
): Pausing<Uint8Array> {
  const coder = messageCoder(api, 'response', apiVersion, null);
  const writer = new WireWriter();
  writer.pauses = new Pauses();
  const write = (): Uint8Array => {
    if (writer.length === 0) {
      writer.int32(correlationId);
      if (hasResponseTags(api, apiVersion)) writer.uvarint(0);
    }
    coder.write(writer, body);
    return writer.bytes.subarray(0, writer.length);
  };
  return untilUnpaused(() => naming(`${api} response, version ${apiVersion}`, null, write));
}

/**
 * Encodes a struct that a response has many times, in the array at `path`. The result stands for it there, and can only
 * be written. Throws {@link WireError}.
 */
export function encodedElement<T extends object>(
  { api, apiVersion }: Pick<Request, 'api' | 'apiVersion'>,
  path: readonly string[],
  element: T,
): T {
  const { response, flexible } = APIS[api];
  const coder = elementCoder(response, path, apiVersion, flexible ?? Number.POSITIVE_INFINITY);
  const writer = new WireWriter(64);
  naming(`${api} response, version ${apiVersion}`, null, () => coder.write(writer, element));
  return writer.finish() as T;
}

/** An empty array for the response to a request. `path` names the arrays from the outside in. */
export function responseList<T>(
  { api, apiVersion }: Pick<Request, 'api' | 'apiVersion'>,
  ...path: readonly string[]
): EncodedList<T> {
  const { response, flexible } = APIS[api];
  return new EncodedList(elementCoder(response, path, apiVersion, flexible ?? Number.POSITIVE_INFINITY));
}

interface DecodedResponse<A extends KnownApiName> {
  readonly correlationId: number;
  readonly body: ResponseBody<A>;
}

/** Reads the response to a request of that version. Throws {@link WireError}. */
export function decodeResponse<A extends KnownApiName>(
  api: A,
  apiVersion: number,
  bytes: Uint8Array,
): DecodedResponse<A> {
  return withoutPauses(decodeResponseInSteps(api, apiVersion, bytes));
}

/** The same in steps. */
export function decodeResponseInSteps<A extends KnownApiName>(
  api: A,
  apiVersion: number,
  bytes: Uint8Array,
): Pausing<DecodedResponse<A>> {
  const coder = messageCoder(api, 'response', apiVersion, null);
  const reader = new WireReader(bytes);
  reader.pauses = new Pauses();
  let correlationId = 0;
  const read = (): DecodedResponse<A> => {
    if (reader.position === 0) {
      correlationId = reader.int32();
      if (hasResponseTags(api, apiVersion)) skipTags(reader);
    }
    const body = coder.read(reader) as ResponseBody<A>;
    if (reader.left > 0) reader.fail(`${reader.left} bytes are left over`);
    return { correlationId, body };
  };
  return untilUnpaused(() => naming(`${api} response, version ${apiVersion}`, null, read));
}

function readHeader(reader: WireReader): RequestHeader {
  return { apiKey: reader.int16(), apiVersion: reader.int16(), correlationId: reader.int32() };
}

function messageCoder(
  api: KnownApiName,
  part: 'request' | 'response',
  version: number,
  header: RequestHeader | null,
): Coder {
  const { versions, flexible, [part]: schema } = KNOWN_APIS[api];
  const [lowest, highest] = versions;
  if (version < lowest || version > highest) {
    const served = `only versions ${lowest} to ${highest} are supported`;
    throw new WireError('UNSUPPORTED_VERSION', `${api} ${part}, version ${version}: ${served}`, header);
  }
  return coderOf(schema, version, flexible ?? Number.POSITIVE_INFINITY);
}

/** Clients read the response to ApiVersions before they know the server's versions, so its header never changes. */
function hasResponseTags(api: KnownApiName, version: number): boolean {
  return api !== 'ApiVersions' && isFlexible(api, version);
}

function skipTags(reader: WireReader): void {
  for (let left = reader.uvarint(); left > 0; left--) {
    reader.countElement(true);
    reader.uvarint();
    reader.skip(reader.uvarint());
  }
}
