/** Answers queries about quotas and SCRAM credentials, in steps. */
import { failure, isFailure } from '../../base/error.ts';
import { sortedByKey } from '../../base/text/text-order.ts';
import { credentialKey, entityKey } from '../../metadata/entity-tables.ts';
import { type QuotaEntity, SCRAM_MECHANISMS, type ScramMechanism } from '../../metadata/security/security-records.ts';
import type {
  DescribeClientQuotasCommand,
  DescribeUserScramCredentialsCommand,
  DescribeUserScramCredentialsReply,
  QuotaFilter,
} from '../../schema/commands/commands.ts';
import { type Items, inOnePart, inParts, type QuerySteps, type ReadContext, StepWork } from '../query-steps.ts';
import { repeatedIn } from '../repeated.ts';
import { ResponseSizeBudget } from '../response-size-budget.ts';
import { listed, valuesInOrder } from '../values-in-order.ts';

const MECHANISMS = Object.keys(SCRAM_MECHANISMS) as ScramMechanism[];
/** The work to describe and send an entity or a user. */
const DESCRIBE = 2_000;

export function describeClientQuotas(context: ReadContext, { filter }: DescribeClientQuotasCommand): QuerySteps {
  if (repeatedIn(filter.parts.map(({ type }) => type)).size > 0) {
    return inOnePart(failure('INVALID_REQUEST', 'the filter names a type twice'));
  }
  const items = listed(context, {
    values: context.state.clientQuotas.values(),
    isWanted: ({ entity }) => matchesFilter(filter, entity),
    keyOf: ({ entity }) => entityKey(entity),
    textsOf: ({ entity, values }) => [...entity.map(({ name }) => name ?? ''), ...values.keys()],
    itemOf: ({ entity, values }) => ({ entity, values: sortedByKey(values).map(([key, value]) => ({ key, value })) }),
    cost: DESCRIBE,
  });
  return inParts(items, (entries) => ({ kind: 'DescribeClientQuotas', entries }));
}

function matchesFilter({ parts, strict }: QuotaFilter, entity: QuotaEntity): boolean {
  if (strict && entity.length !== parts.length) return false;
  return parts.every(({ type, name }) => {
    const part = entity.find((each) => each.type === type);
    if (part === undefined) return false;
    return name === 'any' || (name === 'default' ? part.name === null : part.name === name.is);
  });
}

export function describeScramCredentials(
  context: ReadContext,
  command: DescribeUserScramCredentialsCommand,
): QuerySteps {
  return inParts(describedUsers(context, command), (users) => ({ kind: 'DescribeUserScramCredentials', users }));
}

function* describedUsers(
  { state, options }: ReadContext,
  command: DescribeUserScramCredentialsCommand,
): Items<DescribeUserScramCredentialsReply['users'][number]> {
  const budget = new ResponseSizeBudget(options.maxResponseBytes);
  const work = new StepWork(options);
  let names = command.users;
  if (names === null) {
    const credentials = yield* valuesInOrder(
      state.scramCredentials.values(),
      ({ name }) => name,
      () => true,
      work,
    );
    if (isFailure(credentials)) return credentials;
    names = [...new Set(credentials.map(({ name }) => name))];
  }
  const repeated = repeatedIn(names);
  for (const user of names) {
    const problem = budget.reserveTexts([user]);
    if (problem !== null) return problem;
    const credentials = MECHANISMS.flatMap((mechanism) => {
      const credential = state.scramCredentials.get(credentialKey({ name: user, mechanism }));
      return credential === undefined ? [] : { mechanism, iterations: credential.iterations };
    });
    const result = repeated.has(user)
      ? failure('DUPLICATE_RESOURCE', `the request names ${user} twice`)
      : credentials.length === 0
        ? failure('RESOURCE_NOT_FOUND', `there is no user '${user}' with a SCRAM password`)
        : { credentials };
    yield { user, result };
    if (work.spend(DESCRIBE)) yield null;
  }
  return null;
}
