/** What the commands that restore or recover a quorum say about its partitions, and the option that changes it. */

import type { MetadataState } from '../metadata/metadata-state.ts';
import { listsAllBrokers } from '../metadata/partitions/restored-partitions.ts';
import { option } from './options.ts';

export const TRUST_ISR = option(
  '--trust-isr',
  'use the leaders and in-sync replicas in the metadata without asking the brokers; ' +
    'messages can be lost if a leader or the in-sync replicas changed after this metadata was written',
);

/** How the partitions get their leaders. */
export function restoredPartitionsText(
  state: MetadataState,
  { trustIsr }: { readonly trustIsr?: boolean | undefined },
): readonly string[] {
  if (trustIsr === true || state.partitions.liveRows === 0) return [];
  const decide = 'quorate partitions elect --type unclean --all';
  if (state.brokers.clusterKind() !== 'kafka') {
    return [
      'No partition has a leader, because its in-sync replicas may have changed. Native brokers cannot report their logs.',
      `Start all brokers, then elect the leaders yourself: ${decide}`,
    ];
  }
  return [
    'Each partition gets its leader when all its replicas have reported their log ends, so start all brokers.',
    `If a broker does not come back, see what an election would lose: ${decide} --dry-run`,
    ...(listsAllBrokers(state)
      ? []
      : ['This cluster is too large to look for moved partitions on every broker: see docs/offline-partitions.md.']),
  ];
}
