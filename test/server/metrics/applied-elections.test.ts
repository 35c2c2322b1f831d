import { beforeEach, expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { AppliedElections } from '../../../src/server/metrics/applied-elections.ts';
import { partitionChange, partitionRecord } from '../../fixtures/records.ts';

const UNCLEAN = partitionChange({ leader: 3, isr: [3], leaderRecoveryState: 'RECOVERING' });
const LEADER = { id: 1, epoch: epoch(1), endpoints: [] };

let state: MetadataState;
let elections: AppliedElections;

function loadState(): void {
  state = new MetadataState({ undo: true });
  state.apply({ kind: 'Topic', name: 't', topicId: ONE_UUID }, 0);
  state.apply(partitionRecord({ isr: [1], elr: [2] }), 1);
}

/** The node has caught up after its first call. */
function apply(record: MetadataRecord): void {
  state.apply(record, state.appliedEndOffset);
  elections.update(state, { leader: LEADER, highWatermark: offset(3), appliedOffset: offset(state.appliedEndOffset) });
}

beforeEach(() => {
  loadState();
  elections = new AppliedElections();
  apply(UNCLEAN);
});

test('does not count the elections that a start replays', () => {
  expect([elections.hasCaughtUp, elections.totals]).toEqual([true, { unclean: 0, fromElr: 0 }]);
});

test('counts unclean elections in single and bulk records, and elections from the ELR', () => {
  apply(UNCLEAN);
  const place = { topicIds: [ONE_UUID], topicCounts: Uint32Array.of(1), partitions: Int32Array.of(0) };
  apply({ kind: 'PartitionChanges', ...place, leaders: Int32Array.of(3), isr: null, recovery: Uint8Array.of(1) });
  apply(partitionChange({ leader: 2, isr: [2, 3], elr: [], leaderRecoveryState: 'RECOVERED' }));
  apply(partitionChange({ leader: 3 }));
  expect(elections.totals).toEqual({ unclean: 2, fromElr: 1 });
});

test('counts an election once that is rolled back and committed later', () => {
  apply(UNCLEAN);
  state.rollbackTo(3);
  apply(UNCLEAN);
  expect(elections.totals.unclean).toBe(1);
});

test('goes on counting when a snapshot replaces the state', () => {
  apply(UNCLEAN);
  loadState();
  apply(UNCLEAN);
  expect(elections.totals.unclean).toBe(2);
});
