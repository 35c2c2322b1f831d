/**
 * The state as plain JSON in canonical order: two dumps differ exactly where the states differ. For failing tests and
 * tools.
 */

import { compareText, sortedByKey } from '../../src/base/text/text-order.ts';
import type { BrokerRegistration } from '../../src/metadata/brokers.ts';
import type { MapView } from '../../src/metadata/cow-map.ts';
import { type DemotedBroker, demotionsInOrder } from '../../src/metadata/demotions.ts';
import { type PartitionView, partitionsOf } from '../../src/metadata/image-readers.ts';
import type { MoveJob, PlannedMove } from '../../src/metadata/moves/move-records.ts';
import { decommissionedBrokerIds, jobsNewestFirst } from '../../src/metadata/moves/move-tables.ts';
import type { RestartJob } from '../../src/metadata/restart-job.ts';
import type { StoredAcl } from '../../src/metadata/security/acls.ts';
import type { DelegationToken, ScramCredential } from '../../src/metadata/security/security-records.ts';
import type { TableName } from '../../src/metadata/state-parts.ts';
import type { StateView } from '../../src/metadata/state-view.ts';

/** The result of {@link describeState}. It covers the same data as the image hash. */
export interface StateDescription {
  readonly features: Readonly<Record<string, number>>;
  readonly brokers: readonly Omit<BrokerRegistration, 'registrationOffset'>[];
  readonly topics: readonly {
    readonly id: string;
    readonly name: string;
    readonly partitions: readonly PartitionView[];
  }[];
  readonly configs: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly nextProducerId: number | null;
  /** By id. Omitted if there are none, as in dumps from before there were ACLs. */
  readonly acls?: readonly StoredAcl[];
  /** By entity; omitted like `acls`. */
  readonly quotas?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** By mechanism and user; omitted like `acls`. */
  readonly scram?: Readonly<Record<string, ScramCredential>>;
  /** By id; omitted like `acls`. */
  readonly tokens?: readonly DelegationToken[];
  /** Newest first; omitted like `acls`. */
  readonly moveJobs?: readonly MoveJob[];
  /** By topic id and partition, as text; omitted like `acls`. */
  readonly plannedMoves?: readonly PlannedMove[];
  /** Ascending; omitted like `acls`. */
  readonly decommissionedBrokers?: readonly number[];
  /** Ascending; omitted like `acls`. */
  readonly demotedBrokers?: readonly DemotedBroker[];
  /** Omitted like `acls`. */
  readonly restartJobs?: readonly RestartJob[];
}

/** Dumps everything in one step, so not for large clusters. */
export function describeState(view: StateView): StateDescription {
  const { clientQuotas, scramCredentials, delegationTokens, acls } = view;
  const configs = [...view.configs.all()].map(
    ({ resourceType, resourceName, values }) => [`${resourceType} ${resourceName}`, objectOf(values)] as const,
  );
  const quotas = entriesOf(clientQuotas).map(([key, { values }]) => [key, objectOf(values)] as const);
  const tables: Readonly<Record<TableName, Partial<StateDescription>>> = {
    features: { features: objectOf(view.features.all()) },
    brokers: { brokers: view.brokers.all().map(({ registrationOffset: _, ...registration }) => registration) },
    topics: {
      topics: [...view.topics.all()]
        .sort((a, b) => compareText(a.id, b.id))
        .map((topic) => ({ id: topic.id, name: topic.name, partitions: partitionsOf(view, topic) })),
    },
    configs: { configs: objectOf(configs) },
    producerIds: { nextProducerId: view.producerIds.nextProducerId },
    clientQuotas: clientQuotas.size === 0 ? {} : { quotas: objectOf(quotas) },
    scramCredentials: scramCredentials.size === 0 ? {} : { scram: objectOf(entriesOf(scramCredentials)) },
    delegationTokens:
      delegationTokens.size === 0 ? {} : { tokens: entriesOf(delegationTokens).map(([, token]) => token) },
    acls: acls.size === 0 ? {} : { acls: entriesOf(acls).map(([, acl]) => acl) },
    moveJobs: view.moveJobs.size === 0 ? {} : { moveJobs: jobsNewestFirst(view) },
    plannedMoves:
      view.plannedMoves.size === 0 ? {} : { plannedMoves: entriesOf(view.plannedMoves).map(([, move]) => move) },
    decommissionedBrokers:
      view.decommissionedBrokers.size === 0 ? {} : { decommissionedBrokers: decommissionedBrokerIds(view) },
    demotedBrokers: view.demotedBrokers.size === 0 ? {} : { demotedBrokers: demotionsInOrder(view) },
    restartJobs: view.restartJobs.size === 0 ? {} : { restartJobs: [...view.restartJobs.values()] },
  };
  return Object.assign({}, ...Object.values(tables));
}

/** In ascending order of key. */
function entriesOf<V>(table: MapView<V>): (readonly [string, V])[] {
  return sortedByKey(Array.from({ length: table.shardCount }, (_, index) => [...table.shard(index)]).flat());
}

function objectOf<V>(entries: Iterable<readonly [string, V]>): Readonly<Record<string, V>> {
  return Object.fromEntries(sortedByKey(entries));
}
