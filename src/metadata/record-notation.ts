/**
 * The notation for records: plain data. The types follow from it here, the bytes in `schema/bytes/records.ts`.
 *
 * ```ts
 * Example: [30, {                     // the number of its field in the message Record of records.proto
 *   name: [1, 'text'],                // the number of the field in its own message
 *   rack: [2, 'text?'],               // null when the field is left out
 *   renewers: [3, '[]text'],
 *   logDirs: [4, '[]uuid?'],          // null when the list is left out, which is not the same as an empty one
 *   endpoints: [5, [{ host: [1, 'text'], port: [2, 'port'] }]],
 * }],
 * ```
 */
import type { Uuid } from '../base/uuid.ts';
import type { ConfigResourceType, LeaderRecoveryState, SecurityProtocol } from './records.ts';
import type {
  AclOperation,
  AclPatternType,
  AclPermissionType,
  AclResourceType,
  QuotaEntityType,
  ScramMechanism,
} from './security/security-records.ts';

/** The kinds of single values. */
export interface Values {
  readonly text: string;
  readonly flag: boolean;
  /** 0 … 2^31 − 1: an id, a count, an epoch of a partition. */
  readonly int31: number;
  /** 0 … 2^15 − 1: a version of a feature. */
  readonly featureLevel: number;
  /** −1 … 2^31 − 1. */
  readonly signed: number;
  /** 0 … 2^53 − 1: an offset, the epoch of a broker, a time. */
  readonly safe: number;
  readonly port: number;
  readonly double: number;
  readonly uuid: Uuid;
  readonly data: Uint8Array;
  /** −1 when the field is left out. */
  readonly 'int31 or -1': number;
  readonly 'safe or -1': number;
  /** null when the field is left out or false. */
  readonly 'true or null': true | null;
  readonly securityProtocol: SecurityProtocol;
  readonly recoveryState: LeaderRecoveryState;
  readonly configResourceType: ConfigResourceType;
  readonly aclResourceType: AclResourceType;
  readonly aclPatternType: AclPatternType;
  readonly aclOperation: AclOperation;
  readonly aclPermissionType: AclPermissionType;
  readonly quotaEntityType: QuotaEntityType;
  readonly scramMechanism: ScramMechanism;
}

type Single = keyof Values | `[]${keyof Values}`;
/** A kind of value, or a list of objects with these fields. */
export type FieldType = Single | `${Single}?` | readonly [Fields];
export type Fields = { readonly [name: string]: readonly [number: number, type: FieldType] };
