/** The messages between a controller and the process that works in its backup directory. Types only. */
import type { Offset } from '../../base/ids.ts';

/** Saves a backup if one is due, and deletes old ones. */
export interface BackupTask {
  readonly kind: 'backUp';
  readonly dir: string;
  readonly clusterId: string;
  readonly nodeId: number;
  readonly intervalMs: number;
  readonly keep: number;
}

/** The first message to the process. `check` only looks whether backups can be written to the directory. */
export type WorkerTask = BackupTask | { readonly kind: 'check'; readonly dir: string };

/** The response to `due`: one `confirmed`, and then the stream that every follower of the metadata gets. */
export type WorkerInput =
  /** Every change that was acknowledged before the wall-clock time `atMs` is below `endOffset`. */
  | { readonly kind: 'confirmed'; readonly endOffset: Offset; readonly atMs: number }
  | { readonly kind: 'frame'; readonly bytes: Uint8Array };

export type WorkerProgress =
  /** The time of the controller's newest intact backup; null: there is none. */
  | { readonly kind: 'found'; readonly savedMs: number | null }
  | { readonly kind: 'damaged'; readonly file: string; readonly reason: string }
  | { readonly kind: 'due' }
  | {
      readonly kind: 'saved';
      readonly savedMs: number;
      readonly file: string;
      readonly endOffset: number;
      readonly sizeBytes: number;
    };

/** `ended` is the last message. Its `problem` is null after a success. */
export type WorkerOutput = WorkerProgress | { readonly kind: 'ended'; readonly problem: string | null };
