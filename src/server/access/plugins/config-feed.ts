/** Sends the node's dynamic configs to `java/authorization/DynamicConfigs.java`, for a Reconfigurable authorizer. */
import type { JavaService } from '../../../jvm/java-service.ts';
import { PluginError } from '../../../jvm/plugin-error.ts';
import { type ConfigsView, DEFAULT_BROKER_RESOURCE } from '../../../metadata/configs.ts';
import { NO_VALUES } from '../../../metadata/entity-tables.ts';

type Values = ReadonlyMap<string, string>;
/** null: the node has not caught up yet. As in Kafka, the authorizer has only the file's values until then. */
type Source = () => Pick<ConfigsView, 'configsOf'> | null;

/** How soon the authorizer gets a change if no request comes first. */
export const CONFIG_POLL_MS = 1_000;

export class ConfigFeed {
  readonly #source: Source;
  readonly #nodeId: number;
  readonly #call: JavaService['call'];
  #timer: NodeJS.Timeout | undefined;
  /** These maps never change, so their identity shows a change. null: the authorizer may have missed them. */
  #sent: readonly Values[] | null = [NO_VALUES, NO_VALUES];

  constructor(source: Source, nodeId: number, call: JavaService['call']) {
    this.#source = source;
    this.#nodeId = nodeId;
    this.#call = call;
  }

  start(): void {
    this.#timer = setInterval(() => this.sendChanges(), CONFIG_POLL_MS).unref();
  }

  /** For the start of the authorizer. The node's own configs win over the defaults of all brokers. */
  takeAll(): Readonly<Record<string, string>> {
    this.#sent = this.#current();
    return Object.fromEntries(this.#sent.flatMap((values) => [...values]));
  }

  /** The authorizer applies them before it serves any later call. */
  sendChanges(): void {
    if (this.#current().every((values, at) => values === this.#sent?.[at])) return;
    this.#call('reconfigure', this.takeAll()).catch((thrown: unknown) => {
      this.#sent = null;
      // The service has logged the failure of a plug-in, and health reports it.
      if (!(thrown instanceof PluginError)) throw thrown;
    });
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #current(): readonly Values[] {
    const configs = this.#source();
    const resources = [DEFAULT_BROKER_RESOURCE, String(this.#nodeId)];
    return resources.map((name) => configs?.configsOf('BROKER', name) ?? NO_VALUES);
  }
}
