/** The feature levels of the cluster. */
import type { JSX } from 'preact';
import type { FeatureList } from '../../../src/server/console/api.ts';
import { CHANGES, type Column, Table } from '../look/table.tsx';
import { View } from '../look/view.tsx';
import { SetFeature } from './admin-changes.tsx';

type Feature = FeatureList['items'][number];

const COLUMNS: readonly Column<Feature>[] = [
  { head: 'Feature', cell: ({ name }) => name },
  { head: 'Level', isLabelled: true, cell: nameOf },
  { head: 'Highest that Quorate supports', isLabelled: true, cell: ({ levels }) => levels.at(-1)?.name },
  {
    head: CHANGES,
    look: 'change',
    cell: (feature) => feature.levels.length > 1 && <SetFeature feature={feature} />,
  },
];

export function FeatureLevels({ views }: { readonly views: JSX.Element }): JSX.Element {
  return (
    <View<FeatureList> title="Quorum" path="/api/features" above={views}>
      {({ items }) => <Table items={items} columns={COLUMNS} keyOf={({ name }) => name} />}
    </View>
  );
}

/** A feature can be off (level 0) although its lowest supported level is higher. */
function nameOf({ level, levels }: Feature): string {
  return level === 0 ? 'off' : (levels.find((each) => each.level === level)?.name ?? String(level));
}
