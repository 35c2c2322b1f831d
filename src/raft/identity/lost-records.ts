/** The proof that a leader's log lacks committed records. */

/** The witness has committed records that a leader lacks. */
export interface LostRecords {
  /** Only release 0.7.0 holds a controller back for a broker. */
  readonly witness: 'kafka-broker' | 'native-broker' | 'controller';
  readonly witnessId: number;
  /** The leader that lacks the records. */
  readonly leaderId: number;
  /** The records from this offset on are missing there, and perhaps earlier ones too. */
  readonly startOffset: number;
  /** The end of the records that the witness has. */
  readonly endOffset: number;
  /** The epoch of the last of them. */
  readonly epoch: number;
}

export const WITNESSES = ['kafka-broker', 'native-broker', 'controller'] as const satisfies LostRecords['witness'][];

/** The page that says what to do. */
export const LOST_RECORDS_PAGE = 'docs/lost-records.md';

export function lostRecordsText({ witness, witnessId, leaderId, startOffset, endOffset, epoch }: LostRecords): string {
  const holder = `${witness === 'controller' ? 'controller' : 'broker'} ${witnessId}`;
  const last = endOffset - 1;
  const range = startOffset < last ? `offsets ${startOffset} to ${last}` : `offset ${last}`;
  return `controller ${leaderId} was elected without committed records that ${holder} has (at least ${range}, up to epoch ${epoch})`;
}
