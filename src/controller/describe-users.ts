/** Answers questions about quotas and SCRAM credentials, in steps. */
import { failure } from '../base/error.ts';
import { credentialKey, entityKey } from '../metadata/entity-tables.ts';
import { type QuotaEntity, SCRAM_MECHANISMS, type ScramMechanism } from '../metadata/security-records.ts';
import type {
  DescribeClientQuotasCommand,
  DescribeClientQuotasReply,
  DescribeUserScramCredentialsCommand,
  DescribeUserScramCredentialsReply,
  QuotaFilter,
} from '../schema/commands/commands.ts';
import { AnswerRoom } from './answer-room.ts';
import { type AnswerSteps, type Asked, type Items, inParts, StepWork } from './answer-steps.ts';
import { valuesInOrder } from './values-in-order.ts';

const MECHANISMS = Object.keys(SCRAM_MECHANISMS) as ScramMechanism[];
/** The work to describe and send an entity or a user. */
const DESCRIBE = 2_000;

export function describeClientQuotas(asked: Asked, command: DescribeClientQuotasCommand): AnswerSteps {
  return inParts(meantQuotas(asked, command), (entries) => ({ kind: 'DescribeClientQuotas', entries }));
}

function* meantQuotas(
  { state, options }: Asked,
  { filter }: DescribeClientQuotasCommand,
): Items<DescribeClientQuotasReply['entries'][number]> {
  const types = filter.parts.map(({ type }) => type);
  if (new Set(types).size < types.length) return failure('INVALID_REQUEST', 'the filter names a type twice');
  const room = new AnswerRoom(options.maxAnswerBytes);
  const work = new StepWork(options);
  const meant = yield* valuesInOrder(
    state.clientQuotas.values(),
    ({ entity }) => entityKey(entity),
    ({ entity, values }) =>
      isMeant(filter, entity) &&
      (room.refusesTexts([...entity.map(({ name }) => name ?? ''), ...values.keys()]) ?? true),
    work,
  );
  if ('code' in meant) return meant;
  for (const { entity, values } of meant) {
    yield { entity, values: [...values].sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, value]) => ({ key, value })) };
    if (work.spend(DESCRIBE)) yield null;
  }
  return null;
}

function isMeant({ parts, strict }: QuotaFilter, entity: QuotaEntity): boolean {
  if (strict && entity.length !== parts.length) return false;
  return parts.every(({ type, name }) => {
    const part = entity.find((each) => each.type === type);
    if (part === undefined) return false;
    return name === 'any' || (name === 'default' ? part.name === null : part.name === name.is);
  });
}

export function describeScramCredentials(asked: Asked, command: DescribeUserScramCredentialsCommand): AnswerSteps {
  return inParts(describedUsers(asked, command), (users) => ({ kind: 'DescribeUserScramCredentials', users }));
}

function* describedUsers(
  { state, options }: Asked,
  command: DescribeUserScramCredentialsCommand,
): Items<DescribeUserScramCredentialsReply['users'][number]> {
  const room = new AnswerRoom(options.maxAnswerBytes);
  const work = new StepWork(options);
  let names = command.users;
  if (names === null) {
    const credentials = yield* valuesInOrder(
      state.scramCredentials.values(),
      ({ name }) => name,
      () => true,
      work,
    );
    if ('code' in credentials) return credentials;
    names = [...new Set(credentials.map(({ name }) => name))];
  }
  const times = new Map<string, number>();
  for (const user of names) times.set(user, (times.get(user) ?? 0) + 1);
  for (const user of names) {
    const problem = room.refusesTexts([user]);
    if (problem !== null) return problem;
    const credentials = MECHANISMS.flatMap((mechanism) => {
      const credential = state.scramCredentials.get(credentialKey({ name: user, mechanism }));
      return credential === undefined ? [] : { mechanism, iterations: credential.iterations };
    });
    const result =
      times.get(user) !== 1
        ? failure('DUPLICATE_RESOURCE', `the request names ${user} twice`)
        : credentials.length === 0
          ? failure('RESOURCE_NOT_FOUND', `there is no user '${user}' with a SCRAM password`)
          : { credentials };
    yield { user, result };
    if (work.spend(DESCRIBE)) yield null;
  }
  return null;
}
