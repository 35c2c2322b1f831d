/** Asks `principal.builder.class` for the principal of a connection, or of a forwarded request. */
import { createHash } from 'node:crypto';
import type { Failure } from '../../../base/error.ts';
import type { JavaService } from '../../../jvm/java-service.ts';
import type { ClientIdentity } from '../../../net/port/client-identity.ts';
import { unreadablePrincipal } from '../forwarded.ts';
import { LastResults, type MayUseEarlierYes } from './last-results.ts';
import type { PluginPrincipal } from './request-context.ts';

export class PrincipalBuilder {
  readonly title: string;
  readonly #service: JavaService;
  readonly #last: LastResults<PluginPrincipal>;

  constructor(service: JavaService, title: string) {
    this.title = title;
    this.#service = service;
    this.#last = new LastResults(service, title);
  }

  /**
   * Returns the function that gets the principal of a connection, which is built once. Its result is null if the
   * builder rejects the client. With `mayUseEarlierYes`, a builder that is down is not waited for, and the request may
   * get the principal of an earlier, equal connection.
   */
  forConnection(
    listener: string,
    host: string,
    { tls, user, login }: ClientIdentity,
  ): (mayUseEarlierYes: MayUseEarlierYes | null) => Promise<PluginPrincipal | null> {
    const client = { listener, host, user: user ?? null, mechanism: login?.mechanism ?? '' };
    // A node's broker and its controller agree on different ciphers, but are the same client.
    const key = createHash('sha256')
      .update(JSON.stringify([client, tls?.certificates[0]]))
      .digest('base64');
    let built: PluginPrincipal | null | undefined;
    const build = async (): Promise<PluginPrincipal | null> => {
      built = (await this.#service.call('build', { ...client, tls: tls ?? null }, key)) as PluginPrincipal | null;
      return built;
    };
    return async (mayUseEarlierYes) => {
      if (built !== undefined) return built;
      return mayUseEarlierYes === null ? build() : this.#last.get({ key, ask: build, mayUseEarlierYes });
    };
  }

  /** `bytes`: as base64. Rejects with PluginError. */
  async deserialize(listener: string, bytes: string): Promise<PluginPrincipal | Failure> {
    const result = (await this.#service.call('deserialize', { listener, bytes })) as
      | Omit<PluginPrincipal, 'bytes'>
      | { readonly problem: string };
    return 'problem' in result
      ? unreadablePrincipal(`${this.title} has thrown ${result.problem}`)
      : { ...result, bytes };
  }
}
