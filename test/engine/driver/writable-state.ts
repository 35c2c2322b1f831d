import { assert } from '../../../src/base/assert.ts';
import type { DriverInspection } from '../../../src/engine/driver/inspection.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';

/** The state behind a driver's read-only view, for tests that corrupt it or check its internals. */
export function writableState({ state }: Pick<DriverInspection, 'state'>): MetadataState {
  assert(state instanceof MetadataState, 'a driver shows its live state');
  return state;
}
