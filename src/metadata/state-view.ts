/** Read access to the whole state, live or frozen. Hash, dump, snapshot and invariants need only this. */

import type { BrokersView } from './brokers.ts';
import type { ConfigsView } from './configs.ts';
import type { MapView } from './cow-map.ts';
import type { DemotedBroker } from './demotions.ts';
import type { EntityQuotas } from './entity-tables.ts';
import type { FeaturesView } from './features.ts';
import type { MoveJob, PlannedMove } from './moves/move-records.ts';
import type { DecommissionedBroker } from './moves/move-tables.ts';
import type { PartitionRows } from './partitions/partition-rows.ts';
import type { RestartJob } from './restart-job.ts';
import type { StoredAcl } from './security/acls.ts';
import type { DelegationToken, ScramCredential } from './security/security-records.ts';
import type { TableName } from './state-parts.ts';
import type { TopicsView } from './topics.ts';

interface TableViews {
  readonly features: FeaturesView;
  readonly brokers: BrokersView;
  readonly topics: TopicsView;
  readonly configs: ConfigsView;
  readonly producerIds: { readonly nextProducerId: number | null };
  readonly acls: MapView<StoredAcl>;
  readonly clientQuotas: MapView<EntityQuotas>;
  readonly scramCredentials: MapView<ScramCredential>;
  readonly delegationTokens: MapView<DelegationToken>;
  readonly moveJobs: MapView<MoveJob>;
  readonly plannedMoves: MapView<PlannedMove>;
  readonly decommissionedBrokers: MapView<DecommissionedBroker>;
  readonly demotedBrokers: MapView<DemotedBroker>;
  readonly restartJobs: MapView<RestartJob>;
}

export interface StateView extends Pick<TableViews, TableName> {
  /** The state contains every record below this offset. */
  readonly appliedEndOffset: number;
  readonly partitions: PartitionRows;
}

/** A state that no longer changes. Release it when done: until then, writes to the live state copy chunks. */
export interface FrozenState extends StateView {
  release(): void;
}
