/** Distinguishes a busy disk from a hung one. While a probe waits, a busy device completes other reads and writes. */
import { readFileSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { systemCodeOf } from '../../base/error.ts';
import type { Delay } from '../../schema/commands/node-reports.ts';

/** A device is busy if it has moved 256 KiB within 2 s. */
const BUSY = { sectors: 512, withinMs: 2_000 };
/** The positions of the sectors read and written in a device's statistics. */
const SECTOR_FIELDS = [2, 6];

/** Returns how many sectors the device has moved; null: the system does not say, as for NFS. */
export type SectorCounter = () => number | null;

export class DeviceActivity {
  readonly #count: SectorCounter;
  /** Those since the delay began, the oldest first. */
  #samples: readonly { readonly sectors: number; readonly atMs: number }[] = [];

  constructor(count: SectorCounter) {
    this.#count = count;
  }

  get isBusy(): boolean {
    return (this.#samples.at(-1)?.sectors ?? 0) - (this.#samples[0]?.sectors ?? 0) >= BUSY.sectors;
  }

  /** Call this at each tick, with the delay of the probe. */
  sample({ waitingMs, slowForMs }: Delay, nowMs: number): void {
    if (waitingMs > 0 || slowForMs > 0) this.measure(nowMs);
    else this.#samples = [];
  }

  /** Without a probe, call this at least once a second. */
  measure(nowMs: number): void {
    const sectors = this.#count();
    const recent = this.#samples.filter(({ atMs }) => nowMs - atMs <= BUSY.withinMs);
    this.#samples = sectors === null ? [] : [...recent, { sectors, atMs: nowMs }];
  }
}

/** The counter reads the kernel's memory, and never touches the disk. */
export async function sectorCounterOf(dir: string): Promise<SectorCounter> {
  const { dev } = await stat(dir, { bigint: true });
  const [major, minor] = [(dev >> 8n) & 0xfffn, (dev & 0xffn) | ((dev >> 12n) & 0xfff00n)];
  return () => {
    try {
      const fields = readFileSync(`/sys/dev/block/${major}:${minor}/stat`, 'utf8').trim().split(/\s+/);
      return SECTOR_FIELDS.reduce((sum, at) => sum + Number(fields[at]), 0);
    } catch (thrown) {
      if (systemCodeOf(thrown) === null) throw thrown;
      return null;
    }
  };
}
