/** Reads the free space of the brokers for a plan. What running reassignments have yet to copy counts as used. */

import { DISK_RESERVE, reservePercentOf } from '../../base/disk-reserve.ts';
import { isFailure, QuorateError } from '../../base/error.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import { BrokerSpace, type DiskReport, type Shortage, shortageText, sizesIn } from '../../planner/broker-space.ts';
import type { AdminClient } from '../admin-client.ts';
import { movingPartitions, nameOf } from '../partitions/described-partitions.ts';

type Admin = Pick<AdminClient, 'execute'>;

/**
 * The reports of the brokers that answer, each with its replicas of these partitions (`topic-partition`), or with
 * all if `names` is null. `brokerIds`: only these are asked. A text: why there are no reports. null: the brokers are
 * not Kafka's.
 */
export type DisksOf = (
  names: readonly string[] | null,
  brokerIds?: readonly number[],
) => Promise<readonly DiskReport[] | string | null>;

export class ClusterSpace {
  readonly reports: readonly DiskReport[];
  readonly #spaces = new Map<number, BrokerSpace>();
  #sizes: ReadonlyMap<string, number> | undefined;
  readonly reservePercent: number;
  /** Why a broker may have no report; null: none is expected. */
  readonly #problem: string | null;

  /** `names`: the partitions whose sizes are wanted. `replaced`: those whose running reassignments do not count. */
  static async read(
    admin: Admin,
    disksOf: DisksOf,
    names: readonly string[] = [],
    replaced: ReadonlySet<string> = new Set(),
  ): Promise<ClusterSpace> {
    const reservePercent = await readReserve(admin);
    if (reservePercent === null) return new ClusterSpace([], 0, `${DISK_RESERVE} turns the check off`);
    const running = (await movingPartitions(admin))
      .map((one) => ({ name: nameOf(one), addingReplicas: one.addingReplicas }))
      .filter(({ name }) => !replaced.has(name));
    const reports = await disksOf([...names, ...running.map(({ name }) => name)]);
    if (reports === null || typeof reports === 'string') return new ClusterSpace([], reservePercent, reports);
    const space = new ClusterSpace(reports, reservePercent, 'there is no report of the disks');
    for (const { name, addingReplicas } of running)
      for (const brokerId of addingReplicas) space.of(brokerId)?.book(space.sizeOf(name) ?? 0, name);
    return space;
  }

  private constructor(reports: readonly DiskReport[], reservePercent: number, problem: string | null) {
    this.reports = reports;
    this.reservePercent = reservePercent;
    this.#problem = problem;
    for (const report of reports) this.#spaces.set(report.brokerId, new BrokerSpace(report, reservePercent));
  }

  /** undefined: not known. */
  of(brokerId: number): BrokerSpace | undefined {
    return this.#spaces.get(brokerId);
  }

  /** null: not known. */
  sizeOf(name: string): number | null {
    this.#sizes ??= sizesIn(this.reports);
    return this.#sizes.get(name) ?? null;
  }

  /** Says which of these brokers, which get copies, were not checked. */
  uncheckedNotes(brokerIds: Iterable<number>): readonly string[] {
    const unknown = [...new Set(brokerIds)].filter((id) => !this.#spaces.has(id)).sort((a, b) => a - b);
    if (unknown.length === 0 || this.#problem === null) return [];
    return [`the plan is not checked against the free space of broker ${unknown.join(', ')}: ${this.#problem}`];
  }

  rejectIfShort(shortages: readonly Shortage[]): void {
    if (shortages.length === 0) return;
    const message = `the plan does not fit: ${shortageText(shortages, this.reservePercent)}`;
    throw new QuorateError('INVALID_REPLICA_ASSIGNMENT', message);
  }
}

/** null: disk space is not checked. */
export async function readReserve(admin: Admin): Promise<number | null> {
  const resource = { resourceType: 'BROKER', resourceName: DEFAULT_BROKER_RESOURCE, names: [DISK_RESERVE] } as const;
  const { resources } = await admin.execute({ kind: 'DescribeConfigs', resources: [resource] });
  // A user may move replicas without the right to see configs. The plan then assumes the default.
  const configs = resources.flatMap(({ result }) => (isFailure(result) ? [] : result.configs));
  return reservePercentOf(configs.find(({ name }) => name === DISK_RESERVE)?.value);
}
