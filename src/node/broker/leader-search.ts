/** How the broker of a combined node finds the active controller. */
import { must } from '../../base/assert.ts';
import type { NodeConfig } from '../../config/config.ts';
import {
  type KafkaBroker,
  withOnlyBootstrapServer,
  withOnlyController,
  withQuorumTimeout,
} from '../../config/kafka/kafka-broker.ts';
import { SETTINGS } from '../../config/settings.ts';
import { idForBroker } from '../../net/kafka/log/control-records.ts';

/**
 * Half of Kafka's default, and twice the time for which the leader holds a broker's fetch. After the loss of the
 * leader's machine, the broker then knows the next leader when that fences the lost broker. Until it does, it sends
 * clients to the lost machine.
 */
const QUORUM_TIMEOUT_MS = 1000;

/** A stand-in relays the broker's requests to Kafka's leader. A controller names Quorate's. */
export function withOwnNodeOnly(
  broker: KafkaBroker,
  { nodeId, endpoints, kafkaListenerName }: NodeConfig,
): KafkaBroker {
  const own = endpoints.find(({ name }) => name === kafkaListenerName);
  return withOnlyController(broker, idForBroker(nodeId, nodeId), must(own, 'a controller has a listener for brokers'));
}

/**
 * A broker whose leader is silent asks a random bootstrap server for the next one. If that is the lost machine again,
 * it waits for two more timeouts. The controller of its own node is always there.
 *
 * That controller is also its only configured voter. Quorate's log names the voters, so this counts only after a
 * rolling hand-back, if the broker loads a snapshot of Kafka that has none.
 */
export function askingOwnNode(
  broker: KafkaBroker,
  { nodeId, endpoints, kafkaListenerName, timers }: NodeConfig,
): KafkaBroker {
  const own = endpoints.find(({ name }) => name === kafkaListenerName);
  if (own === undefined) return broker;
  const asking = withOnlyBootstrapServer(withOnlyController(broker, idForBroker(nodeId, nodeId), own), own);
  // An operator who gives the controllers more time has a slow network.
  const isTuned = broker.hasQuorumTimeout || timers.fetchTimeoutMs > SETTINGS.timers.fetchTimeoutMs.default;
  return isTuned ? asking : withQuorumTimeout(asking, QUORUM_TIMEOUT_MS);
}
