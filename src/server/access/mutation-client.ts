/** The client that creates or deletes partitions, as quotas identify it. */
import type { Command, MutationClient } from '../../schema/commands/commands.ts';

/** `principal`: `User:name`; null: the client did not have to authenticate. */
export function mutationClient(principal: string | null, clientId: string | null, isStrict: boolean): MutationClient {
  const user = principal === null ? 'ANONYMOUS' : principal.slice(principal.indexOf(':') + 1);
  return { user, clientId: clientId ?? '', isStrict };
}

/** Adds the client to a command if quotas need it. */
export function givenBy(command: Command, principal: string | null): Command {
  switch (command.kind) {
    case 'CreateTopics':
    case 'DeleteTopics':
    case 'CreatePartitions':
      return Object.assign({}, command, { client: mutationClient(principal, null, true) });
    default:
      return command;
  }
}
