/** The server's side of a login in Java (`java/logins/ServerLogin.java`). */
import { messageOf } from '../../base/error.ts';
import type { BuiltPrincipal } from '../../base/sasl-login.ts';
import type { JavaService, LoginCaller } from '../../jvm/java-service.ts';
import { PluginError } from '../../jvm/plugin-error.ts';
import type { TlsSession } from '../tls/tls-session.ts';
import { claimedUser } from './claimed-user.ts';
import { type AsyncExchange, accepted, type Identity, type SaslOutcome } from './exchange.ts';

interface Accepted {
  readonly kind: 'accepted';
  readonly bytes: string;
  readonly principal: BuiltPrincipal;
  readonly isOwn: boolean;
  readonly byToken: boolean;
  /** When the client's token expires, on the wall clock. As in Kafka, a Kerberos ticket does not limit a session. */
  readonly expiryMs: number | null;
}

/** Bytes are in base64. */
export type ServerStep =
  | Accepted
  | { readonly kind: 'challenge'; readonly bytes: string }
  | { readonly kind: 'refused' | 'failed'; readonly why: string };

/** What is known about a connection. A principal builder learns its address and its TLS session. */
export interface LoginClient extends Pick<LoginCaller, 'address' | 'principal'> {
  readonly tls: TlsSession | null;
}

/** Kafka's default of sasl.server.max.receive.size. Tickets and tokens that list many groups are large. */
export const MAX_MESSAGE_BYTES: number = 512 * 1024;
const MAX_REASON_LENGTH = 500;
const OUTAGE_INTERVAL_MS = 1_000;

let lastId = 0;

/**
 * `onOutage` is called if the service is down when a message fails, and each second in which it is down while the
 * client waits. Nothing that a client sends, and no slow handler, is an outage.
 */
export function javaExchange(
  service: Pick<JavaService, 'call' | 'isDown'>,
  mechanism: string,
  { address, principal, tls }: LoginClient,
  onOutage: () => void,
): AsyncExchange {
  const id = ++lastId;
  let claim: string | null = null;
  const reportIfDown = (): void => {
    if (service.isDown) onOutage();
  };
  const next = async (message: Uint8Array): Promise<SaslOutcome> => {
    const waiting = setInterval(reportIfDown, OUTAGE_INTERVAL_MS).unref();
    const isFirst = claim === null;
    const args = { address, tls, id, isFirst, message: Buffer.from(message).toString('base64') };
    claim ??= claimedUser(mechanism, message);
    // Java allocates whatever length the authenticator of a ticket claims.
    const caller = { address, principal, claim, mayFillHeap: isFirst && mechanism === 'GSSAPI', isAccepted };
    try {
      return outcomeOf((await service.call('next', args, caller)) as ServerStep, () => service.isDown);
    } catch (thrown) {
      reportIfDown();
      return { kind: 'failed', why: thrown instanceof PluginError ? thrown.detail : messageOf(thrown) };
    } finally {
      clearInterval(waiting);
    }
  };
  return { next, maxMessageBytes: MAX_MESSAGE_BYTES };
}

function isAccepted(step: unknown): boolean {
  return (step as ServerStep).kind === 'accepted';
}

function outcomeOf(step: ServerStep, isPluginDown: () => boolean): SaslOutcome {
  if ('why' in step) return { kind: step.kind, user: null, why: step.why.slice(0, MAX_REASON_LENGTH) };
  const bytes = Buffer.from(step.bytes, 'base64');
  if (step.kind === 'challenge') return { kind: step.kind, bytes };
  return accepted(bytes, identityOf(step, isPluginDown));
}

function identityOf({ principal, isOwn, byToken, expiryMs }: Accepted, isPluginDown: () => boolean): Identity {
  return {
    user: principal.name.slice(principal.name.indexOf(':') + 1),
    validForMs: expiryMs === null ? null : Math.max(0, expiryMs - Date.now()),
    ...(byToken && { byToken }),
    java: { principal, isOwn, isPluginDown },
  };
}
