/**
 * The part of a command that a client may execute, if the command is about several topics or resources. The others are
 * refused one by one, as in Kafka, and appear in the response in the order of the request.
 */
import { assertNever } from '../../base/assert.ts';
import { eachInSteps, type Pausing } from '../../base/collections/steps.ts';
import type { Failure } from '../../base/error.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { Command, ConfigResource, Reply, TopicSelector } from '../../schema/commands/commands.ts';
import type { DestructiveCommand } from '../../schema/commands/previews.ts';
import { isContinued } from '../query-steps.ts';

export interface AllowedPart {
  /** The rest of the command, which may be all of it or empty. */
  readonly command: Command;
  /**
   * Starts a response. The returned function adds the refused items, or removes hidden topics: in the reply, or in each
   * part of it in order.
   */
  readonly completion: () => Completion;
}

export type Completion = <R extends Reply>(reply: R, isLast?: boolean) => R;

const unchanged: AllowedPart['completion'] = () => (reply) => reply;

export function wholeOf(command: Command): AllowedPart {
  return { command, completion: unchanged };
}

/** Whether the reply goes to the client as the controller makes it. */
export function isWhole({ completion }: AllowedPart): boolean {
  return completion === unchanged;
}

/** Commands whose topics or resources are refused one by one, with the field that lists them. */
const LISTS = {
  CreateTopics: 'topics',
  DeleteTopics: 'topics',
  CreatePartitions: 'topics',
  DescribeTopics: 'topics',
  AlterPartitionReassignments: 'topics',
  ElectLeaders: 'partitions',
  Explain: 'partitions',
  AlterConfigs: 'resources',
  IncrementalAlterConfigs: 'resources',
  DescribeConfigs: 'resources',
} as const;

type Divisible = Extract<Command, { readonly kind: keyof typeof LISTS }>;

/** The command without its topics and resources; null: it cannot be divided. */
export function withoutItems(command: Command): Command | null {
  return command.kind in LISTS && entriesOf(command) !== null ? withEntries(command, []) : null;
}

/** A separate command for each topic or resource of a command that can be divided. */
export function* itemsOf(command: Command): Generator<Divisible> {
  for (const entry of entriesOf(command) ?? []) yield withEntries(command as Divisible, [entry]);
}

/** Commands with at most `size` items each, which together have the needs of this one. */
export function* slicesOf(command: Command, size: number): Generator<Command> {
  const entries = command.kind in LISTS ? entriesOf(command) : null;
  if (command.kind === 'PreviewChange')
    for (const change of slicesOf(command.change, size)) yield { ...command, change: change as DestructiveCommand };
  else if (entries === null || entries.length <= size) yield command;
  else for (let at = 0; at < entries.length; at += size) yield withEntries(command, entries.slice(at, at + size));
}

/** Whether a command is about a list of topics or resources, and that list is empty. */
export function isEmpty(command: Command): boolean {
  return command.kind in LISTS && entriesOf(command)?.length === 0;
}

/** The error for an item that no ACL allows. */
export function codeOf(item: Divisible): Failure['code'] {
  if (!('resources' in item)) return 'TOPIC_AUTHORIZATION_FAILED';
  const type = item.resources[0]?.resourceType;
  return type === 'TOPIC' || type === 'GROUP' ? `${type}_AUTHORIZATION_FAILED` : 'CLUSTER_AUTHORIZATION_FAILED';
}

/** `verdicts`: why each item of the command is refused; null: it is allowed. */
export function* allowedPart(command: Command, verdicts: readonly (Failure | null)[]): Pausing<AllowedPart> {
  const allowed: unknown[] = [];
  /** The entries for the reply, at the places of the refused items. */
  const refusals: unknown[] = [];
  yield* eachInSteps(entriesOf(command) ?? [], (entry, at) => {
    const why = verdicts[at] ?? null;
    if (why === null) allowed.push(entry);
    refusals.push(why && entriesOf(refusalOf(withEntries(command as Divisible, [entry]), why))?.[0]);
  });
  return {
    command: withEntries(command, allowed),
    completion: () => {
      let at = 0;
      return (reply, isLast = true) => {
        const all: unknown[] = [];
        const addRefused = (): void => {
          for (; (refusals[at] ?? null) !== null; at++) all.push(refusals[at]);
        };
        for (const [n, entry] of (entriesOf(reply) ?? []).entries()) {
          if (n > 0 || !isContinued(reply)) {
            addRefused();
            at++;
          }
          all.push(entry);
        }
        if (isLast) addRefused();
        return withEntries(reply, all);
      };
    },
  };
}

/** The topics or resources in a command or its response; null: it is about all of them. */
function entriesOf(message: Command | Reply): readonly unknown[] | null {
  return (message as unknown as Readonly<Record<string, readonly unknown[] | null>>)[listOf(message)] ?? null;
}

/** `entries` must have the same type as the present ones. */
function withEntries<M extends Command | Reply>(message: M, entries: readonly unknown[]): M {
  return { ...message, [listOf(message)]: entries };
}

function listOf({ kind }: Command | Reply): string {
  return LISTS[kind as Divisible['kind']];
}

/** The response to a command about a single item that is refused. */
function refusalOf(item: Divisible, why: Failure): Reply {
  switch (item.kind) {
    case 'CreateTopics':
      return { kind: item.kind, topics: item.topics.map(({ name }) => ({ name, result: why })) };
    case 'CreatePartitions':
      return { kind: item.kind, topics: item.topics.map(({ name }) => ({ name, failure: why })) };
    case 'DeleteTopics':
      return { kind: item.kind, topics: item.topics.map((topic) => ({ ...namesOf(topic), failure: why })) };
    case 'DescribeTopics':
      return { kind: item.kind, topics: (item.topics ?? []).map((topic) => ({ ...why, topic })) };
    case 'AlterPartitionReassignments':
      return {
        kind: item.kind,
        topics: item.topics.map(({ name, partitions }) => ({
          name,
          partitions: partitions.map(({ partition }) => ({ partition, failure: why })),
        })),
      };
    case 'ElectLeaders':
      return {
        kind: item.kind,
        partitions: (item.partitions ?? []).map(({ topic, partition }) => ({ topic, partition, failure: why })),
      };
    case 'Explain':
      return {
        kind: item.kind,
        brokers: [],
        partitions: item.partitions.map((partition) => ({ ...why, ...partition })),
      };
    case 'AlterConfigs':
    case 'IncrementalAlterConfigs':
      return { kind: item.kind, resources: item.resources.map((resource) => ({ ...nameOf(resource), failure: why })) };
    case 'DescribeConfigs':
      return { kind: item.kind, resources: item.resources.map((resource) => ({ ...nameOf(resource), result: why })) };
    default:
      return assertNever(item);
  }
}

function namesOf(topic: TopicSelector): { readonly name: string | null; readonly topicId: Uuid | null } {
  return 'name' in topic ? { name: topic.name, topicId: null } : { name: null, topicId: topic.topicId };
}

function nameOf({ resourceType, resourceName }: ConfigResource): ConfigResource {
  return { resourceType, resourceName };
}
