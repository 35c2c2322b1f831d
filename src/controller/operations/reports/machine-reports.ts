/** The stray partitions, saved tails and limits that each broker's node has last reported. This is soft state. */

import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import type { ReportNodeCommand } from '../../../schema/commands/node-reports.ts';
import { MAX_TAIL_NAMES, type SavedTails } from '../../../schema/commands/reports/saved-tails.ts';
import { MAX_STRAY_NAMES, type StrayPartitions } from '../../../schema/commands/reports/stray-partitions.ts';
import { nearLimitsOf } from '../../../schema/machine-limits.ts';
import { ByRegistration } from '../../brokers/by-registration.ts';
import type { MachineReport, MachinesView, MeasuredFiles } from '../../operations-view.ts';

/** The limit of file systems for the name of a folder. */
const MAX_NAME_LENGTH = 255;
const MAX_TAIL_TEXT_LENGTH = 1_024;

export class MachineReports implements MachinesView {
  readonly #entries = new ByRegistration<MachineReport>();
  readonly #files = new ByRegistration<MeasuredFiles | null>();

  /** `replicas`: how many the broker has now. */
  note(
    broker: BrokerRegistration,
    replicas: number,
    { strayPartitions, savedTails, nearLimits, brokerFiles }: MachineReport & Pick<ReportNodeCommand, 'brokerFiles'>,
  ): void {
    // Every report repeats the last measurement.
    if (brokerFiles?.used !== this.filesOf(broker)?.used || brokerFiles?.limit !== this.filesOf(broker)?.limit)
      this.#files.set(broker, brokerFiles === undefined ? null : { ...brokerFiles, replicas });
    const report = {
      ...(strayPartitions && { strayPartitions: shortened(strayPartitions) }),
      ...(savedTails && { savedTails: shortenedTails(savedTails) }),
      ...(nearLimits && { nearLimits: nearLimitsOf(nearLimits) }),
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

function shortenedTails({ fileCount, files, unsavedCount, unsaved }: SavedTails): SavedTails {
  const first = (texts: readonly string[]): readonly string[] =>
    texts.slice(0, MAX_TAIL_NAMES).map((text) => text.slice(0, MAX_TAIL_TEXT_LENGTH));
  return { fileCount, files: first(files), unsavedCount, unsaved: first(unsaved) };
}

function shortened({ count, names }: StrayPartitions): StrayPartitions {
  return { count, names: names.slice(0, MAX_STRAY_NAMES).map((name) => name.slice(0, MAX_NAME_LENGTH)) };
}
