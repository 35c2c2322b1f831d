/** The sender of the request in an Envelope, as Kafka's brokers write it: the version in 16 bits, then the fields. */
import { WireReader } from './reader.ts';
import type { Decoded } from './schema.ts';
import { coderOf } from './struct-coder.ts';
import { naming } from './wire-error.ts';
import { WireWriter } from './writer.ts';

const PRINCIPAL = { type: 'string', name: 'string', tokenAuthenticated: 'bool' } as const;
const VERSION = 0;

/** Such as `User` and `ANONYMOUS`. */
export type Principal = Decoded<typeof PRINCIPAL>;

/** Reads `requestPrincipal` of an Envelope. Throws a WireError. */
export function decodePrincipal(bytes: Uint8Array): Principal {
  return naming('a principal', null, () => {
    const reader = new WireReader(bytes);
    const version = reader.int16();
    if (version !== VERSION) reader.fail(`version ${version} is not supported`, 0);
    return coderOf(PRINCIPAL, VERSION, 0).read(reader) as Principal;
  });
}

export function encodePrincipal(principal: Principal): Uint8Array {
  return naming('a principal', null, () => {
    const writer = new WireWriter();
    writer.int16(VERSION);
    coderOf(PRINCIPAL, VERSION, 0).write(writer, principal);
    return writer.finish();
  });
}
