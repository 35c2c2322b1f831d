import { ConnectedBroker } from '../../../src/engine/driver/connected-broker.ts';
import type { ControllerService } from '../../../src/engine/driver/ports.ts';
import { BrokerFollower } from '../../../src/server/kafka/broker-follower.ts';
import { BrokerPositions } from '../../../src/server/kafka/broker-positions.ts';
import { serveFrame } from '../../../src/server/kafka/dispatch.ts';
import { EncodedBatches } from '../../../src/server/kafka/encoded-batches.ts';
import type { OwnNode } from '../../../src/server/kafka/own-node.ts';
import type { Context } from '../../../src/server/kafka/serving.ts';
import { PROCESS_TURNS, type Turns } from '../../../src/server/kafka/turns.ts';
import { ownNode } from './own-node.ts';

/** Shared by all connections of a controller, as in its listener. */
const CACHES = new WeakMap<ControllerService, EncodedBatches>();

/** A delayed response arrives in the next turn. */
export const TURNS_WITHOUT_DELAYS: Turns = { ...PROCESS_TURNS, after: (_ms, run) => PROCESS_TURNS.after(0, run) };

/** The controller's side of a Kafka connection, without a socket. */
export class ServedConnection {
  readonly context: Context;
  readonly refusals: string[] = [];
  #isOver = false;

  constructor(
    service: ControllerService,
    turns: Turns,
    release: string,
    node: OwnNode = ownNode(),
    cacheBytes = 1_000_000,
    more: Partial<Context> = {},
  ) {
    const encoded = CACHES.get(service) ?? new EncodedBatches(cacheBytes, turns, () => {});
    CACHES.set(service, encoded);
    this.context = {
      ...{ service, node, turns, caller: null, sasl: null, isTokenAuthenticated: false, isSecure: false },
      origin: { principal: null, address: 'test' },
      client: { software: { name: 'apache-kafka-java', version: release } },
      positions: new BrokerPositions(() => turns.nowMs()),
      broker: new ConnectedBroker(service),
      listenerName: 'QUORATE',
      follower: new BrokerFollower(service, encoded, 'kafka test'),
      refused: (message) => this.refusals.push(message),
      isOver: () => this.#isOver,
      ...more,
    };
  }

  /** `respond` gets null when the controller ends the connection; nothing after it was closed here. */
  send(frame: Uint8Array, respond: (frame: Uint8Array | null) => void): void {
    serveFrame(frame, this.context, (bytes) => this.#isOver || respond(bytes));
  }

  close(): void {
    this.#isOver = true;
    this.context.broker.close();
    this.context.follower.close();
  }
}
