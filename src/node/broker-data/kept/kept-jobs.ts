/** The work on kept files that blocks, by name. `kept-thread.ts` runs it beside the node's main thread. */
import { discardBypassed, discardFolders } from './discard-folders.ts';
import { linkFolders } from './link-folders.ts';
import { loadManifests, saveManifests } from './manifests.ts';
import { readCoordinators } from './read-coordinators.ts';
import { inspectLogs } from './read-kept-log.ts';
import { stageFolders } from './stage-folders.ts';
import { findUndeletedOffsets } from './undeleted-offsets.ts';

export const JOBS = {
  loadManifests,
  saveManifests,
  linkFolders,
  readCoordinators,
  findUndeletedOffsets,
  inspectLogs,
  stageFolders,
  discardFolders,
  discardBypassed,
};

export type Jobs = typeof JOBS;

export interface JobRequest {
  readonly name: keyof Jobs;
  readonly args: readonly unknown[];
}

export type JobResponse = { readonly result: unknown } | { readonly error: string };

/** Runs jobs one after the other. */
export interface JobRunner {
  run<N extends keyof Jobs>(name: N, ...args: Parameters<Jobs[N]>): Promise<ReturnType<Jobs[N]>>;
  /** Resolves when no job runs any more. */
  close(): Promise<void>;
}
