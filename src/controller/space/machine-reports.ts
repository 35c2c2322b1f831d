/** The stray partitions and the near limits that the node of each broker has last reported. This is soft state. */
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { ReportNodeCommand } from '../../schema/commands/node-reports.ts';
import { MAX_STRAY_NAMES, type StrayPartitions } from '../../schema/commands/stray-partitions.ts';
import { nearLimitsOf } from '../../schema/machine-limits.ts';
import { ByRegistration } from '../brokers/by-registration.ts';

/** The limit of file systems for the name of a folder. */
const MAX_NAME_LENGTH = 255;

type MachineReport = Pick<ReportNodeCommand, 'strayPartitions' | 'nearLimits'>;

export class MachineReports {
  readonly #entries = new ByRegistration<MachineReport>();

  note(broker: BrokerRegistration, { strayPartitions, nearLimits }: MachineReport): void {
    const report = {
      ...(strayPartitions && { strayPartitions: shortened(strayPartitions) }),
      ...(nearLimits && { nearLimits: nearLimitsOf(nearLimits) }),
    };
    this.#entries.set(broker, report);
  }

  /** null: nothing was reported since the broker registered. */
  of(broker: BrokerRegistration): MachineReport | null {
    return this.#entries.get(broker) ?? null;
  }
}

function shortened({ count, names }: StrayPartitions): StrayPartitions {
  return { count, names: names.slice(0, MAX_STRAY_NAMES).map((name) => name.slice(0, MAX_NAME_LENGTH)) };
}
