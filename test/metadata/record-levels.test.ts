import { expect, test } from 'vitest';
import {
  FeatureTable,
  NEWEST_QUORATE_VERSION,
  QUORATE_VERSION,
  SUPPORTED_FEATURES,
} from '../../src/metadata/features.ts';
import { MetadataState } from '../../src/metadata/metadata-state.ts';
import { REQUIRED_LEVELS, type RequiredLevel, requiredLevelProblem } from '../../src/metadata/record-levels.ts';

test('rejects a record until the cluster has the level that it requires', () => {
  const levels = new Map<string, RequiredLevel>([['Topic', { feature: QUORATE_VERSION, level: 2 }]]);
  const features = new FeatureTable();
  const records = [{ kind: 'NoOp' }, { kind: 'Topic' }] as const;
  features.set(QUORATE_VERSION, 1);
  expect(requiredLevelProblem(features, [{ kind: 'NoOp' }], levels)).toBeNull();
  expect(requiredLevelProblem(features, records, levels)).toEqual({
    code: 'UNSUPPORTED_VERSION',
    message: expect.stringContaining('quorate features upgrade --feature quorate.version=2'),
  });
  features.set(QUORATE_VERSION, 2);
  expect(requiredLevelProblem(features, records, levels)).toBeNull();
});

test('every required level is above 0 and supported by this release', () => {
  const isValid = ({ feature, level }: RequiredLevel): boolean =>
    level > 0 && level <= (SUPPORTED_FEATURES.get(feature)?.max ?? 0);
  expect([...REQUIRED_LEVELS].filter(([, required]) => !isValid(required))).toEqual([]);
});

test('stops at a level of quorate.version that this release cannot read', () => {
  const record = { kind: 'FeatureLevel', name: QUORATE_VERSION, level: NEWEST_QUORATE_VERSION + 1 } as const;
  expect(() => new MetadataState().apply(record, 0)).toThrow('run the release that wrote it, or a later one');
});
