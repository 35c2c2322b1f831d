/** Checks that planned copies between directories end before their writes fill a disk. The job checks that again. */
import { QuorateError } from '../../base/error.ts';
import { counted } from '../../base/text/sentences.ts';
import { isDiskMove } from '../../metadata/moves/move-tables.ts';
import type { DiskReport } from '../../planner/broker-space.ts';
import {
  endsInTime,
  hasAmpleSpace,
  neededGain,
  plannedCopies,
  type Turn,
  tooSlowText,
  turnsOf,
} from '../../planner/copy-pace.ts';
import { ReplicaWrites } from '../../planner/replica-writes.ts';
import type { PartitionMove } from '../../schema/commands/commands.ts';
import type { AdminClient } from '../admin-client.ts';
import { nameOf } from '../partitions/described-partitions.ts';
import { type DisksOf, readReserve } from './cluster-space.ts';
import type { WriteMeter } from './write-rates.ts';

/** A reading in which retention has shrunk a log does not count, so there are several. */
const READINGS = 5;

export interface PaceSources {
  readonly admin: Pick<AdminClient, 'execute'>;
  readonly disksOf: DisksOf;
  readonly meter: WriteMeter;
}

type BrokerTurn = Turn & { readonly brokerId: number };

/**
 * Throws if the throttle is too low, and names one that works. Returns notes on the moves for which none does. It
 * measures the writes only on brokers that lack ample space. `throttle`: bytes per second; 0: none.
 */
export async function checkCopyPace(
  sources: PaceSources,
  moves: readonly PartitionMove[],
  throttle: number,
): Promise<readonly string[]> {
  const turns = await measureTurns(sources, moves);
  const need = ({ copy, deadline }: Turn): number => neededGain([copy], deadline.inMs);
  const text = ({ brokerId, copy, deadline }: BrokerTurn): string =>
    `${copy.name}: ${tooSlowText(brokerId, copy, deadline)}`;
  const late = turns.filter(({ copy, deadline }) => !endsInTime([copy], deadline, throttle));
  const [worst] = late
    .filter(({ copy, deadline }) => endsInTime([copy], deadline, 0))
    .sort((a, b) => need(b) - need(a));
  if (worst !== undefined)
    throw new QuorateError('INVALID_REPLICA_ASSIGNMENT', `the throttle is too low for partition ${text(worst)}`);
  return late.slice(0, 1).map((first) => `the job will skip ${counted(late.length, 'move')}, such as ${text(first)}`);
}

async function measureTurns(
  { admin, disksOf, meter }: PaceSources,
  moves: readonly PartitionMove[],
): Promise<BrokerTurn[]> {
  const byBroker = Map.groupBy(moves.filter(isDiskMove), ({ toDirectory }) => toDirectory.brokerId);
  const reservePercent = byBroker.size === 0 || meter.windowMs === 0 ? null : await readReserve(admin);
  if (reservePercent === null) return [];
  const targetsOn = ({ brokerId }: DiskReport): Map<string, string> =>
    new Map(byBroker.get(brokerId)?.map((move) => [nameOf(move), move.toDirectory.path]));
  const read = async (brokerIds: readonly number[]): Promise<readonly DiskReport[]> => {
    const reports = await disksOf(
      brokerIds.flatMap((id) => byBroker.get(id)?.map(nameOf) ?? []),
      brokerIds,
    );
    if (typeof reports !== 'string') return reports ?? [];
    throw new QuorateError('BROKER_NOT_AVAILABLE', `the writes to the replicas cannot be measured: ${reports}`);
  };
  const isTight = (report: DiskReport): boolean =>
    plannedCopies(report, targetsOn(report)).some((copy) => !hasAmpleSpace([copy], reservePercent));
  let reports: readonly DiskReport[] = (await read([...byBroker.keys()])).filter(isTight);
  if (reports.length === 0) return [];
  meter.onStart?.();
  const writes = new Map<number, ReplicaWrites>();
  const writesOn = ({ brokerId }: DiskReport): ReplicaWrites => writes.getOrInsert(brokerId, new ReplicaWrites());
  for (const report of reports) writesOn(report).note(report, 0);
  for (let reading = 0; reading < READINGS; reading++) {
    const beforeMs = meter.monotonicMs();
    await meter.pause(meter.windowMs / READINGS);
    reports = await read([...writes.keys()]);
    for (const report of reports) writesOn(report).note(report, meter.monotonicMs() - beforeMs);
  }
  return reports.flatMap((report) => {
    const turns = turnsOf(report, targetsOn(report), writesOn(report).rateOf, reservePercent);
    return turns.map((turn) => ({ ...turn, brokerId: report.brokerId }));
  });
}
