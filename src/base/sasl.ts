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
