/** The Kafka listener of a stand-in: the logins, guards and limits of a controller, in front of other handlers. */
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { isDeepStrictEqual } from 'node:util';
import { must } from '../../base/assert.ts';
import { QuorateError } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import { addressText } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import { securityAt } from '../../config/listeners.ts';
import type { ControllerService } from '../../engine/driver/ports.ts';
import { accountOf } from '../../net/budget/connection-budget.ts';
import type { Containment } from '../../net/budget/containment.ts';
import type { ChannelTls } from '../../net/channel/channel-tls.ts';
import { OutgoingConnection } from '../../net/kafka/outgoing-connection.ts';
import { EXTENSIONS, fieldsOf } from '../../net/tls/certificate-fields.ts';
import { hex } from '../../net/tls/der.ts';
import { Principals } from '../../server/access/principals.ts';
import { type Entry, KafkaListener } from '../../server/kafka/listener.ts';
import type { OwnNode } from '../../server/kafka/own-node.ts';
import { type Context, endpointOf } from '../../server/kafka/serving.ts';
import { containedTurns, PROCESS_TURNS } from '../../server/kafka/turns.ts';
import { ownConfigs } from '../../server/runtime/own-node.ts';
import { failureOf } from '../kafka-link.ts';
import type { OpenLine, RelayLine } from './relay.ts';
import { StandInRequests, type StandInRequestsOptions, type StandInVoter } from './stand-in-requests.ts';

export interface StandInListenerOptions {
  readonly config: NodeConfig;
  readonly clusterId: string;
  readonly follower: StandInVoter;
  readonly firstKafkaEpoch?: StandInRequestsOptions['firstKafkaEpoch'];
  /** How this node connects to Kafka's leader for its broker; null: it has no broker. */
  readonly relay: ChannelTls | null;
  /** Serves queries from the followed metadata. */
  readonly queries: Pick<ControllerService, 'submit'>;
  readonly log: Log;
}

/** Kafka's tools can neither read nor change the log level of a stand-in. */
const FIXED_NODE: Omit<OwnNode, 'configs'> = {
  takesAcls: true,
  logLevels: [],
  logLevel: () => null,
  setLogLevel: () => {},
};

export class StandInListener extends KafkaListener {
  constructor({ config, clusterId, follower, firstKafkaEpoch = null, relay, queries, log }: StandInListenerOptions) {
    const { nodeId, kafkaListenerName: listenerName } = config;
    const address = must(endpointOf(config, listenerName), 'the node has no endpoint');
    const requests = new StandInRequests({
      ...{ nodeId, clusterId, listenerName, follower, firstKafkaEpoch, turns: PROCESS_TURNS },
      relay: relay && { address, open: linesOver(relay) },
    });
    const isOwn = ownPrincipalCheck(config, relay);
    super({
      service: {
        ...requests.service,
        // Tools ask each controller for its own configs, and cannot be sent to the leader for them.
        submit: (command, ...rest) =>
          command.kind === 'DescribeConfigs'
            ? queries.submit({ ...command, consistency: 'local' }, ...rest)
            : requests.service.submit(command, ...rest),
      },
      node: { ...FIXED_NODE, configs: ownConfigs(config) },
      listenerName,
      maxRequestBytes: config.limits.maxRequestBytes,
      log,
      intercept: (socket, entry) => {
        const { containment } = accountOf(socket);
        const means =
          relay === null ? undefined : { open: linesOver(relay, containment), turns: containedTurns(containment) };
        return requests.interceptor((client) => isOwn(client, socket, entry), means);
      },
    });
  }
}

/** Compares a client with what this node is to Kafka's leader: its user, or else its certificate, or else anonymous. */
function ownPrincipalCheck(
  { ports, kafkaListenerName, security }: NodeConfig,
  relay: ChannelTls | null,
): (client: Context, socket: Socket, entry: Entry) => boolean {
  const port = ports.find(({ names }) => names.includes(kafkaListenerName));
  const hasBuilder = security.plugins?.listeners.some(({ principalBuilder }) => principalBuilder !== null) ?? false;
  const principals = new Principals(securityAt(security, port?.names ?? []));
  return ({ caller, sasl }, socket, { via, identity }) => {
    // Another listener may be open to clients that cannot use the one between the controllers.
    if (relay === null || port === undefined || !port.names.includes(via)) return false;
    const isAnonymous = caller?.isAnonymous ?? true;
    if (relay.user !== null) return sasl?.isLoggedInAs(relay.user) ?? false;
    if (port.security.protocol !== 'mtls') return isAnonymous;
    const own = socket instanceof TLSSocket ? socket.getX509Certificate() : undefined;
    if (own === undefined || identity.certificate === null) return false;
    if (hasBuilder) return !isAnonymous && isDeepStrictEqual(namesIn(own.raw), namesIn(identity.certificate.raw));
    const { name } = principals.of(own);
    return name !== null && caller?.name === name;
  };
}

/** A principal builder may use any of these. They stay the same when a certificate is renewed. */
function namesIn(certificate: Buffer): readonly string[] {
  const { subject, issuer, extensions } = fieldsOf(certificate);
  return [subject, issuer, extensions.get(EXTENSIONS.altNames)].map(hex);
}

/** `containment`: of the connection whose requests are relayed. */
function linesOver(tls: ChannelTls, containment?: Containment): OpenLine {
  return (to, done) => {
    const address = addressText(to);
    const abort = new AbortController();
    // What a callback throws must not become the rejection of a promise.
    const settle = <T>(result: Promise<T>, callback: (result: T | ReturnType<typeof failureOf>) => void): void =>
      void result
        .catch((thrown) => failureOf(address, thrown))
        .then((value) => queueMicrotask(() => (containment?.around(callback) ?? callback)(value)));
    const lineOf = (connection: OutgoingConnection): RelayLine => ({
      program: connection.program,
      apiKeys: connection.versions.apiKeys,
      isUsable: () => connection.isUsable,
      exchange: (request, callback) =>
        settle(
          connection.exchange(request).then((frame) => ({ frame })),
          callback,
        ),
    });
    settle(OutgoingConnection.open(tls, address, 'quorate-relay', abort.signal).then(lineOf), done);
    return () => abort.abort(new QuorateError('UNREACHABLE', 'the connection was closed'));
  };
}
