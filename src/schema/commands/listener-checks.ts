/** What a new connection gets at each advertised listener: the nodes' checks, and the query for the verdicts. */
import type { BrokerListener } from '../../metadata/records.ts';
import { absentAs, bool, enumOf, nodeId, optional, port, repeated, string, uint64, wrappedList } from '../fields.ts';
import { message } from '../message.ts';
import { listener, securityProtocol } from './broker-listener.ts';
import { query } from './declared.ts';
import { onCluster } from './needs.ts';
import { consistency, type Query, type QueryReply, readFrom } from './query.ts';

/** The part of a node that serves a listener. */
export type ListenerRole = 'BROKER' | 'CONTROLLER';

/** Identifies a listener, whatever its address is. */
export interface ListenerId {
  readonly nodeId: number;
  readonly role: ListenerRole;
  readonly name: string;
}

/** The certificate that a listener has shown to a new connection. */
export interface ServedCertificate {
  readonly subject: string;
  readonly serialNumber: string;
  /** Milliseconds since 1970. */
  readonly expiryTimestampMs: number;
  /** The authority in its chain that expires first, if that is before the certificate itself; otherwise null. */
  readonly authority: ExpiringAuthority | null;
}

/** An authority in the chain of a {@link ServedCertificate}. */
export interface ExpiringAuthority {
  readonly subject: string;
  /** Milliseconds since 1970. */
  readonly expiryTimestampMs: number;
}

/** A listener for a node to check. */
export interface ListenerTarget extends ListenerId, BrokerListener {
  /** The broker's epoch, or the id of the controller's run. A result counts only for the same one. */
  readonly incarnation: string;
  /** Another listener that is advertised at the same address, in words; null: there is none. */
  readonly sharedWith: string | null;
}

/** What the active controller asks of a node. */
export interface ListenerOrders {
  readonly clusterId: string;
  readonly check: readonly ListenerTarget[];
  /** The node must forget that these have worked. */
  readonly forget: readonly ListenerId[];
}

/**
 * FAILS: something that has worked no longer does, or no client could use the listener. SLOW: it has worked, and the
 * response is overdue. UNVERIFIED: it does not work for this node, and never has.
 */
export type ListenerOutcome = 'WORKS' | 'FAILS' | 'SLOW' | 'UNVERIFIED';

/** The result of a node's last check of a listener. */
export interface ListenerResult {
  readonly incarnation: string;
  readonly outcome: ListenerOutcome;
  /** What is wrong, as a clause; null: nothing. */
  readonly detail: string | null;
  /** For how long the checks have failed or been slow, up to a minute. */
  readonly failingForMs: number;
  /** Whether the broker has confirmed its id and its cluster. */
  readonly isIdentified: boolean;
  /** null: none was seen. */
  readonly certificate: ServedCertificate | null;
}

/** What a node knows about a listener that it checks or remembers. */
export interface ListenerSighting extends ListenerId {
  /** Whether it has ever worked for this node, at any address. */
  readonly hasWorked: boolean;
  /** null: there is none yet. */
  readonly result: ListenerResult | null;
}

/** The part of a node's report that is about listeners. */
export interface ListenerReport {
  /** What the node's controller advertises. */
  readonly controllerListeners: readonly BrokerListener[];
  /** The names of the listeners that the node's broker binds. Left out: it has no broker. */
  readonly boundNames?: readonly string[] | undefined;
  readonly sightings: readonly ListenerSighting[];
}

/**
 * PENDING: a check is under way, or a failure is not confirmed yet. PAUSED: the node is not expected to serve.
 * UNCHECKED: the nodes cannot check the listener, or must not.
 */
export type ListenerState = 'WORKING' | 'FAILING' | 'PENDING' | 'PAUSED' | 'UNCHECKED';

/** What the checks of all nodes say about a listener. */
export interface ListenerVerdict extends ListenerId {
  /** host:port; null: it is no longer advertised. */
  readonly address: string | null;
  readonly state: ListenerState;
  /** Whether a node remembers that it has worked, at any address. */
  readonly hasWorked: boolean;
  /** The reason for the state, or a flaw that a working listener has always had, as a clause. */
  readonly detail: string | null;
  /** For how long the checks have failed, up to a minute. */
  readonly failingForMs: number;
  /** Whether the broker has confirmed its id and its cluster. Kafka does that since 4.4, on listeners without SASL. */
  readonly isIdentified: boolean;
  /** null: none was seen. */
  readonly certificate: ServedCertificate | null;
}

/** Says for each advertised listener of Kafka's brokers and of the controllers whether a new connection works. */
export interface DescribeListenersCommand extends Query {
  readonly kind: 'DescribeListeners';
}

/** The reply to {@link DescribeListenersCommand}. */
export interface DescribeListenersReply extends QueryReply {
  readonly kind: 'DescribeListeners';
  /** Empty unless the active controller replies. */
  readonly listeners: readonly ListenerVerdict[];
}

const ID_FIELDS = {
  nodeId: [1, nodeId],
  role: [2, enumOf<ListenerRole>({ BROKER: 1, CONTROLLER: 2 }, { noun: 'role' })],
  name: [3, string],
} as const;

const authority = message<ExpiringAuthority>({ subject: [1, string], expiryTimestampMs: [2, uint64] });

const certificate = message<ServedCertificate>({
  subject: [1, string],
  serialNumber: [2, string],
  expiryTimestampMs: [3, uint64],
  authority: [4, optional(authority)],
});

const target = message<ListenerTarget>({
  ...ID_FIELDS,
  host: [4, string],
  port: [5, port],
  securityProtocol: [6, securityProtocol],
  incarnation: [7, string],
  sharedWith: [8, optional(string)],
});

export const listenerOrders = message<ListenerOrders>({
  clusterId: [1, string],
  check: [2, repeated(target)],
  forget: [3, repeated(message<ListenerId>(ID_FIELDS))],
});

const result = message<ListenerResult>({
  incarnation: [1, string],
  outcome: [2, enumOf<ListenerOutcome>({ WORKS: 1, FAILS: 2, SLOW: 3, UNVERIFIED: 4 }, { noun: 'outcome' })],
  detail: [3, optional(string)],
  failingForMs: [4, uint64],
  isIdentified: [5, bool],
  certificate: [6, optional(certificate)],
});

export const listenerReport = message<ListenerReport>({
  controllerListeners: [1, repeated(listener)],
  boundNames: [3, absentAs(undefined, wrappedList(string))],
  sightings: [
    2,
    repeated(message<ListenerSighting>({ ...ID_FIELDS, hasWorked: [4, bool], result: [5, optional(result)] })),
  ],
});

const verdict = message<ListenerVerdict>({
  ...ID_FIELDS,
  address: [4, optional(string)],
  state: [5, enumOf<ListenerState>({ WORKING: 1, FAILING: 2, PENDING: 3, PAUSED: 4, UNCHECKED: 5 }, { noun: 'state' })],
  hasWorked: [6, bool],
  detail: [7, optional(string)],
  failingForMs: [8, uint64],
  isIdentified: [9, bool],
  certificate: [10, optional(certificate)],
});

export const describeListeners = query<DescribeListenersCommand, DescribeListenersReply>('DescribeListeners', {
  field: 46,
  servedBy: 'active controller',
  request: { consistency: [1, consistency] },
  reply: { listeners: [1, repeated(verdict)], readFrom: [2, readFrom] },
  needs: () => [onCluster('DESCRIBE')],
});
