/** The audit log of a controller: who changed what, and when. */
import { absentAs, bool, nodeId, optional, repeated, repeatedMessage, string, uint32, uint64 } from './fields.ts';
import { message } from './message.ts';

/** A config, quota, level or count that has changed. A value is null if it is not set, and `(hidden)` if secret. */
export interface ValueChange {
  readonly name: string;
  readonly before: string | null;
  readonly after: string | null;
}

/** What a change did to the values of a resource. */
export interface AuditEffects {
  /** At most 50. Very long values are cut. */
  readonly values: readonly ValueChange[];
  /** What it destroyed, such as "retention of orders: 30 days to 43 minutes". */
  readonly losses: readonly string[];
  /** The command that restores the old values, quoted for a shell; null: there is none. */
  readonly revert: string | null;
}

const auditEffects = message<AuditEffects>({
  values: [1, repeatedMessage({ name: [1, string], before: [2, optional(string)], after: [3, optional(string)] })],
  losses: [2, repeated(string)],
  revert: [3, optional(string)],
});

/** A change that a client made to one resource. */
export interface AuditEntry {
  /** The time by the clock of the controller that recorded it, in milliseconds since 1970. */
  readonly wallMs: number;
  /** `User:name`; null: the client did not authenticate. */
  readonly principal: string | null;
  /** Where the client was; null: not known. */
  readonly address: string | null;
  /** The name of the request, such as `DeleteTopics`. */
  readonly command: string;
  /** Its type and name, such as `topic orders` or `broker 3`. */
  readonly resource: string;
  /** More about the change, for people. It never contains a password or the value of a config. */
  readonly detail: string | null;
  /** The request timed out or the controller lost its leadership, so the change may not have been made. */
  readonly isUncertain: boolean;
  /** The user of the operating system, if the client named one. It is a hint: nothing checks it. */
  readonly systemUser?: string;
  /** Left out: none are known, or the client may not describe the resource's configs. */
  readonly effects?: AuditEffects;
}

const auditEntry = message<AuditEntry>({
  wallMs: [1, uint64],
  principal: [2, optional(string)],
  address: [3, optional(string)],
  command: [4, string],
  resource: [5, string],
  detail: [6, optional(string)],
  isUncertain: [7, bool],
  systemUser: [8, absentAs(undefined, string)],
  effects: [9, absentAs(undefined, auditEffects)],
});

/** Selects the entries that match all of its conditions. */
export interface AuditFilter {
  /** The name of a topic. Default null: any resource. */
  readonly topic?: string | null;
  /** `User:name`, which also matches that name as `systemUser`. Default null: any client. */
  readonly principal?: string | null;
  /** The earliest time, in milliseconds since 1970. Default: 0. */
  readonly sinceMs?: number;
  /** Only this many of the newest entries. Default 0: all. */
  readonly limit?: number;
}

/** Selects the entries that match all of its conditions. */
export type AuditQuery = Required<AuditFilter>;

export const auditFilter = message<AuditQuery>({
  topic: [1, optional(string)],
  principal: [2, optional(string)],
  sinceMs: [3, uint64],
  limit: [4, uint32],
});

/** The changes that one controller made while it was the active one. */
export interface AuditLogDescription {
  readonly nodeId: number;
  /** How far back its log reaches, in milliseconds since 1970. Earlier changes may be missing. */
  readonly sinceMs: number;
  /** Oldest first. */
  readonly entries: readonly AuditEntry[];
  /** The number of older entries that match too, but exceed the limit. */
  readonly omitted: number;
}

export const auditLogDescription = message<AuditLogDescription>({
  nodeId: [1, nodeId],
  sinceMs: [2, uint64],
  entries: [3, repeated(auditEntry)],
  omitted: [4, uint32],
});
