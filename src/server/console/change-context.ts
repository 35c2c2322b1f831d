/** What the functions that make the console's changes get. */
import type { GroupRequests, LogRequests } from '../../client/broker-requests.ts';
import type { DisksOf } from '../../client/moves/cluster-space.ts';
import type { Command, Replies } from '../../schema/commands/commands.ts';
import type { HttpRequest } from '../http/http-route.ts';
import type { ChangeRequest } from './change-request.ts';
import type { ConsoleClient } from './console-client.ts';

export type Change<K extends ChangeRequest['kind']> = Extract<ChangeRequest, { readonly kind: K }>;

/** What is needed to make one change. */
export interface ChangeContext {
  readonly client: ConsoleClient;
  /** Who has requested the change. Kafka's brokers are asked with its login. */
  readonly session: HttpRequest;
  /** Runs a command with the rights of that user. */
  readonly execute: <C extends Command>(command: C) => Promise<Replies[C['kind']]>;
  /** Asks the brokers about groups, with the rights of that user. */
  readonly groups: GroupRequests;
  readonly logs: LogRequests;
  /** Asks the brokers for their free space, with the rights of that user. */
  readonly disksOf: DisksOf;
  /** The command line with these words. */
  readonly line: (...words: readonly string[]) => string;
}
