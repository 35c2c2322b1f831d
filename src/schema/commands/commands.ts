/**
 * All commands. Each is declared in the file of its subject, and `command-table.ts` is generated from the declarations.
 * Everything that depends on the kind of a command is looked up in {@link COMMANDS}. A command that writes becomes
 * records and a reply. The reply is sent once the log that the command was checked against is stable.
 */
import { type BrokerCommand, COMMANDS, type ReadCommand, type Replies, type WriteCommand } from './command-table.ts';
import type { Declaration } from './declared.ts';

export * from './command-table.ts';
export type * from './query.ts';

/** Any request that `AdminClient.execute` can send. Use `kind` to distinguish them. */
export type Command = ReadCommand | WriteCommand;

export type ReadKind = ReadCommand['kind'];
export type BrokerKinds = BrokerCommand['kind'];

/** The reply to any command. Its `kind` is that of the command. */
export type Reply = Replies[Command['kind']];

/** The declaration of a command. */
export function declarationOf(kind: Command['kind']): Declaration<Command, Reply> {
  return COMMANDS[kind] as Declaration<Command, Reply>;
}

/** Whether the message is a query, or the reply to one. */
export function isRead<T extends { readonly kind: Command['kind'] }>(
  message: T,
): message is Extract<T, { readonly kind: ReadKind }> {
  return COMMANDS[message.kind].isQuery;
}

export function isBrokerCommand(command: Command): command is BrokerCommand {
  return COMMANDS[command.kind].stream === 'session';
}
