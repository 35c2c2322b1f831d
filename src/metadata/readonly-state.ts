/**
 * The live state as the handlers of commands and the server see it. Only the driver may change the state, by applying
 * records. These types list the members that read, so a new method of a table is hidden until it is added here.
 */

import type { BrokersView, BrokerTable } from './brokers.ts';
import type { MapView } from './cow-map.ts';
import type { ClientQuotaTable, DelegationTokenTable, ScramCredentialTable } from './entity-tables.ts';
import type { FeaturesView, FeatureTable } from './features.ts';
import type { PartitionRows } from './partitions/partition-rows.ts';
import type { PartitionTable } from './partitions/partition-table.ts';
import type { ReadonlyAclIndex } from './security/acl-index.ts';
import type { StoredAcl } from './security/acls.ts';
import type { ElectionCounts } from './state-parts.ts';
import type { StateView } from './state-view.ts';
import type { TopicsView, TopicTable } from './topics.ts';

/** Adds to a {@link StateView} the indexes and counts that a frozen state does not have. */
export interface ReadonlyState extends StateView {
  /** Changes whenever the state may have changed. */
  readonly changes: number;
  /** The offset of the begin marker of the open transaction, or null. */
  readonly openTransactionOffset: number | null;
  readonly elections: Readonly<ElectionCounts>;
  readonly features: FeaturesView & Pick<FeatureTable, 'metadataVersion'>;
  readonly brokers: BrokersView & Pick<BrokerTable, 'active' | 'isActive' | 'ownerOf' | 'usable'>;
  readonly topics: TopicsView & Pick<TopicTable, 'collidingName' | 'additions' | 'comparedNames' | 'freeze'>;
  readonly partitions: PartitionRows &
    Pick<PartitionTable, 'assignedTo' | 'inIsrOf' | 'leaderless' | 'leadsOf' | 'liveRows' | 'read'>;
  readonly acls: MapView<StoredAcl> & { readonly index: ReadonlyAclIndex; readonly changeCount: number };
  readonly clientQuotas: StateView['clientQuotas'] & Pick<ClientQuotaTable, 'changeCount' | 'isUsed' | 'valuesOf'>;
  readonly scramCredentials: StateView['scramCredentials'] & Pick<ScramCredentialTable, 'of'>;
  readonly delegationTokens: StateView['delegationTokens'] & Pick<DelegationTokenTable, 'weightOf'>;
}
