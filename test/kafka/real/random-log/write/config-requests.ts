/** Requests that change configs, quotas and features. */
import { ELR_FEATURE, METADATA_VERSION } from '../../../../../src/metadata/features.ts';
import { CONFIG_RESOURCE_TYPES, type ConfigResourceType } from '../../../../../src/metadata/records.ts';
import type { RequestFields } from '../../../../../src/net/kafka/wire/apis.ts';
import type { Dice } from './dice.ts';
import { CLIENT_ID } from './leader-client.ts';
import type { RequestKind, RequestKinds, Scene } from './request-kind.ts';

/** For each name, some usual values. */
type Configs = Readonly<Record<string, readonly string[]>>;

/** Kafka does not know this config of brokers, so it accepts any value. */
const FREE_TEXT = 'plugin.of.the.operator';
const MIN_ISR_NAME = 'min.insync.replicas';
/** Only numbers without blanks. Kafka stores others too, but its leader then resigns at each change of a partition. */
const MIN_ISR = ['1', '2', '2', '2', '3', '3', '02', '+2', '99'];
const TOPIC_CONFIGS: Configs = {
  'retention.ms': ['-1', '1000', '9223372036854775807', ' 5 '],
  'cleanup.policy': ['compact', 'delete', 'compact,delete', 'delete, delete', ''],
  'unclean.leader.election.enable': ['true', 'false', 'TRUE', ' true'],
  'leader.replication.throttled.replicas': ['*', '0:1,1:2', ''],
  'min.cleanable.dirty.ratio': ['0.5', '1e-3', '.5f'],
  'message.format.version': ['2.8', '3.0-IV1'],
  'compression.type': ['zstd', 'producer'],
};
const BROKER_CONFIGS: Configs = {
  [MIN_ISR_NAME]: MIN_ISR,
  'unclean.leader.election.enable': ['true', 'false', 'false'],
  'log.retention.ms': ['-1', '86400000'],
  'leader.replication.throttled.rate': ['1', '9223372036854775807'],
  'log.cleanup.policy': ['compact', 'delete'],
  'listener.name.external.ssl.keystore.password': ['pässword'],
  [FREE_TEXT]: ['on', 'off'],
};
const GROUP_CONFIGS: Configs = {
  'consumer.session.timeout.ms': ['45000', '50000'],
  'consumer.heartbeat.interval.ms': ['5000', '6000'],
  'share.auto.offset.reset': ['earliest', 'by_duration:PT1H'],
};
const METRICS_CONFIGS: Configs = {
  metrics: ['*', 'org.apache.kafka.producer.,org.apache.kafka.consumer.'],
  'interval.ms': ['100', '60000'],
  match: ['client_id=a.*', 'client_software_name=größe'],
};

const QUOTA_ENTITIES = [['user'], ['client-id'], ['user', 'client-id'], ['client-id', 'user'], ['ip'], ['ip', 'user']];
const CLIENT_QUOTAS = ['producer_byte_rate', 'consumer_byte_rate', 'request_percentage', 'controller_mutation_rate'];
const USUAL_QUOTAS = [1, 100, 1_048_576];
const ODD_QUOTAS = [0, -1, 0.1, Number.MIN_VALUE, 2 ** 63, Number.MAX_VALUE, Number.POSITIVE_INFINITY, Number.NaN];

/** Kafka's numbers for what an incremental change does: mostly set, else delete, append or subtract. */
const OPERATIONS = [0, 0, 0, 0, 0, 0, 1, 1, 2, 3];
const [UPGRADE, SAFE_DOWNGRADE, UNSAFE_DOWNGRADE] = [1, 2, 3];
/** The part of a run in which metadata.version rises to the newest level. */
const UPGRADES = { from: 0.05, to: 0.35 };

export const CONFIG_REQUESTS: RequestKinds = {
  'change configs of a topic': configChange(70, 'TOPIC', topicConfig, ({ dice, view }) =>
    dice.chance(95) ? (dice.pickIfAny(view.topics)?.name ?? '') : 'missing',
  ),
  'change configs of a broker': configChange(15, 'BROKER', oneOf(BROKER_CONFIGS), ({ dice, brokers }) =>
    dice.chance(85) ? String(dice.pick(brokers).id) : dice.pick(['3', '04', '+4', '-1', '999']),
  ),
  'change default configs': configChange(8, 'BROKER', oneOf(BROKER_CONFIGS), () => ''),
  'change client metrics': configChange(15, 'CLIENT_METRICS', oneOf(METRICS_CONFIGS), ({ dice }) =>
    dice.text(['all', 'producers']),
  ),
  'change configs of a group': {
    ...configChange(15, 'GROUP', oneOf(GROUP_CONFIGS), ({ dice }) => dice.text(['billing', 'topic-1'])),
    release: '4.4.0',
  },
  'change quotas': {
    weight: 40,
    send: ({ dice, kafka }) =>
      kafka.send('AlterClientQuotas', { entries: dice.few(3, () => quota(dice)), validateOnly: false }),
  },
  'upgrade metadata.version': {
    weight: 15,
    send: (scene) => {
      const { firstLevel, newestLevel } = scene.plan;
      const part = Math.min(1, Math.max(0, (scene.progress - UPGRADES.from) / (UPGRADES.to - UPGRADES.from)));
      return updateFeature(scene, METADATA_VERSION, firstLevel + Math.floor(part * (newestLevel - firstLevel)));
    },
  },
  // Kafka allows it only between levels that have the same records, so a run may never get the chance.
  'downgrade metadata.version': {
    weight: 10,
    mayNeverSucceed: true,
    send: (scene) =>
      updateFeature(scene, METADATA_VERSION, scene.view.levelOf(METADATA_VERSION) - scene.dice.pick([1, 1, 2])),
  },
  'switch eligible leader replicas': {
    weight: 10,
    release: '4.4.0',
    send: (scene) => updateFeature(scene, ELR_FEATURE, scene.dice.chance(85) ? 1 : 0),
  },
  'change another feature': {
    weight: 10,
    release: '4.4.0',
    send: (scene) => {
      const others = scene.kafka.supportedFeatures.filter(
        ({ name }) => name !== METADATA_VERSION && name !== ELR_FEATURE,
      );
      const { name, maxVersion } = scene.dice.pick(others);
      return updateFeature(scene, name, scene.dice.between(0, maxVersion));
    },
  },
};

/** Controllers enforce quotas too. These take precedence over the random defaults, so the test is never throttled. */
export const OWN_QUOTAS: RequestFields<'AlterClientQuotas'> = {
  validateOnly: false,
  entries: [
    {
      entity: [{ entityType: 'ip', entityName: '127.0.0.1' }],
      ops: [{ key: 'connection_creation_rate', value: 1e9, remove: false }],
    },
    {
      entity: [
        { entityType: 'user', entityName: 'ANONYMOUS' },
        { entityType: 'client-id', entityName: CLIENT_ID },
      ],
      ops: CLIENT_QUOTAS.map((key) => ({ key, value: 1e12, remove: false })),
    },
  ],
};

interface Config {
  readonly name: string;
  readonly value: string | null;
}

/** Often `min.insync.replicas`, because eligible leader replicas depend on it. */
export function topicConfig(dice: Dice): Config {
  return dice.chance(40) ? { name: MIN_ISR_NAME, value: dice.pick(MIN_ISR) } : oneOf(TOPIC_CONFIGS)(dice);
}

function oneOf(configs: Configs): (dice: Dice) => Config {
  return (dice) => {
    const [name, values] = dice.pick(Object.entries(configs));
    if (name === MIN_ISR_NAME) return { name, value: dice.pick(values) };
    if (name === FREE_TEXT && dice.chance(5)) return { name, value: dice.longText() };
    return { name: dice.chance(80) ? name : dice.text([name]), value: dice.chance(4) ? null : dice.text(values) };
  };
}

/** Mostly an incremental change. Sometimes the older request, which replaces all configs of the resource. */
function configChange(
  weight: number,
  type: ConfigResourceType,
  configOf: (dice: Dice) => Config,
  nameOf: (scene: Scene) => string,
): RequestKind {
  return {
    weight,
    send: (scene) => {
      const { dice, kafka } = scene;
      const configs = dice
        .few(3, () => configOf(dice))
        // Kafka's leader resigns if null is appended to a list.
        .map((config) => ({
          ...config,
          configOperation: config.value === null ? dice.between(0, 1) : dice.pick(OPERATIONS),
        }));
      const resources = [{ resourceType: CONFIG_RESOURCE_TYPES[type], resourceName: nameOf(scene), configs }];
      return kafka.send(dice.chance(15) ? 'AlterConfigs' : 'IncrementalAlterConfigs', {
        resources,
        validateOnly: false,
      });
    },
  };
}

function quota(dice: Dice) {
  const types = dice.pick(QUOTA_ENTITIES);
  const nameOf = (type: string): string =>
    type === 'ip'
      ? dice.pick(['192.0.2.1', '192.0.513', '2001:db8::1', '2001:db8:0:0:0:0:0:1'])
      : dice.text(['alice', 'bob']);
  const keys = types.includes('ip') ? ['connection_creation_rate'] : dice.some(CLIENT_QUOTAS, dice.between(1, 2));
  return {
    entity: types.map((entityType) => ({ entityType, entityName: dice.chance(20) ? null : nameOf(entityType) })),
    ops: keys.map((key) => ({
      key,
      value: dice.pick(dice.chance(70) ? USUAL_QUOTAS : ODD_QUOTAS),
      remove: dice.chance(40),
    })),
  };
}

function updateFeature({ dice, kafka, view }: Scene, feature: string, level: number): Promise<object> {
  const upgradeType = level >= view.levelOf(feature) ? UPGRADE : dice.pick([SAFE_DOWNGRADE, UNSAFE_DOWNGRADE]);
  return kafka.send('UpdateFeatures', { featureUpdates: [{ feature, maxVersionLevel: level, upgradeType }] });
}
