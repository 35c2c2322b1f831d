/** The messages between the controller (`broker-thread.ts`) and its thread (`broker-worker.ts`). Types only. */
import type { Failure } from '../../base/error.ts';
import type { BrokerLogin } from '../broker-login.ts';
import type { BrokerReader } from './broker-reader.ts';

/** The queries are the public methods of the reader. */
export type ConsoleQuery = keyof BrokerReader;

export interface WorkerRequest<K extends ConsoleQuery = ConsoleQuery> {
  readonly id: number;
  readonly login: BrokerLogin;
  readonly query: K;
  readonly args: Parameters<BrokerReader[K]>[0];
}

export type WorkerResult =
  | { readonly id: number; readonly result: unknown }
  | { readonly id: number; readonly failure: Failure };
