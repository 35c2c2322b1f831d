/** The services that check a controller's logins in Java: one for each mechanism of a listener. */

import { must } from '../../base/assert.ts';
import { isSaslMechanism } from '../../base/sasl.ts';
import type { NodeConfig, PortConfig } from '../../config/config.ts';
import { ownLogin } from '../../config/node-config.ts';
import type { JavaService, ServiceSpec } from '../../jvm/java-service.ts';
import { sharedJvm } from '../../jvm/plugin-jvm.ts';
import type { AsyncExchange } from '../../net/sasl/exchange.ts';
import { javaExchange, type LoginClient } from '../../net/sasl/java-exchange.ts';
import { prepareLogin } from '../../net/sasl/prepare-login.ts';

interface LoginSpec extends ServiceSpec {
  readonly mechanism: string;
  /** The nodes log in by it. */
  readonly isOwn: boolean;
  /** The listener works without it, so it starts with its first client. */
  readonly isOptional: boolean;
}

/** Those without which the controller cannot work. */
export function loginServices(config: NodeConfig): readonly ServiceSpec[] {
  return config.ports.flatMap((port) => specsOf(port, config)).filter(({ isOptional }) => !isOptional);
}

export class JavaLogins {
  readonly #config: NodeConfig;
  readonly #onOutage: () => void;
  /** By title. */
  readonly #services = new Map<string, JavaService>();

  /** `onOutage`: the plug-in for the mechanism of the nodes is down, and a client needs it. */
  constructor(config: NodeConfig, onOutage: () => void) {
    this.#config = config;
    this.#onOutage = onOutage;
  }

  /** Waits for the first start of each service. One that fails is logged, and tried again. */
  async start(): Promise<void> {
    const starts = loginServices(this.#config).map((spec) => this.#open(spec).ready);
    await Promise.allSettled([...starts, prepareLogin(ownLogin(this.#config))]);
  }

  exchange(port: PortConfig, mechanism: string, client: LoginClient): AsyncExchange {
    const found = specsOf(port, this.#config).find((each) => each.mechanism === mechanism);
    const spec = must(found, 'the port has no such mechanism');
    return javaExchange(this.#open(spec), mechanism, client, spec.isOwn ? this.#onOutage : () => {});
  }

  close(): void {
    for (const service of this.#services.values()) service.close();
  }

  #open(spec: ServiceSpec): JavaService {
    const service = this.#services.get(spec.title) ?? sharedJvm().open(spec);
    this.#services.set(spec.title, service);
    return service;
  }
}

function specsOf({ names, security }: PortConfig, config: NodeConfig): readonly LoginSpec[] {
  const { sasl } = security;
  if (sasl?.java === undefined) return [];
  const { listener, mechanisms, ofNodes } = sasl.java;
  const protocol = security.protocol === 'plaintext' ? 'SASL_PLAINTEXT' : 'SASL_SSL';
  const host = config.endpoints.find(({ name }) => names.includes(name))?.host ?? 'localhost';
  // A single controller without a broker logs in nowhere.
  const logsIn = config.kafkaConfigs === undefined || config.controllers.length + config.bootstrapServers.length > 1;
  return mechanisms.map((mechanism) => {
    const isOwn = mechanism === ofNodes;
    const options = { mechanism, listener, protocol, host, isOwn: isOwn && logsIn };
    return {
      className: 'quorate.ServerLogin',
      title: `the check of credentials for ${mechanism} at ${listener}`,
      options: () => ({ ...options, properties: config.kafkaOriginals?.() }),
      isOpenToAnyone: true,
      mechanism,
      isOwn,
      isOptional: ofNodes === null && sasl.mechanisms.length > 0 && !isSaslMechanism(mechanism),
    };
  });
}
