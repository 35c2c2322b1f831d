/**
 * Changes partitions when a broker leaves (fenced, shut down, unregistered, restarted, lost directories) or arrives
 * (unfenced). All its partitions change together with the broker's own record, in one atomic unit. Only
 * `departures.ts` splits that unit.
 *
 * Partitions come before the record of a leaving broker and after that of an arriving one. So even between the batches
 * of a transaction, a fenced broker leads only what it keeps. (KRaft writes a controlled shutdown first, which makes no
 * difference within a unit.)
 */
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { CORDONED_LOG_DIRS, renewedCordon } from '../../metadata/configs.ts';
import { isDirectoryOnline } from '../../metadata/partitions/directory-table.ts';
import { maskSize } from '../../metadata/partitions/isr-mask.ts';
import type { ConfigRecord } from '../../metadata/records.ts';
import { type MetadataRecord, NO_LEADER } from '../../metadata/records.ts';
import { BatchBuilder } from '../batch-builder.ts';
import { canRequestLogEnds, elrEnabled } from '../configs/replication-rules.ts';
import type { ControllerContext } from '../context.ts';
import { valueSizeProblem } from '../kafka-size.ts';
import type { Steps } from '../outcome.ts';
import { epochRenewal } from '../partitions/epoch-renewal.ts';
import { RowElections } from '../partitions/row-elections.ts';
import { lastBatch, leaderless, type Scan, visitRows } from '../partitions/row-scan.ts';
import { NO_ROW, type RowTest } from './fenced-leaders.ts';

/** The cost of deciding a row, in units of rows scanned. */
const VISIT_COST = 100;

/** A broker that leaves all ISRs and leaderships. */
export interface Departure {
  readonly broker: BrokerRegistration;
  /** Its last stop may have lost records, so it also leaves the ELR. */
  readonly unclean: boolean;
  /** The record to write after the changes of its partitions. */
  readonly last: MetadataRecord;
  /** The rows that it goes on leading. Left out: none. */
  readonly keeps?: RowTest;
}

/** Removes the broker from every ISR and leadership. */
export function* departureSteps(context: ControllerContext, departure: Departure): Steps {
  const { broker, unclean, last, keeps = NO_ROW } = departure;
  const builder = new BatchBuilder(context.options);
  yield* leavePartitions(context, builder, { brokerId: broker.brokerId, unclean, keeps });
  builder.add(last);
  yield* lastBatch(builder);
}

/** Returns how many rows it has decided. The last changes stay in the builder. */
export function* leavePartitions(
  context: ControllerContext,
  builder: BatchBuilder,
  { brokerId, unclean, keeps }: { readonly brokerId: number; readonly unclean: boolean; readonly keeps: RowTest },
): Generator<readonly MetadataRecord[], number, void> {
  const { partitions, brokers } = context.state;
  const plan = { changed: { brokerId, registration: null }, leaving: brokerId, unclean, election: 'ONLINE' } as const;
  const elections = new RowElections(context, plan, builder);
  const withElr = elrEnabled(context);
  const everywhere = withElr && unclean;
  const scan: Scan = (from, max, out) =>
    everywhere ? partitions.scanReplicas(brokerId, from, max, out) : partitions.scanBroker(brokerId, from, max, out);
  const expected = everywhere ? partitions.liveRows : partitions.inIsrOf(brokerId);
  // Without ELR, a broker that has left stays the last member of an ISR. An unclean stop may have to be noted there.
  const notesStop = unclean && canRequestLogEnds(context);
  const mayHaveLeft = !withElr && !notesStop && !brokers.isActive(brokerId);
  const hasLeft = (row: number): boolean =>
    mayHaveLeft && partitions.leaderOf(row) === NO_LEADER && maskSize(partitions.isrMaskOf(row)) <= 1;
  // Nothing changes where another broker leads, and this one is in neither the ISR nor the ELR.
  const isBystander = (row: number): boolean =>
    (partitions.isrMaskOf(row) & partitions.replicaBitOf(row, brokerId)) === 0 &&
    partitions.elrMaskOf(row) === 0 &&
    !partitions.hasExtras(row) &&
    partitions.leaderOf(row) !== brokerId &&
    brokers.isActive(partitions.leaderOf(row));
  const mustLeave = (row: number): boolean => !hasLeft(row) && !(everywhere && isBystander(row)) && !keeps(row);
  let decided = 0;
  yield* visitRows(context, builder, { scan, rowCost: 1, visitCost: VISIT_COST, expected }, (rows, count) => {
    const all = rows.subarray(0, count);
    const found = mayHaveLeft || everywhere || keeps !== NO_ROW ? all.filter(mustLeave) : all;
    elections.decide(found, found.length);
    decided += found.length;
  });
  return decided;
}

/**
 * Removes replicas from their ISRs if `broker` has their directory online and `after` does not. `last` is the record of
 * that change.
 */
export function* directoryLossSteps(
  context: ControllerContext,
  broker: BrokerRegistration,
  after: BrokerRegistration,
  last: MetadataRecord,
): Steps {
  const { partitions } = context.state;
  const { brokerId } = broker;
  const builder = new BatchBuilder(context.options);
  const active = context.state.brokers.isActive(brokerId);
  const changed = { brokerId, registration: active ? after : null };
  const renewsEpoch = epochRenewal(context);
  const plan = { changed, leaving: brokerId, unclean: false, election: 'ONLINE', renewsEpoch } as const;
  const elections = new RowElections(context, plan, builder);
  /** By the number of the directory. There are few. */
  const losses = new Map<number, boolean>();
  const isAffected = (row: number): boolean => {
    const at = Math.log2(partitions.replicaBitOf(row, brokerId));
    const index = partitions.directoryIndexAt(row, at);
    let isLost = losses.get(index);
    if (isLost === undefined) {
      const directory = partitions.directories.idOf(index);
      isLost = isDirectoryOnline(broker.logDirs, directory) && !isDirectoryOnline(after.logDirs, directory);
      losses.set(index, isLost);
    }
    return isLost;
  };
  const scan: Scan = (from, max, out) => partitions.scanBroker(brokerId, from, max, out);
  const expected = active || partitions.leadsOf(brokerId) > 0 ? partitions.inIsrOf(brokerId) : 0;
  const search = { scan, rowCost: 1, visitCost: VISIT_COST, expected };
  yield* visitRows(context, builder, search, (rows, count) => {
    let kept = 0;
    for (let i = 0; i < count; i++) if (isAffected(rows[i] as number)) rows[kept++] = rows[i] as number;
    elections.decide(rows, kept);
  });
  builder.add(last);
  yield* lastBatch(builder);
}

/** Elects leaders for partitions without one, if the arriving broker, or by now any other, can lead. */
export function* arrivalSteps(context: ControllerContext, arrived: BrokerRegistration, first: MetadataRecord): Steps {
  const { partitions } = context.state;
  const builder = new BatchBuilder(context.options);
  const renewal = cordonRenewal(context, arrived.brokerId);
  if (renewal !== null) builder.add(renewal);
  if (builder.isFull) yield builder.take();
  builder.add(first);
  const changed = { brokerId: arrived.brokerId, registration: arrived };
  const plan = { changed, leaving: -1, unclean: false, election: 'ONLINE' } as const;
  const elections = new RowElections(context, plan, builder);
  yield* visitRows(context, builder, leaderless(partitions, VISIT_COST), (rows, count) =>
    elections.decide(rows, count),
  );
  yield* lastBatch(builder);
}

/**
 * A broker asks to be unfenced only after it has applied its stored configs, so it takes this record for a change. The
 * list stays the same, so a cordon that works is never lifted, and a new active controller has nothing to finish.
 */
function cordonRenewal({ state }: ControllerContext, brokerId: number): ConfigRecord | null {
  const resourceName = String(brokerId);
  const stored = state.configs.valueOf('BROKER', resourceName, CORDONED_LOG_DIRS) ?? '';
  const value = renewedCordon(stored);
  if (stored.trim() === '' || valueSizeProblem(CORDONED_LOG_DIRS, value) !== null) return null;
  return { kind: 'Config', resourceType: 'BROKER', resourceName, name: CORDONED_LOG_DIRS, value };
}
