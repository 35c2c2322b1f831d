/**
 * The declaration of a command: the fields of request and reply, who may send it, whether it may be repeated, and its
 * log line. The compiler compares the fields with the interfaces of the command and its reply. The function that
 * declares a command decides whether it is a `ReadCommand`, a `WriteCommand` or a `BrokerCommand`.
 */

import type { Failure } from '../../base/error.ts';
import type { Role } from '../../base/roles.ts';
import { constant, type Fields, type Message, message } from '../message.ts';
import { type KnownTopics, type Need, onCluster } from './needs.ts';
import type { Query, QueryReply } from './query.ts';

interface Named {
  readonly kind: string;
}

export interface Declaration<Command extends Named, Reply extends Named> {
  readonly kind: Command['kind'] & Reply['kind'];
  /** The field number in AdminCommand and AdminAnswer, or in BrokerCall and BrokerAnswer. */
  readonly field: number;
  readonly stream: 'commands' | 'session';
  readonly request: Message<Command>;
  readonly reply: Message<Reply>;
  readonly isQuery: boolean;
  /**
   * Who can serve it, unless its consistency is `local`. A follower has the whole metadata, but no soft state: only the
   * active controller knows which brokers are sick, why one is fenced, or why healing waits.
   */
  readonly servedBy: 'active controller' | 'any controller';
  /** The role that a client needs if ACLs do not decide. */
  readonly role: Role;
  /** The operations that ACLs must allow. */
  readonly needs: (command: Command, topics: KnownTopics) => readonly Need[];
  /**
   * Whether the result of two executions is the same as of one, including the reply, whatever others did in between.
   */
  readonly isRepeatable: boolean;
  /** The intended changes, for the log; null: the command is not logged. */
  readonly changes: ((reply: Reply, command: Command) => Changes) | null;
}

/** The changes of a command, for the log: names, never values, which may be secrets. */
export interface Changes {
  /** The log event for successful changes. Default: `command-done`. */
  readonly event?:
    | 'acls-created'
    | 'acls-deleted'
    | 'command-done'
    | 'configs-altered'
    | 'partitions-created'
    | 'topics-created'
    | 'topics-deleted'
    | 'users-altered';
  /** Read once. For a request that may be large, each item is made when it is read. */
  readonly items: Iterable<Change>;
  /** Only the number of changes is logged. */
  readonly isCounted?: boolean;
  readonly more?: Readonly<Record<string, unknown>>;
}

export interface Change {
  /** null: the command as a whole. */
  readonly name: string | null;
  /** null: the change was made. */
  readonly failure: Failure | null;
}

export function done(name: string): Change {
  return { name, failure: null };
}

interface Body<C, R> {
  readonly field: number;
  readonly request: Fields<Omit<C, 'kind'>>;
  readonly reply: Fields<Omit<R, 'kind'>>;
}

function messageOfKind<T extends Named>(kind: T['kind'], fields: Fields<Omit<T, 'kind'>>): Message<T> {
  return message<T>({ kind: constant(kind), ...fields } as Fields<T>);
}

/** Declares a query, which changes nothing. Every client that may read may send it. */
export function query<C extends Named & Query, R extends Named & QueryReply>(
  kind: C['kind'] & R['kind'],
  body: Body<C, R> & Pick<Declaration<C, R>, 'needs' | 'servedBy'>,
): Declaration<C, R> {
  const declared = change<C, R>(kind, { ...body, role: 'readOnly', isRepeatable: true, changes: null });
  return { ...declared, isQuery: true, servedBy: body.servedBy };
}

/** Declares a command with which a client changes something. */
export function change<C extends Named, R extends Named>(
  kind: C['kind'] & R['kind'],
  body: Body<C, R> &
    Pick<Declaration<C, R>, 'needs' | 'changes'> & { readonly role?: Role; readonly isRepeatable?: boolean },
): Declaration<C, R> {
  const { field, needs, changes, role = 'admin', isRepeatable = false } = body;
  const request = messageOfKind<C>(kind, body.request);
  const reply = messageOfKind<R>(kind, body.reply);
  const servedBy = 'active controller';
  return {
    kind,
    field,
    request,
    reply,
    stream: 'commands',
    isQuery: false,
    servedBy,
    role,
    needs,
    isRepeatable,
    changes,
  };
}

/** Declares a command that a broker sends by itself. */
export function ofBroker<C extends Named, R extends Named>(
  kind: C['kind'] & R['kind'],
  body: Body<C, R> & { readonly isRepeatable: boolean },
): Declaration<C, R> {
  const needs = () => [onCluster('CLUSTER_ACTION')];
  return { ...change<C, R>(kind, { ...body, role: 'broker', needs, changes: null }), stream: 'session' };
}
