/** What the active controller knows about the free space of a Kafka broker. */
import { absentAs, bool, onlyTrue, optional, repeated, string, uint32, uint64 } from '../fields.ts';
import { message } from '../message.ts';

/** The replicas of one log directory that have an unfinished copy beside them, with which Kafka cannot start. */
export interface DeadCopies {
  readonly count: number;
  /** The first few, such as `orders-0`. */
  readonly names: readonly string[];
}

/** The disk of one log directory. */
export interface DirectorySpace {
  readonly path: string;
  readonly totalBytes: number;
  readonly freeBytes: number;
  /** Less than the reserve is free. */
  readonly isNearlyFull: boolean;
  /** An estimate from the trend; null: the free space does not fall steadily, or it is too early to say. */
  readonly msUntilFull: number | null;
  /** Present if it gets no new replicas. */
  readonly isCordoned?: true;
  /** Left out: there are none. */
  readonly deadCopies?: DeadCopies;
}

/** The free space of a broker's log directories. Old figures are never included. */
export interface DiskSpace {
  /** Those that have not failed. Empty if the space is not known. */
  readonly directories: readonly DirectorySpace[];
  /** The part of each disk that should stay free; null: the checks of disk space are turned off. */
  readonly reservePercent: number | null;
  /** Why the space is not known; null: it is. */
  readonly problem: string | null;
  /** Whether that is because the last request to the broker has failed. */
  readonly requestFailed: boolean;
}

const deadCopies = message<DeadCopies>({ count: [1, uint32], names: [2, repeated(string)] });

const directorySpace = message<DirectorySpace>({
  path: [1, string],
  totalBytes: [2, uint64],
  freeBytes: [3, uint64],
  isNearlyFull: [4, bool],
  msUntilFull: [5, optional(uint64)],
  isCordoned: [6, absentAs(undefined, onlyTrue)],
  deadCopies: [7, absentAs(undefined, deadCopies)],
});

export const diskSpace = message<DiskSpace>({
  directories: [1, repeated(directorySpace)],
  reservePercent: [2, optional(uint32)],
  problem: [3, optional(string)],
  requestFailed: [4, bool],
});
