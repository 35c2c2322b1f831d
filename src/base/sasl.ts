/** The SASL mechanisms that use a password, by Kafka's names. */
export type SaslMechanism = 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512';
export const SASL_MECHANISMS = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const satisfies readonly SaslMechanism[];

export function isSaslMechanism(text: string): text is SaslMechanism {
  return (SASL_MECHANISMS as readonly string[]).includes(text);
}

/** A user's name and password. */
export interface NamedPassword {
  /** The user's name, without `User:`. */
  readonly name: string;
  /** Secret: never logged or printed. */
  readonly password: string;
}

/** The name, password and mechanism with which a client logs in. */
export interface SaslUser extends NamedPassword {
  readonly mechanism: SaslMechanism;
}

/** A login by Kafka's own classes: by GSSAPI, by OAUTHBEARER, or with a handler. It needs Java and Kafka's jars. */
export interface JavaLogin {
  readonly mechanism: string;
  /** Names the properties. Logins with the same name, listener and mechanism share their tickets and tokens. */
  readonly file: string;
  /** The listener whose keys count, if the properties are a server's; null: they are a client's. */
  readonly listener: string | null;
  /** Returns Kafka's keys and their values. Secret: never logged or printed. */
  readonly properties: () => Readonly<Record<string, string>>;
}

/** How a client logs in. */
export type ClientLogin = SaslUser | JavaLogin;

export function isJavaLogin(login: ClientLogin | null): login is JavaLogin {
  return login !== null && 'properties' in login;
}
