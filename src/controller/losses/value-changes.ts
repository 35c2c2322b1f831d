/**
 * The old and new values of what a command changes, for the audit log. They are read from its records just before
 * those are applied, so they include the keys that an AlterConfigs drops.
 *
 * Invariants:
 * 1. No secret leaves this file.
 * 2. The work is proportional to the command and its records. No other topic is looked at.
 */
import { shownStoredValue } from '../../base/settings/shown-value.ts';
import { entityKey } from '../../metadata/entity-tables.ts';
import type { MetadataRecord } from '../../metadata/records.ts';
import type { Acl, QuotaEntity } from '../../metadata/security/security-records.ts';
import type { ValueChange } from '../../schema/audit.ts';
import type { Command, ConfigResource } from '../../schema/commands/commands.ts';
import type { Decision } from '../context.ts';
import type { Outcome, Steps } from '../outcome.ts';
import { featureLosses } from './feature-losses.ts';
import { keepingLoss } from './keeping-loss.ts';
import { type ConfigWrite, concernsRetention, RetentionChanges } from './retention-changes.ts';
import { defaultLosses, ownLosses } from './retention-losses.ts';
import { endsTiering, tieringLoss } from './tiering-loss.ts';

/** What has changed about one resource. */
export interface ResourceChange {
  /** Only the values that differ. A secret is {@link HIDDEN}. */
  readonly values: readonly ValueChange[];
  /** What that destroys, or why it cannot be undone. */
  readonly losses: readonly string[];
}

/** A command whose sender wants to know the values. The controller fills `valueChanges` while it decides. */
export type WatchedCommand = Command & { readonly valueChanges: ValueChanges };

const WATCHED: ReadonlySet<Command['kind']> = new Set<Command['kind']>([
  'AlterClientQuotas',
  'AlterConfigs',
  'CreateAcls',
  'CreatePartitions',
  'IncrementalAlterConfigs',
  'UpdateFeatures',
]);

export function changesValues(command: Command): boolean {
  return WATCHED.has(command.kind);
}

export function isWatched(command: Command): command is WatchedCommand {
  return 'valueChanges' in command;
}

/** Complete once the command has its reply. */
export class ValueChanges {
  readonly #byResource = new Map<string, { readonly values: ValueChange[]; readonly losses: string[] }>();
  readonly #retentionWrites: ConfigWrite[] = [];
  readonly #newAcls = new Set<string>();

  ofConfigs({ resourceType, resourceName }: ConfigResource): ResourceChange | undefined {
    return this.#byResource.get(`${resourceType}/${resourceName}`);
  }

  /** The brokers whose configs have changed, by their resource name. */
  *ofBrokers(): Generator<readonly [string, ResourceChange]> {
    for (const [key, change] of this.#byResource)
      if (key.startsWith('BROKER/')) yield [key.slice('BROKER/'.length), change];
  }

  ofQuotas(entity: QuotaEntity): ResourceChange | undefined {
    return this.#byResource.get(quotaKey(entity));
  }

  ofPartitions(topic: string): ResourceChange | undefined {
    return this.#byResource.get(`partitions/${topic}`);
  }

  ofFeature(name: string): ResourceChange | undefined {
    return this.#byResource.get(`feature/${name}`);
  }

  /** False: it existed already. */
  isNew(acl: Acl): boolean {
    return this.#newAcls.has(aclKey(acl));
  }

  /** Returns the same outcome. None of its records may be applied yet. */
  watch(decision: Decision, command: Command, outcome: Outcome): Outcome {
    // A command that has given way is decided again.
    this.#byResource.clear();
    this.#retentionWrites.length = 0;
    this.#newAcls.clear();
    if (outcome.kind === 'failed') return outcome;
    this.#noteCommand(decision, command);
    if (outcome.kind === 'transaction') return { ...outcome, steps: this.#watched(decision, outcome.steps) };
    for (const record of outcome.records) this.#noteRecord(decision, record);
    this.#noteRetention(decision);
    return outcome;
  }

  *#watched(decision: Decision, steps: Steps): Steps {
    for (const batch of steps) {
      for (const record of batch) this.#noteRecord(decision, record);
      yield batch;
    }
    this.#noteRetention(decision);
  }

  #noteCommand({ state }: Decision, command: Command): void {
    if (command.kind === 'CreatePartitions') {
      for (const { name, count } of command.topics)
        this.#add(`partitions/${name}`, 'partitions', state.topics.byName(name)?.partitionCount ?? null, count);
    } else if (command.kind === 'UpdateFeatures') {
      for (const update of command.updates)
        this.#of(`feature/${update.feature}`).losses.push(
          ...featureLosses(state.features, update).map(({ text }) => text),
        );
    }
  }

  #noteRecord({ state }: Decision, record: MetadataRecord): void {
    if (record.kind === 'Config') {
      const { resourceType, resourceName, name, value } = record;
      const before = state.configs.valueOf(resourceType, resourceName, name);
      if (before === value) return;
      this.#add(`${resourceType}/${resourceName}`, name, shown(state, record, before), shown(state, record, value));
      const write = { resourceType, resourceName, name, value, before };
      if (concernsRetention(write)) this.#retentionWrites.push(write);
      if (endsTiering(write)) this.#of(`TOPIC/${resourceName}`).losses.push(tieringLoss(resourceName));
      const ofKeeping = keepingLoss(write);
      if (ofKeeping !== null) this.#of(`BROKER/${resourceName}`).losses.push(ofKeeping);
    } else if (record.kind === 'ClientQuota') {
      const { entity, key, value } = record;
      this.#add(quotaKey(entity), key, state.clientQuotas.valuesOf(entity).get(key) ?? null, value);
    } else if (record.kind === 'FeatureLevel') {
      this.#add(`feature/${record.name}`, record.name, state.features.levelOf(record.name), record.level);
    } else if (record.kind === 'AccessControlEntry') this.#newAcls.add(aclKey(record));
  }

  #noteRetention(decision: Decision): void {
    if (this.#retentionWrites.length === 0) return;
    const changes = new RetentionChanges(decision, this.#retentionWrites);
    for (const topic of changes.namedTopics) this.#of(`TOPIC/${topic}`).losses.push(...ownLosses(changes, topic));
    // The defaults of all brokers in the request act together, so the first one gets the losses.
    const broker = this.#retentionWrites.find(({ resourceType }) => resourceType === 'BROKER');
    if (broker !== undefined) this.#of(`BROKER/${broker.resourceName}`).losses.push(...defaultLosses(changes));
  }

  #add(key: string, name: string, before: string | number | null, after: string | number | null): void {
    this.#of(key).values.push({ name, before: before?.toString() ?? null, after: after?.toString() ?? null });
  }

  #of(key: string): { readonly values: ValueChange[]; readonly losses: string[] } {
    const change = this.#byResource.get(key) ?? { values: [], losses: [] };
    this.#byResource.set(key, change);
    return change;
  }
}

/** Invariant 1. */
function shown(
  { brokers }: Decision['state'],
  { resourceType, name }: ConfigWrite,
  value: string | null,
): string | null {
  return value === null ? null : shownStoredValue(resourceType, name, value, brokers.clusterKind());
}

/** A request may name the parts of an entity in any order. */
function quotaKey(entity: QuotaEntity): string {
  return `quotas/${entityKey([...entity].sort((a, b) => (a.type < b.type ? -1 : 1)))}`;
}

function aclKey({ resourceType, resourceName, patternType, principal, host, operation, permissionType }: Acl): string {
  return JSON.stringify([resourceType, resourceName, patternType, principal, host, operation, permissionType]);
}
