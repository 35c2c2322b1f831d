/** Finds the replicas that are missing, the brokers that have none, and the partitions without a leader. */
import { servingLeaderAt } from '../../../metadata/partitions/offline-partitions.ts';
import { whyOffline } from '../../../metadata/partitions/replica-availability.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { Steps } from '../../../planner/draft.ts';
import { usableBrokers } from '../../topics/usable-brokers.ts';
import type { SickBrokers } from '../sickness/sick-brokers.ts';

const ROWS_PER_STEP = 1000;

export interface Survey {
  /** What has missing replicas, as {@link absenceAt} names it. */
  readonly absences: ReadonlySet<string>;
  /** The brokers that have replicas or had them during the survey, registered or not. */
  readonly holders: ReadonlySet<number>;
  readonly offline: OfflinePartitions;
  /** Whether a reassignment is adding a replica. */
  readonly isCopying: boolean;
}

export interface OfflinePartitions {
  count: number;
  /** −1: there is none. */
  firstRow: number;
  /** What has their missing replicas. */
  readonly absences: Set<string>;
}

export function* takeSurvey(state: ReadonlyState): Steps<Survey> {
  const { partitions } = state;
  const absences = new Set<string>();
  const holders = new Set<number>();
  const offline: OfflinePartitions = { count: 0, firstRow: -1, absences: new Set() };
  let isCopying = false;
  yield* eachRow(state, (row) => {
    isCopying ||= partitions.addingOf(row).length > 0;
    const isOffline = servingLeaderAt(state, row) < 0;
    if (isOffline && offline.count++ === 0) offline.firstRow = row;
    for (let position = 0; position < partitions.replicaCountOf(row); position++) {
      holders.add(partitions.replicaAt(row, position));
      const absence = absenceAt(state, row, position);
      if (absence === null) continue;
      absences.add(absence);
      if (isOffline) offline.absences.add(absence);
    }
  });
  return { absences, holders, offline, isCopying };
}

/** Names the broker or log directory because of which a replica is missing; null: it is not missing. */
export function absenceAt({ brokers, partitions }: ReadonlyState, row: number, position: number): string | null {
  const brokerId = partitions.replicaAt(row, position);
  const directory = partitions.directoryAt(row, position);
  const reason = whyOffline(brokers.get(brokerId), directory);
  if (reason === null) return null;
  return reason === 'failed-directory' ? `log directory ${directory} of broker ${brokerId}` : absenceOf(brokerId);
}

export function absenceOf(brokerId: number): string {
  return `broker ${brokerId}`;
}

export interface TargetContext {
  readonly state: ReadonlyState;
  readonly sickness: Pick<SickBrokers, 'caseOf'>;
}

/** The brokers to which healing may copy replicas, by id. A sick one gets none. */
export function targetIds({ state, sickness }: TargetContext): number[] {
  return usableBrokers(state).flatMap(({ brokerId, fenced }) =>
    fenced || sickness.caseOf(brokerId) ? [] : [brokerId],
  );
}

/** Visits the partitions in steps, between which the state may change. */
export function* eachRow({ partitions }: ReadonlyState, visit: (row: number) => void): Steps {
  for (let row = 0; row < partitions.rowEnd; row++) {
    if (partitions.isLive(row)) visit(row);
    if ((row + 1) % ROWS_PER_STEP === 0) yield null;
  }
}
