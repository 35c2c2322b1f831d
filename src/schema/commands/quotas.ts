/** Commands for client quotas, with Kafka's names and semantics. */
import type { QuotaEntity, QuotaEntityType } from '../../metadata/security/security-records.ts';
import {
  bool,
  double,
  enumOf,
  failed,
  inline,
  localOnly,
  mapped,
  optional,
  repeated,
  repeatedMessage,
  string,
} from '../fields.ts';
import { message } from '../message.ts';
import { type CommandOf, change, query, type ReplyOf } from './declared.ts';
import { onCluster } from './needs.ts';
import { consistency, readFrom } from './query.ts';

const entityType = enumOf<QuotaEntityType>({ user: 1, 'client-id': 2, ip: 3 });
const entity = repeated(message<QuotaEntity[number]>({ type: [1, entityType], name: [2, optional(string)] }));

/** Sets quotas of clients. */
export const alterClientQuotas = change('AlterClientQuotas', {
  field: 23,
  request: {
    /** A value of null removes the quota. */
    entries: [
      1,
      repeatedMessage({
        entity: [1, entity],
        changes: [2, repeatedMessage({ key: [1, string], value: [2, optional(double)] })],
      }),
    ],
    /** Checks everything, writes nothing. */
    validateOnly: [2, bool],
    /** Host names in `entries` that cannot be resolved. Set by the node that runs the command. */
    unknownHosts: localOnly<readonly string[]>(),
  },
  reply: {
    /** In the order of the request; null: done. An invalid quota refuses its whole entity, but no other. */
    results: [1, repeatedMessage({ failure: [1, optional(failed)] })],
  },
  needs: () => [onCluster('ALTER_CONFIGS')],
  changes: ({ results }, { entries }) => ({
    items: entries.map(({ entity }, at) => ({
      name: entity.map(({ type, name }) => `${type} ${name ?? '(default)'}`).join(', '),
      failure: results[at]?.failure ?? null,
    })),
  }),
});
export type AlterClientQuotasCommand = CommandOf<typeof alterClientQuotas>;
export type AlterClientQuotasReply = ReplyOf<typeof alterClientQuotas>;

/** Selects the entities that have each of these parts. */
export interface QuotaFilter {
  readonly parts: readonly {
    readonly type: QuotaEntityType;
    readonly name: QuotaFilterName;
  }[];
  /** The entities may have no other parts. */
  readonly strict: boolean;
}

/** `default`: the entity for all clients without quotas of their own. */
export type QuotaFilterName = { readonly is: string } | 'default' | 'any';

const filterPart = mapped(
  message({ type: [1, entityType], match: [2, enumOf({ exact: 1, default: 2, any: 3 })], name: [3, string] }),
  ({ type, match, name }): QuotaFilter['parts'][number] => ({ type, name: match === 'exact' ? { is: name } : match }),
  ({ type, name }) =>
    typeof name === 'object' ? { type, match: 'exact' as const, name: name.is } : { type, match: name, name: '' },
);

const quotasOfEntity = message({
  entity: [1, entity],
  /** In ascending order of key. */
  values: [2, repeatedMessage({ key: [1, string], value: [2, double] })],
});

export const describeClientQuotas = query('DescribeClientQuotas', {
  field: 24,
  request: {
    filter: inline<QuotaFilter>({ parts: [1, repeated(filterPart)], strict: [2, bool] }),
    consistency: [3, consistency],
  },
  reply: { entries: [1, repeated(quotasOfEntity)], readFrom: [2, readFrom] },
  needs: () => [onCluster('DESCRIBE_CONFIGS')],
});
export type DescribeClientQuotasCommand = CommandOf<typeof describeClientQuotas>;
export type DescribeClientQuotasReply = ReplyOf<typeof describeClientQuotas>;
