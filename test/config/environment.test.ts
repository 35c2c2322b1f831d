/** Tests settings from environment variables, with and without a file. */
import { expect, test } from 'vitest';
import { messageOf } from '../../src/base/error.ts';
import { KNOWN_VARIABLES, meaningOf, NODE_ID, variableName } from '../../src/config/environment/environment-names.ts';
import { kafkaVariables } from '../../src/config/kafka/kafka-variables.ts';
import { configOfEnvironment, type LoadedConfig, parseConfig } from '../../src/config/load-config.ts';
import { nodeConfig, ownIdOf } from '../../src/config/node-config.ts';
import { settingKinds } from '../../src/config/schema.ts';
import { goldenTests } from './golden-file.ts';

/** Lines `NAME=value`, then an empty one and a file, if there is one. */
function load(input: string, hostname: string): LoadedConfig {
  const [variables = '', file = ''] = input.split(/\n\n/);
  const entries = variables
    .trim()
    .split('\n')
    .map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]);
  const around = {
    hostname,
    imageRoot: '/nowhere',
    environment: Object.fromEntries(entries) as Record<string, string>,
  };
  return file.trim() === '' ? configOfEnvironment(around) : parseConfig('its-file', file, around);
}

/** The settings that differ from their defaults, with their sources, except for the required controllers. */
function outcome(input: string): string {
  try {
    const { config, warnings, settings } = load(input, 'quorate-2.quorate.default.svc.cluster.local');
    return [
      ...warnings.map((warning) => `warning: ${warning}`),
      ...settings(null)
        .filter(({ name, from }) => from !== 'default' && !(name.startsWith('controllers.') && from === 'its-file:1'))
        .map(({ name, value, from }) => `${name}: ${JSON.stringify(value)} (${from})`),
      ...(ownIdOf(config) === null ? [] : [`this is controller ${ownIdOf(config)}`]),
    ].join('\n');
  } catch (thrown) {
    return messageOf(thrown);
  }
}

goldenTests('test/config/golden/environment.txt', outcome);

const settable = [...settingKinds()].filter(
  ([key, kind]) => kind !== 'section' && key !== 'controllers.id' && !/\.(principalRules|users)\./.test(key),
);
test.each(settable)('%s has an environment variable that sets only this setting', (key) => {
  const meaning = meaningOf(variableName(key));
  const below = meaning?.controllers === null ? '' : 'controllers.';
  expect(below + meaning?.path.join('.')).toBe(key);
});

test("variables for cluster.yaml and for Kafka's files share no name except the node id", () => {
  const both = kafkaVariables({}).filter((name) => KNOWN_VARIABLES.includes(name) || meaningOf(name) !== null);
  expect(both).toEqual([NODE_ID]);
});

test('the node id on the command line overrides the one in the environment', () => {
  const { config } = load('QUORATE_CONTROLLERS=1@c1:9093,2@c2:9093\nQUORATE_NODE_ID=1', 'c1');
  expect([nodeConfig(config, null).nodeId, nodeConfig(config, 2).nodeId]).toEqual([1, 2]);
});
