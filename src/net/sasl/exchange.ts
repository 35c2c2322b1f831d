/** The messages between client and server during a login: one exchange for each mechanism. */

/** The server's result for a client's message. */
export type SaslStep =
  /** The client must continue. */
  | { readonly kind: 'challenge'; readonly bytes: Uint8Array }
  | { readonly kind: 'accepted'; readonly bytes: Uint8Array; readonly identity: Identity }
  /** `why` is only for the log. The client does not learn whether the user exists. */
  | { readonly kind: 'refused'; readonly user: string | null; readonly why: string };

/** The result of a successful login. */
export interface Identity {
  /** Without `User:`. */
  readonly user: string;
  /** Duration from now on; null: until the connection ends. */
  readonly validForMs: number | null;
  /** The client used a delegation token, and so cannot get further tokens. */
  readonly byToken?: true;
  /**
   * Whether the password is still valid: the user was not removed and has no new password. If left out, it stays valid.
   */
  readonly isCurrent?: () => boolean;
}

/** The server's side. It ends with `accepted` or `refused`. */
export interface SaslExchange {
  next(message: Uint8Array): SaslStep;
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
