/** The messages of the process that reads a broker's logs, and the names of their folders. */

export interface ReaderRequest {
  readonly id: number;
  readonly dir: string;
  /** null: all. */
  readonly topics: readonly string[] | null;
}

/** A request gets several of these. The first one is sent before the disk is used. */
export interface ReaderResponse {
  readonly id: number;
  readonly dir: string;
  /** Those that were found since the last response. */
  readonly plainTopics: readonly string[];
  readonly isLast: boolean;
  /** Why a log cannot be read; null: all could so far. */
  readonly error: string | null;
}

export function folderOf({ topic, partition }: { readonly topic: string; readonly partition: number }): string {
  return `${topic}-${partition}`;
}

/** null: the folder has no current replica. Those of future, deleted and stray replicas have longer names. */
export function topicOfFolder(folder: string): string | null {
  return /^(.+)-\d+$/.exec(folder)?.[1] ?? null;
}
