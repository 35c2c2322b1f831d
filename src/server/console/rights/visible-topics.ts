/** Leaves the topics that a user may not describe out of the console's responses. */

import { withoutHidden } from '../../../controller/access/allowed-part.ts';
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

/** A word such as `orders-0`. Host names look the same, but go on with a port or a domain. */
const PARTITION = /(?<![\w.-])([\w.-]+)-\d+(?![\w-]|[.:]\w)/g;
const HIDDEN_PARTITION = '(a hidden partition)';
/** In the reason of a move job. */
const TOPIC = /(?<=replication factor \d+ for )topic ([\w.-]*[\w-])/g;

export function viewerOf({ driver }: Pick<ConsoleNode, 'driver'>, { rights }: Pick<HttpRequest, 'rights'>): Viewer {
  return { rights, state: () => driver.inspect().state };
}

/** Which of the present topics the user may describe; null: all. */
export function visibleTopics({ rights, state }: Viewer): Promise<NameFilter | null> {
  return rights.filter(DESCRIBE_TOPIC, () => Array.from(state().topics.all(), ({ name }) => name));
}

/** For a reply that was made with the rights of the controller, or by a leader that does not know the user. */
export async function visibleReply<R extends Reply>(viewer: Viewer, reply: R): Promise<R> {
  const visible = await filtered(viewer, reply, withoutHidden);
  return reply.kind === 'Explain' || reply.kind === 'DescribeMoveJobs' ? visibleTexts(viewer, visible) : visible;
}

/** Replaces the names of hidden partitions in all sentences of a response, such as the reasons why a broker is sick. */
export function visibleTexts<T>(viewer: Viewer, response: T): Promise<T> {
  const { topics } = viewer.state();
  return filtered(viewer, response, (value, maySee) =>
    withTexts(value, (text) =>
      text
        .replace(TOPIC, (words, topic: string) => (maySee(topic) ? words : 'a hidden topic'))
        .replace(PARTITION, (word, topic: string) => {
          const isVisibleTopic = topics.byName(word) !== undefined && maySee(word);
          return isVisibleTopic || topics.byName(topic) === undefined || maySee(topic) ? word : HIDDEN_PARTITION;
        }),
    ),
  );
}

/** `hide` runs twice for a Java authorizer: the first run finds the topics that it must be asked about. */
export async function filtered<T>({ rights }: Viewer, value: T, hide: (value: T, maySee: NameFilter) => T): Promise<T> {
  const maySee = await rights.filter(DESCRIBE_TOPIC, () => {
    const names = new Set<string>();
    hide(value, (name) => Boolean(names.add(name)));
    return names;
  });
  return maySee === null ? value : hide(value, maySee);
}

function withTexts<T>(value: T, change: (text: string) => string): T {
  if (typeof value === 'string') return change(value) as T;
  if (Array.isArray(value)) return value.map((item) => withTexts(item, change)) as T;
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withTexts(inner, change)])) as T;
}
