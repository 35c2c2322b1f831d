/**
 * AlterClientQuotas: changes quotas of clients, by Kafka's rules. An error in one entity does not affect the others.
 */

import { HEAVY_ITEMS_PER_STEP } from '../../base/collections/steps.ts';
import { type Failure, failure } from '../../base/error.ts';
import { entityKey } from '../../metadata/entity-tables.ts';
import { bytesOfAddress } from '../../metadata/security/host-pattern.ts';
import { QUOTA_ENTITY_TYPES, type QuotaEntity } from '../../metadata/security/security-records.ts';
import type { AlterClientQuotasCommand, AlterClientQuotasReply } from '../../schema/commands/commands.ts';
import type { Decision } from '../context.ts';
import { checkedUnit, type Deciding, inBatches, type Outcome, type Records } from '../outcome.ts';
import { repeatedKeys } from '../repeated.ts';

interface Limit {
  /** The maximum of a whole number; null: fractions are allowed. */
  readonly max: number | null;
  readonly ofAddresses: boolean;
}

/** The available quotas. Addresses have only the one for new connections. */
export const QUOTA_KEYS: ReadonlyMap<string, Limit> = new Map([
  // The number closest to Java's largest long, which means no limit.
  ['producer_byte_rate', { max: 2 ** 63, ofAddresses: false }],
  ['consumer_byte_rate', { max: 2 ** 63, ofAddresses: false }],
  ['request_percentage', { max: null, ofAddresses: false }],
  ['controller_mutation_rate', { max: null, ofAddresses: false }],
  ['connection_creation_rate', { max: 2 ** 31 - 1, ofAddresses: true }],
]);

type Changes = AlterClientQuotasCommand['entries'][number]['changes'];
type Result = AlterClientQuotasReply['results'][number];

const MAX_LETTERS = 10_000;

export function alterClientQuotas(decision: Decision, command: AlterClientQuotasCommand): Outcome {
  return checkedUnit('quotas', alteration(decision, command));
}

function* alteration(decision: Decision, command: AlterClientQuotasCommand): Deciding {
  const repeated = yield* repeatedKeys(command.entries, ({ entity }) => entityKey(inOrder(entity)));
  const results: Result[] = [];
  yield* inBatches(decision.options, recordsOf(decision, command, repeated, results));
  return { kind: 'AlterClientQuotas', results };
}

/** Adds the result of each entry to `results`. */
function* recordsOf(
  { state }: Decision,
  { entries, validateOnly, unknownHosts = [] }: AlterClientQuotasCommand,
  repeated: ReadonlySet<string>,
  results: Result[],
): Records {
  for (const [at, { entity: given, changes }] of entries.entries()) {
    if ((at + 1) % HEAVY_ITEMS_PER_STEP === 0) yield null;
    const entity = inOrder(given);
    const problem =
      repeated.size > 0 && repeated.has(entityKey(entity))
        ? invalid('the request names this entity twice')
        : (entityProblem(entity) ?? hostProblem(entity, changes, unknownHosts) ?? limitProblem(entity, changes));
    results.push({ failure: problem });
    if (problem !== null || validateOnly) continue;
    const before = state.clientQuotas.valuesOf(entity);
    for (const { key, value } of changes) {
      if ((before.get(key) ?? null) !== value) yield { kind: 'ClientQuota', entity, key, value };
    }
  }
}

function invalid(message: string): Failure {
  return failure('INVALID_REQUEST', message);
}

function inOrder(entity: QuotaEntity): QuotaEntity {
  const place = (type: QuotaEntity[number]['type']): number => QUOTA_ENTITY_TYPES.indexOf(type);
  return entity.length < 2 ? entity : entity.toSorted((a, b) => place(a.type) - place(b.type));
}

function entityProblem(entity: QuotaEntity): Failure | null {
  const types = entity.map(({ type }) => type);
  if (types.length === 0) return invalid('the quota entity is empty; name a user, a client id or an address');
  if (new Set(types).size < types.length)
    return invalid(`the entity has the types ${types.join(' and ')}; each type may occur only once`);
  if (types.length > 1 && types.includes('ip'))
    return invalid('an address quota applies to all clients, so it cannot be combined with a user or client id');
  for (const { type, name } of entity) {
    if (name === '') return invalid(`the ${type} is empty; omit the name to set the default`);
    if (name !== null && name.length > MAX_LETTERS)
      return invalid(`the ${type} has ${name.length} characters; at most ${MAX_LETTERS} are allowed`);
  }
  return null;
}

/**
 * Kafka's brokers resolve host names themselves. One that they cannot resolve prevents them from applying other quotas.
 */
function hostProblem(entity: QuotaEntity, changes: Changes, unknownHosts: readonly string[]): Failure | null {
  const host = entity[0]?.type === 'ip' ? entity[0].name : null;
  if (host === null || bytesOfAddress(host) !== null || changes.every(({ value }) => value === null)) return null;
  if (!isHostName(host)) return invalid(`'${host}' is neither an address nor a host name`);
  return unknownHosts.includes(host) ? invalid(`no address was found for the host '${host}'`) : null;
}

/** Whether the text is a valid host name. */
export function isHostName(text: string): boolean {
  return /^(?![\d.]+$)[a-z0-9_]([a-z0-9_-]*[a-z0-9_])?(\.[a-z0-9_]([a-z0-9_-]*[a-z0-9_])?)*\.?$/i.test(text);
}

function limitProblem(entity: QuotaEntity, changes: Changes): Failure | null {
  const ofAddresses = entity[0]?.type === 'ip';
  const seen = new Set<string>();
  for (const { key, value } of changes) {
    if (seen.has(key)) return invalid(`the entry names ${key} twice`);
    seen.add(key);
    // Deleting a missing quota is allowed.
    if (value === null) continue;
    const limit = QUOTA_KEYS.get(key);
    if (limit === undefined || limit.ofAddresses !== ofAddresses) {
      const allowed = [...QUOTA_KEYS].flatMap(([name, each]) => (each.ofAddresses === ofAddresses ? [name] : []));
      return invalid(`'${key}' is not a quota of this entity type; the valid keys are ${allowed.join(', ')}`);
    }
    if (!(value > 0) || value === Number.POSITIVE_INFINITY) return invalid(`${key} must be above 0, not ${value}`);
    if (limit.max !== null && !(Number.isInteger(value) && value <= limit.max)) {
      return invalid(`${key} must be a whole number of at most ${limit.max}, not ${value}`);
    }
  }
  return null;
}
