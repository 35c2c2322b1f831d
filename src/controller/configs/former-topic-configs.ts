/**
 * Topic configs that Kafka 4.0 removed. Topics of older clusters have them, and brokers of 3.x still use them. They can
 * be set while such a broker is registered. Stored values stay, are shown, and can be deleted.
 */
import { trimmed } from '../../base/settings/config-values.ts';
import { sortedByKey } from '../../base/text/text-order.ts';
import type { BrokersView } from '../../metadata/brokers.ts';
import { METADATA_VERSION } from '../../metadata/features.ts';
import {
  BOOLEAN,
  type ConfigDefinitions,
  type ConfigValues,
  defineConfig,
  definitionsOf,
  long,
} from './config-types.ts';
import { TOPIC_CONFIGS } from './topic-configs.ts';

/** The newest metadata.version that every broker of Kafka 4.0 supports, and no broker of 3.x. */
const KAFKA_4 = 25;

/** Record formats by the release that introduced them, with the number of the last version in each release. */
const LAST_FORMATS: ReadonlyMap<string, number> = new Map(
  (
    '0.8.0 0.8.1 0.8.2 0.9.0 0.10.0:1 0.10.1:2 0.10.2:0 0.11.0:2 1.0:0 1.1:0 2.0:1 2.1:2 2.2:1 2.3:1 2.4:1 2.5:0 2.6:0 2.7:2 2.8:1 ' +
    '3.0:1 3.1:0 3.2:0 3.3:3 3.4:0 3.5:2 3.6:2 3.7:4 3.8:0 3.9:0'
  )
    .split(' ')
    .map((entry) => {
      const [release = '', last = '-1'] = entry.split(':');
      return [release, Number(last)];
    }),
);

const FORMAT: ConfigValues = {
  type: 'STRING',
  problemOf: (value) => {
    const [, release = '', version = '0'] =
      /^(0\.\d+\.\d+|[1-9]\d*\.\d+)(?:\.\d+)*(?:-IV(\d+))?$/.exec(trimmed(value)) ?? [];
    const last = LAST_FORMATS.get(release);
    const isKnown = last !== undefined && Number(version) <= Math.max(0, last);
    return isKnown ? null : 'a release of Kafka from 0.8.0 to 3.9';
  },
};

export const FORMER_TOPIC_CONFIGS = definitionsOf({
  'message.downconversion.enable': defineConfig(BOOLEAN, 'true', {
    brokerConfig: 'log.message.downconversion.enable',
    what: 'Whether brokers of Kafka 3 convert records for consumers that only know older formats.',
  }),
  'message.format.version': defineConfig(FORMAT, '3.0-IV1', {
    brokerConfig: 'log.message.format.version',
    what: 'The format in which brokers of Kafka 2 keep records.',
  }),
  'message.timestamp.difference.max.ms': defineConfig(long(0n), '9223372036854775807', {
    brokerConfig: 'log.message.timestamp.difference.max.ms',
    what: "How far a record's timestamp may differ from the clock of a broker of Kafka 3.",
  }),
});

const WITH_FORMER: ConfigDefinitions = new Map(sortedByKey([...TOPIC_CONFIGS, ...FORMER_TOPIC_CONFIGS]));

/** The configs that topics can have with these brokers. */
export function topicConfigsFor(brokers: BrokersView): ConfigDefinitions {
  if (brokers.clusterKind() !== 'kafka') return TOPIC_CONFIGS;
  for (const { features } of brokers.all()) {
    const known = features.find(({ name }) => name === METADATA_VERSION);
    if (known !== undefined && known.maxVersion < KAFKA_4) return WITH_FORMER;
  }
  return TOPIC_CONFIGS;
}
