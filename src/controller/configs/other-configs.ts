/**
 * Settings of consumer groups and client metrics, which brokers use. Names, ranges and defaults are those of Kafka 4.4. The
 * ranges are those with the defaults of its `group.*.min.*` and `group.*.max.*`.
 */
import { didYouMean } from '../../base/closest-name.ts';
import { type Failure, failure } from '../../base/error.ts';
import type { ConfigRecord } from '../../metadata/records.ts';
import { durationSeconds, isJavaPattern } from './java-values.ts';
import {
  ANY_LIST,
  BOOLEAN,
  DISTINCT_LIST,
  int,
  itemsOf,
  long,
  missingValue,
  oneOf,
  type Settings,
  type SettingValues,
  setting,
  settingsOf,
  TEXT,
  valueProblem,
} from './setting-types.ts';

const OFFSET_RESET: SettingValues = {
  type: 'STRING',
  problemOf: (value) => {
    const [, duration] = /^by_duration:(.*)$/.exec(value.trim()) ?? [];
    const isGood =
      duration === undefined ? /^(latest|earliest)$/.test(value.trim()) : (durationSeconds(duration) ?? -1) >= 0;
    return isGood ? null : 'latest, earliest or by_duration:PnDTnHnMn.nS';
  },
};

const DEAD_LETTER_TOPIC: SettingValues = {
  type: 'STRING',
  problemOf: (value) => (value.trim().startsWith('__') ? 'a name that does not begin with __' : null),
};

export const GROUP_SETTINGS = settingsOf({
  'consumer.assignment.interval.ms': setting(int(0, 15_000), '1000', {
    what: 'How long a new assignment waits at least after the one before.',
  }),
  'consumer.assignor.offload.enable': setting(BOOLEAN, 'true', {
    what: "Whether assignments are worked out beside the group coordinator's own thread.",
  }),
  'consumer.heartbeat.interval.ms': setting(int(5000, 15_000), '5000', {
    what: 'How often members are asked to send heartbeats.',
  }),
  'consumer.session.timeout.ms': setting(int(45_000, 60_000), '45000', {
    what: 'After how long without a heartbeat a member is removed.',
  }),
  'errors.deadletterqueue.copy.record.enable': setting(BOOLEAN, 'false', {
    what: 'Whether the record itself goes to the dead letter queue, not only where it was.',
  }),
  'errors.deadletterqueue.topic.name': setting(DEAD_LETTER_TOPIC, '', {
    what: 'The topic for records that could not be processed; empty is none.',
  }),
  'share.assignment.interval.ms': setting(int(0, 15_000), '1000', {
    what: 'How long a new assignment waits at least after the one before.',
  }),
  'share.assignor.offload.enable': setting(BOOLEAN, 'true', {
    what: "Whether assignments are worked out beside the group coordinator's own thread.",
  }),
  'share.auto.offset.reset': setting(OFFSET_RESET, 'latest', {
    what: 'Where a share group begins that has no position yet.',
  }),
  'share.delivery.count.limit': setting(int(2, 10), '5', {
    what: 'How often a record is handed out before it counts as undeliverable.',
  }),
  'share.heartbeat.interval.ms': setting(int(5000, 15_000), '5000', {
    what: 'How often members are asked to send heartbeats.',
  }),
  'share.isolation.level': setting(oneOf('read_committed', 'read_uncommitted'), 'read_uncommitted', {
    what: 'Whether records of transactions that are open or aborted are handed out too.',
  }),
  'share.partition.max.record.locks': setting(int(100, 4000), '2000', {
    what: 'How many records of a partition may be handed out at once.',
  }),
  'share.record.lock.duration.ms': setting(int(15_000, 60_000), '30000', {
    what: 'How long a member has for a record before another one gets it.',
  }),
  'share.renew.acknowledge.enable': setting(BOOLEAN, 'true', {
    what: 'Whether members may ask for more time for a record.',
  }),
  'share.session.timeout.ms': setting(int(45_000, 60_000), '45000', {
    what: 'After how long without a heartbeat a member is removed.',
  }),
  'streams.acceptable.recovery.lag': setting(long(0n), '10000', {
    what: 'How many records a task may be behind and still count as caught up.',
  }),
  'streams.assignment.interval.ms': setting(int(0, 15_000), '1000', {
    what: 'How long a new assignment waits at least after the one before.',
  }),
  'streams.assignor.name': setting(TEXT, 'sticky', { what: 'Who assigns the tasks.' }),
  'streams.assignor.offload.enable': setting(BOOLEAN, 'true', {
    what: "Whether assignments are worked out beside the group coordinator's own thread.",
  }),
  'streams.heartbeat.interval.ms': setting(int(5000, 15_000), '5000', {
    what: 'How often members are asked to send heartbeats.',
  }),
  'streams.initial.rebalance.delay.ms': setting(int(0), '3000', {
    what: 'How long a new group waits for more members before its first assignment.',
  }),
  'streams.num.standby.replicas': setting(int(0, 2), '0', {
    what: 'How many copies of the state of each task are kept ready.',
  }),
  'streams.num.warmup.replicas': setting(int(0, 20), '2', {
    what: 'How many tasks may be made ready elsewhere at once before they move.',
  }),
  'streams.rack.aware.assignment.tags': setting(DISTINCT_LIST, '', {
    what: 'Tags of clients by which standby copies are kept apart.',
  }),
  'streams.session.timeout.ms': setting(int(45_000, 60_000), '45000', {
    what: 'After how long without a heartbeat a member is removed.',
  }),
  'streams.task.offset.interval.ms': setting(int(15_000), '60000', {
    what: 'How often members tell how far their tasks are.',
  }),
});

/** Settings for experts. As in Kafka, the description of a group contains them only if they are set. */
export const HIDDEN_GROUP_SETTINGS: ReadonlySet<string> = new Set([
  'consumer.assignor.offload.enable',
  'share.assignor.offload.enable',
  'streams.acceptable.recovery.lag',
  'streams.assignor.offload.enable',
  'streams.num.warmup.replicas',
  'streams.task.offset.interval.ms',
]);

const ONLY_OF_GROUPS = /^(errors\.deadletterqueue|share\.(auto|isolation|renew))\./;

/** The brokers' setting for groups without a value of their own; null: there is none. */
export function brokerSettingFor(groupSetting: string): string | null {
  if (groupSetting === 'streams.assignor.name') return 'group.streams.assignors';
  return ONLY_OF_GROUPS.test(groupSetting) ? null : `group.${groupSetting}`;
}

const MATCHES =
  /^(client_instance_id|client_id|client_software_name|client_software_version|client_source_address|client_source_port) *=([^=]+)=*$/;
const CLIENT_MATCH: SettingValues = {
  type: 'LIST',
  problemOf: (value) =>
    itemsOf(value).every((item) => isJavaPattern(MATCHES.exec(item)?.[2]?.trim() ?? '('))
      ? null
      : 'a list like client_id=app.*,client_software_name=java, where each value is a regular expression',
};

export const CLIENT_METRICS_SETTINGS = settingsOf({
  'interval.ms': setting(int(100, 3_600_000), '300000', { what: 'How often the clients send their metrics.' }),
  match: setting(CLIENT_MATCH, '', { what: 'Which clients are meant; nothing is all.' }),
  metrics: setting(ANY_LIST, '', { what: 'Which metrics they send: names or beginnings of names; nothing is none.' }),
});

/** Why this value cannot be stored, or null. `what` names the kind of `settings` in messages. `range`: the cluster's own. */
export function otherConfigProblem(
  settings: Settings,
  what: string,
  name: string,
  value: string | null,
  range?: readonly [min: number, max: number],
): Failure | null {
  const known = settings.get(name);
  if (known === undefined) {
    const hint = didYouMean(name, settings.keys()) || `; there are ${[...settings.keys()].join(', ')}`;
    return failure('INVALID_CONFIG', `'${name}' is not a setting of ${what}${hint}`);
  }
  if (value === null) return missingValue(name, 'delete it');
  return valueProblem(name, value, range === undefined ? known.values : int(...range));
}

/** Why the settings of a group conflict: a member would be removed between two heartbeats. null: they do not. */
export function groupConflict(before: ReadonlyMap<string, string>, records: readonly ConfigRecord[]): Failure | null {
  const changed = new Map(records.map(({ name, value }) => [name, value]));
  const msOf = (name: string): number => {
    const own = changed.get(name);
    return Number((own === undefined ? before.get(name) : own) ?? GROUP_SETTINGS.get(name)?.defaultValue);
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
