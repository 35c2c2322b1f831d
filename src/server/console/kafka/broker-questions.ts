/**
 * Questions that only Kafka's brokers can answer, and the messages between the controller (`broker-thread.ts`) and the thread that asks
 * them (`broker-worker.ts`). Types only.
 */
import type { SaslUser } from '../../../base/sasl.ts';
import type { Address } from '../../../config/address.ts';
import type { BrokerReader } from './broker-reader.ts';

export interface BrokerAddress extends Address {
  readonly id: number;
}

/** How to connect to the brokers for a user of the console. */
export interface BrokerLogin {
  /** All active brokers; at least one. */
  readonly brokers: readonly BrokerAddress[];
  /** null: in plain text. `ca`: PEM; null: the authorities that Node knows. */
  readonly tls: { readonly ca: string | null } | null;
  /** Tried in this order until the brokers accept one; empty: connect without a login. */
  readonly users: readonly SaslUser[];
}

/** The questions are the public methods of the reader. */
export type BrokerQuestion = keyof BrokerReader;

/** From the controller to the thread. */
export interface Asked<K extends BrokerQuestion = BrokerQuestion> {
  readonly id: number;
  readonly login: BrokerLogin;
  readonly question: K;
  readonly asked: Parameters<BrokerReader[K]>[0];
}

/** From the thread to the controller. */
export type Answered =
  | { readonly id: number; readonly answer: unknown }
  | { readonly id: number; readonly failure: { readonly code: string | null; readonly message: string } };
