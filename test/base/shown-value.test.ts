import { expect, test } from 'vitest';
import { isSecretConfig } from '../../src/base/secret-configs.ts';
import { isHarmless, isSecretValue, shownName, shownValue } from '../../src/base/settings/shown-value.ts';
import { KAFKA_KEYS, OWN_SETTINGS } from '../../src/config/kafka/kafka-keys.ts';
import { BROKER_CONFIGS } from '../../src/controller/configs/broker-configs.ts';
import { TOPIC_CONFIGS } from '../../src/controller/configs/topic-configs.ts';

test('shows every key that Quorate defines, except the secret ones', () => {
  const keys = [...KAFKA_KEYS, ...OWN_SETTINGS.keys(), ...BROKER_CONFIGS.keys(), ...TOPIC_CONFIGS.keys()];
  expect(keys.filter((key) => isHarmless(key, '1') === isSecretConfig(key))).toEqual([]);
});

test.each([
  ['advertised.listeners', 'CLIENTS://a:9092,REPLICAS://[::1]:9094'],
  ['controller.quorum.voters', '1@a.test:9093,2@b.test:9093'],
  ['super.users', 'User:CN=a.test,OU=b;User:admin'],
  ['listener.name.clients.ssl.client.auth', 'required'],
  ['KAFKA_NUM_IO_THREADS', '4'],
  ['KAFKA_HOME', '/opt/kafka'],
  ['KAFKA_HEAP_OPTS', '-Xms1g -Xmx4GB -XX:+UseG1GC'],
])('shows %s=%s', (name, value) => {
  expect(shownValue(name, value)).toBe(value);
});

test("shows Java's options one by one", () => {
  expect(shownValue('KAFKA_OPTS', '-Djava.io.tmpdir=/t -Dpw="a -server b" -javaagent:/a.jar=key word')).toBe(
    '-Djava.io.tmpdir=/t -Dpw=(hidden) -javaagent:/a.jar=(hidden) (hidden)',
  );
});

test('hides a name that may be a part of a password', () => {
  const names = ['listeners', 'my.key', 'MY_KEY', 'hunter2', 'ssl.key.passwordhunter2'];
  expect(names.map(shownName)).toEqual(['listeners', 'my.key', 'MY_KEY', '(hidden)', 'ssl.key.passw…']);
});

test.each([
  ['TOPIC', 'retention.ms', '1000', false],
  ['TOPIC', 'app.owner', 'team=billing', false],
  ['TOPIC', 'app.db.password', 'a', true],
  ['TOPIC', 'app.source', 'https://user:a@db/', true],
  ['BROKER', 'com.example.sink', 'a', true],
  ['BROKER', 'quorate.protected.topics', 'orders', false],
  ['GROUP', 'consumer.session.timeout.ms', '50000', false],
])('a stored config of a %s, %s=%s, is secret: %s', (resourceType, name, value, isSecret) => {
  expect(isSecretValue(resourceType, name, value, 'native')).toBe(isSecret);
});

test("hides a topic's config that Kafka's brokers do not know, as they do", () => {
  expect(isSecretValue('TOPIC', 'app.owner', 'billing', 'kafka')).toBe(true);
  expect(isSecretValue('TOPIC', 'retention.ms', '1000', 'kafka')).toBe(false);
  expect(isSecretValue('BROKER', 'quorate.protected.topics', 'orders', 'kafka')).toBe(false);
});
