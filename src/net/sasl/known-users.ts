/**
 * The passwords of the users on one listener. Users of PLAIN are in the configuration, those of SCRAM in the cluster's
 * metadata.
 *
 * The user for connections between controllers is in the configuration for SCRAM too, and takes precedence over the
 * metadata: there is no metadata until the controllers have logged in, and nobody may break the quorum by changing that
 * password. This holds only for the mechanism that the controllers use. With any other, that name is an ordinary user.
 *
 * A login ends when its password changes. But a broker has the old password until it is restarted, so the connections
 * of its user stay until then, as they do on Kafka. New logins always need the new password.
 */
import { createHash } from 'node:crypto';
import type { NamedPassword, SaslMechanism, SaslUser } from '../../base/sasl.ts';
import type { ScramCredential, ScramMechanism } from '../../metadata/security/security-records.ts';
import type { SaslExchange } from './exchange.ts';
import type { KnownTokens } from './known-tokens.ts';
import { plainExchange } from './plain-exchange.ts';
import { ScramExchange, type ScramSecret, type ScramUser, secretOf } from './scram-exchange.ts';

/** The present credentials in this controller's metadata. */
export interface CredentialSource {
  readonly scramCredentials: { of(name: string, mechanism: ScramMechanism): ScramCredential | null };
}

/** Whether a registered broker has logged in as this user before the password changed. */
export type NeedsOldPassword = (user: string, mechanism: ScramMechanism) => boolean;

export class KnownUsers {
  /** A name is there twice if its password has two readings. */
  readonly #plain: readonly NamedPassword[];
  readonly #controller: SaslUser | null;
  readonly #source: () => CredentialSource;
  readonly #tokens: KnownTokens | null;
  readonly #needsOldPassword: NeedsOldPassword;
  #secretOfController: ScramSecret | null = null;

  constructor(
    users: readonly NamedPassword[],
    controller: SaslUser | null,
    source: () => CredentialSource,
    tokens: KnownTokens | null = null,
    needsOldPassword: NeedsOldPassword = () => false,
  ) {
    this.#needsOldPassword = needsOldPassword;
    this.#tokens = tokens;
    this.#plain = controller?.mechanism === 'PLAIN' ? [...users, controller] : users;
    this.#controller = controller;
    this.#source = source;
  }

  /** Starts the login of a client with this mechanism. */
  exchange(mechanism: SaslMechanism): SaslExchange {
    return mechanism === 'PLAIN'
      ? plainExchange((user) => this.#plain.filter(({ name }) => name === user).map(({ password }) => password))
      : new ScramExchange(mechanism, (name, requested, isToken) => this.#scramUser(name, requested, isToken));
  }

  #scramUser(name: string, mechanism: ScramMechanism, isToken: boolean): ScramUser | null {
    if (isToken) return this.#tokens?.ownerOf(name, mechanism) ?? null;
    const own = { user: name, validForMs: null };
    if (name === this.#controller?.name && mechanism === this.#controller.mechanism) {
      this.#secretOfController ??= secretOf(mechanism, this.#controller.password);
      return { ...own, secret: this.#secretOfController };
    }
    const secret = this.#source().scramCredentials.of(name, mechanism);
    if (secret === null) return null;
    const stored = (): ScramCredential | null => this.#source().scramCredentials.of(name, mechanism);
    const isOld = (): boolean => {
      const now = stored();
      return now === null || Buffer.compare(now.storedKey, secret.storedKey) !== 0;
    };
    const isCurrent = (): boolean => !isOld() || (stored() !== null && this.#needsOldPassword(name, mechanism));
    const secretVersion = createHash('sha256').update(secret.storedKey).digest('base64');
    return { ...own, secret, secretVersion, isCurrent, password: { user: name, mechanism, isOld } };
  }
}
