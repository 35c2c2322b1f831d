/** Asks which program runs at the addresses of a broker's controllers, with the broker's login. */
import type { Log } from '../../base/log.ts';
import { ClientSecurity } from '../../client/client-tls.ts';
import type { BrokerDetails } from '../../config/kafka/kafka-broker-details.ts';
import type { PeerProgram } from '../../net/kafka/peer-program.ts';
import { KafkaConnections } from '../kafka-link.ts';

const TIMEOUT_MS = 2_000;

export class ControllerPrograms {
  readonly #broker: Pick<BrokerDetails, 'controllers' | 'controllerLogin'>;
  readonly #log: Log;
  #opened: { readonly security: ClientSecurity; readonly link: KafkaConnections } | null = null;

  constructor(broker: Pick<BrokerDetails, 'controllers' | 'controllerLogin'>, log: Log) {
    this.#broker = broker;
    this.#log = log;
  }

  /** Leaves out addresses that do not respond. Rejects with INVALID_ARGUMENT if the file has no usable login. */
  async find(): Promise<readonly PeerProgram[]> {
    const link = this.#openLink();
    const probes = this.#broker.controllers.map(
      (address) =>
        new Promise<readonly PeerProgram[]>((resolve) =>
          link.probe(address, TIMEOUT_MS, (result) => resolve('program' in result ? [result.program] : [])),
        ),
    );
    return (await Promise.all(probes)).flat();
  }

  close(): void {
    this.#opened?.link.close();
    this.#opened?.security.close();
  }

  #openLink(): KafkaConnections {
    if (this.#opened === null) {
      const { tls, sasl } = this.#broker.controllerLogin();
      const security = new ClientSecurity({ ...(tls && { tls }), ...(sasl && { sasl }) }, ({ message }) =>
        this.#log('warn', 'kafka-broker-not-watched', { error: message }),
      );
      this.#opened = { security, link: new KafkaConnections(security.channels) };
    }
    return this.#opened.link;
  }
}
