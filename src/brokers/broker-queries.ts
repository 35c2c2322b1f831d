/**
 * Requests that only Kafka's brokers can answer, and the messages between the controller (`broker-thread.ts`) and the
 * thread that asks them (`broker-worker.ts`). Types only.
 */

import type { SecureContextOptions } from 'node:tls';
import type { SaslUser } from '../base/sasl.ts';
import type { BrokerAddress } from './broker-connections.ts';
import type { ConfigReader } from './config-reader.ts';
import type { BrokerReader } from './console/broker-reader.ts';
import type { ReplicaReader } from './replica-reader.ts';
import type { SizeReader } from './size-reader.ts';

/** How to connect to the brokers. */
export interface BrokerLogin {
  /** The brokers to ask; at least one. */
  readonly brokers: readonly BrokerAddress[];
  /** null: in plain text. */
  readonly tls: { readonly context: SecureContextOptions; readonly checksHostName: boolean } | null;
  /** Tried in this order until the brokers accept one; empty: connect without a login. */
  readonly users: readonly SaslUser[];
}

/** The requests are the public methods of the readers. */
export type Readers = Pick<BrokerReader, keyof BrokerReader> &
  Pick<ReplicaReader, keyof ReplicaReader> &
  Pick<ConfigReader, 'configs'> &
  Pick<SizeReader, keyof SizeReader>;
export type BrokerQuery = keyof Readers;

/** From the controller to the thread. */
export interface WorkerRequest<K extends BrokerQuery = BrokerQuery> {
  readonly id: number;
  readonly login: BrokerLogin;
  readonly query: K;
  readonly args: Parameters<Readers[K]>[0];
}

/** From the thread to the controller. */
export type WorkerResult =
  | { readonly id: number; readonly result: unknown }
  | { readonly id: number; readonly failure: { readonly code: string | null; readonly message: string } };
