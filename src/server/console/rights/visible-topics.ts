/** Leaves the topics that a user may not describe out of the console's responses. */

import { type Sight, withoutHidden, withoutHiddenNames } from '../../../controller/access/hidden-topics.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { Reply } from '../../../schema/commands/commands.ts';
import type { HttpRequest } from '../../http/http-route.ts';
import type { NameFilter, RequestRights } from '../../http/request-rights.ts';
import type { ConsoleNode } from '../console-node.ts';

export const DESCRIBE_TOPIC = { operation: 'DESCRIBE', resourceType: 'TOPIC' } as const;

/** The rights of a request, and the node whose topics it shows. */
export interface Viewer {
  readonly rights: RequestRights;
  readonly state: () => ReadonlyState;
}

export function viewerOf({ driver }: Pick<ConsoleNode, 'driver'>, { rights }: Pick<HttpRequest, 'rights'>): Viewer {
  return { rights, state: () => driver.inspect().state };
}

/** Which of the present topics the user may describe; null: all. */
export function visibleTopics({ rights, state }: Viewer): Promise<NameFilter | null> {
  return rights.filter(DESCRIBE_TOPIC, () => Array.from(state().topics.all(), ({ name }) => name));
}

/** For a reply that was made with the rights of the controller, or by a leader that does not know the user. */
export function visibleReply<R extends Reply>(viewer: Viewer, reply: R): Promise<R> {
  return filtered(viewer, reply, withoutHidden);
}

/** Replaces the names of hidden partitions in all sentences of a response. */
export function visibleTexts<T>(viewer: Viewer, response: T): Promise<T> {
  return filtered(viewer, response, withoutHiddenNames);
}

/** `hide` runs twice for a Java authorizer: the first run finds the topics that it must be asked about. */
export async function filtered<T>(viewer: Viewer, value: T, hide: (value: T, sight: Sight) => T): Promise<T> {
  const { topics } = viewer.state();
  const maySee = await viewer.rights.filter(DESCRIBE_TOPIC, () => {
    const names = new Set<string>();
    hide(value, { maySee: (name) => Boolean(names.add(name)), topics });
    return names;
  });
  return maySee === null ? value : hide(value, { maySee, topics });
}
