/**
 * The declaration of a command: the fields of request and reply, from which their types follow, who may send it, whether
 * it may be repeated, and its log line. `commands.ts` has the table of all commands.
 */
import type { Failure } from '../../base/error.ts';
import type { Role } from '../../base/roles.ts';
import { constant, type Message, message } from '../message.ts';
import type { AnyFields, Plain, Shape } from '../shape.ts';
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
  /** The role that a client needs if ACLs do not decide. */
  readonly role: Role;
  /** The operations that ACLs must allow. */
  readonly needs: (command: Command, topics: KnownTopics) => readonly Need[];
  /** Whether the result of two executions is the same as of one, including the reply, whatever others did in between. */
  readonly isRepeatable: boolean;
  /** The intended changes, for the log; null: the command is not logged. */
  readonly changes: ((reply: Reply, command: Command) => Changes) | null;
}

/** The type of a declared command. */
export type CommandOf<Declared> = Declared extends { readonly request: Message<infer T> } ? Plain<T> : never;
/** The type of its reply. */
export type ReplyOf<Declared> = Declared extends { readonly reply: Message<infer T> } ? Plain<T> : never;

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
  readonly items: readonly Change[];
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

export function isDeclaration(value: unknown): value is Declaration<Named, Named> {
  return typeof value === 'object' && value !== null && 'request' in value && 'needs' in value;
}

export function done(name: string): Change {
  return { name, failure: null };
}

/** A command or reply of kind `K` with the fields `F`. */
export type OfKind<K extends string, F> = { readonly kind: K } & Shape<F>;

/** The declaration of the command `K`, whose request has the fields `C`, and whose reply has the fields `R`. */
export type Declared<K extends string, C, R> = Declaration<OfKind<K, C>, OfKind<K, R>>;

/** The same for a question. `Query` and `QueryReply` add the doc comments of the common fields. */
export type DeclaredQuery<K extends string, C, R> = Declaration<OfKind<K, C> & Query, OfKind<K, R> & QueryReply> & {
  readonly isQuery: true;
};

interface Body<C, R> {
  readonly field: number;
  readonly request: C;
  readonly reply: R;
}

function messagesOf<K extends string, C extends AnyFields, R extends AnyFields>(
  kind: K,
  { field, request, reply }: Body<C, R>,
): Pick<Declared<K, C, R>, 'kind' | 'field' | 'request' | 'reply'> {
  const ofKind = <F extends AnyFields>(fields: F) =>
    message({ kind: constant(kind), ...fields }) as unknown as Message<OfKind<K, F>>;
  return { kind: kind as Declared<K, C, R>['kind'], field, request: ofKind(request), reply: ofKind(reply) };
}

/** Declares a question, which changes nothing. Every client that may read may send it. */
export function query<K extends string, C extends AnyFields, R extends AnyFields>(
  kind: K,
  body: Body<C, R> & Pick<Declared<K, C, R>, 'needs'>,
): DeclaredQuery<K, C, R> {
  return { ...change(kind, { ...body, role: 'readOnly', isRepeatable: true, changes: null }), isQuery: true };
}

/** Declares a command with which a client changes something. */
export function change<K extends string, C extends AnyFields, R extends AnyFields>(
  kind: K,
  body: Body<C, R> &
    Pick<Declared<K, C, R>, 'needs' | 'changes'> & { readonly role?: Role; readonly isRepeatable?: boolean },
): Declared<K, C, R> {
  const { needs, changes, role = 'admin', isRepeatable = false } = body;
  return { ...messagesOf(kind, body), stream: 'commands', isQuery: false, role, needs, isRepeatable, changes };
}

/** Declares a command that a broker sends by itself. */
export function ofBroker<K extends string, C extends AnyFields, R extends AnyFields>(
  kind: K,
  body: Body<C, R> & { readonly isRepeatable: boolean },
): Declared<K, C, R> & { readonly stream: 'session' } {
  const needs = () => [onCluster('CLUSTER_ACTION')];
  return { ...change(kind, { ...body, role: 'broker', needs, changes: null }), stream: 'session' };
}
