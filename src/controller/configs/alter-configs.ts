/**
 * AlterConfigs and IncrementalAlterConfigs: configs of topics, brokers, groups and client metrics. The first replaces
 * all configs of a resource, the second changes some. All changes are one atomic unit. A rejected resource adds nothing
 * to it.
 *
 * Invariants:
 * 1. Every stored value was checked.
 * 2. Values that are already stored are not checked again, so that a config from an earlier release never prevents
 *    another change.
 * 3. While ELR is on, partitions whose ISR is large enough for the new min.insync.replicas lose their ELR in the same
 *    unit.
 * 4. A change that has failed its trial at the brokers is not stored.
 */

import { assertNever } from '../../base/assert.ts';
import { HEAVY_ITEMS_PER_STEP, PAUSE } from '../../base/collections/steps.ts';
import { type Failure, failure, isFailure } from '../../base/error.ts';
import { filledItemsOf } from '../../base/settings/config-values.ts';
import { LEADER_RACKS } from '../../base/settings/leader-racks.ts';
import { CORDONED_LOG_DIRS, type ConfigsView, DEFAULT_BROKER_RESOURCE, resourceKey } from '../../metadata/configs.ts';
import { CORDONED_DIRECTORIES } from '../../metadata/features.ts';
import { MIN_INSYNC_REPLICAS, MINIMUM_FROM_FILE } from '../../metadata/min-isr.ts';
import type { ConfigRecord } from '../../metadata/records.ts';
import type {
  AlterConfigsCommand,
  AlterConfigsReply,
  ConfigChange,
  ConfigResource,
  IncrementalAlterConfigsCommand,
  IncrementalAlterConfigsReply,
  WriteCommand,
} from '../../schema/commands/commands.ts';
import { BatchBuilder } from '../batch-builder.ts';
import type { Decision } from '../context.ts';
import { valueSizeProblem } from '../kafka-size.ts';
import { type Outcome, type Steps, unit } from '../outcome.ts';
import { clearFilledElrs } from '../partitions/filled-elrs.ts';
import { lastBatch } from '../partitions/row-scan.ts';
import { repeatedIn, repeatedKeys } from '../repeated.ts';
import { configPolicy } from '../topics/policies.ts';
import { isReservation } from '../topics/reserved-names.ts';
import { droppedProtection, TopicProtection } from '../topics/topic-protection.ts';
import { brokerConfigProblem, otherNamesOf } from './broker-configs.ts';
import { CONFIG_DEFINITIONS, defaultListOf, RESOURCE_NAMES, resourceProblem } from './config-resources.ts';
import type { ConfigDefinitions } from './config-types.ts';
import { unobeyedConfigProblem } from './controller-configs.ts';
import { topicConfigsFor } from './former-topic-configs.ts';
import { unknownRackProblem } from './leader-racks.ts';
import { groupConflict, groupRangeOf, otherConfigProblem } from './other-configs.ts';
import { elrEnabled, UNCLEAN_LEADER_ELECTION } from './replication-rules.ts';
import { newTopicConfigProblem } from './topic-configs.ts';
import { TopicConflicts } from './topic-conflicts.ts';

type Alteration = AlterConfigsCommand | IncrementalAlterConfigsCommand;
type AlteredResource = (AlterConfigsReply | IncrementalAlterConfigsReply)['resources'][number];

/** Decides changes of configs. */
export function alterConfigs(decision: Decision, command: Alteration): Outcome {
  const run = new ConfigAlteration(decision, command);
  const steps = command.kind === 'AlterConfigs' ? run.replace(command) : run.change(command);
  return unit('settings', steps, () => ({ kind: command.kind, resources: run.results }));
}

/** Whether the command may allow partitions without a leader to get one. */
export function mayAllowUncleanElections(command: WriteCommand): boolean {
  if (command.kind !== 'AlterConfigs' && command.kind !== 'IncrementalAlterConfigs') return false;
  return (
    !command.validateOnly &&
    command.resources.some(({ configs }) => configs.some(({ name }) => name === UNCLEAN_LEADER_ELECTION))
  );
}

/** A config and its new value; null removes it. `isLeftOut`: it has no value on purpose. */
type Wanted = Pick<ConfigRecord, 'name' | 'value'> & { readonly isLeftOut?: boolean };

class ConfigAlteration {
  readonly results: AlteredResource[] = [];
  readonly #decision: Decision;
  readonly #command: Alteration;
  readonly #builder: BatchBuilder;
  /** By the key of their resource, because the records of the unit may not be applied yet. */
  readonly #written = new Map<string, readonly ConfigRecord[]>();
  readonly #topicDefinitions: ConfigDefinitions;
  readonly #protection: TopicProtection;
  readonly #conflicts: TopicConflicts;
  #changesMinIsr = false;

  constructor(decision: Decision, command: Alteration) {
    this.#decision = decision;
    this.#command = command;
    this.#builder = new BatchBuilder(decision.options);
    this.#protection = new TopicProtection(decision);
    this.#conflicts = new TopicConflicts(decision);
    this.#topicDefinitions = topicConfigsFor(decision.state.brokers);
  }

  *replace({ resources }: AlterConfigsCommand): Steps {
    yield* this.#each(resources, (resource) => {
      const named = new Set(resource.configs.map(({ name }) => name));
      const missing = [...this.#configsOf(resource).keys()].filter((name) => !named.has(name) && !isReservation(name));
      const leftOut = missing.map((name) => ({ name, value: null, isLeftOut: true }));
      return droppedProtection(resource, missing) ?? [...resource.configs, ...leftOut];
    });
  }

  *change({ resources }: IncrementalAlterConfigsCommand): Steps {
    yield* this.#each(resources, (resource) => {
      const wanted: Wanted[] = [];
      for (const change of resource.configs) {
        const value = this.#changed(resource, change);
        if (value !== null && typeof value === 'object') return value;
        wanted.push({ name: change.name, value, isLeftOut: value === null && change.operation !== 'SET' });
      }
      return wanted;
    });
  }

  /** `wantedOf`: the new configs of a resource. */
  *#each<R extends ConfigResource & { readonly configs: readonly { readonly name: string }[] }>(
    resources: readonly R[],
    wantedOf: (resource: R) => readonly Wanted[] | Failure,
  ): Steps {
    const keyOf = ({ resourceType, resourceName }: ConfigResource): string => resourceKey(resourceType, resourceName);
    const repeated = yield* repeatedKeys(resources, keyOf);
    let worked = 0;
    for (const resource of resources) {
      if (++worked % HEAVY_ITEMS_PER_STEP === 0) yield PAUSE;
      const { resourceType, resourceName } = resource;
      const problem = repeated.has(keyOf(resource))
        ? failure('INVALID_REQUEST', `the request names ${resourceType} '${resourceName}' twice`)
        : twice(resource.configs);
      const wanted = problem ?? wantedOf(resource);
      const valid = isFailure(wanted) ? wanted : this.#records(resource, wanted);
      const records = isFailure(valid) ? valid : ((yield* this.#protection.admit(resource, valid)) ?? valid);
      const warning = isFailure(records) ? undefined : this.#trialOf(resource)?.warning;
      const result = { resourceType, resourceName, failure: isFailure(records) ? records : null };
      this.results.push(warning === undefined ? result : { ...result, warning });
      if (isFailure(records) || this.#command.validateOnly) continue;
      this.#written.set(keyOf(resource), records);
      for (const record of records) {
        if (this.#builder.isFull) yield this.#builder.take();
        this.#builder.add(record);
        if (record.name === MIN_INSYNC_REPLICAS) this.#changesMinIsr = true;
      }
    }
    if (this.#changesMinIsr && elrEnabled(this.#decision)) {
      yield* clearFilledElrs(this.#decision, { valueOf: this.#valueAfter }, this.#builder);
    }
    yield* lastBatch(this.#builder);
  }

  readonly #valueAfter: ConfigsView['valueOf'] = (type, resourceName, name) => {
    const written = this.#written.get(resourceKey(type, resourceName))?.find((record) => record.name === name);
    return written === undefined ? this.#decision.state.configs.valueOf(type, resourceName, name) : written.value;
  };

  #configsOf({ resourceType, resourceName }: ConfigResource): ReadonlyMap<string, string> {
    return this.#decision.state.configs.configsOf(resourceType, resourceName);
  }

  #trialOf({ resourceType, resourceName }: ConfigResource): AlteredResource | undefined {
    if (resourceType !== 'BROKER') return undefined;
    return this.#command.trials?.find((one) => one.resourceType === resourceType && one.resourceName === resourceName);
  }

  /** The value of a config after an incremental change. */
  #changed(resource: ConfigResource, { name, operation, value }: ConfigChange): string | null | Failure {
    switch (operation) {
      case 'SET':
        return value;
      case 'DELETE':
        return null;
      case 'APPEND':
      case 'SUBTRACT': {
        const unset = defaultListOf(resource.resourceType, name);
        if (typeof unset === 'object') return unset;
        const current = this.#configsOf(resource).get(name) ?? null;
        const items = filledItemsOf(current ?? unset);
        const known = new Set(items);
        const others = new Set(filledItemsOf(value ?? ''));
        const after =
          operation === 'APPEND'
            ? [...items, ...[...others].filter((item) => !known.has(item))]
            : items.filter((item) => !others.has(item));
        return after.length === items.length ? current : after.join(',');
      }
      default:
        return assertNever(operation);
    }
  }

  #records(resource: ConfigResource, wanted: readonly Wanted[]): readonly ConfigRecord[] | Failure {
    const { resourceType, resourceName } = resource;
    const before = this.#configsOf(resource);
    // Configs of an unregistered broker can still be deleted.
    const onlyDeletes =
      resourceType === 'BROKER' && before.size > 0 && wanted.every(({ isLeftOut }) => isLeftOut === true);
    const missing = onlyDeletes ? null : resourceProblem(this.#decision, resource);
    if (missing !== null) return missing;
    const records: ConfigRecord[] = [];
    for (const { name, value, isLeftOut } of wanted) {
      const isChanged = (before.get(name) ?? null) !== value;
      // If a config that names a file is written again, brokers reload the file, even if the value is the same.
      const isKept = !isChanged && value !== null && resourceType !== 'BROKER';
      const problem =
        (isLeftOut === true || isKept ? null : this.#valueProblem(resource, name, value)) ??
        this.#minIsrProblem(resource, name, value);
      if (problem !== null) return problem;
      const otherNames = resourceType === 'BROKER' ? otherNamesOf(name) : [];
      const fixed = isChanged ? configPolicy(this.#decision.options.policies, name, otherNames) : null;
      if (fixed !== null) return fixed;
      if (isChanged || (resourceType === 'BROKER' && value !== null))
        records.push({ kind: 'Config', resourceType, resourceName, name, value });
    }
    // From now on the minimum is the operator's, even if it equals the one in the controller's file.
    const isWritten = (name: string): boolean => records.some((record) => record.name === name);
    if (before.has(MINIMUM_FROM_FILE) && isWritten(MIN_INSYNC_REPLICAS) && !isWritten(MINIMUM_FROM_FILE))
      records.push({ kind: 'Config', resourceType, resourceName, name: MINIMUM_FROM_FILE, value: null });
    return this.#conflict(resource, before, records) ?? this.#verdictOn(resource, wanted) ?? records;
  }

  /** Kafka's policy sees neither what AlterConfigs leaves out, nor unchanged values, except those of brokers. */
  #verdictOn({ resourceType, resourceName }: ConfigResource, wanted: readonly Wanted[]): Failure | null {
    const { kind, policy } = this.#command;
    if (policy === undefined) return null;
    const before = this.#configsOf({ resourceType, resourceName });
    const configs = wanted
      .filter(({ isLeftOut }) => !(isLeftOut && kind === 'AlterConfigs'))
      .filter(({ name, value }) => resourceType === 'BROKER' || (before.get(name) ?? null) !== value)
      .map(({ name, value }) => ({ name, value }));
    return policy({ kind: 'configs', resourceType, resourceName, configs });
  }

  #conflict(
    { resourceType, resourceName }: ConfigResource,
    before: ReadonlyMap<string, string>,
    records: readonly ConfigRecord[],
  ): Failure | null {
    switch (resourceType) {
      case 'TOPIC':
        return this.#conflicts.of(before, records);
      case 'BROKER':
        return this.#trialOf({ resourceType, resourceName })?.failure ?? null;
      case 'GROUP':
        return groupConflict(this.#decision.options.groupSettings, before, records);
      case 'CLIENT_METRICS':
        return null;
      default:
        return assertNever(resourceType);
    }
  }

  #valueProblem(
    { resourceType: type, resourceName }: ConfigResource,
    name: string,
    value: string | null,
  ): Failure | null {
    const kind = this.#decision.state.brokers.clusterKind();
    if (type === 'BROKER') {
      const problem =
        brokerConfigProblem(kind, name, value, resourceName === DEFAULT_BROKER_RESOURCE) ??
        unobeyedConfigProblem(this.#decision, resourceName, name) ??
        (name === LEADER_RACKS ? unknownRackProblem(this.#decision.state, value) : null);
      return problem ?? (name === CORDONED_LOG_DIRS ? this.#cordoningProblem() : null);
    }
    if (type === 'TOPIC') return newTopicConfigProblem(kind, name, value, this.#topicDefinitions);
    const range = type === 'GROUP' ? groupRangeOf(this.#decision.options.groupSettings, name) : undefined;
    const problem = otherConfigProblem(CONFIG_DEFINITIONS[type], RESOURCE_NAMES[type], name, value, range);
    return problem ?? (kind === 'kafka' ? valueSizeProblem(name, value) : null);
  }

  #cordoningProblem(): Failure | null {
    const level = this.#decision.state.features.metadataVersion;
    if (level >= CORDONED_DIRECTORIES) return null;
    const message = `'${CORDONED_LOG_DIRS}' needs metadata.version ${CORDONED_DIRECTORIES}, and the cluster has ${level}; raise it first`;
    return failure('INVALID_CONFIG', message);
  }

  /** With ELR, all controllers and brokers must agree on one minimum. */
  #minIsrProblem({ resourceType, resourceName }: ConfigResource, name: string, value: string | null): Failure | null {
    if (resourceType !== 'BROKER' || name !== MIN_INSYNC_REPLICAS || !elrEnabled(this.#decision)) return null;
    if (resourceName !== DEFAULT_BROKER_RESOURCE) {
      const message = `while eligible leader replicas are enabled, ${name} cannot be set for a single broker; set it for topics or for all brokers`;
      return failure('INVALID_CONFIG', message);
    }
    if (value !== null) return null;
    return failure(
      'INVALID_CONFIG',
      `while eligible leader replicas are enabled, the cluster-wide ${name} cannot be deleted; set another value instead`,
    );
  }
}

function twice(configs: readonly { readonly name: string }[]): Failure | null {
  if (configs.length < 2) return null;
  const [name] = repeatedIn(configs.map((config) => config.name));
  return name === undefined ? null : failure('INVALID_REQUEST', `the config '${name}' is given twice`);
}
