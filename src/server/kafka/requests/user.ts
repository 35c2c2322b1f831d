/** Requests for quotas and SCRAM credentials in Kafka's protocol. */

import { mapInSteps } from '../../../base/collections/steps.ts';
import { type Failure, failure, isFailure } from '../../../base/error.ts';
import {
  QUOTA_ENTITY_TYPES,
  type QuotaEntity,
  SCRAM_MECHANISMS,
  type ScramMechanism,
} from '../../../metadata/security/security-records.ts';
import type { RequestBody } from '../../../net/kafka/wire/apis.ts';
import { converted } from '../../../net/kafka/wire/coder.ts';
import { nameOfNumber } from '../../../net/kafka/wire/schema.ts';
import { keysOf } from '../../../net/sasl/scram-keys.ts';
import type { AlterClientQuotasCommand, Replies } from '../../../schema/commands/commands.ts';
import { problemOf } from '../errors.ts';
import { askForList, type Handler, handlerInSteps, run } from '../serving.ts';

const UNSUPPORTED_SASL_MECHANISM = 33;
/** The keys of a credential take three hashes. */
const KEYS_PER_STEP = 200;

type WireEntity = RequestBody<'AlterClientQuotas'>['entries'][number]['entity'];
type QuotaChange = AlterClientQuotasCommand['entries'][number];

export const alterClientQuotas: Handler<'AlterClientQuotas'> = handlerInSteps(function* ({ body }, context, respond) {
  const read = yield* mapInSteps(body.entries, ({ entity, ops }): QuotaChange | Failure => {
    const known = entityOf(entity);
    if (isFailure(known)) return known;
    return { entity: known, changes: ops.map(({ key, value, remove }) => ({ key, value: remove ? null : value })) };
  });
  const entries = read.filter((entry): entry is QuotaChange => !isFailure(entry));
  run(context, { kind: 'AlterClientQuotas', entries, validateOnly: body.validateOnly }, (reply, problem) => {
    const results = (reply?.results ?? entries.map(() => ({ failure: problem }))).values();
    respond({
      entries: converted(read, (entry, at) => ({
        // Kafka's order.
        entity: [...(body.entries[at]?.entity ?? [])].sort((a, b) => (a.entityType < b.entityType ? -1 : 1)),
        ...problemOf(isFailure(entry) ? entry : (results.next().value?.failure ?? null)),
      })),
    });
  });
});

function entityOf(parts: WireEntity): QuotaEntity | Failure {
  const entity: QuotaEntity[number][] = [];
  for (const { entityType, entityName } of parts) {
    const type = QUOTA_ENTITY_TYPES.find((known) => known === entityType);
    if (type === undefined) return failure('INVALID_REQUEST', `the quota entity type '${entityType}' is not supported`);
    entity.push({ type, name: entityName });
  }
  return entity;
}

export const alterUserScramCredentials: Handler<'AlterUserScramCredentials'> = handlerInSteps(function* (
  { body },
  context,
  respond,
) {
  /** Users with an unknown mechanism, and its number. */
  const unknown = new Map<string, number>();
  const mechanismOf = (name: string, number: number): ScramMechanism | null => {
    const mechanism = nameOfNumber(SCRAM_MECHANISMS, number) ?? null;
    if (mechanism === null) unknown.set(name, number);
    return mechanism;
  };
  const deletions = body.deletions.flatMap(({ name, mechanism: number }) => {
    const mechanism = mechanismOf(name, number);
    return mechanism === null ? [] : { name, mechanism };
  });
  const upsertions = yield* mapInSteps(
    body.upsertions,
    ({ name, mechanism: number, saltedPassword, salt, iterations }) => {
      const mechanism = mechanismOf(name, number);
      if (mechanism === null) return [];
      // The salt is copied, because the message is released with the request.
      return { name, mechanism, salt: new Uint8Array(salt), iterations, ...keysOf(mechanism, saltedPassword) };
    },
    KEYS_PER_STEP,
  );
  // One invalid entry refuses all changes of its user.
  const isWhole = ({ name }: { readonly name: string }): boolean => !unknown.has(name);
  const command = {
    kind: 'AlterUserScramCredentials',
    deletions: deletions.filter(isWhole),
    upsertions: upsertions.flat().filter(isWhole),
  } as const;
  run(context, command, (reply, problem) => {
    const named = (): ReadonlySet<string> =>
      new Set([...command.deletions, ...command.upsertions].map(({ name }) => name));
    const results = reply?.results ?? Array.from(named(), (user) => ({ user, failure: problem }));
    respond({
      results: [
        ...results.map(({ user, failure: each }) => ({ user, ...problemOf(each) })),
        ...[...unknown].map(([user, number]) => ({
          user,
          errorCode: UNSUPPORTED_SASL_MECHANISM,
          errorMessage: `there is no SCRAM mechanism ${number}`,
        })),
      ],
    });
  });
});

export const describeUserScramCredentials: Handler<'DescribeUserScramCredentials'> = (request, context, respond) => {
  const { body } = request;
  const users = body.users === null || body.users.length === 0 ? null : body.users.map(({ name }) => name);
  askForList(
    request,
    'results',
    context,
    { kind: 'DescribeUserScramCredentials', users },
    (part) => part.users.map(describedUser),
    (list, problem) => respond({ ...problemOf(problem), results: list.asField() }),
  );
};

function describedUser({ user, result }: Replies['DescribeUserScramCredentials']['users'][number]) {
  if (isFailure(result)) return { user, ...problemOf(result), credentialInfos: [] };
  const credentialInfos = result.credentials.map((one) => ({ ...one, mechanism: SCRAM_MECHANISMS[one.mechanism] }));
  return { user, ...problemOf(null), credentialInfos };
}
