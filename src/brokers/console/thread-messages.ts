/** The messages between the controller (`broker-thread.ts`) and its thread (`broker-worker.ts`). Types only. */
import type { MessagePort } from 'node:worker_threads';
import type { Failure } from '../../base/error.ts';
import type { SaslUser } from '../../base/sasl.ts';
import type { BrokerLogin } from '../broker-login.ts';
import type { BrokerReader } from './broker-reader.ts';

/** The queries are the public methods of the reader. */
export type ConsoleQuery = keyof BrokerReader;

/** A login in Java stays in the controller's thread, which serves it at `port` (`thread-login.ts`). */
export interface RemoteLogin {
  readonly mechanism: string;
  readonly port: MessagePort;
}

export interface WorkerLogin extends Omit<BrokerLogin, 'users'> {
  readonly users: readonly (SaslUser | RemoteLogin)[];
}

/** For one connection. The controller sends a {@link LoginStep} to `port`, and gets the broker's bytes back. */
export interface LoginRequest {
  readonly host: string;
  readonly port: MessagePort;
}

export type LoginStep =
  | { readonly kind: 'send'; readonly bytes: Uint8Array }
  | { readonly kind: 'done' }
  | { readonly kind: 'failed'; readonly why: string };

export interface WorkerRequest<K extends ConsoleQuery = ConsoleQuery> {
  readonly id: number;
  readonly login: WorkerLogin;
  readonly query: K;
  readonly args: Parameters<BrokerReader[K]>[0];
}

export type WorkerResult =
  { readonly id: number; readonly result: unknown } | { readonly id: number; readonly failure: Failure };
