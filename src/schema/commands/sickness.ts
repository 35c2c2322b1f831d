/** What the active controller knows about a broker that runs, but does not work. */
import { enumOf, repeated, string, uint64 } from '../fields.ts';
import { message } from '../message.ts';

/**
 * What is wrong with a broker. FROZEN: not even its own node gets a response. LOST: nothing comes from its machine.
 * UNREACHABLE: it runs, but other nodes get no response. LINK_BROKEN: it has no contact with some other brokers.
 * METADATA_STALLED: it sends heartbeats, but has stopped fetching the metadata. FOLLOWERS_LOST: only controllers of an
 * earlier release report that all its followers have stopped copying from it.
 */
export type Symptom =
  | 'DISK_HUNG'
  | 'DISK_SLOW'
  | 'FROZEN'
  | 'LOST'
  | 'UNREACHABLE'
  | 'LINK_BROKEN'
  | 'LINK_SLOW'
  | 'FOLLOWERS_LOST'
  | 'METADATA_STALLED';

/**
 * REPORTED: the controller does not act, so clients may be stuck. SIDELINED: the broker leads only what no other
 * replica can take safely. RECOVERING: the same, but the symptom is gone, and the broker returns if it stays well.
 */
export type SicknessStage = 'REPORTED' | 'SIDELINED' | 'RECOVERING';

/** The story of a sick broker. The texts are complete sentences. */
export interface Sickness {
  readonly symptom: Symptom;
  readonly stage: SicknessStage;
  /** When the symptom began, in milliseconds since 1970. */
  readonly sinceTimestampMs: number;
  /** Who saw what. */
  readonly seen: readonly string[];
  /** What the controller has done, or why it has done nothing. */
  readonly done: string;
  /** What the operator should fix. */
  readonly remedy: string;
}

const symptom = enumOf<Symptom>(
  {
    DISK_HUNG: 1,
    DISK_SLOW: 2,
    FROZEN: 3,
    LOST: 4,
    UNREACHABLE: 5,
    LINK_BROKEN: 6,
    LINK_SLOW: 7,
    FOLLOWERS_LOST: 8,
    METADATA_STALLED: 9,
  },
  { noun: 'symptom' },
);

export const sickness = message<Sickness>({
  symptom: [1, symptom],
  stage: [2, enumOf<SicknessStage>({ REPORTED: 1, SIDELINED: 2, RECOVERING: 3 }, { noun: 'stage' })],
  sinceTimestampMs: [3, uint64],
  seen: [4, repeated(string)],
  done: [5, string],
  remedy: [6, string],
});
