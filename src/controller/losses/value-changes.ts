/**
 * The old and new values of what a command changes, for the audit log. They are read from its records just before
 * those are applied, so they include the keys that an AlterConfigs drops.
 *
 * Invariants:
 * 1. No secret leaves this file.
 * 2. The work is proportional to the command and its records. No other topic is looked at.
 * 3. A command that is decided again, after its transaction was rolled back, has only the values of that decision.
 */

import { eachInSteps, HEAVY_ITEMS_PER_STEP } from '../../base/collections/steps.ts';
import { shownStoredValue } from '../../base/settings/shown-value.ts';
import { resourceKey } from '../../metadata/configs.ts';
import { entityKey } from '../../metadata/entity-tables.ts';
import type { ConfigRecord, MetadataRecord } from '../../metadata/records.ts';
import { type Acl, aclKey, type QuotaEntity } from '../../metadata/security/security-records.ts';
import type { ValueChange } from '../../schema/audit.ts';
import type { Command, ConfigResource, UpdateFeaturesCommand } from '../../schema/commands/commands.ts';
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
  readonly #newAcls = new Set<string>();
  readonly #maxResources: number;

  /** `maxResources`: the values of further topics, ACLs and quotas are not needed. Those of brokers always are. */
  constructor(maxResources: number = Number.POSITIVE_INFINITY) {
    this.#maxResources = maxResources;
  }

  ofConfigs({ resourceType, resourceName }: ConfigResource): ResourceChange | undefined {
    return this.#byResource.get(resourceKey(resourceType, resourceName));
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
    return this.#byResource.get(resourceKey('TOPIC', topic));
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
    this.#byResource.clear(); // invariant 3
    this.#newAcls.clear();
    if (outcome.kind === 'failed') return outcome;
    if (command.kind === 'UpdateFeatures') this.#noteFeatures(decision, command);
    if (outcome.kind === 'transaction') return { ...outcome, steps: this.#watched(decision, outcome.steps) };
    for (const _ of this.#watched(decision, [outcome.records]));
    return outcome;
  }

  *#watched(decision: Decision, batches: Iterable<readonly MetadataRecord[]>): Steps {
    const retention = new RetentionChanges(decision);
    let firstBroker: string | undefined;
    for (const batch of batches) {
      for (const record of batch) {
        const write = record.kind === 'Config' ? this.#noteConfig(decision, record) : null;
        if (write === null) this.#noteOther(decision, record);
        else if (concernsRetention(write)) {
          retention.add(write);
          if (write.resourceType === 'BROKER') firstBroker ??= write.resourceName;
        }
      }
      yield batch;
    }
    const noteLosses = (topic: string): number =>
      this.#of(resourceKey('TOPIC', topic)).losses.push(...ownLosses(retention, topic));
    yield* eachInSteps(retention.namedTopics, noteLosses, HEAVY_ITEMS_PER_STEP);
    // The defaults of all brokers in the request act together, so the first one gets the losses.
    if (firstBroker !== undefined) this.#of(`BROKER/${firstBroker}`).losses.push(...defaultLosses(retention));
  }

  #noteFeatures({ state }: Decision, { updates }: UpdateFeaturesCommand): void {
    for (const update of updates)
      this.#of(`feature/${update.feature}`).losses.push(
        ...featureLosses(state.features, update).map(({ text }) => text),
      );
  }

  /** Returns the write with its old value; null: it changes nothing, or is not needed. */
  #noteConfig({ state }: Decision, record: ConfigRecord): ConfigWrite | null {
    const { resourceType, resourceName, name, value } = record;
    const key = resourceKey(resourceType, resourceName);
    if (resourceType !== 'BROKER' && !this.#hasSpaceFor(key)) return null;
    const before = state.configs.valueOf(resourceType, resourceName, name);
    if (before === value) return null;
    this.#add(key, name, shown(state, record, before), shown(state, record, value));
    const write = { resourceType, resourceName, name, value, before };
    const loss = endsTiering(write) ? tieringLoss(resourceName) : keepingLoss(write);
    if (loss !== null) this.#of(key).losses.push(loss);
    return write;
  }

  #noteOther({ state }: Decision, record: MetadataRecord): void {
    if (record.kind === 'Partitions') {
      const key = resourceKey('TOPIC', state.topics.byId(record.topicId)?.name ?? '');
      if (!this.#hasSpaceFor(key)) return;
      // The new partitions of one topic may be in several records.
      const before = this.#of(key).values.pop()?.before ?? record.firstPartition;
      this.#add(key, 'partitions', before, record.firstPartition + record.count);
    } else if (record.kind === 'ClientQuota') {
      const { entity, key, value } = record;
      const resource = quotaKey(entity);
      if (this.#hasSpaceFor(resource))
        this.#add(resource, key, state.clientQuotas.valuesOf(entity).get(key) ?? null, value);
    } else if (record.kind === 'FeatureLevel') {
      this.#add(`feature/${record.name}`, record.name, state.features.levelOf(record.name), record.level);
    } else if (record.kind === 'AccessControlEntry' && this.#newAcls.size < this.#maxResources)
      this.#newAcls.add(aclKey(record));
  }

  #hasSpaceFor(key: string): boolean {
    return this.#byResource.size < this.#maxResources || this.#byResource.has(key);
  }

  #add(key: string, name: string, before: string | number | null, after: string | number | null): void {
    this.#of(key).values.push({ name, before: before?.toString() ?? null, after: after?.toString() ?? null });
  }

  #of(key: string): { readonly values: ValueChange[]; readonly losses: string[] } {
    return this.#byResource.getOrInsertComputed(key, () => ({ values: [], losses: [] }));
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
