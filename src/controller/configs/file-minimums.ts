/** The min.insync.replicas in the files of Kafka's brokers. */
import { wholeNumberOf } from '../../base/settings/config-values.ts';
import { type ConfigsView, DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import { MIN_INSYNC_REPLICAS } from '../../metadata/min-isr.ts';
import { FileValues } from './file-values.ts';

/** The value that the log has for a Kafka broker: its own, or that of all brokers. It overrides the broker's file. */
export function minimumInLog(configs: Pick<ConfigsView, 'valueOf'>, brokerId: number): number | null {
  const value =
    configs.valueOf('BROKER', String(brokerId), MIN_INSYNC_REPLICAS) ??
    configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, MIN_INSYNC_REPLICAS);
  return value === null ? null : wholeNumberOf(value);
}

export class FileMinimums extends FileValues<number> {
  constructor() {
    super((configs, brokerId) => minimumInLog(configs, brokerId) !== null);
  }
}
