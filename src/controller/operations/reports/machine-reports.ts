/** What each node has last reported of its machine: stray partitions, limits and setup. Soft state. */

import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import type { ReportNodeCommand } from '../../../schema/commands/node-reports.ts';
import type { ControllerRack } from '../../../schema/commands/rack-risk.ts';
import type { NodeSetup } from '../../../schema/commands/reports/node-setup.ts';
import { MAX_STRAY_NAMES, type StrayPartitions } from '../../../schema/commands/reports/stray-partitions.ts';
import { nearLimitsOf } from '../../../schema/machine-limits.ts';
import { ByRegistration } from '../../brokers/by-registration.ts';
import type { MachineReport, MachinesView, MeasuredFiles } from '../../operations-view.ts';

/** The limit of file systems for the name of a folder. */
const MAX_NAME_LENGTH = 255;
const MAX_TEXT_LENGTH = 1_024;

export class MachineReports implements MachinesView {
  readonly #entries = new ByRegistration<MachineReport>();
  readonly #files = new ByRegistration<MeasuredFiles | null>();
  readonly #racks = new Map<number, string>();

  get controllerRacks(): readonly ControllerRack[] {
    return [...this.#racks].map(([nodeId, rack]) => ({ nodeId, rack })).sort((a, b) => a.nodeId - b.nodeId);
  }

  noteController({ nodeId, rack }: Pick<ReportNodeCommand, 'nodeId' | 'rack'>): void {
    if (rack === undefined) this.#racks.delete(nodeId);
    else this.#racks.set(nodeId, rack.slice(0, MAX_NAME_LENGTH));
  }

  /** `replicas`: how many the broker has now. */
  note(
    broker: BrokerRegistration,
    replicas: number,
    given: MachineReport & Pick<ReportNodeCommand, 'brokerFiles'>,
  ): void {
    const { strayPartitions, nearLimits, brokerFiles, setup } = given;
    // Every report repeats the last measurement.
    if (brokerFiles?.used !== this.filesOf(broker)?.used || brokerFiles?.limit !== this.filesOf(broker)?.limit)
      this.#files.set(broker, brokerFiles === undefined ? null : { ...brokerFiles, replicas });
    const report = {
      ...(strayPartitions && { strayPartitions: shortened(strayPartitions) }),
      ...(nearLimits && { nearLimits: nearLimitsOf(nearLimits) }),
      ...(setup && { setup: shortenedSetup(setup) }),
    };
    this.#entries.set(broker, report);
  }

  /** null: nothing was reported since the broker registered. */
  of(broker: BrokerRegistration): MachineReport | null {
    return this.#entries.get(broker) ?? null;
  }

  /** The open files of the broker; null: they are not known. */
  filesOf(broker: BrokerRegistration): MeasuredFiles | null {
    return this.#files.get(broker) ?? null;
  }
}

function shortened(strays: StrayPartitions): StrayPartitions {
  return { ...strays, names: strays.names.slice(0, MAX_STRAY_NAMES).map((name) => name.slice(0, MAX_NAME_LENGTH)) };
}

function shortenedSetup(setup: NodeSetup): NodeSetup {
  const disconnectProblem = setup.disconnectProblem?.slice(0, MAX_TEXT_LENGTH) ?? null;
  return { ...setup, release: setup.release.slice(0, MAX_NAME_LENGTH), disconnectProblem };
}
