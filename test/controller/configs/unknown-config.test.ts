import { expect, test } from 'vitest';
import { CONFIGS_RELEASE } from '../../../src/controller/configs/unknown-config.ts';
import { KAFKA_VERSION } from '../../../src/jvm/kafka-release.ts';

test('the error for an unknown config names the newest supported release', () => {
  expect(KAFKA_VERSION.replace(/\.\d+$/, '')).toBe(CONFIGS_RELEASE);
});
