/** Reads the principal of a request that a broker forwards. */
import { type Failure, failure, isFailure } from '../../base/error.ts';
import { decodePrincipal } from '../../net/kafka/wire/principal.ts';
import { WireError } from '../../net/kafka/wire/wire-error.ts';
import { ANONYMOUS } from '../../schema/commands/tokens.ts';
import type { Caller, Forwarded } from './caller.ts';

/** The client for which `broker` sends a request, on a listener without plug-ins. */
export function forwardedBy(broker: Caller | null, bytes: Uint8Array | null, host: string): Forwarded | Failure {
  const principal = bytes === null ? { name: null, isByToken: false } : readForwarded(bytes);
  if (isFailure(principal)) return principal;
  const { name, isByToken } = principal;
  // Clients that the broker accepted without authentication have a name too.
  return { name, isByToken, caller: broker?.onBehalfOf(name ?? ANONYMOUS, host) ?? null };
}

/** For the format of Kafka's own principal builder. */
export function readForwarded(bytes: Uint8Array): { readonly name: string; readonly isByToken: boolean } | Failure {
  try {
    const { type, name, tokenAuthenticated } = decodePrincipal(bytes);
    return { name: `${type}:${name}`, isByToken: tokenAuthenticated };
  } catch (thrown) {
    if (!(thrown instanceof WireError)) throw thrown;
    return unreadablePrincipal("it does not have Kafka's format");
  }
}

export function unreadablePrincipal(why: string): Failure {
  const todo = "give the controllers' listener the principal.builder.class of the brokers, and its jar";
  return failure('MALFORMED_MESSAGE', `the principal of a forwarded request cannot be read: ${why}; ${todo}`);
}
