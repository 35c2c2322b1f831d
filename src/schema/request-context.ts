/** What a client says about itself beside its request. Every request has this field, and earlier releases skip it. */
import { optional, string } from './fields.ts';
import { message, type Reader } from './message.ts';
import { LENGTH_DELIMITED } from './wire-types.ts';

const FIELD = 15;
/** Longer names are cut, because they go into logs. */
const MAX_USER_CHARACTERS = 64;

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
}

const consoleUser = message<ConsoleUser>({
  principal: [1, string],
  address: [2, string],
  serializedPrincipal: [3, string],
});
const context = message({ systemUser: [3, string], consoleUser: [4, optional(consoleUser)] });
const request = message({ context: [FIELD, optional(context)] });

/** Bytes to append to any request. Alone, they are a frame without commands. */
export function encodeContext({ systemUser, consoleUser }: ClientContext): Uint8Array {
  return request.encode({ context: { systemUser: systemUser ?? '', consoleUser } });
}

/** Throws MALFORMED_MESSAGE. */
export function contextOf(bytes: Uint8Array): ClientContext {
  const { systemUser = '', consoleUser = null } = request.decode(bytes).context ?? {};
  return { systemUser: shortened(systemUser), consoleUser };
}

/** The same for a reader that has just read {@link CONTEXT_TAG}. */
export function readContext(reader: Reader): ClientContext {
  const { systemUser, consoleUser } = context.readValue(reader, 'context');
  return { systemUser: shortened(systemUser), consoleUser };
}

function shortened(name: string): string | null {
  return name === '' ? null : [...name.slice(0, 2 * MAX_USER_CHARACTERS)].slice(0, MAX_USER_CHARACTERS).join('');
}
