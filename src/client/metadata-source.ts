import type { MetadataState } from '../metadata/metadata-state.ts';
import type { Voter } from '../raft/membership/voters.ts';

/** A voter of the quorum. */
export type ShownVoter = Pick<Voter, 'id' | 'directoryId' | 'endpoints'>;

/** All metadata at one offset. */
export interface ShownMetadata {
  readonly state: MetadataState;
  /** Offset of the last record in `state`. */
  readonly offset: number;
  readonly epoch: number;
  /** When the last record was appended, milliseconds since 1970; null: unknown. */
  readonly appendTimeMs: number | null;
  /** The voters of the quorum; empty: unknown. */
  readonly voters: readonly ShownVoter[];
}

export interface MetadataSource {
  /** The metadata now. */
  current(): ShownMetadata;
  /** Why the metadata may be out of date; null: it is not, or never changes. */
  problem(): string | null;
  /** Called before each command. */
  refresh(): Promise<void>;
}
