/**
 * Recognises ports that a client cannot use: of another program, with TLS if the client has plain text, or the other
 * way round.
 */
import { get } from 'node:http';
import { connect } from 'node:tls';
import { type ServiceError, status as Status } from '@grpc/grpc-js';
import { type Failure, failure } from '../base/error.ts';
import { LOGIN_REFUSED } from '../net/channel/channel-tls.ts';
import { nameLookups } from '../net/channel/name-lookups.ts';
import { wordsOf } from '../net/channel/status.ts';
import { hideChain, optionsForCheck, UNTRUSTED_SERVER } from '../net/tls/tls-client.ts';

/** Timeout for a port that accepts connections and sends nothing. Milliseconds. */
const HANDSHAKE_MS = 1_000;

const NO_GRPC =
  "this port does not speak gRPC, so it may be the web console or another program: give the address of a controller's listener";

const A_BROKER =
  "this is a Kafka broker, but Quorate's commands go to a controller: give an address from " +
  'controller.quorum.bootstrap.servers or controller.quorum.voters (often port 9093), or use -c server.properties';

/**
 * Why connecting cannot work there with this client's settings, and what to do; null: the error does not show it.
 * CLUSTER_AUTHORIZATION_FAILED: the login was refused.
 */
export function foreignPort(hasTls: boolean, error: ServiceError): Failure | null {
  if (error.details.includes(LOGIN_REFUSED)) return failure('CLUSTER_AUTHORIZATION_FAILED', wordsOf(error));
  const found = foundInstead(hasTls, error);
  return found === null ? null : failure('UNREACHABLE', found);
}

function foundInstead(hasTls: boolean, error: ServiceError): string | null {
  const { code, details } = error;
  if (code === Status.UNIMPLEMENTED) return 'this port has a gRPC server that is not Quorate: check the port number';
  if (code !== Status.UNAVAILABLE) return null;
  if (!hasTls && /Protocol error/.test(details)) return NO_GRPC;
  if (!hasTls) return null;
  if (/wrong version number|packet length too long|http request/.test(details))
    return 'this port has no TLS: leave out --tls-ca (in the library, the option tls)';
  const [, problem] = wordsOf(error).split(UNTRUSTED_SERVER);
  if (problem === undefined) return null;
  if (problem.includes('has expired')) return `${problem}: renew it (docs/security.md, "Renew certificates")`;
  const where = 'the trusted ones are in --tls-ca, in ssl.truststore.location or, in the library, in tls.caFile';
  return problem.includes('trusted certificate authority') ? `${problem}; ${where}` : problem;
}

/**
 * The same for a port that accepted a connection and closed it without sending anything. Kafka's brokers do that, and
 * for a client without TLS also TLS ports and web servers, so this function tries their protocols.
 */
export async function silentPort(address: string, hasTls: boolean): Promise<string | null> {
  const colon = address.lastIndexOf(':');
  const name = address.slice(0, colon).replace(/^\[|\]$/g, '');
  const [host] = await nameLookups.addressesOf(name).catch(() => []);
  if (host === undefined) return null;
  const port = Number(address.slice(colon + 1));
  const isTlsPort = hasTls || (await probeTls(host, port));
  // Loaded only now, because most commands never need Kafka's protocol.
  const { probePort } = await import('../brokers/probe/probe-port.ts');
  const { kind } = await probePort({ host, port }, { hasTls: isTlsPort, timeoutMs: HANDSHAKE_MS });
  if (kind === 'broker') return A_BROKER;
  if (hasTls) return null;
  if (isTlsPort) return 'this port has TLS: give the CA certificate with --tls-ca (in the library, tls.caFile)';
  return (await probeHttp(host, port)) ? NO_GRPC : null;
}

export function isSilent({ code, details }: ServiceError): boolean {
  return code === Status.UNAVAILABLE && /Failed to connect|Connection closed before|ECONNRESET/.test(details);
}

function probeTls(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    // No data is sent and nothing trusted, so the certificate does not matter.
    const socket = hideChain(connect({ host, port, ALPNProtocols: ['h2'], ...optionsForCheck(null) }, () => end(true)));
    const end = (responds: boolean): void => {
      socket.destroy();
      resolve(responds);
    };
    socket.setTimeout(HANDSHAKE_MS, () => end(false));
    socket.on('error', () => end(false));
    socket.on('close', () => end(false));
  });
}

function probeHttp(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const request = get({ host, port, agent: false, timeout: HANDSHAKE_MS }, () => end(true));
    const end = (responds: boolean): void => {
      request.destroy();
      resolve(responds);
    };
    request.on('timeout', () => end(false));
    request.on('error', () => end(false));
  });
}
