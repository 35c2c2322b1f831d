/**
 * Says whether the device with the broker's copy of the metadata is busy. The broker flushes a file there before it
 * turns to a new active controller. This writes nothing, so it also runs while the probes are turned off.
 */
import { messageOf } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import { DeviceActivity, sectorCounterOf } from './device-activity.ts';

const INTERVAL_MS = 900;

export class BusyDisk {
  #activity: DeviceActivity | null = null;
  #dueMs = 0;

  constructor(dir: string, log: Log) {
    sectorCounterOf(dir).then(
      (counter) => {
        this.#activity = new DeviceActivity(counter);
      },
      (thrown: unknown) => log('warn', 'probe-failed', { dir, error: messageOf(thrown) }),
    );
  }

  get isBusy(): boolean {
    return this.#activity?.isBusy ?? false;
  }

  tick(nowMs: number): void {
    if (nowMs < this.#dueMs) return;
    this.#dueMs = nowMs + INTERVAL_MS;
    this.#activity?.measure(nowMs);
  }
}
