/** The three kinds of rows in the table of Kafka's settings. */

interface Row {
  readonly keys: readonly string[];
}

/** A controller does with these what Kafka's does. */
export interface ObeyedRow extends Row {
  /** What they do, as sentences. */
  readonly why: string;
  /**
   * When a controller reads them. `ifSecured`: if it has ACLs, or a listener that is not PLAINTEXT. `onDemand`: if
   * another key calls for them.
   */
  readonly read: 'always' | 'ifSecured' | 'onDemand';
  /** A controller also reads them after `listener.name.NAME.` */
  readonly ofListener?: true;
  /** Where a controller takes them from, if they decide who gets in. As in Kafka, few can be stored in the metadata. */
  readonly access?: 'file' | 'fileOrStored';
}

/** Without these, a controller lets in nobody whom Kafka's keeps out. */
export interface IgnoredRow extends Row {
  /** Why that is so, as sentences. */
  readonly why: string;
}

/** By these, Kafka's controller protects something, and Quorate's cannot. */
export interface RefusedRow extends Row {
  /** What each does. Follows "which" in a message. */
  readonly task: string;
  /** Whom or what a controller would let in without it. */
  readonly letsIn: string;
  /** What to do instead, as a clause in the imperative. */
  readonly instead: string;
  /** The values for which Quorate does the same as Kafka. */
  readonly harmless?: RegExp;
  /** They matter only if a listener of the controller has such a protocol. */
  readonly protocol?: RegExp;
  /** No release has started with such a value. With any other, a controller starts, because a quorum may need it. */
  readonly stopsStart?: true;
}

export function words(text: string): readonly string[] {
  return text.trim().split(/\s+/);
}
