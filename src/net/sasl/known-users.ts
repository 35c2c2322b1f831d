/**
 * The passwords of the users on one listener. Users of PLAIN are in the configuration, those of SCRAM in the cluster's
 * metadata.
 *
 * The user for connections between controllers is in the configuration for SCRAM too, and takes precedence over the
 * metadata: there is no metadata until the controllers have logged in, and nobody may break the quorum by changing that
 * password.
 */
import type { NamedPassword, SaslMechanism } from '../../base/sasl.ts';
import type { ScramCredential, ScramMechanism } from '../../metadata/security/security-records.ts';
import type { SaslExchange } from './exchange.ts';
import type { KnownTokens } from './known-tokens.ts';
import { plainExchange } from './plain-exchange.ts';
import { ScramExchange, type ScramSecret, type ScramUser, secretOf } from './scram-exchange.ts';

/** The present credentials in this controller's metadata. */
export interface CredentialSource {
  readonly scramCredentials: { of(name: string, mechanism: ScramMechanism): ScramCredential | null };
}

export class KnownUsers {
  /** A name is there twice if its password has two readings. */
  readonly #plain: readonly NamedPassword[];
  readonly #controller: NamedPassword | null;
  readonly #source: () => CredentialSource;
  readonly #tokens: KnownTokens | null;
  readonly #ofController = new Map<ScramMechanism, ScramSecret>();

  constructor(
    users: readonly NamedPassword[],
    controller: NamedPassword | null,
    source: () => CredentialSource,
    tokens: KnownTokens | null = null,
  ) {
    this.#tokens = tokens;
    this.#plain = controller === null ? users : [...users, controller];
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
    if (name === this.#controller?.name)
      return { ...own, secret: this.#secretOfController(this.#controller.password, mechanism) };
    const secret = this.#source().scramCredentials.of(name, mechanism);
    if (secret === null) return null;
    const isCurrent = (): boolean => {
      const now = this.#source().scramCredentials.of(name, mechanism);
      return now !== null && Buffer.compare(now.storedKey, secret.storedKey) === 0;
    };
    return { ...own, secret, isCurrent };
  }

  #secretOfController(password: string, mechanism: ScramMechanism): ScramSecret {
    const secret = this.#ofController.get(mechanism) ?? secretOf(mechanism, password);
    this.#ofController.set(mechanism, secret);
    return secret;
  }
}
