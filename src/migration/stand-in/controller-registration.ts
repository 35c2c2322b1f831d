/**
 * Registers a stand-in with Kafka's leader. Kafka's tools and Strimzi's operator reach only registered controllers, and
 * a log that Quorate hands back has no registrations. Kafka replaces this one when it starts on the node.
 */
import { must } from '../../base/assert.ts';
import { ERROR_NUMBERS } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { NodeConfig } from '../../config/config.ts';
import { SECURITY_PROTOCOLS } from '../../metadata/records.ts';
import type { RequestFields } from '../../net/kafka/wire/apis.ts';
import type { Turns } from '../../server/kafka/turns.ts';
import type { FollowedQuorum } from '../follower/ports.ts';
import type { KafkaConnections } from '../kafka-link.ts';

const RETRY_MS = 500;
const TIMEOUT_MS = 5_000;

type RegisteredNode = Pick<NodeConfig, 'nodeId' | 'endpoints' | 'ports'>;

export interface RegistrationPorts {
  readonly quorum: FollowedQuorum;
  readonly link: Pick<KafkaConnections, 'request'>;
  readonly turns: Turns;
  readonly log: Log;
}

/** Tries until a leader has accepted the node, or until the returned function is called. */
export function registerWithKafka(node: RegisteredNode, incarnationId: Uuid, ports: RegistrationPorts): () => void {
  const { quorum, link, turns, log } = ports;
  const identity = { controllerId: node.nodeId, incarnationId, zkMigrationReady: false, listeners: listenersOf(node) };
  let isStopped = false;
  let lastProblem: string | null = null;
  let cancelTimer = turns.after(RETRY_MS, attempt);

  function retry(problem: string | null): void {
    if (isStopped) return;
    if (problem !== null && problem !== lastProblem) log('warn', 'stand-in-not-registered', { problem });
    lastProblem = problem;
    cancelTimer = turns.after(RETRY_MS, attempt);
  }

  function attempt(): void {
    const { leader } = quorum.status();
    if (leader === null) {
      retry(null);
      return;
    }
    link.request(
      leader.address,
      'ControllerRegistration',
      { ...identity, features: featuresOf(quorum) },
      TIMEOUT_MS,
      (result) => {
        if ('failure' in result) retry(result.message);
        else if (result.body.errorCode === ERROR_NUMBERS.NOT_CONTROLLER) retry(null);
        else if (result.body.errorCode !== ERROR_NUMBERS.NONE)
          retry(result.body.errorMessage ?? `error ${result.body.errorCode}`);
      },
    );
  }

  return () => {
    isStopped = true;
    cancelTimer();
  };
}

/** Only the levels in force. Kafka then raises none before it runs on this node. */
function featuresOf(quorum: FollowedQuorum): RequestFields<'ControllerRegistration'>['features'] {
  const levels = quorum.committed()?.state.features.all() ?? [];
  return levels.map(([name, level]) => ({ name, minSupportedVersion: level, maxSupportedVersion: level }));
}

function listenersOf({ endpoints, ports }: RegisteredNode): RequestFields<'ControllerRegistration'>['listeners'] {
  return endpoints.map(({ name, host, port }) => {
    const { security } = must(ports.find(({ names }) => names.includes(name)) ?? ports[0], 'a controller has a port');
    const transport = security.protocol === 'plaintext' ? 'PLAINTEXT' : 'SSL';
    const protocol = security.sasl === null ? transport : (`SASL_${transport}` as const);
    return { name, host, port, securityProtocol: SECURITY_PROTOCOLS[protocol] };
  });
}
