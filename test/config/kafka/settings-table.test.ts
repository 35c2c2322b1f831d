/** The table of Kafka's settings agrees with what a controller does. `kafka node-files` compares it with Kafka. */
import { expect, test } from 'vitest';
import { obeyedKeys } from '../../../src/base/settings/kafka/find-setting.ts';
import { IGNORED, OBEYED, QUOTAS, REFUSED } from '../../../src/base/settings/kafka/settings-table.ts';
import { isSecurityKey } from '../../../src/config/kafka/kafka-keys.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { KAFKA_SYNONYMS } from '../../../src/config/settings.ts';
import { QUOTA_KEYS } from '../../../src/controller/security/alter-client-quotas.ts';

const FILE = `process.roles=controller
node.id=1
controller.quorum.voters=1@host:9093
controller.listener.names=CONTROLLER
listeners=CONTROLLER://:9093
log.dirs=/nowhere
`;

test('has one row for each key', () => {
  const keys = [...OBEYED, ...IGNORED, ...REFUSED].flatMap((row) => row.keys);
  expect(keys.filter((key, index) => keys.indexOf(key) !== index)).toEqual([]);
});

test('has one row for each quota that can be stored', () => {
  const keys = [...QUOTAS.obeyed, ...QUOTAS.ignored].flatMap((row) => row.keys);
  expect(keys.sort()).toEqual([...QUOTA_KEYS.keys()].sort());
});

test("calls each key obeyed that is Kafka's name of a setting of Quorate", () => {
  expect(obeyedKeys(({ read }) => read === 'always')).toEqual(expect.arrayContaining([...KAFKA_SYNONYMS.keys()]));
});

test('calls only those keys of logins obeyed that reach the code for logins', () => {
  const ofLogins = obeyedKeys(({ read, access }) => read === 'onDemand' && access !== undefined);
  // As in Kafka, a server reads this key only after the names of a listener and a mechanism.
  expect(ofLogins.filter((key) => !isSecurityKey(key))).toEqual(['sasl.jaas.config']);
});

test('a controller says of each ignored key that it is not used, and takes none for a typing error', () => {
  const isMissed = (key: string): boolean => {
    const { warnings } = parseConfig('a.properties', `${FILE}${key}=1`, { hostname: 'host', environment: {} });
    return !warnings.some((warning) => warning.endsWith('is not used here'));
  };
  expect(IGNORED.flatMap((row) => row.keys).filter(isMissed)).toEqual([]);
});
