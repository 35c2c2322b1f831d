/** The Java authorizer and the principal builder of a node. They keep running through the take-over of a stand-in. */
import { must } from '../../../base/assert.ts';
import type { Log } from '../../../base/log.ts';
import type { NodeConfig, PortConfig } from '../../../config/config.ts';
import type { JavaService } from '../../../jvm/java-service.ts';
import { PluginError } from '../../../jvm/plugin-error.ts';
import type { PluginJvm } from '../../../jvm/plugin-jvm.ts';
import type { RequestHead } from '../caller.ts';
import { type AuthorizedNode, JavaAuthorizer } from './java-authorizer.ts';
import { keepsMemberAlive } from './members.ts';
import { PrincipalBuilder } from './principal-builder.ts';
import { builderService, listenerAt } from './services.ts';

/** The plug-ins of one listener, once they have started. null: it has none of that kind. */
export interface ListenerPlugins {
  /** Kafka's name of the listener. */
  readonly name: string;
  builder(): PrincipalBuilder | null;
  authorizer(): JavaAuthorizer | null;
  /** See `members.ts`. */
  keepsMemberAlive(request: RequestHead): Promise<boolean>;
  /** A heartbeat is refused only because a plug-in has failed. That must not fence its broker. */
  readonly onUndecidedHeartbeat: () => void;
}

export class AccessPlugins {
  readonly #config: NodeConfig;
  readonly #jvm: Pick<PluginJvm, 'open'>;
  readonly #log: Log;
  #node: AuthorizedNode | null = null;
  #builderService: JavaService | null = null;
  #builder: PrincipalBuilder | null = null;
  #authorizer: JavaAuthorizer | null = null;

  constructor(config: NodeConfig, jvm: Pick<PluginJvm, 'open'>, log: Log) {
    this.#config = config;
    this.#jvm = jvm;
    this.#log = log;
  }

  /** Call this before a port opens. Rejects with PluginError. */
  async start(node: AuthorizedNode): Promise<void> {
    this.#node = node;
    if (this.#hasAuthorizer) this.#authorizer = new JavaAuthorizer(this.#config, node, this.#jvm);
    await Promise.all([this.#startBuilder(), this.#authorizer?.start()]);
  }

  /** null: the port needs no plug-in. */
  at(port: Pick<PortConfig, 'names'>, onUndecidedHeartbeat: () => void): ListenerPlugins | null {
    const { name, principalBuilder } = listenerAt(this.#config, port);
    if (principalBuilder === null && !this.#hasAuthorizer) return null;
    return {
      name,
      onUndecidedHeartbeat,
      keepsMemberAlive: (request) => keepsMemberAlive(must(this.#node, 'the plug-ins have not started'), request),
      builder: () => (principalBuilder === null ? null : this.#builder),
      authorizer: () => (this.#hasAuthorizer ? must(this.#authorizer, 'the authorizer has not started') : null),
    };
  }

  close(): void {
    this.#builderService?.close();
    this.#authorizer?.close();
  }

  get #hasAuthorizer(): boolean {
    return Boolean(this.#config.security.plugins?.authorizer);
  }

  async #startBuilder(): Promise<void> {
    const spec = builderService(this.#config);
    if (spec === null) return;
    const service = this.#jvm.open(spec);
    this.#builderService = service;
    try {
      await service.ready;
      this.#builder = new PrincipalBuilder(service, spec.title);
    } catch (thrown) {
      if (spec.isOptional !== true || !(thrown instanceof PluginError)) throw thrown;
      service.close();
      const effect = "Until the node restarts, forwarded requests work only if their principal has Kafka's format";
      this.#log('warn', 'plugin-failed', { problem: `${thrown.message}. ${effect}` });
    }
  }
}
