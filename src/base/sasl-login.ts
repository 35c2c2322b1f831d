/** What authorization needs to know about a login, besides its user. */

/** A principal that a Java principal builder has made. */
export interface BuiltPrincipal {
  /** `Type:name` */
  readonly name: string;
  /** In the builder's own format, as base64. Secret: it can contain a token. */
  readonly bytes: string;
}

/** A SCRAM password in the metadata, with which a client has logged in. It has no secret. */
export interface StoredPassword {
  /** Without `User:`. */
  readonly user: string;
  readonly mechanism: string;
  /** Whether it has been replaced or removed since the login. */
  readonly isOld: () => boolean;
}

/** A user of the controller's configuration, whose password a client has proved. It has no secret. */
export interface ProvedUser {
  /** Without `User:`. */
  readonly name: string;
  readonly mechanism: string;
}

export interface SaslLogin {
  readonly mechanism: string;
  /** The client has used a delegation token. */
  readonly isByToken?: boolean;
  /** Left out: the login did not run in Java. */
  readonly principal?: BuiltPrincipal;
  /** Left out: the login does not depend on a password in the metadata. */
  readonly password?: StoredPassword;
}
