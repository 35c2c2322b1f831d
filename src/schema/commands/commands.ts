/**
 * All commands. Each is declared in the file of its subject. Everything that depends on the kind of a
 * command is looked up in {@link COMMANDS}. A command that writes becomes records and a reply. The reply is sent once
 * the log that the command was checked against is stable (decision D6).
 */
import * as acls from './acls.ts';
import * as brokers from './brokers.ts';
import * as configs from './configs.ts';
import { type CommandOf, type Declaration, isDeclaration, type ReplyOf } from './declared.ts';
import * as explanations from './explanations.ts';
import * as features from './features.ts';
import * as partitions from './partitions.ts';
import * as quotas from './quotas.ts';
import * as tokens from './tokens.ts';
import * as topics from './topics.ts';
import * as users from './users.ts';

export type * from './acls.ts';
export type * from './brokers.ts';
export type * from './configs.ts';
export type * from './explanations.ts';
export type * from './features.ts';
export type * from './partitions.ts';
export type * from './query.ts';
export type * from './quotas.ts';
export type * from './tokens.ts';
export type * from './topics.ts';
export type * from './users.ts';

type Subjects = typeof acls &
  typeof brokers &
  typeof configs &
  typeof explanations &
  typeof features &
  typeof partitions &
  typeof quotas &
  typeof tokens &
  typeof topics &
  typeof users;

type KindOf<Declared> = Declared extends { readonly kind: infer Kind extends string } ? Kind : never;

/** Each kind of command that is declared as `Sort`, with its reply. */
type Kinds<Sort = unknown> = {
  [Name in keyof Subjects as Subjects[Name] extends Sort ? KindOf<Subjects[Name]> : never]: [
    CommandOf<Subjects[Name]>,
    ReplyOf<Subjects[Name]>,
  ];
};
type Reads = Kinds<{ readonly isQuery: true }>;
type OfBrokers = Kinds<{ readonly stream: 'session' }>;

/** Questions. The active controller answers from its newest state, once the log that the answer is based on is stable. */
export type ReadCommand = Reads[keyof Reads][0];
/** Commands that may write records. They are executed one at a time, in order. */
export type WriteCommand = Kinds[Exclude<keyof Kinds, keyof Reads>][0];
export type Command = ReadCommand | WriteCommand;

export type ReadKind = keyof Reads;
export type BrokerKinds = keyof OfBrokers;
export type BrokerCommand = OfBrokers[BrokerKinds][0];

/** The reply to each kind of command. A {@link Failure} instead means that the whole command failed. */
export type Replies = { readonly [Kind in keyof Kinds]: Kinds[Kind][1] };
export type Reply = Replies[Command['kind']];

const SUBJECTS = [acls, brokers, configs, explanations, features, partitions, quotas, tokens, topics, users];

export const COMMANDS: { readonly [Kind in keyof Kinds]: Declaration<Kinds[Kind][0], Kinds[Kind][1]> } =
  Object.fromEntries(
    SUBJECTS.flatMap((subject) => Object.values<unknown>(subject))
      .filter(isDeclaration)
      .map((declaration) => [declaration.kind, declaration]),
  ) as never;

/** The declaration of a command. */
export function declarationOf(kind: Command['kind']): Declaration<Command, Reply> {
  return COMMANDS[kind] as unknown as Declaration<Command, Reply>;
}

/** Whether the message is a question, or the reply to one. */
export function isRead<T extends { readonly kind: Command['kind'] }>(
  message: T,
): message is Extract<T, { readonly kind: ReadKind }> {
  return COMMANDS[message.kind].isQuery;
}

export function isBrokerCommand(command: Command): command is BrokerCommand {
  return COMMANDS[command.kind].stream === 'session';
}
