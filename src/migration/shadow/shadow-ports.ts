/** Opens the two ports of a shadow, with the protection that a controller would have. */
import type { Log } from '../../base/log.ts';
import { addressText, isLoopbackHost } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import { KafkaListener } from '../../server/kafka/listener.ts';
import type { Interceptor } from '../../server/kafka/serving.ts';
import { ControllerPorts } from '../../server/runtime/controller-ports.ts';
import type { NodeLogger } from '../../server/runtime/logger.ts';
import { ownNode } from '../../server/runtime/own-node.ts';
import type { FollowedQuorum } from '../follower/ports.ts';
import type { KafkaLink } from '../kafka-link.ts';
import { ShadowServers } from './shadow-servers.ts';
import { withTokenLogin } from './shadow-token.ts';

/** Quorate's clients log in with Kafka's protocol. Any other request in that protocol ends the connection. */
const ONLY_LOGINS: Interceptor = {
  handlers: {},
  route: ({ api }, _frame, _context, done, serveHere) =>
    api === 'ApiVersions' || api === 'SaslHandshake' || api === 'SaslAuthenticate' ? serveHere() : done(null),
  close: () => {},
};

export interface ServedShadow {
  /** Call this when the follower reports a change. */
  changed(): void;
  close(): Promise<void>;
}

/** Rejects with INVALID_ARGUMENT if a certificate cannot be used, or a port is in use. */
export async function serveShadow(
  quorum: FollowedQuorum,
  link: KafkaLink,
  given: NodeConfig,
  logger: NodeLogger,
  token: string | null = null,
): Promise<ServedShadow> {
  const config = token === null ? given : withTokenLogin(given, token);
  const log: Log = (level, event, detail) => {
    if (event === 'listener-open') warnOpen(config, logger);
    else logger.log(level, event, detail);
  };
  const ports = new ControllerPorts(config, log);
  const servers = new ShadowServers({ quorum, link, config, ports, log, program: 'shadow', token });
  const kafka = new KafkaListener({
    service: servers.service,
    node: ownNode(config, logger),
    listenerName: config.kafkaListenerName,
    maxRequestBytes: config.limits.maxRequestBytes,
    log,
    intercept: () => ONLY_LOGINS,
  });
  const close = (): Promise<void> => {
    ports.close();
    kafka.close();
    return servers.close();
  };
  try {
    await ports.javaLogins.start();
    await ports.open({ grpc: servers.grpc, http: servers.http, kafka }, servers.metadata);
  } catch (thrown) {
    await close();
    throw thrown;
  }
  return { changed: () => servers.changed(), close };
}

/** Replaces the warning of a controller: nothing can be changed here, and loopback is the safe default. */
function warnOpen({ ports, http }: NodeConfig, logger: NodeLogger): void {
  const what = "every client that reaches this address may read the cluster's topics, settings, users and ACLs";
  const todo = 'listen on 127.0.0.1, or give a configuration with security settings (-c)';
  for (const address of [...ports, ...(http === null ? [] : [http])]) {
    if (!isLoopbackHost(address.host))
      logger.log('warn', 'listener-open', { address: addressText(address), message: `${what}: ${todo}` });
  }
}
