/** What a controller observes about brokers' processes, apart from their heartbeats. */
import type { Uuid } from '../uuid.ts';

/** One observation. Every controller makes its own, also while it is not the active one. */
export type BrokerEvidence = ConnectionEvidence | ListenerEvidence | ProcessEvidence;

/**
 * A connection from the broker to this controller. Each `connected` is followed by one `disconnected`, or by one
 * `callsEnded` if the connection carried unary calls. A running broker may close such a connection at any time.
 */
export interface ConnectionEvidence {
  readonly kind: 'connected' | 'disconnected' | 'callsEnded';
  readonly brokerId: number;
}

/** The idle connection from this controller to one of the broker's listeners. */
export interface ListenerEvidence {
  readonly kind: 'listenerAccepted' | 'listenerClosed' | 'listenerRefused';
  readonly brokerId: number;
  readonly brokerEpoch: number;
  /** host:port. */
  readonly address: string;
}

/** The broker's supervisor on this node knows that no process uses the broker's directories. */
export interface ProcessEvidence {
  readonly kind: 'processEnded';
  readonly brokerId: number;
  readonly directories: readonly Uuid[];
}

/** A broker has asked this controller for metadata. It is a sign of life, and says nothing about a crash. */
export interface FetchEvidence {
  readonly kind: 'fetched';
  readonly brokerId: number;
}

/** A connection that a listener closes sooner than this was dropped, as by a proxy without a process behind it. */
export const HELD_AFTER_MS = 100;
/** This many dropped connections in a row count as a refusal. */
export const DROPS_AS_REFUSAL = 3;
