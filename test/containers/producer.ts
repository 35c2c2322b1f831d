/** A producer on the clients' machine, which checks at its end that no acknowledged message is lost. */
import type { Container } from './container.ts';
import type { Hosts } from './hosts.ts';
import { CONTROLLER_IMAGE } from './images.ts';

export const TOPIC = 'numbers';
export const PARTITIONS = 6;

export class Producer {
  readonly #container: Container;

  /** `quorate`: runs that command on a node; null: the caller has created the topic. */
  constructor(hosts: Hosts, brokers: readonly string[], quorate: ((...args: readonly string[]) => string) | null) {
    // For this compression, a broker loads a library that it has unpacked into /tmp.
    const config = ['--config', 'compression.type=zstd'];
    quorate?.('topics', 'create', '--topic', TOPIC, '--partitions', `${PARTITIONS}`, ...config);
    this.#container = hosts.start('clients', {
      hostname: 'producer',
      // Its Node runs TypeScript.
      image: CONTROLLER_IMAGE,
      flags: ['--entrypoint=node', '--user=0', `--volume=${process.cwd()}:/src:ro`, '--stop-timeout=150'],
      args: ['/src/test/containers/producer-main.ts', brokers.join(','), TOPIC, `${PARTITIONS}`],
    });
  }

  /** Waits until `count` more messages are acknowledged. The partitions take turns, so all of them take writes. */
  goesOn(count: number): Promise<void> {
    const wanted = this.#last('acknowledged') + count;
    return this.#container.until(() => this.#last('acknowledged') >= wanted, `${count} more acknowledged messages`);
  }

  /** Returns the number of acknowledged messages. Throws if the topic lacks one. */
  stopAndCheck(): number {
    if (this.#container.stop() !== 0) throw new Error(`the check has failed: ${this.#container.log(20)}`);
    return this.#last('found');
  }

  #last(report: string): number {
    return Number(new RegExp(`^${report} (\\d+)$`, 'm').exec(this.#container.log(1))?.[1] ?? 0);
  }
}
