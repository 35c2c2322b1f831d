/**
 * Configs of consumer groups and client metrics, which brokers use. Names, ranges and defaults are those of Kafka 4.4.
 * The ranges are those with the defaults of its `group.*.min.*` and `group.*.max.*`.
 */

import { type Failure, failure } from '../../base/error.ts';
import { MAX_INT32 } from '../../base/ids.ts';
import { parseList, trimmed, wholeNumberOf } from '../../base/settings/config-values.ts';
import { didYouMean } from '../../base/text/closest-name.ts';
import type { ConfigRecord } from '../../metadata/records.ts';
import {
  ANY_LIST,
  BOOLEAN,
  type ConfigDefinitions,
  type ConfigValues,
  DISTINCT_LIST,
  defineConfig,
  definitionsOf,
  int,
  long,
  missingValue,
  oneOf,
  TEXT,
  valueProblem,
} from './config-types.ts';
import { durationSeconds, isJavaPattern } from './java-values.ts';
import { unknownConfig } from './unknown-config.ts';

const OFFSET_RESET: ConfigValues = {
  type: 'STRING',
  problemOf: (value) => {
    const [, duration] = /^by_duration:(.*)$/.exec(trimmed(value)) ?? [];
    const isGood =
      duration === undefined ? /^(latest|earliest)$/.test(trimmed(value)) : (durationSeconds(duration) ?? -1) >= 0;
    return isGood ? null : 'latest, earliest or by_duration:PnDTnHnMn.nS';
  },
};

const DEAD_LETTER_TOPIC: ConfigValues = {
  type: 'STRING',
  problemOf: (value) => (trimmed(value).startsWith('__') ? 'a name that does not begin with __' : null),
};

export const GROUP_CONFIGS = definitionsOf({
  'consumer.assignment.interval.ms': defineConfig(int(0, 15_000), '1000', {
    what: 'The minimum time between two assignments.',
  }),
  'consumer.assignor.offload.enable': defineConfig(BOOLEAN, 'true', {
    what: "Whether assignments are computed outside the group coordinator's thread.",
  }),
  'consumer.heartbeat.interval.ms': defineConfig(int(5000, 15_000), '5000', {
    what: 'How often members are asked to send heartbeats.',
  }),
  'consumer.session.timeout.ms': defineConfig(int(45_000, 60_000), '45000', {
    what: 'After how long without a heartbeat a member is removed.',
  }),
  'errors.deadletterqueue.copy.record.enable': defineConfig(BOOLEAN, 'false', {
    what: 'Whether the dead letter queue gets the record itself, not only its position.',
  }),
  'errors.deadletterqueue.topic.name': defineConfig(DEAD_LETTER_TOPIC, '', {
    what: 'The topic for records that could not be processed; empty disables it.',
  }),
  'share.assignment.interval.ms': defineConfig(int(0, 15_000), '1000', {
    what: 'The minimum time between two assignments.',
  }),
  'share.assignor.offload.enable': defineConfig(BOOLEAN, 'true', {
    what: "Whether assignments are computed outside the group coordinator's thread.",
  }),
  'share.auto.offset.reset': defineConfig(OFFSET_RESET, 'latest', {
    what: 'Where a share group starts if it has no offset yet.',
  }),
  'share.delivery.count.limit': defineConfig(int(2, 10), '5', {
    what: 'How often a record is delivered before it counts as undeliverable.',
  }),
  'share.heartbeat.interval.ms': defineConfig(int(5000, 15_000), '5000', {
    what: 'How often members are asked to send heartbeats.',
  }),
  'share.isolation.level': defineConfig(oneOf('read_committed', 'read_uncommitted'), 'read_uncommitted', {
    what: 'Whether records of open or aborted transactions are delivered too.',
  }),
  'share.partition.max.record.locks': defineConfig(int(100, 4000), '2000', {
    what: 'How many records of a partition may be in flight at once.',
  }),
  'share.record.lock.duration.ms': defineConfig(int(15_000, 60_000), '30000', {
    what: 'How long a member holds a record before it is delivered to another.',
  }),
  'share.renew.acknowledge.enable': defineConfig(BOOLEAN, 'true', {
    what: 'Whether members may ask for more time for a record.',
  }),
  'share.session.timeout.ms': defineConfig(int(45_000, 60_000), '45000', {
    what: 'After how long without a heartbeat a member is removed.',
  }),
  'streams.acceptable.recovery.lag': defineConfig(long(0n), '10000', {
    what: 'How many records a task may be behind and still count as caught up.',
  }),
  'streams.assignment.interval.ms': defineConfig(int(0, 15_000), '1000', {
    what: 'The minimum time between two assignments.',
  }),
  'streams.assignor.name': defineConfig(TEXT, 'sticky', { what: 'The assignor that distributes the tasks.' }),
  'streams.assignor.offload.enable': defineConfig(BOOLEAN, 'true', {
    what: "Whether assignments are computed outside the group coordinator's thread.",
  }),
  'streams.heartbeat.interval.ms': defineConfig(int(5000, 15_000), '5000', {
    what: 'How often members are asked to send heartbeats.',
  }),
  'streams.initial.rebalance.delay.ms': defineConfig(int(0), '3000', {
    what: 'How long a new group waits for more members before its first assignment.',
  }),
  'streams.num.standby.replicas': defineConfig(int(0, 2), '0', {
    what: 'The number of standby replicas of each task.',
  }),
  'streams.num.warmup.replicas': defineConfig(int(0, 20), '2', {
    what: 'How many warm-up replicas may be prepared at once before tasks move.',
  }),
  'streams.rack.aware.assignment.tags': defineConfig(DISTINCT_LIST, '', {
    what: 'The client tags across which standby replicas are spread.',
  }),
  'streams.session.timeout.ms': defineConfig(int(45_000, 60_000), '45000', {
    what: 'After how long without a heartbeat a member is removed.',
  }),
  'streams.task.offset.interval.ms': defineConfig(int(15_000), '60000', {
    what: 'How often members report the offsets of their tasks.',
  }),
});

/** Configs for experts. As in Kafka, the description of a group contains them only if they are set. */
export const HIDDEN_GROUP_CONFIGS: ReadonlySet<string> = new Set([
  'consumer.assignor.offload.enable',
  'share.assignor.offload.enable',
  'streams.acceptable.recovery.lag',
  'streams.assignor.offload.enable',
  'streams.num.warmup.replicas',
  'streams.task.offset.interval.ms',
]);

const ONLY_OF_GROUPS = /^(errors\.deadletterqueue|share\.(auto|isolation|renew))\./;

/** The brokers' config for groups without a value of their own; null: there is none. */
export function brokerConfigFor(groupConfig: string): string | null {
  if (groupConfig === 'streams.assignor.name') return 'group.streams.assignors';
  return ONLY_OF_GROUPS.test(groupConfig) ? null : `group.${groupConfig}`;
}

const MATCHES =
  /^(client_instance_id|client_id|client_software_name|client_software_version|client_source_address|client_source_port)[^!-\uffff]*=([^=]+)=*$/;
const CLIENT_MATCH: ConfigValues = {
  type: 'LIST',
  problemOf: (value) =>
    parseList(value).every((item) => isJavaPattern(trimmed(MATCHES.exec(trimmed(item))?.[2] ?? '(')))
      ? null
      : 'a list like client_id=app.*,client_software_name=java, where each value is a regular expression',
};

export const CLIENT_METRICS_CONFIGS = definitionsOf({
  'interval.ms': defineConfig(int(100, 3_600_000), '300000', { what: 'How often the clients send their metrics.' }),
  match: defineConfig(CLIENT_MATCH, '', { what: 'Which clients the subscription applies to; empty means all.' }),
  metrics: defineConfig(ANY_LIST, '', {
    what: 'The names or name prefixes of the metrics that clients send; empty means no metrics.',
  }),
});

/**
 * Why this value cannot be stored, or null. `what` names the kind of `configs` in messages. `range`: the cluster's own.
 */
export function otherConfigProblem(
  configs: ConfigDefinitions,
  what: string,
  name: string,
  value: string | null,
  range?: readonly [min: number, max: number],
): Failure | null {
  const known = configs.get(name);
  if (known === undefined) {
    const hint = didYouMean(name, configs.keys()) || `; the valid names are ${[...configs.keys()].join(', ')}`;
    return unknownConfig(`'${name}' is not a config of ${what}${hint}`);
  }
  if (value === null) return missingValue(name, 'delete it');
  return valueProblem(name, value, range === undefined ? known.values : int(...range));
}

/** The values in the controller's file, by Kafka's keys, such as `group.share.max.delivery.count.limit`. */
type GroupSettings = ReadonlyMap<string, number>;

/** The range that the controller's file gives a config of groups; undefined: it gives none. */
export function groupRangeOf(settings: GroupSettings, name: string): readonly [min: number, max: number] | undefined {
  const [min, max] = ['min', 'max'].map((side) => settings.get(`group.${name.replace(/\.(num\.)?/, `.${side}.`)}`));
  return min === undefined && max === undefined ? undefined : [min ?? 0, max ?? MAX_INT32];
}

/** Why the configs of a group conflict: a member would be removed between two heartbeats. null: they do not. */
export function groupConflict(
  settings: GroupSettings,
  before: ReadonlyMap<string, string>,
  records: readonly ConfigRecord[],
): Failure | null {
  const changed = new Map(records.map(({ name, value }) => [name, value]));
  const msOf = (name: string): number => {
    const own = changed.get(name);
    const byDefault = settings.get(`group.${name}`) ?? GROUP_CONFIGS.get(name)?.defaultValue;
    return wholeNumberOf((own === undefined ? before.get(name) : own) ?? String(byDefault));
  };
  for (const kind of ['consumer', 'share', 'streams']) {
    const [session, heartbeat] = [`${kind}.session.timeout.ms`, `${kind}.heartbeat.interval.ms`];
    if (!changed.has(session) && !changed.has(heartbeat)) continue;
    if (msOf(session) <= msOf(heartbeat))
      return failure(
        'INVALID_CONFIG',
        `${session} (${msOf(session)}) must be longer than ${heartbeat} (${msOf(heartbeat)})`,
      );
  }
  return null;
}
