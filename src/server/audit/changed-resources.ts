/** Names the resources that a command changed. It never reads credentials, and gets values without secrets. */
import { type Failure, isFailure } from '../../base/error.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { ResourceChange, ValueChanges } from '../../controller/losses/value-changes.ts';
import type { Acl } from '../../metadata/security/security-records.ts';
import type { AuditEffects } from '../../schema/audit.ts';
import { distinctAcls } from '../../schema/commands/acls.ts';
import {
  type Command,
  type ConfigChange,
  type ConfigEntry,
  declarationOf,
  type Replies,
  type Reply,
} from '../../schema/commands/commands.ts';
import { revertOfAcl, revertOfConfigs, revertOfDeletion, revertOfFeature, revertOfQuotas } from './revert-commands.ts';

export interface ChangedResource {
  readonly resource: string;
  readonly detail: string | null;
  readonly effects?: AuditEffects;
}

type Of<K extends Command['kind']> = Extract<Command, { readonly kind: K }>;
type Resources = Iterable<ChangedResource>;
/** `changes` left out: another controller has decided the command. */
type Describer<C, R> = (command: C, reply: R, changes?: ValueChanges) => Resources;
type Describers = { readonly [K in Command['kind']]?: Describer<Of<K>, Replies[K]> };

/** A detail names at most this many partitions. */
const MAX_PARTITIONS = 10;
/** Entries for more topics would push most other changes out of the log. */
const MAX_TOPICS_OF_JOB = 1_000;

export function topicResource(name: string): string {
  return `topic ${name}`;
}

/** Commands that the audit log describes better than their log line does. */
const DESCRIBERS: Describers = {
  *CreateTopics(_command, { topics }) {
    for (const { name, result } of topics) {
      if (isFailure(result)) continue;
      const detail = `partitions ${result.partitions}, replication factor ${result.replicationFactor}, id ${result.topicId}`;
      yield { resource: topicResource(name), detail };
    }
  },
  *DeleteTopics(_command, { topics, keptForMs }) {
    for (const { name, topicId, failure } of topics) {
      if (failure !== null || name === null) continue;
      const revert = keptForMs === undefined || topicId === null ? null : revertOfDeletion(name, topicId);
      const effects = revert === null ? {} : { effects: { values: [], losses: [], revert } };
      yield { resource: topicResource(name), detail: `id ${topicId}`, ...effects };
    }
  },
  *RestoreTopic({ name, newName }, { stage, topic }) {
    if (stage !== 'CREATED') return;
    // Each entry names one topic, because its reader may not be allowed to describe the other.
    yield { resource: topicResource(newName), detail: `from the id ${topic?.topicId}` };
    if (name !== newName) yield { resource: topicResource(name), detail: `id ${topic?.topicId}, under another name` };
  },
  *PurgeTopic(_command, { topics }) {
    for (const { name, topicId } of topics) yield { resource: topicResource(name), detail: `id ${topicId}` };
  },
  *CreatePartitions(command, { topics }, changes) {
    // Refused topics are skipped within one step, so the loop creates nothing for them.
    for (let at = 0; at < topics.length; at++) {
      const { name, failure } = topics[at] as (typeof topics)[number];
      if (failure !== null) continue;
      const effects = effectsOf(changes?.ofPartitions(name), () => null);
      yield { resource: topicResource(name), detail: `partitions ${command.topics[at]?.count}`, ...effects };
    }
  },
  AlterConfigs: alteredConfigs,
  IncrementalAlterConfigs: alteredConfigs,
  *CreateAcls({ acls }, { results }, changes) {
    for (const [index, acl] of acls.entries())
      if (results[index]?.failure === null) yield ofAcl(acl, changes?.isNew(acl) ? revertOfAcl('remove', acl) : null);
  },
  *DeleteAcls(_command, { results }) {
    for (const acl of distinctAcls(results)) yield ofAcl(acl, revertOfAcl('add', acl));
  },
  *ElectLeaders({ electionType }, { partitions }) {
    for (const [topic, numbers] of numbersByTopic(partitions.filter(({ failure }) => failure === null)))
      yield { resource: topicResource(topic), detail: `${electionType.toLowerCase()}, ${partitionsText(numbers)}` };
  },
  *AlterPartitionReassignments(command, { topics }) {
    for (const [index, { name, partitions }] of topics.entries()) {
      const requested = command.topics[index]?.partitions ?? [];
      const moves = partitions.flatMap(({ partition, failure }, at) =>
        failure === null ? [`${partition} ${targetText(requested[at]?.replicas ?? null)}`] : [],
      );
      if (moves.length > 0) yield { resource: topicResource(name), detail: partitionsText(moves) };
    }
  },
  *StartMoveJob(command, reply) {
    yield* asLogged(command, reply);
    for (const [topic, numbers] of [...numbersByTopic(command.moves)].slice(0, MAX_TOPICS_OF_JOB))
      yield { resource: topicResource(topic), detail: `job ${reply.jobId}, ${partitionsText(numbers)}` };
  },
  *AlterUserScramCredentials({ upsertions }, { results }) {
    const set = new Set(upsertions.map(({ name }) => name));
    for (const { user, failure } of results)
      if (failure === null)
        yield { resource: `user ${user}`, detail: set.has(user) ? 'password set' : 'password removed' };
  },
  AlterClientQuotas: (command, reply, changes) =>
    asLogged(command, reply, 'quota ', (at) => {
      const entity = command.entries[at]?.entity ?? [];
      return effectsOf(changes?.ofQuotas(entity), (change) => revertOfQuotas(entity, change));
    }),
  *UpdateFeatures(command, reply, changes) {
    yield* asLogged(command, reply, 'feature ', (at) =>
      effectsOf(changes?.ofFeature(command.updates[at]?.feature ?? ''), revertOfFeature),
    );
    // No single command reverts these, because the new level depends on them.
    for (const [resourceName, change] of changes?.ofBrokers() ?? []) {
      const resource = resourceOf({ resourceType: 'BROKER', resourceName });
      yield { resource, detail: 'changed with the feature level', ...effectsOf(change, () => null) };
    }
  },
  CreateDelegationToken: (command, reply) => asLogged(command, reply, 'token '),
  RenewDelegationToken: (command, reply) => asLogged(command, reply, 'token '),
  ExpireDelegationToken: (command, reply) => asLogged(command, reply, 'token '),
};

/** The resources that were changed. The work is done when they are read. */
export function changedResources(command: Command, reply: Reply, changes?: ValueChanges): Resources {
  const describe = DESCRIBERS[command.kind] as Describer<Command, Reply> | undefined;
  return describe?.(command, reply, changes) ?? asLogged(command, reply);
}

/** The resources that a command without a reply may have changed. `nameOf` returns the name of a topic. */
export function* requestedResources(command: Command, nameOf: (topicId: Uuid) => string | undefined): Resources {
  if ('topics' in command && command.topics !== null) {
    for (const topic of command.topics) {
      const name = 'name' in topic ? topic.name : (nameOf(topic.topicId) ?? topic.topicId);
      yield { resource: topicResource(name), detail: null };
    }
  } else if (command.kind === 'StartMoveJob') {
    yield { resource: 'cluster', detail: null };
    for (const topic of [...numbersByTopic(command.moves).keys()].slice(0, MAX_TOPICS_OF_JOB))
      yield { resource: topicResource(topic), detail: null };
  } else if (command.kind === 'AlterConfigs' || command.kind === 'IncrementalAlterConfigs') {
    for (const each of command.resources) yield { resource: resourceOf(each), detail: null };
  } else yield { resource: 'cluster', detail: null };
}

type WithEffects = Pick<ChangedResource, 'effects'>;

function effectsOf(
  change: ResourceChange | undefined,
  revertOf: (change: ResourceChange) => string | null,
): WithEffects {
  if (change === undefined || change.values.length === 0) return {};
  return { effects: { values: change.values, losses: change.losses, revert: revertOf(change) } };
}

/** `effectsAt` takes the place of an item in the request. */
function* asLogged(command: Command, reply: Reply, prefix = '', effectsAt?: (at: number) => WithEffects): Resources {
  const { items = [], more = {} } = declarationOf(command.kind).changes?.(reply, command) ?? {};
  const detail = Object.entries(more).map(([key, value]) => `${key} ${value}`);
  let at = 0;
  for (const { name, failure } of items) {
    if (failure === null && name !== null)
      yield { resource: `${prefix}${name}`, detail: detail.join(', ') || null, ...effectsAt?.(at) };
    at++;
  }
}

interface Resource {
  readonly resourceType: string;
  readonly resourceName: string;
}

function resourceOf({ resourceType, resourceName }: Resource): string {
  return `${resourceType.toLowerCase().replaceAll('_', '-')} ${resourceName || '(default)'}`;
}

function* alteredConfigs(
  command: Of<'AlterConfigs' | 'IncrementalAlterConfigs'>,
  reply: { readonly resources: readonly (Resource & { readonly failure: Failure | null })[] },
  changes?: ValueChanges,
): Resources {
  for (const [at, each] of command.resources.entries()) {
    if (reply.resources[at]?.failure !== null) continue;
    const resource = resourceOf(each);
    const keys = each.configs.map((config: ConfigChange | ConfigEntry) =>
      'operation' in config ? `${config.operation.toLowerCase()} ${config.name}` : config.name,
    );
    const list = keys.join(', ') || 'none';
    const change = changes?.ofConfigs(each);
    const detail = command.kind === 'AlterConfigs' ? `${droppedText(change)}replace all settings with: ${list}` : list;
    yield { resource, detail, ...effectsOf(change, (found) => revertOfConfigs(each, found)) };
  }
}

/** It comes first, because the end of a long detail is cut. */
function droppedText(change: ResourceChange | undefined): string {
  const dropped = (change?.values ?? []).filter(({ after }) => after === null).map(({ name }) => name);
  return dropped.length === 0 ? '' : `drop ${dropped.join(', ')}; `;
}

function ofAcl(acl: Acl, revert: string | null): ChangedResource {
  const prefixed = acl.patternType === 'PREFIXED' ? ', prefixed' : '';
  const detail = `${acl.permissionType} ${acl.operation} for ${acl.principal} at ${acl.host}${prefixed}`;
  return { resource: resourceOf(acl), detail, ...(revert !== null && { effects: { values: [], losses: [], revert } }) };
}

function numbersByTopic(
  partitions: readonly { readonly topic: string; readonly partition: number }[],
): ReadonlyMap<string, readonly number[]> {
  const byTopic = new Map<string, number[]>();
  for (const { topic, partition } of partitions) {
    const numbers = byTopic.get(topic) ?? [];
    numbers.push(partition);
    byTopic.set(topic, numbers);
  }
  return byTopic;
}

function targetText(replicas: readonly number[] | null): string {
  return replicas === null ? 'cancelled' : `to [${replicas.join(',')}]`;
}

function partitionsText(partitions: readonly (number | string)[]): string {
  const more = partitions.length > MAX_PARTITIONS ? ` and ${partitions.length - MAX_PARTITIONS} more` : '';
  return `partition${partitions.length === 1 ? '' : 's'} ${partitions.slice(0, MAX_PARTITIONS).join(', ')}${more}`;
}
