/** The two ways in which a page runs queries for its user. Neither returns a topic that the user may not describe. */
import type { Command } from '../../../schema/commands/commands.ts';
import type { HttpRequest } from '../../http/http-route.ts';
import type { ConsoleReader } from '../console-client.ts';
import { viewerOf, visibleReply } from './visible-topics.ts';

/** Each query is authorized where it runs, with the user's own principal and host. */
export function asUser(client: ConsoleReader, user: HttpRequest): ConsoleReader {
  return readerOf(client, user, user);
}

/**
 * The queries run with the rights of the controller. This is for checks and plans, which look at configs that they do
 * not show.
 */
export function asController(client: ConsoleReader, user: HttpRequest): ConsoleReader {
  return readerOf(client, user, undefined);
}

function readerOf(client: ConsoleReader, request: HttpRequest, sender: HttpRequest | undefined): ConsoleReader {
  const viewer = viewerOf(client.node, request);
  return {
    node: client.node,
    addresses: () => client.addresses(),
    execute: async <C extends Command>(command: C) => visibleReply(viewer, await client.execute(command, sender)),
    executeHere: async <C extends Command>(command: C) =>
      visibleReply(viewer, await client.executeHere(command, sender)),
    describeQuorum: () => client.describeQuorum(),
    describeQuorumHere: () => client.describeQuorumHere(),
    describeCluster: (options) => client.describeCluster(options),
    describeElectionHistory: (options) => client.describeElectionHistory(options),
  };
}
