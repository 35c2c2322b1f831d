/** Why a role changed: a cause from a closed list, for programs, and a sentence for people. */

/** All causes. The names are stable, because they are stored, sent and shown. */
export const ROLE_CHANGE_CAUSES = {
  started: 'The process started.',
  'no-leader': 'No leader was found in time.',
  'fetch-timeout': 'The leader did not answer fetches in time.',
  'connection-lost': 'The connection to the leader was lost.',
  'leader-resigned': 'The leader gave up leadership.',
  'pre-vote-won': 'A majority would vote for this controller.',
  'pre-vote-lost': 'No majority would vote for this controller, or the responses came too late.',
  'election-won': 'A majority voted for this controller.',
  'election-lost': 'No majority voted for this controller, or the responses came too late.',
  'vote-granted': 'This controller voted for another one.',
  'higher-epoch': 'Another controller started a newer epoch.',
  'leader-found': 'The controller learned who leads.',
  'foreign-leader': 'The leader has a different log with the same cluster id.',
  'records-lost': 'A leader lacks committed records, so this controller neither votes nor leads.',
  'no-majority': 'The leader lost contact with the majority of the voters.',
  'slow-flush': 'A flush of the leader took longer than `quorate.timers.flushBoundMs`.',
  'no-space': "The leader's disk is full.",
  'leadership-transferred': 'The leader handed over on request.',
  shutdown: 'The leader handed over because it is shutting down.',
  'no-voter': 'The leader is no longer a voter.',
  'not-writable': 'The leader could not write or apply a record.',
  'nobody-took-over': 'The leader gave up leadership, and no other was elected.',
} as const;

export type RoleChangeCause = keyof typeof ROLE_CHANGE_CAUSES;

export interface RoleChangeReason {
  readonly cause: RoleChangeCause;
  /** For people: the cause, with details of this case. */
  readonly text: string;
}

export function because(cause: RoleChangeCause, text: string): RoleChangeReason {
  return { cause, text };
}
