/** Starts the watch of a node with the addresses, logins and certificates of its configuration. */

import { must } from '../../base/assert.ts';
import { caught, QuorateError } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import { ClientSecurity } from '../../client/client-tls.ts';
import { addressText } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import { hostEnvironmentOf } from '../../config/host-environment.ts';
import { loadReplicaListener, type ReplicaListener } from '../../config/kafka/kafka-broker-login.ts';
import { quorateAddresses } from '../../config/listeners.ts';
import type { BrokerListener } from '../../metadata/records.ts';
import type { ChannelTls } from '../../net/channel/channel-tls.ts';
import type { ReportAccess } from '../../server/runtime/start-controller.ts';
import type { NodeBroker } from '../configured-node.ts';
import type { ReportedRun } from '../supervisor/restart/own-run.ts';
import { LimitWatch } from '../watch/limits/limit-watch.ts';
import { ListenerChecks } from '../watch/listeners/listener-checks.ts';
import { ListenerMemory } from '../watch/listeners/listener-memory.ts';
import { visitListener } from '../watch/listeners/visit-listener.ts';
import { connectToVoter } from '../watch/voters/connect-to-voter.ts';
import { VoterChecks } from '../watch/voters/voter-checks.ts';
import { NodeWatch, type NodeWatchOptions, type OwnBroker } from './node-watch.ts';
import { LocalLink, RemoteLink } from './report-link.ts';
import type { KnownControllers } from './reporter.ts';

/** Ends the watch. */
export type StopWatch = () => void;

/** `own` returns null while the node is a stand-in. `broker` null: the node has only a controller. */
export function watchBesideController(
  config: NodeConfig,
  own: () => ReportAccess | null,
  broker: OwnBroker | null,
  limits: LimitWatch,
  log: Log,
  run?: ReportedRun,
): StopWatch {
  const ownAddresses = quorateAddresses(config.endpoints);
  const controllers: KnownControllers = {
    addresses: () => own()?.addresses() ?? [],
    leader: () => own()?.leader() ?? null,
    openLink(address) {
      const { submit, tls } = must(own(), 'only a node with a controller reports');
      return ownAddresses.includes(address) ? new LocalLink(submit) : new RemoteLink(address, tls);
    },
  };
  const named = caught(() => loadReplicaListener(config.file, hostEnvironmentOf({ override: config.overrides })));
  const listener = named instanceof QuorateError ? null : named;
  const onBusyTopics = (names: readonly string[]): void => own()?.noteBusyTopics(names);
  const options = { nodeId: config.nodeId, broker, controllers, mayReport: () => own() !== null, limits, log };
  const clusterId = (): string | undefined => own()?.clusterId;
  const rack = config.kafkaConfigs?.['broker.rack']?.trim() || undefined;
  return start({ ...options, clusterId, rack, isWithKafka: () => own() === null, onBusyTopics, run }, listener, {
    dir: broker?.dirs[0] ?? config.dir,
    controllerListeners: advertisedBy(config),
    controllerCertificate: () => own()?.tls.context ?? null,
    votersListener: null,
    votersLogin: () => must(own(), 'only a node with a controller is given voters').tls,
  });
}

/** What a node without a controller knows of those of its cluster. */
export interface ClusterControllers {
  readonly clusterId: string | undefined;
  /** Kafka's would log each report as an invalid request. Neither of these is true until they have responded. */
  areQuorate(): boolean;
  areKafka(): boolean;
}

export function watchBroker(
  node: NodeBroker,
  broker: OwnBroker,
  { clusterId, areQuorate, areKafka }: ClusterControllers,
  log: Log,
  own: Pick<NodeWatchOptions, 'run' | 'setup' | 'onSilent'> = {},
): StopWatch {
  const security = caught(() => {
    const { tls, sasl } = node.controllerLogin();
    const onRefused = ({ message }: QuorateError): void => log('warn', 'node-report-failed', { error: message });
    return new ClientSecurity({ ...(tls && { tls }), ...(sasl && { sasl }) }, onRefused);
  });
  if (security instanceof QuorateError) {
    log('warn', 'node-report-failed', { error: security.message });
    return () => {};
  }
  const controllers: KnownControllers = {
    addresses: () => node.controllers.map(addressText),
    leader: () => null,
    openLink: (address) => new RemoteLink(address, security.channels),
  };
  const limits = LimitWatch.withoutController();
  const options = { nodeId: node.nodeId, broker, controllers, mayReport: areQuorate, limits, log, ...own };
  const stop = start({ ...options, clusterId: () => clusterId, isWithKafka: areKafka }, node.replicaListener, {
    dir: must(broker.dirs[0], 'a broker has a directory'),
    controllerListeners: [],
    controllerCertificate: () => null,
    votersListener: node.controllerListener,
    votersLogin: () => security.channels,
  });
  return () => {
    stop();
    security.close();
  };
}

interface OwnParts {
  /** Where the node remembers which listeners have worked. */
  readonly dir: string;
  readonly controllerListeners: readonly BrokerListener[];
  /** It is also shown to brokers if the node's file has none for their listener. */
  readonly controllerCertificate: NodeWatchOptions['secureContext'];
  /** The name of the listener at which the node connects to the voters; null: the one for controllers. */
  readonly votersListener: string | null;
  votersLogin(): ChannelTls;
}

/** Each address once, under its name in the file. */
function advertisedBy({ endpoints, security }: NodeConfig): readonly BrokerListener[] {
  const distinct = new Map(endpoints.map((endpoint) => [addressText(endpoint), endpoint]));
  return [...distinct.values()].map(({ name, host, port }) => {
    const { protocol } = security.listeners[name] ?? security.listeners.QUORATE;
    // A check never logs in, so SASL makes no difference.
    return { name, host, port, securityProtocol: protocol === 'plaintext' ? 'PLAINTEXT' : 'SSL' };
  });
}

function start(
  options: Omit<NodeWatchOptions, 'listenerName' | 'secureContext'>,
  listener: ReplicaListener | null,
  { dir, controllerListeners, controllerCertificate, votersListener, votersLogin }: OwnParts,
): StopWatch {
  const logError = ({ message }: QuorateError): void => options.log('warn', 'probe-failed', { error: message });
  const tls = listener?.tls ?? null;
  const read = tls === null ? null : caught(() => new ClientSecurity({ tls }, logError));
  if (read instanceof QuorateError) logError(read);
  const security = read instanceof QuorateError ? null : read;
  const secureContext = () => security?.channels.context ?? controllerCertificate();
  const own = { controllerListeners, boundNames: options.broker?.listenerNames };
  const openListenerChecks = (nowMs: () => number): ListenerChecks =>
    new ListenerChecks(own, {
      nodeId: options.nodeId,
      memory: new ListenerMemory(dir, options.log),
      nowMs,
      wallMs: Date.now,
      secureContext: ({ role }) => (role === 'BROKER' ? secureContext() : controllerCertificate()),
      visit: visitListener,
    });
  const openVoterChecks = (nowMs: () => number): VoterChecks =>
    new VoterChecks(votersListener, {
      nowMs,
      random: Math.random,
      connect: (address, done) => connectToVoter(address, votersLogin(), done),
    });
  const listenerName = listener?.name ?? null;
  const watch = new NodeWatch({ ...options, listenerName, secureContext, openListenerChecks, openVoterChecks });
  return () => {
    // The node must also stop while a disk hangs. Work that is interrupted is repeated after the next start.
    void watch.close();
    security?.close();
  };
}
