/** What authorization needs to know about a login, besides its user. */

/** A principal that a Java principal builder has made. */
export interface BuiltPrincipal {
  /** `Type:name` */
  readonly name: string;
  /** In the builder's own format, as base64. Secret: it can contain a token. */
  readonly bytes: string;
}

export interface SaslLogin {
  readonly mechanism: string;
  /** The client has used a delegation token. */
  readonly isByToken?: boolean;
  /** Left out: the login did not run in Java. */
  readonly principal?: BuiltPrincipal;
}
