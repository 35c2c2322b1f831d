/** Turns what goes wrong with a request to Kafka's brokers into errors that say what to do. */
import { ERROR_NUMBERS, type ErrorCode, messageOf, QuorateError, systemCodeOf } from '../base/error.ts';
import type { LogEndFailure } from '../metadata/partitions/log-end.ts';
import { errorNameOf } from './core/error-name.ts';

/** Messages that say what to do, in place of the brokers' own. */
const ADVICE: Readonly<Partial<Record<string, string>>> = {
  TOPIC_AUTHORIZATION_FAILED: 'you are not allowed to read this topic: an ACL must allow it (see the Access page)',
  GROUP_AUTHORIZATION_FAILED: 'you are not allowed to see this group: an ACL must allow it (see the Access page)',
  CLUSTER_AUTHORIZATION_FAILED: 'you are not allowed to see this: an ACL must allow Describe on the cluster',
};

const REJECTED = 'the broker rejects the credentials, or their principal lacks a permission';

/** A broker has responded with an error. Unlike a broker that is silent, it speaks for the others too. */
export class BrokerRejection extends QuorateError {
  /** `name`: Kafka's name of the error. The code is the same if Quorate has it too. */
  constructor(name: string, message: string) {
    const code = Object.hasOwn(ERROR_NUMBERS, name) ? (name as ErrorCode) : 'BROKER_NOT_AVAILABLE';
    super(code, ADVICE[name] ?? `the brokers respond: ${message}`);
  }
}

/** Throws {@link BrokerRejection} if this part of a response has an error. */
export function throwRejection(part: { readonly errorCode: number; readonly errorMessage?: string | null }): void {
  if (part.errorCode === ERROR_NUMBERS.NONE) return;
  const name = errorNameOf(part.errorCode);
  throw new BrokerRejection(name, part.errorMessage || name);
}

export function loginRejected(): QuorateError {
  return new QuorateError(
    'CLUSTER_AUTHORIZATION_FAILED',
    'the brokers reject the user name and password of your console login: create the user with quorate users add',
  );
}

/** For the failures of the network, of TLS, and of the protocol. */
export function notAvailable(cause: unknown): QuorateError {
  // A failure to connect to any address of a name has a code, but no message.
  const why = messageOf(cause).trim() || systemCodeOf(cause);
  return new QuorateError('BROKER_NOT_AVAILABLE', `the request to the brokers failed: ${why}`, { cause });
}

/** Turns a rejection of the credentials into an error that says what to do. */
export function withAdvice(thrown: unknown, advice: string | undefined): unknown {
  if (advice === undefined || !(thrown instanceof QuorateError) || !thrown.code.endsWith('_AUTHORIZATION_FAILED'))
    return thrown;
  return new QuorateError('INVALID_ARGUMENT', `${REJECTED}. ${advice}`, { cause: thrown });
}

/** Why a request to a broker has failed, and whether that lasts until an operator acts. */
export function requestFailure(thrown: unknown): LogEndFailure {
  const code = thrown instanceof QuorateError ? thrown.code : null;
  if (code === 'CLUSTER_AUTHORIZATION_FAILED') return { reason: REJECTED, isPermanent: true };
  return { reason: messageOf(thrown), isPermanent: code === 'INVALID_ARGUMENT' };
}
