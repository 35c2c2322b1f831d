/**
 * Works out which directories a node has lost since its last start, and which replicas were in them. Pure.
 *
 * Invariants:
 * 1. A directory that has failed, but is still in log.dirs, is not gone. Kafka leaves its replicas offline.
 * 2. A replica that has a log in one of the present directories is in none that is gone.
 */
import { isReservedDirectoryId, type Uuid } from '../../base/uuid.ts';
import type { GoneDirectory, HeldReplica } from '../../client/disks/disk-objections.ts';

export interface NotedDirectory {
  readonly path: string;
  /** null: it could not be read then. */
  readonly id: Uuid | null;
  readonly hasVoterLog: boolean;
}

export interface PresentDirectory {
  readonly path: string;
  readonly kind: 'formatted' | 'empty' | 'failed';
  /** null: it has none yet, or cannot be read. */
  readonly id: Uuid | null;
}

/** What the metadata says about one broker. */
export interface Placement {
  /** The ids of the directories in its registration. Empty: it is not registered. */
  readonly registered: readonly Uuid[];
  readonly replicas: readonly (HeldReplica & { readonly directory: Uuid })[];
}

export interface Stock {
  readonly present: readonly PresentDirectory[];
  readonly noted: readonly NotedDirectory[];
  /** The partitions that have a current log in the present directories. */
  readonly logs: ReadonlySet<string>;
  /** Those that have a copy there, which a move between directories has begun. */
  readonly copies: ReadonlySet<string>;
  /** The node has a controller, whose directory is not formatted. */
  readonly lacksVoterLog: boolean;
}

/** Whether a directory of the last start has been removed, renamed or replaced. */
export function differsFromNote({ present, noted }: Pick<Stock, 'present' | 'noted'>): boolean {
  return noted.some(
    ({ path, id }) => !present.some((one) => one.path === path && (one.kind === 'failed' || one.id === id)),
  );
}

/** The note for a broker that has started with these directories. The first has the metadata. */
export function nextNote(stock: Pick<Stock, 'present' | 'noted'>, hasController: boolean): readonly NotedDirectory[] {
  return stock.present.map((one, at) => ({
    path: one.path,
    id: idOf(one, stock.noted),
    hasVoterLog: hasController && at === 0,
  }));
}

/** `placement` null: it is not known. */
export function goneDirectories(stock: Stock, placement: Placement | null): readonly GoneDirectory[] {
  const { present, noted, logs, copies, lacksVoterLog } = stock;
  const kept = new Set(present.map((one) => idOf(one, noted)));
  const lacking = placement?.replicas.filter(({ name }) => !logs.has(name)) ?? [];
  // A disk that has failed is no longer registered, but its replicas still name it.
  const inMetadata = [...(placement?.registered ?? []), ...lacking.map(({ directory }) => directory)];
  // Any id in the metadata may be that of a failed directory (invariant 1).
  const isAmbiguous = present.some((one) => one.kind === 'failed' && idOf(one, noted) === null);
  const known = [...noted.flatMap(({ id }) => id ?? []), ...(isAmbiguous ? [] : inMetadata)];
  const ids = [...new Set(known)].filter((id) => !kept.has(id) && !isReservedDirectoryId(id));
  // At the end of a move, the metadata names the target while the only complete log is still in the source.
  const mayBeAnywhere = ({ name, directory }: Placement['replicas'][number]): boolean =>
    isReservedDirectoryId(directory) || (kept.has(directory) && copies.has(name));
  return ids.map((id) => {
    const entries = noted.filter((one) => one.id === id);
    return {
      path: entries[0]?.path ?? null,
      id,
      replicas: lacking.filter((replica) => replica.directory === id || mayBeAnywhere(replica)),
      hasVoterLog: lacksVoterLog && entries.some(({ hasVoterLog }) => hasVoterLog),
    };
  });
}

function idOf({ path, kind, id }: PresentDirectory, noted: readonly NotedDirectory[]): Uuid | null {
  return kind === 'failed' ? (noted.find((one) => one.path === path)?.id ?? null) : id;
}
