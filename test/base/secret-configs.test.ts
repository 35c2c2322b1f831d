import { expect, test } from 'vitest';
import { isSecretConfig } from '../../src/base/secret-configs.ts';

test.each([
  ['listener.name.external.ssl.keystore.password', true],
  ['ssl.keystore.key', true],
  ['sasl.jaas.config', true],
  ['my.plugin.apiKey', true],
  ['acme.storage.access-key', true],
  ['s3.credentials', true],
  ['ssl.keystore.location', false],
  ['ssl.keymanager.algorithm', false],
  ['cleanup.policy', false],
  ['log.cleaner.threads', false],
])('isSecretSetting(%j) is %s', (name, expected) => expect(isSecretConfig(name)).toBe(expected));
