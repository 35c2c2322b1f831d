/** The routes of an HTTP listener, with their requests and answers. */

import { QuorateError } from '../../base/error.ts';
import type { Role } from '../../base/roles.ts';
import type { NamedPassword } from '../../base/sasl.ts';
import type { Need } from '../../schema/commands/needs.ts';
import type { Caller } from '../access/caller.ts';
import type { RequestRights } from './request-rights.ts';

/** One request. Everything in it may come from users. */
export interface HttpRequest {
  /** The parts of the path that the route names, decoded. */
  readonly parameters: Readonly<Record<string, string>>;
  readonly query: URLSearchParams;
  /** The JSON body of a POST. */
  readonly body: unknown;
  /** `User:name`; null: the client has not authenticated, or need not. */
  readonly principal: string | null;
  /** How the client has logged in; null: not at all. A password is secret. */
  readonly login: NamedPassword | { readonly certificateOf: Caller } | null;
  /** For the topics and other resources that the response shows, and for the commands that the request causes. */
  readonly rights: RequestRights;
  /** `address:port` of the client. */
  readonly address: string;
}

export interface HttpResponse {
  /** Default 200. */
  readonly status?: number;
  /** Content-Type. */
  readonly type: string;
  readonly body: string | Uint8Array;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Sends one event; `data` becomes JSON. */
export type SendEvent = (event: string, data: unknown) => void;

/** Server-sent events, until the client disconnects. */
export interface HttpEvents {
  /** Starts sending; returns the function that ends it. */
  readonly events: (send: SendEvent) => () => void;
}

interface Served {
  readonly method: 'GET' | 'POST';
  /** Such as `/api/topics/:name`. A path that ends in `*` matches everything after it. */
  readonly path: string;
  /** Programs need only the status of its response, which they get under any host name. */
  readonly isProbe?: true;
  handle(request: HttpRequest): HttpResponse | HttpEvents | Promise<HttpResponse | HttpEvents>;
}

/** A route for every client, such as a probe. It must show nothing of the metadata. */
interface OpenRoute extends Served {
  readonly role: null;
}

export interface GuardedRoute extends Served {
  /** The role that a client needs. With ACLs, `readOnly` means Describe on the cluster, and `admin` Alter. */
  readonly role: Role;
  /** What it needs besides, for the resources in its path. A list leaves out denied items by `HttpRequest.rights`. */
  readonly needs: (parameters: HttpRequest['parameters']) => readonly Need[];
  /** The response to a client that has logged in, but gets no verdict because a plug-in fails. Default: status 503. */
  readonly withoutVerdict?: () => HttpResponse;
}

export type Route = OpenRoute | GuardedRoute;

/** The needs of a route whose role is enough. */
export const ONLY_THE_ROLE: GuardedRoute['needs'] = () => [];

/** The path of a route for every address that no other route has. */
export const REST = '/*';

/**
 * The parameters of a path that matches the route; null: it does not match. Throws INVALID_ARGUMENT for an invalid
 * escape.
 */
export function parametersOf({ path }: Route, requested: string): Readonly<Record<string, string>> | null {
  const [wanted, given] = [path.split('/'), requested.split('/')];
  const rest = wanted.at(-1) === '*';
  if (rest ? given.length < wanted.length : given.length !== wanted.length) return null;
  const parameters: Record<string, string> = {};
  for (const [index, part] of wanted.entries()) {
    // Not decoded, because an escaped slash would then look like a separator.
    if (rest && index === wanted.length - 1) return { ...parameters, '*': given.slice(index).join('/') };
    const text = given[index] ?? '';
    if (part.startsWith(':')) parameters[part.slice(1)] = decoded(text);
    else if (part !== text) return null;
  }
  return parameters;
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw new QuorateError('INVALID_ARGUMENT', 'the path has an invalid %-escape');
  }
}
