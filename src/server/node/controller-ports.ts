/**
 * Opens the ports of a controller as configured. The first port, that of QUORATE, speaks gRPC and Kafka's protocol. The others are for
 * Kafka's brokers and speak only Kafka's protocol. Owns the ports and the certificates. At every start, it logs a warning for each port
 * that is open to everybody.
 */

import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { type Address, addressText, isWildcardHost } from '../../config/address.ts';
import { type NodeConfig, type PortConfig, QUORATE } from '../../config/config.ts';
import { certificatePurposes } from '../../config/node-config.ts';
import type { PortLog } from '../../net/port/failed-handshakes.ts';
import { type Arrival, clientOf, Port } from '../../net/port/port.ts';
import type { TokenSource } from '../../net/sasl/known-tokens.ts';
import type { CredentialSource } from '../../net/sasl/known-users.ts';
import { TlsSource } from '../../net/tls/tls-source.ts';
import { type AccessLog, type Connected, Gate, type GateOptions } from '../access/gate.ts';
import type { AccessRules } from '../access/principals.ts';
import type { GrpcServer } from '../grpc/server.ts';
import type { HttpListener, Login } from '../http/http-listener.ts';
import type { KafkaListener } from '../kafka/listener.ts';
import { RefusalLog } from '../kafka/refusal-log.ts';
import type { UserInGrpc } from '../kafka/sasl-session.ts';
import type { Logger } from './logger.ts';
import { loginOptionsOf } from './login-options.ts';
import { Logins } from './logins.ts';

/** How a port is protected. */
export interface Protection {
  /** Certificate, key and the authorities for client certificates; null: plain text. */
  readonly tls: TlsSource | null;
  /** Clients must present a certificate. */
  readonly mutual: boolean;
  /** Clients without a certificate must log in with a password. */
  readonly hasPasswords: boolean;
  /** Who may do what; null: everybody may do everything. */
  readonly access: AccessRules | null;
}

/** The servers that take the connections. */
export interface Servers {
  /** The rules for checking clients on a port. */
  readonly gateOptions: (protection: Protection) => GateOptions;
  readonly grpc: GrpcServer;
  readonly kafka: KafkaListener;
  readonly http: HttpListener;
  /** The metadata with the users and tokens for logins. */
  readonly state: () => CredentialSource & TokenSource;
}

const OPEN: Protection = { tls: null, mutual: false, hasPasswords: false, access: null };

export class ControllerPorts {
  readonly #logger: Logger;
  readonly #prepared: { readonly port: PortConfig; readonly protection: Protection }[] = [];
  readonly #config: NodeConfig;
  readonly #open: Port[] = [];

  /** Reads the certificates. If one cannot be used, throws INVALID_ARGUMENT that names the file. */
  constructor(config: NodeConfig, logger: Logger) {
    this.#logger = logger;
    this.#config = config;
    try {
      for (const port of config.ports) this.#prepared.push({ port, protection: protectionOf(port, config, logger) });
    } catch (thrown) {
      this.close();
      throw thrown;
    }
  }

  /** Protection of the first port. The controller uses its certificate for connections to other controllers, too. */
  get protection(): Protection {
    return this.#prepared[0]?.protection ?? OPEN;
  }

  /** The expiry of each listener's certificate, if it has one. */
  get certificates(): readonly { readonly listener: string; readonly validTo: string }[] {
    return this.#prepared.flatMap(({ port, protection }) => {
      const certificate = protection.tls?.certificate ?? null;
      return certificate === null ? [] : port.names.map((listener) => ({ listener, validTo: certificate.validTo }));
    });
  }

  /** Opens all ports and returns the address of the first. If a port cannot be opened, rejects with INVALID_ARGUMENT that names the address. */
  async open({ grpc, kafka, http, gateOptions, state }: Servers): Promise<string> {
    let first: string | null = null;
    for (const { port, protection } of this.#prepared) {
      const { host } = port;
      const gate = this.#gateOf(protection, gateOptions);
      const login = loginOptionsOf(port, this.#config, gate, state);
      const speaksGrpc = first === null;
      const via = port.names.find((name) => name !== QUORATE) ?? QUORATE;
      const toGrpc = (arrival: Arrival): void => {
        if (speaksGrpc) grpc.take(arrival);
        else arrival.socket.destroy();
      };
      const bound = await Port.open({
        host,
        port: port.port,
        tls: protection.tls,
        mutual: protection.mutual,
        takers: {
          grpc: (arrival) => toGrpc(withoutPassword(arrival, protection)),
          kafka: (arrival) => {
            const caller = gate?.callerOf(connected(withoutPassword(arrival, protection))) ?? null;
            const { socket } = arrival;
            if (login === null) kafka.take(socket, caller, undefined, via);
            else {
              const inGrpc = (left: Socket, user: UserInGrpc): void =>
                toGrpc({ socket: left, certificateProblem: null, ...user });
              kafka.take(socket, caller, { login: login(clientOf(socket)), inGrpc }, via);
            }
          },
        },
        log: (level, event, detail) => this.#logger.log(level, event, detail),
      });
      this.#open.push(bound);
      const where = { host, port: bound.number, tls: protection.tls !== null };
      if (first === null) this.#logger.log('info', 'grpc-listening', where);
      else this.#logger.log('info', 'kafka-listening', where);
      first ??= addressText({ host, port: bound.number });
    }
    if (this.#config.http !== null) await this.#openHttp(this.#config.http, { http, gateOptions, state });
    return first ?? '';
  }

  #gateOf(protection: Protection, optionsOf: Servers['gateOptions']): Gate | null {
    if (protection.access === null) return null;
    const log: AccessLog = (level, event, detail) => this.#logger.log(level, event, detail);
    return new Gate(protection.access, log, optionsOf(protection));
  }

  /** Opens the port for browsers, Prometheus and probes, with the protection of the first port. */
  async #openHttp(
    { host, port }: Address,
    { http, gateOptions, state }: Pick<Servers, 'http' | 'gateOptions' | 'state'>,
  ): Promise<void> {
    const { tls, mutual } = this.protection;
    const log: PortLog = (level, event, detail) => this.#logger.log(level, event, detail);
    const gate = this.#gateOf(this.protection, gateOptions);
    const [first] = this.#prepared;
    const login = first === undefined ? null : loginOptionsOf(first.port, this.#config, gate, state);
    const failures = new RefusalLog((peer, message) =>
      this.#logger.log('warn', 'authentication-failed', { peer, message }),
    );
    const logins = new Logins();
    const loginOf = (socket: Socket): Login | null => {
      if (login === null) return null;
      const peer = clientOf(socket);
      const failed = (message: string): void => failures.note(socket.remoteAddress ?? '', peer, message, message);
      return (name, password) => logins.login(login(peer), name, password, failed);
    };
    const bound = await Port.open({
      host,
      port,
      tls,
      mutual,
      takers: {
        grpc: ({ socket }) => socket.destroy(),
        kafka: ({ socket }) => socket.destroy(),
        http: (arrival) =>
          http.take(
            arrival.socket,
            gate?.callerOf(connected(withoutPassword(arrival, this.protection))) ?? null,
            loginOf(arrival.socket),
          ),
      },
      log,
    });
    this.#open.push(bound);
    const url = `${tls === null ? 'http' : 'https'}://${addressText({ host: isWildcardHost(host) ? 'localhost' : host, port: bound.number })}/`;
    this.#logger.log('info', 'http-listening', { url });
  }

  /** Stops accepting connections and reloading certificates. */
  close(): void {
    for (const port of this.#open) port.close();
    for (const { protection } of this.#prepared) protection.tls?.close();
  }
}

/** Marks clients as not authenticated if the port requires a password. */
function withoutPassword(arrival: Arrival, { mutual, hasPasswords }: Protection): Arrival {
  return hasPasswords && !mutual ? { ...arrival, certificateProblem: 'it is not authenticated' } : arrival;
}

function connected({ socket, certificateProblem }: Arrival): Connected {
  const certificate = certificateProblem === null && socket instanceof TLSSocket ? socket.getPeerCertificate() : null;
  return { peer: clientOf(socket), certificate, certificateProblem };
}

function protectionOf(port: PortConfig, config: NodeConfig, logger: Logger): Protection {
  const { protocol, sasl, ...files } = port.security;
  const hasPasswords = sasl !== null;
  const isGuarded = protocol === 'mtls' || hasPasswords || config.security.authorizer === 'acls';
  if (!isGuarded) warnOpen(port, config, logger);
  const access = isGuarded ? config.security : null;
  if (protocol === 'plaintext') return { ...OPEN, hasPasswords, access };
  const tls = new TlsSource(
    { ...files, purposes: certificatePurposes(config, port) },
    {
      reloaded: (certificate) => logger.log('info', 'certificates-reloaded', { ...certificate }),
      refused: (error) => logger.log('error', 'certificates-refused', { message: error.message }),
    },
  );
  logger.log('info', 'certificates-loaded', { protocol, ...tls.certificate });
  const mutual = protocol === 'mtls';
  return { tls, mutual, hasPasswords, access };
}

function warnOpen(port: PortConfig, config: NodeConfig, logger: Logger): void {
  const { protocol } = port.security;
  const [listener = ''] = port.names;
  const secrecy = protocol === 'plaintext' ? ', and others on the network can read and change the traffic' : '';
  logger.log('warn', 'listener-open', {
    listener,
    address: addressText(port),
    protocol,
    principal: config.security.anonymousPrincipal,
    message: `every client that reaches this listener may do everything, even change the quorum${secrecy}; set security.listeners.${listener}.protocol to mtls unless you trust the network`,
  });
}
