import { expect, test } from 'vitest';
import { NEWEST_METADATA_VERSION } from '../../src/metadata/features.ts';
import { findMetadataVersion, metadataVersionName } from '../../src/metadata/metadata-versions.ts';

test.each([
  ['3.0-IV1', 1],
  ['3.2-IV0', 3],
  ['3.3-IV0', 4],
  ['3.5-IV2', 11],
  ['3.7-IV2', 17],
  ['3.7', 19],
  ['3.8', 20],
  ['3.9', 21],
  ['3.9.1', 21],
  ['4.0-IV0', 22],
  ['4.0', 25],
  ['4.4', 33],
] as const)('metadata.version %s is level %i', (release, level) => {
  expect(findMetadataVersion(release)?.level).toBe(level);
});

test('the newest supported metadata.version has a name', () => {
  expect(metadataVersionName(NEWEST_METADATA_VERSION)).toMatch(/^4\./);
});

test('an unknown release has no metadata.version', () => {
  for (const release of ['', '3', '3.9-IV9', '9.9', '3.9x']) expect(findMetadataVersion(release)).toBeNull();
  expect(metadataVersionName(99)).toBe('unknown level 99');
});
