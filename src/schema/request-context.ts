/** What a client says about itself beside its request. Every request has this field, and earlier releases skip it. */

import { withoutPauses } from '../base/collections/steps.ts';
import { type Failure, failure } from '../base/error.ts';
import type { RequestSize } from '../base/request-size.ts';
import { BoundedReader } from './bounded-reader.ts';
import type { ControllerDescription } from './descriptions.ts';
import { optional, string } from './fields.ts';
import { message, type Reader, skip } from './message.ts';
import { readBytes, refuse } from './refuse.ts';
import { LENGTH_DELIMITED } from './wire-types.ts';

const FIELD = 15;
/** Longer names are cut, because they go into logs. */
const MAX_USER_CHARACTERS = 64;

/** The principal of a console's user can contain a token of a login. */
const MAX_CONTEXT: RequestSize = { items: 100, elements: 100, textBytes: 1024 * 1024 };

export const CONTEXT_TAG = (FIELD << 3) | LENGTH_DELIMITED;

/** The user on whose behalf the console of a controller sends a request. */
export interface ConsoleUser {
  /** `User:name` */
  readonly principal: string;
  /** `address:port` of its connection to the console. */
  readonly address: string;
  /** In the format of a Java principal builder, as base64; empty: it has only its name. It can be secret. */
  readonly serializedPrincipal: string;
}

export interface ClientContext {
  /** Only a hint for logs; null: the client names none. */
  readonly systemUser: string | null;
  /** null: the client sends the request in its own name. */
  readonly consoleUser: ConsoleUser | null;
  /** The cluster that the client means; null: it names none. */
  readonly clusterId: string | null;
}

const NO_CONTEXT: ClientContext = { systemUser: null, consoleUser: null, clusterId: null };

const consoleUser = message<ConsoleUser>({
  principal: [1, string],
  address: [2, string],
  serializedPrincipal: [3, string],
});
const context = message({ systemUser: [3, string], consoleUser: [4, optional(consoleUser)], clusterId: [5, string] });
const request = message({ context: [FIELD, optional(context)] });

/** Bytes to append to any request. Alone, they are a frame without commands. */
export function encodeContext({ systemUser, consoleUser, clusterId }: ClientContext): Uint8Array {
  return request.encode({ context: { systemUser: systemUser ?? '', consoleUser, clusterId: clusterId ?? '' } });
}

/** Throws MALFORMED_MESSAGE. Every client gets this far, so the rest of the request is only skipped. */
export function contextOf(bytes: Uint8Array): ClientContext {
  return readBytes('message', () => {
    const reader = new BoundedReader(bytes);
    let start: number | null = null;
    while (reader.pos < reader.len) {
      const tag = reader.tag();
      if (tag === CONTEXT_TAG) start = reader.pos;
      skip(reader, tag, null);
    }
    if (start === null) return NO_CONTEXT;
    reader.pos = start;
    return readContext(reader);
  });
}

/** The same for a reader that has just read {@link CONTEXT_TAG}. */
export function readContext(reader: Reader): ClientContext {
  const bytes = reader.bytes();
  const decoded =
    withoutPauses(context.decodeInSteps(bytes, MAX_CONTEXT)) ?? refuse('the context of the request is too large');
  return {
    systemUser: shortened(decoded.systemUser),
    consoleUser: decoded.consoleUser,
    clusterId: shortened(decoded.clusterId),
  };
}

/**
 * Why a controller refuses a client that means the cluster with this id, or null. A controller without a leader changes
 * nothing, and may itself be the one with a wrong id. So it lets the client go on to the others.
 */
export function otherClusterRefusal(
  meant: string,
  { clusterId, leader }: Pick<ControllerDescription, 'clusterId' | 'leader'>,
): Failure | null {
  // A shadow may not know the id.
  if (meant === clusterId || clusterId === '' || leader === null) return null;
  const what = `the controllers belong to cluster ${clusterId}, but the client's configuration is for cluster ${meant}`;
  return failure('INCONSISTENT_CLUSTER_ID', `${what}; correct its addresses or its cluster id`);
}

function shortened(name: string): string | null {
  return name === '' ? null : [...name.slice(0, 2 * MAX_USER_CHARACTERS)].slice(0, MAX_USER_CHARACTERS).join('');
}
