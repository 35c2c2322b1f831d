/**
 * Dynamic configs: (resource type, resource name) → key → value. The keys of a resource are an immutable map, which a
 * write replaces, so frozen views and the undo log may keep the old one. No resource has an empty map.
 */
import { CowMap, type MapView } from './cow-map.ts';
import { NO_VALUES, withValue } from './entity-tables.ts';
import type { ConfigResourceType } from './records.ts';

/** The resource name for the defaults of all brokers. */
export const DEFAULT_BROKER_RESOURCE = '';

/** The configs of one resource. */
export interface ResourceConfigs {
  readonly resourceType: ConfigResourceType;
  readonly resourceName: string;
  readonly values: ReadonlyMap<string, string>;
}

/** Read access to the configs, live or frozen. */
export class ConfigsView {
  readonly #byResource: MapView<ResourceConfigs>;

  constructor(byResource: MapView<ResourceConfigs>) {
    this.#byResource = byResource;
  }

  /** The number of resources with configs. */
  get size(): number {
    return this.#byResource.size;
  }

  valueOf(resourceType: ConfigResourceType, resourceName: string, name: string): string | null {
    return this.configsOf(resourceType, resourceName).get(name) ?? null;
  }

  /** Empty if there are none. */
  configsOf(resourceType: ConfigResourceType, resourceName: string): ReadonlyMap<string, string> {
    return this.#byResource.get(resourceKey(resourceType, resourceName))?.values ?? NO_VALUES;
  }

  /** In no particular order. */
  all(): IterableIterator<ResourceConfigs> {
    return this.#byResource.values();
  }

  /** For iteration in steps: the number of shards, and the resources in one. */
  get shardCount(): number {
    return this.#byResource.shardCount;
  }

  shard(index: number): ReadonlyMap<string, ResourceConfigs> {
    return this.#byResource.shard(index);
  }
}

interface MapChange {
  readonly before: ReadonlyMap<string, string>;
  readonly name: string;
  readonly value: string | null;
  readonly after: ReadonlyMap<string, string>;
}

const RECENT_CHANGES = 32;

export class ConfigTable extends ConfigsView {
  readonly #resources: CowMap<ResourceConfigs>;
  /** The last changes. The topics of one request mostly get the same configs, and then share one map. */
  readonly #recent: MapChange[] = [];
  #oldestRecent = 0;

  constructor() {
    const resources = new CowMap<ResourceConfigs>();
    super(resources);
    this.#resources = resources;
  }

  /** Sets one key; null deletes it. */
  set(resourceType: ConfigResourceType, resourceName: string, name: string, value: string | null): void {
    this.replace(resourceType, resourceName, this.#changed(this.configsOf(resourceType, resourceName), name, value));
  }

  #changed(before: ReadonlyMap<string, string>, name: string, value: string | null): ReadonlyMap<string, string> {
    for (const change of this.#recent)
      if (change.before === before && change.name === name && change.value === value) return change.after;
    const after = withValue(before, name, value);
    this.#recent[this.#oldestRecent] = { before, name, value, after };
    this.#oldestRecent = (this.#oldestRecent + 1) % RECENT_CHANGES;
    return after;
  }

  /** Sets all keys of a resource at once; an empty map removes the resource. */
  replace(resourceType: ConfigResourceType, resourceName: string, values: ReadonlyMap<string, string>): void {
    const key = resourceKey(resourceType, resourceName);
    if (values.size === 0) this.#resources.delete(key);
    else this.#resources.set(key, { resourceType, resourceName, values });
  }

  /** A view that does not change with later writes. */
  freeze(): ConfigsView {
    return new ConfigsView(this.#resources.freeze());
  }
}

/** Different for each resource. That of a topic is its name, so that a lookup need not build and hash a new text. */
export function resourceKey(resourceType: ConfigResourceType, resourceName: string): string {
  return resourceType === 'TOPIC' && !resourceName.includes('/') ? resourceName : `${resourceType}/${resourceName}`;
}

/** The config of a Kafka broker that lists the log directories which get no new replicas. */
export const CORDONED_LOG_DIRS = 'cordoned.log.dirs';

/** More than two texts, because a broker that lags may apply several renewals at once. */
const CORDON_TEXTS = 4;

/**
 * The same list of cordoned directories with another number of spaces at its end. A broker of Kafka 4.3 or 4.4 enforces
 * its cordon only after the text of a log config has changed, so it ignores the one that it has read at its start.
 */
export function renewedCordon(value: string): string {
  const list = value.trimEnd();
  return list + ' '.repeat((value.length - list.length + 1) % CORDON_TEXTS);
}
