/** Makes cases for Kafka's protocol, the library and the console. `command.ts` does so for the command line. */
import { must } from '../../src/base/assert.ts';
import type { AdminClient } from '../../src/client/admin-client.ts';
import type { OutgoingConnection } from '../../src/net/kafka/outgoing-connection.ts';
import { APIS, type ApiName, type RequestFields, type ResponseBody } from '../../src/net/kafka/wire/apis.ts';
import { decodeResponse, encodeRequest } from '../../src/net/kafka/wire/frames.ts';
import type { Command, Replies } from '../../src/schema/commands/commands.ts';
import type { ChangeRequest, ChangeResult } from '../../src/server/console/api.ts';
import { CONSOLE_HEADER } from '../../src/server/http/same-site.ts';
import { type Case, newCase, type Traits } from './case.ts';
import { ADMIN, connect, passwordOf } from './cluster/leader.ts';
import type { SizedCluster } from './cluster/sized-cluster.ts';
import { requireCount, requireNoErrors, sumOf } from './results.ts';

export type Given<T> = (cluster: SizedCluster) => T | Promise<T>;

export interface Details<Response> extends Traits {
  /** Follows the operation in the case's name. */
  readonly what?: string;
  /** Default: a super user. */
  readonly user?: string;
  /** How many items all responses must have together. It is computed before the operation. */
  readonly expects?: readonly [expected: (cluster: SizedCluster) => number, count: (response: Response) => number];
  /** Runs after the operation, and is not timed. */
  readonly afterwards?: (cluster: SizedCluster, responses: readonly Response[]) => unknown;
}

/** `prepare` returns the work that is timed. That returns a function which decodes the responses. */
export function exchange<Response>(
  via: Case['via'],
  operation: string,
  details: Details<Response>,
  prepare: Given<() => Promise<() => readonly Response[]>>,
): Case {
  const { what, user, expects, afterwards } = details;
  const name = [operation, what, user && `as ${user}`].filter(Boolean).join(' ');
  return newCase(via, name, details, async (cluster) => {
    const expected = expects?.[0](cluster) ?? 0;
    const work = await prepare(cluster);
    return async () => {
      const decode = await work();
      const check = (): unknown => {
        const responses = decode();
        if (responses.length === 0) throw new Error('there was nothing to do');
        // The console's views have findings with a code and a message.
        if (via !== 'console') requireNoErrors(responses);
        if (expects !== undefined) requireCount(sumOf(responses, expects[1]), expected);
        return afterwards?.(cluster, responses);
      };
      return { check };
    };
  });
}

/** Sends one request after the other. The client's encoding and decoding are not timed. */
export function kafka<A extends ApiName>(
  api: A,
  requests: Given<readonly RequestFields<A>[]>,
  details: Details<ResponseBody<A>> = {},
): Case {
  return exchange('kafka', api, details, async (cluster) => {
    const { user } = details;
    const connection =
      user === undefined ? cluster.leader.connection : await connect(cluster.controllers, cluster.leader.id, user);
    const version = must(commonVersion(connection, api), `the controller serves ${api}`);
    const frames = (await requests(cluster)).map((body, n) => encodeRequest(api, version, n, 'bench', body));
    return async () => {
      const responses = await inTurn(frames, (frame) => connection.exchange(frame));
      if (user !== undefined) connection.close();
      return () => responses.map((frame) => decodeResponse(api, version, frame).body);
    };
  });
}

/** null: the controller does not serve the request. */
export function commonVersion({ versions }: OutgoingConnection, api: ApiName): number | null {
  const theirs = versions.apiKeys.find(({ apiKey }) => apiKey === APIS[api].key);
  return theirs === undefined ? null : Math.min(theirs.maxVersion, APIS[api].versions[1]);
}

export type Fields<K extends Command['kind']> = Omit<Extract<Command, { readonly kind: K }>, 'kind'>;

/** Executes one command after the other. */
export function library<K extends Command['kind']>(
  kind: K,
  commands: Given<readonly Fields<K>[]>,
  details: Details<Replies[K]> = {},
): Case {
  return exchange('library', kind, details, async (cluster) => {
    const admin = await connectedClient(cluster, details.user);
    const all = (await commands(cluster)).map((fields) => ({ kind, ...fields }) as unknown as Command);
    return async () => {
      const replies = await inTurn(all, (command) => admin.execute(command));
      return () => replies as Replies[K][];
    };
  });
}

/** For a method that does more than to send one command. One that is named after its command counts as that. */
export function method<Result>(
  name: keyof AdminClient | Command['kind'],
  call: (admin: AdminClient, cluster: SizedCluster) => Promise<Result>,
  details: Details<Result> = {},
): Case {
  return exchange('library', name, details, async (cluster) => {
    const admin = await connectedClient(cluster, details.user);
    return async () => {
      const result = await call(admin, cluster);
      return () => [result];
    };
  });
}

/** A GET at the active controller's console. See {@link fillIn} for the words with a colon. */
export function page<Body = unknown>(path: string, details: Details<Body> = {}): Case {
  return exchange('console', path, details, (cluster) => async () => {
    const text = await (await fetchConsole(cluster, fillIn(path, wordsOf(cluster)), details.user)).text();
    return () => [(path.startsWith('/api/') ? JSON.parse(text) : text) as Body];
  });
}

type ChangeFields<K> = Omit<Extract<ChangeRequest, { readonly kind: K }>, 'kind' | 'dryRun'>;

/** A change in the console as its page makes it: a dry run, and unless `isPreview` is set, the change itself. */
export function change<K extends ChangeRequest['kind']>(
  kind: K,
  fields: Given<ChangeFields<K>>,
  { isPreview, ...details }: Details<ChangeResult> & { readonly isPreview?: true } = {},
): Case {
  const name = `/api/changes ${kind}${isPreview ? ' (preview)' : ''}`;
  return exchange('console', name, details, async (cluster) => {
    const request = { kind, ...(await fields(cluster)) };
    const post = async (more: object): Promise<ChangeResult> =>
      (await (await fetchConsole(cluster, '/api/changes', ADMIN, { ...request, ...more })).json()) as ChangeResult;
    return async () => {
      const preview = await post({ dryRun: true });
      if (preview.isNeedless) throw new Error(`there was nothing to do: ${preview.message}`);
      const result = isPreview ? preview : await post({ dryRun: false, planId: preview.plan?.id });
      return () => [result];
    };
  });
}

/** Throws unless the status is 200. */
export async function fetchConsole(
  cluster: SizedCluster,
  path: string,
  user = ADMIN,
  body?: object,
): Promise<Response> {
  const { controllers, leader } = cluster;
  const headers = {
    ...(controllers.isSecure && { authorization: `Basic ${btoa(`${user}:${passwordOf(user)}`)}` }),
    ...(body && { 'content-type': 'application/json', [CONSOLE_HEADER]: '1' }),
  };
  const post = body && { method: 'POST', body: JSON.stringify(body) };
  const response = await fetch(`${controllers.consoleUrl(leader.id)}${path}`, { headers, ...post });
  if (!response.ok) throw new Error(`status ${response.status}: ${await response.text()}`);
  return response;
}

export type Words = Readonly<Record<string, string | number>>;

export function wordsOf(cluster: SizedCluster): Words {
  const { topic, broker, newBroker } = cluster;
  return { topic, partition: 0, broker: broker.id, newBroker: newBroker.id, value: cluster.nextValue() };
}

/** Replaces words such as `:topic`. */
export function fillIn(template: string, words: Words): string {
  return template.replaceAll(
    /(?<!\w):([a-z]\w*)/g,
    (_, word: string) => `${must(words[word], `:${word} has a value`)}`,
  );
}

export async function inTurn<T, R>(items: readonly T[], send: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  for (const item of items) results.push(await send(item));
  return results;
}

/** To connect and to find the leader is not part of an operation. */
async function connectedClient(cluster: SizedCluster, user = ADMIN): Promise<AdminClient> {
  const admin = cluster.client(user);
  await admin.execute({ kind: 'DescribeRestart' });
  return admin;
}
