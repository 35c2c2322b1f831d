/** What a run does, and where it keeps its files. */
import { join } from 'node:path';

export type Release = '3.9.2' | '4.4.0';

export const CLUSTER_ID = 'kNKVMSSPSBCWNs_EbeSDVA';
export const VOTER_IDS: readonly number[] = [1, 2, 3];
/** For a quick start and little memory. */
export const JVM: readonly string[] = [
  ...['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Xmx384m'],
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=error',
];

/** The levels of metadata.version with which a release can format a directory. */
const LEVELS: Readonly<Record<Release, { readonly oldest: number; readonly newest: number }>> = {
  '3.9.2': { oldest: 4, newest: 21 },
  '4.4.0': { oldest: 7, newest: 33 },
};

export interface RunPlan {
  readonly release: Release;
  readonly seed: number;
  readonly requests: number;
  readonly directory: string;
  /** The metadata.version at the start, and the one that the cluster is upgraded to. */
  readonly firstLevel: number;
  readonly newestLevel: number;
  readonly hasDynamicVoters: boolean;
}

/** An odd seed gives an old cluster that is upgraded step by step. An even seed gives a new one with dynamic voters. */
export function runPlan(release: Release, seed: number, requests: number, parent: string): RunPlan {
  const { oldest, newest } = LEVELS[release];
  const isNew = seed % 2 === 0;
  return {
    ...{ release, seed, requests, directory: join(parent, `${release}-seed-${seed}`) },
    ...{ firstLevel: isNew ? newest : oldest, newestLevel: newest, hasDynamicVoters: isNew },
  };
}

export function voterDirectory({ directory }: RunPlan, id: number): string {
  return join(directory, `voter-${id}`);
}

/** What happened in a run. */
export interface RunReport {
  /** Without the heartbeats that only keep sessions alive. */
  readonly requests: number;
  /** For each kind of request, how often it had each error code. NONE means success. */
  readonly outcomes: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** The number of records of each type. */
  readonly records: Readonly<Record<string, number>>;
  /** The kinds of requests that never succeeded, and the types of records that never appeared. */
  readonly missing: readonly string[];
  readonly restarts: number;
  /** An offset at which a partition has more replicas than Quorate supports. */
  readonly wideTopicEnd: number;
}
