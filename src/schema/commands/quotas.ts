/** Commands for client quotas, with Kafka's names and semantics. */

import type { Failure } from '../../base/error.ts';
import type { QuotaEntity, QuotaEntityType } from '../../metadata/security/security-records.ts';
import { failed } from '../failures.ts';
import {
  bool,
  double,
  enumOf,
  inline,
  localOnly,
  mapped,
  optional,
  repeated,
  repeatedMessage,
  string,
} from '../fields.ts';
import { message } from '../message.ts';
import { change, query } from './declared.ts';
import { onCluster } from './needs.ts';
import { consistency, type Query, type QueryReply, readFrom } from './query.ts';

const entityType = enumOf<QuotaEntityType>({ user: 1, 'client-id': 2, ip: 3 });
const entity = repeated(message<QuotaEntity[number]>({ type: [1, entityType], name: [2, optional(string)] }));

/** Changes of the quotas of one entity. */
export interface QuotaChanges {
  /** A user, a client id, both, or an address. */
  readonly entity: QuotaEntity;
  /** `key` is a name such as `producer_byte_rate`. A value of null removes the quota. */
  readonly changes: readonly {
    /** Such as "producer_byte_rate". */
    readonly key: string;
    /** null: the quota is removed. */
    readonly value: number | null;
  }[];
}

/** Sets or removes quotas of clients. */
export interface AlterClientQuotasCommand {
  readonly kind: 'AlterClientQuotas';
  readonly entries: readonly QuotaChanges[];
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
  /** The host names in `entries` that cannot be resolved. The controller sets it, and a client's value is not sent. */
  readonly unknownHosts?: readonly string[];
}

/** The reply to {@link AlterClientQuotasCommand}. */
export interface AlterClientQuotasReply {
  readonly kind: 'AlterClientQuotas';
  /** In the order of the request; null: done. One invalid quota fails its whole entity, but no other entity. */
  readonly results: readonly { readonly failure: Failure | null }[];
}

export const alterClientQuotas = change<AlterClientQuotasCommand, AlterClientQuotasReply>('AlterClientQuotas', {
  field: 23,
  request: {
    entries: [
      1,
      repeatedMessage({
        entity: [1, entity],
        changes: [2, repeatedMessage({ key: [1, string], value: [2, optional(double)] })],
      }),
    ],
    validateOnly: [2, bool],
    unknownHosts: localOnly,
  },
  reply: {
    results: [1, repeatedMessage({ failure: [1, optional(failed)] })],
  },
  needs: () => [onCluster('ALTER_CONFIGS')],
  changes: ({ results }, { entries }) => ({
    items: entries.values().map(({ entity }, at) => ({
      name: entity.map(({ type, name }) => `${type} ${name ?? '(default)'}`).join(', '),
      failure: results[at]?.failure ?? null,
    })),
  }),
});

/** Selects the entities that have each of these parts. */
export interface QuotaFilter {
  /** Selects the entities that have each of these. */
  readonly parts: readonly {
    readonly type: QuotaEntityType;
    /** Only for an exact match. */
    readonly name: QuotaFilterName;
  }[];
  /** The entities may have no other parts. */
  readonly strict: boolean;
}

/** `default`: the entity for all clients without quotas of their own. */
export type QuotaFilterName = { readonly is: string } | 'default' | 'any';

const filterPart = mapped(
  message({
    type: [1, entityType],
    match: [
      2,
      enumOf({
        exact: 1,
        /** The entity without a name. */
        default: 2,
        any: 3,
      }),
    ],
    name: [3, string],
  }),
  ({ type, match, name }): QuotaFilter['parts'][number] => ({ type, name: match === 'exact' ? { is: name } : match }),
  ({ type, name }) =>
    typeof name === 'object' ? { type, match: 'exact' as const, name: name.is } : { type, match: name, name: '' },
);

/** The quotas of one entity. */
export interface EntityQuotas {
  readonly entity: QuotaEntity;
  /** In ascending order of key. */
  readonly values: readonly { readonly key: string; readonly value: number }[];
}

const quotasOfEntity = message<EntityQuotas>({
  entity: [1, entity],
  values: [2, repeatedMessage({ key: [1, string], value: [2, double] })],
});

/** Lists the quotas of the entities that match a filter. */
export interface DescribeClientQuotasCommand extends Query {
  readonly kind: 'DescribeClientQuotas';
  readonly filter: QuotaFilter;
}

/** The reply to {@link DescribeClientQuotasCommand}. */
export interface DescribeClientQuotasReply extends QueryReply {
  readonly kind: 'DescribeClientQuotas';
  readonly entries: readonly EntityQuotas[];
}

export const describeClientQuotas = query<DescribeClientQuotasCommand, DescribeClientQuotasReply>(
  'DescribeClientQuotas',
  {
    field: 24,
    servedBy: 'any controller',
    request: {
      filter: inline<QuotaFilter>({ parts: [1, repeated(filterPart)], strict: [2, bool] }),
      consistency: [3, consistency],
    },
    reply: { entries: [1, repeated(quotasOfEntity)], readFrom: [2, readFrom] },
    needs: () => [onCluster('DESCRIBE_CONFIGS')],
  },
);
