/** What a client says about itself beside its request. Every request has this field, and earlier releases skip it. */
import { optional, string } from './fields.ts';
import { message, type Reader } from './message.ts';
import { LENGTH_DELIMITED } from './wire-types.ts';

const FIELD = 15;
/** Longer names are cut, because they go into logs. */
const MAX_USER_CHARACTERS = 64;

export const CONTEXT_TAG = (FIELD << 3) | LENGTH_DELIMITED;

const context = message({ systemUser: [3, string] });
const request = message({ context: [FIELD, optional(context)] });

/** Bytes to append to any request. Alone, they are a frame without commands. */
export function encodeContext(systemUser: string): Uint8Array {
  return request.encode({ context: { systemUser } });
}

/** null: the request names none. Throws MALFORMED_MESSAGE. */
export function systemUserOf(bytes: Uint8Array): string | null {
  return shortened(request.decode(bytes).context?.systemUser ?? '');
}

/** The same for a reader that has just read {@link CONTEXT_TAG}. */
export function readSystemUser(reader: Reader): string | null {
  return shortened(context.readValue(reader, 'context').systemUser);
}

function shortened(name: string): string | null {
  return name === '' ? null : [...name.slice(0, 2 * MAX_USER_CHARACTERS)].slice(0, MAX_USER_CHARACTERS).join('');
}
