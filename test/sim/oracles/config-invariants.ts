import { topicConfigProblem } from '../../../src/controller/configs/topic-configs.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { runningJob } from '../../../src/metadata/moves/move-tables.ts';
import type { ConfigRecord, MetadataRecord } from '../../../src/metadata/records.ts';
import type { ConfigChange, ConfigResource } from '../../../src/schema/commands/commands.ts';
import { TRIED } from '../admin-op-schema.ts';
import { during } from './contents.ts';
import { type CompletedCommand, type PlacedRecord, RecordOracle } from './oracle.ts';

type Settings = ReadonlyMap<string, string>;

interface Moment {
  readonly sinceMs: number;
  readonly settings: Settings;
}

const NONE: Moment = { sinceMs: 0, settings: new Map() };

const ITEMS = /^(delete|compact)?(,(delete|compact))*$/;
/** The settings that the simulator uses, with their valid values. Another invariant checks those of topics. */
const VALUES: Readonly<Record<string, (value: string) => boolean>> = {
  'BROKER min.insync.replicas': (value) => Number(value) >= 1,
  'BROKER unclean.leader.election.enable': (value) => value === 'true' || value === 'false',
  'BROKER log.cleanup.policy': (value) => ITEMS.test(value),
  'BROKER leader.replication.throttled.rate': (value) => Number(value) >= 1,
  'BROKER follower.replication.throttled.rate': (value) => Number(value) >= 1,
  'BROKER quorate.healing.paused': (value) => value === 'true' || value === 'false',
  'GROUP consumer.session.timeout.ms': (value) => Number(value) >= 45_000 && Number(value) <= 60_000,
  'CLIENT_METRICS metrics': () => true,
  'CLIENT_METRICS interval.ms': (value) => Number(value) >= 100 && Number(value) <= 3_600_000,
};

/** The values of lists that are not set. */
const DEFAULTS: Readonly<Record<string, string>> = { 'cleanup.policy': 'delete', 'log.cleanup.policy': 'delete' };

/** Checks the settings of all kinds of resources. */
export class Settled extends RecordOracle<{ readonly now: () => number }> {
  readonly id = 'M16';
  readonly invariant = 'settings make sense, are of something that is there, and become what was asked for';
  readonly #past = new Map<string, Moment[]>();
  /** Changed settings of the current batch or transaction. */
  readonly #changed = new Map<string, Map<string, string>>();

  override before({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind === 'RemoveTopic') {
      const name = state.topics.byId(record.topicId)?.name ?? '';
      this.#changed.set(`TOPIC ${name}`, new Map());
    }
    if (record.kind !== 'Config') return;
    this.#checkSound(record, state);
    const resource = keyOf(record);
    const settings = this.#changed.get(resource) ?? new Map(this.#momentsOf(resource).at(-1)?.settings);
    if (record.value === null) settings.delete(record.name);
    else settings.set(record.name, record.value);
    this.#changed.set(resource, settings);
  }

  override unit(_records: readonly MetadataRecord[], _state: MetadataState): void {
    for (const [resource, settings] of this.#changed) {
      const moments = this.#momentsOf(resource);
      moments.push({ sinceMs: this.given.now(), settings });
      this.#past.set(resource, moments);
    }
    this.#changed.clear();
  }

  override completed({ command, result, receivedMs, completedMs }: CompletedCommand): void {
    if (command.kind !== 'IncrementalAlterConfigs' && command.kind !== 'AlterConfigs') return;
    if (result.kind !== 'reply' || result.reply.kind !== command.kind || command.validateOnly) return;
    for (const [index, { failure }] of result.reply.resources.entries()) {
      const resource = command.resources[index];
      if (failure !== null || resource === undefined) continue;
      const held = during(this.#momentsOf(keyOf(resource)), receivedMs, completedMs);
      const isDone = ({ settings }: Moment): boolean =>
        command.kind === 'AlterConfigs'
          ? settings.size === resource.configs.length && resource.configs.every((each) => isAsAsked(each, settings))
          : resource.configs.every((each) => isAsAsked(each, settings));
      if (!held.some(isDone))
        this.fail(
          `${keyOf(resource)}: said to be done is ${JSON.stringify(resource.configs)}; it had ${textOf(held[0]?.settings)}`,
        );
    }
  }

  #checkSound({ resourceType, resourceName, name, value }: ConfigRecord, state: MetadataState): void {
    this.countCheck(resourceType === 'TOPIC' ? 'M16: a topic gets a setting' : 'M16: something else gets a setting');
    const what = `${name}=${value} of ${resourceType} '${resourceName}'`;
    if (resourceName === TRIED) this.fail(`${what} is committed, though it was only to be checked`);
    if (resourceType === 'TOPIC' || value === null) return;
    if (VALUES[`${resourceType} ${name}`]?.(value) !== true) this.fail(`${what} makes no sense`);
    if (resourceType !== 'BROKER' && resourceName === '') this.fail(`${what} is nobody's`);
    // A move job also throttles an unregistered broker that has replicas, because it may return. M34 checks those
    // rates.
    if (runningJob(state) !== null && name.endsWith('.throttled.rate')) return;
    if (resourceType === 'BROKER' && resourceName !== '' && state.brokers.get(Number(resourceName)) === undefined)
      this.fail(`${what}, who is not registered`);
  }

  #momentsOf(resource: string): Moment[] {
    return this.#past.get(resource) ?? [NONE];
  }
}

function isAsAsked(
  request: ConfigChange | { readonly name: string; readonly value: string | null },
  settings: Settings,
): boolean {
  const { name, value } = request;
  const operation = 'operation' in request ? request.operation : 'SET';
  const is = settings.get(name) ?? null;
  const items = (is ?? DEFAULTS[name] ?? '').split(',');
  const wanted = (value ?? '').split(',');
  switch (operation) {
    case 'SET':
      return is === value;
    case 'DELETE':
      return is === null;
    case 'APPEND':
      return wanted.every((item) => item === '' || items.includes(item));
    case 'SUBTRACT':
      return wanted.every((item) => item === '' || !items.includes(item));
  }
}

function keyOf({ resourceType, resourceName }: ConfigResource): string {
  return `${resourceType} ${resourceName}`;
}

function textOf(settings: Settings | undefined): string {
  return [...(settings ?? [])].map(([name, value]) => `${name}=${value}`).join() || 'none';
}

export class SoundConfigs extends RecordOracle {
  readonly id = 'M16';
  readonly invariant = 'settings of topics are known, have values that make sense, and belong to a topic that exists';

  override before({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind !== 'Config' || record.resourceType !== 'TOPIC') return;
    const { name, value, resourceName } = record;
    if (state.topics.byName(resourceName) === undefined)
      this.fail(`${name} is set for ${resourceName}, which is no topic`);
    const problem = value === null ? null : topicConfigProblem(name, value);
    if (problem !== null) this.fail(`${resourceName}: ${problem.message}`);
  }
}
