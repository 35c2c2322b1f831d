/**
 * The compiler demands an entry for each table and each kind of record. These tests check that the entries do their
 * job.
 */
import { describe, expect, test } from 'vitest';
import { imageHash } from '../../src/metadata/image-hash.ts';
import { MetadataState } from '../../src/metadata/metadata-state.ts';
import { snapshotContent } from '../../src/metadata/snapshot-content.ts';
import type { TableName } from '../../src/metadata/state-parts.ts';
import type { StateView } from '../../src/metadata/state-view.ts';
import { RECORDS } from '../../src/schema/bytes/metadata-records.ts';
import { decodeRecords, encodeRecords } from '../../src/schema/bytes/records.ts';
import { describeState } from './describe-state.ts';
import { RecordSource } from './random-records.ts';

const SEEDS: readonly number[] = Array.from({ length: 30 }, (_, seed) => seed);
/** The longest history in the property tests of the state. */
const HISTORY_LENGTH = 60;

const EMPTY = new MetadataState().freeze();
const { appliedEndOffset: _offset, partitions: _rows, release: _release, ...EMPTY_TABLES } = EMPTY;
const TABLE_NAMES = Object.keys(EMPTY_TABLES) as TableName[];

const STATES: readonly MetadataState[] = SEEDS.map((seed) => {
  const state = new MetadataState();
  for (const { record, offset } of new RecordSource(seed).take(HISTORY_LENGTH)) state.apply(record, offset);
  return state;
});

/** A state in which all other tables are empty. */
function withOnly(table: TableName, view: StateView): StateView {
  return { ...EMPTY, partitions: view.partitions, [table]: view[table] };
}

function isEmpty(view: StateView): boolean {
  return JSON.stringify(describeState(view)) === JSON.stringify(describeState(EMPTY));
}

function loadSnapshotOf(state: MetadataState): MetadataState {
  const loaded = new MetadataState();
  for (const slice of snapshotContent(state.freeze())) {
    if (slice.length === 0) continue;
    for (const record of decodeRecords(encodeRecords(slice)))
      loaded.applySnapshotRecord(record, state.appliedEndOffset);
  }
  return loaded;
}

test('the random histories contain every kind of record', () => {
  const entries = SEEDS.flatMap((seed) => new RecordSource(seed, { transactions: true }).take(HISTORY_LENGTH));
  const kinds = new Set(entries.map(({ record }) => record.kind));
  expect([...kinds].sort()).toEqual([...Object.keys(RECORDS), 'Partitions', 'PartitionChanges'].sort());
});

describe.each(TABLE_NAMES)('the table %s', (table) => {
  const filled = STATES.filter((state) => !isEmpty(withOnly(table, state)));

  test('is filled by a random history and appears in the dump', () => {
    expect(filled.length).toBeGreaterThan(0);
  });

  test('changes the hash when it is not empty', () => {
    for (const state of filled) expect(imageHash(withOnly(table, state))).not.toEqual(imageHash(EMPTY));
  });

  test('survives a snapshot round trip', () => {
    for (const state of filled) {
      const [before, after] = [withOnly(table, state), withOnly(table, loadSnapshotOf(state))];
      expect(describeState(after)).toEqual(describeState(before));
      expect(imageHash(after)).toEqual(imageHash(before));
    }
  });
});
