/** The messages between client and server during a login: one exchange for each mechanism. */
import type { BuiltPrincipal, StoredPassword } from '../../base/sasl-login.ts';

/** The server's result for a client's message. */
export type SaslStep =
  /** The client must continue. */
  | { readonly kind: 'challenge'; readonly bytes: Uint8Array }
  | { readonly kind: 'accepted'; readonly bytes: Uint8Array; readonly identity: Identity }
  /** `why` is only for the log. The client does not learn whether the user exists. */
  | { readonly kind: 'refused'; readonly user: string | null; readonly why: string };

/** The result of a successful login. It is frozen. */
export interface Identity {
  /** Without `User:`. */
  readonly user: string;
  /** Duration from now on; null: until the connection ends. */
  readonly validForMs: number | null;
  /**
   * Names the secret that was verified. Another password or token has another version. It is no secret itself. Left
   * out: the secret is in the configuration, or Java has checked it.
   */
  readonly secretVersion?: string;
  /** The client used a delegation token, and so cannot get further tokens. */
  readonly byToken?: true;
  /**
   * Whether the password is still valid: the user was not removed and has no new password. If left out, it stays valid.
   */
  readonly isCurrent?: () => boolean;
  /** Only for a password in the metadata. */
  readonly password?: StoredPassword;
  /** Only for a login that Java has checked. */
  readonly java?: {
    readonly principal: BuiltPrincipal;
    /** The client has logged in as this node does. */
    readonly isOwn: boolean;
    /** Whether nobody can log in by this mechanism now. */
    readonly isPluginDown: () => boolean;
  };
}

/** The last step of a successful login. Nobody can change who the client is afterwards. */
export function accepted(bytes: Uint8Array, identity: Identity): SaslStep {
  for (const part of [identity, identity.password, identity.java, identity.java?.principal]) Object.freeze(part);
  return { kind: 'accepted', bytes, identity };
}

/** The server's side. It ends with `accepted` or `refused`. */
export interface SaslExchange {
  next(message: Uint8Array): SaslStep;
}

/** `failed`: the message could not be checked, so the client should try again. `why` is only for the log. */
export type SaslOutcome = SaslStep | { readonly kind: 'failed'; readonly why: string };

/** An exchange that may have to wait for Java. It never rejects. */
export interface AsyncExchange {
  next(message: Uint8Array): SaslOutcome | Promise<SaslOutcome>;
  /** If left out, the limit for other requests before a login applies. */
  readonly maxMessageBytes?: number;
}

const TEXT = new TextDecoder('utf-8', { fatal: true });

/** null: the message is not valid UTF-8. */
export function textOf(message: Uint8Array): string | null {
  try {
    return TEXT.decode(message);
  } catch {
    return null;
  }
}
