/** The invariants that replay itself does not enforce: the smallest state that breaks each. */

import { expect, test } from 'vitest';
import { MetadataState } from '../../src/metadata/metadata-state.ts';
import type { FeatureRange, RegisterBrokerRecord } from '../../src/metadata/records.ts';
import { registerRecord } from '../fixtures/records.ts';
import { violations } from './invariants.ts';

function register(features: readonly FeatureRange[]): RegisterBrokerRecord {
  return registerRecord({ brokerEpoch: 1, features });
}

function brokenBy(...features: FeatureRange[]): string[] {
  const state = new MetadataState();
  state.apply({ kind: 'FeatureLevel', name: 'metadata.version', level: 21 }, 0);
  state.apply(register(features), 1);
  return violations(state).map((what) => what.slice(0, 3));
}

test('reports a metadata feature level outside the range that a broker supports', () => {
  expect(brokenBy({ name: 'metadata.version', minVersion: 1, maxVersion: 20 })).toEqual(['M19']);
  expect(brokenBy({ name: 'other', minVersion: 1, maxVersion: 2 })).toEqual(['M19']);
  expect(brokenBy({ name: 'metadata.version', minVersion: 1, maxVersion: 25 })).toEqual([]);
  expect(brokenBy({ name: 'kraft.version', minVersion: 1, maxVersion: 1 })).toEqual([]);
});
