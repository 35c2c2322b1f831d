/**
 * The tables of small entities: quotas, SCRAM credentials and delegation tokens. ACLs and configs have files of their
 * own. An entity is an immutable value, which a write replaces. So frozen views and the undo log may keep the old one.
 */
import { CowMap } from './cow-map.ts';
import type { DelegationToken, QuotaEntity, ScramCredential, ScramMechanism } from './security/security-records.ts';

/** Entities by a key. `Id`: the properties of an entity that the key is made from. */
export abstract class EntityTable<Entity extends Id, Id> extends CowMap<Entity> {
  protected abstract readonly keyOf: (id: Id) => string;

  /** Adds or replaces an entity. */
  put(entity: Entity): void {
    this.set(this.keyOf(entity), entity);
  }

  remove(id: Id): void {
    this.delete(this.keyOf(id));
  }

  /** Returns a function that restores what the table has for this id now. */
  restorer(id: Id): () => void {
    const previous = this.get(this.keyOf(id));
    return () => (previous === undefined ? this.remove(id) : this.put(previous));
  }
}

/** The values of a resource without configs, or of a client without quotas. Such entities are not stored. */
export const NO_VALUES: ReadonlyMap<string, never> = new Map<string, never>();

/** A copy of the values with one of them changed; null deletes it. */
export function withValue<V>(values: ReadonlyMap<string, V>, name: string, value: V | null): ReadonlyMap<string, V> {
  const changed = new Map(values);
  if (value === null) changed.delete(name);
  else changed.set(name, value);
  return changed;
}

export interface EntityQuotas {
  readonly entity: QuotaEntity;
  readonly values: ReadonlyMap<string, number>;
}

export function entityKey(entity: QuotaEntity): string {
  return JSON.stringify(entity.map(({ type, name }) => [type, name]));
}

export class ClientQuotaTable extends CowMap<EntityQuotas> {
  /** How many entities have each key. */
  readonly #keyCounts = new Map<string, number>();
  #changeCount = 0;

  /** Shows whether a copy is current. It is no part of the metadata. */
  get changeCount(): number {
    return this.#changeCount;
  }

  /** Whether any entity has a quota with this key. */
  isUsed(key: string): boolean {
    return (this.#keyCounts.get(key) ?? 0) > 0;
  }

  valuesOf(entity: QuotaEntity): ReadonlyMap<string, number> {
    return this.get(entityKey(entity))?.values ?? NO_VALUES;
  }

  /** Sets one value; null deletes it. */
  change(entity: QuotaEntity, key: string, value: number | null): void {
    this.replace(entity, withValue(this.valuesOf(entity), key, value));
  }

  /** Sets all values of an entity at once. */
  replace(entity: QuotaEntity, values: ReadonlyMap<string, number>): void {
    this.#count(this.valuesOf(entity), -1);
    this.#count(values, 1);
    this.#changeCount++;
    if (values.size === 0) this.delete(entityKey(entity));
    else this.set(entityKey(entity), { entity, values });
  }

  #count(values: ReadonlyMap<string, number>, change: 1 | -1): void {
    for (const key of values.keys()) this.#keyCounts.set(key, (this.#keyCounts.get(key) ?? 0) + change);
  }
}

type CredentialId = Pick<ScramCredential, 'name' | 'mechanism'>;

export function credentialKey({ name, mechanism }: CredentialId): string {
  return `${mechanism} ${name}`;
}

export class ScramCredentialTable extends EntityTable<ScramCredential, CredentialId> {
  protected readonly keyOf = credentialKey;

  of(name: string, mechanism: ScramMechanism): ScramCredential | null {
    return this.get(credentialKey({ name, mechanism })) ?? null;
  }
}

export class DelegationTokenTable extends EntityTable<DelegationToken, { readonly tokenId: string }> {
  protected readonly keyOf = ({ tokenId }: { readonly tokenId: string }): string => tokenId;
  readonly #weights = new Map<string, number>();

  /** The sum of {@link tokenWeight} over the tokens of this owner. */
  weightOf(owner: string): number {
    return this.#weights.get(owner) ?? 0;
  }

  override put(token: DelegationToken): void {
    this.#count(this.get(token.tokenId), -1);
    super.put(token);
    this.#count(token, 1);
  }

  override remove(id: { readonly tokenId: string }): void {
    this.#count(this.get(id.tokenId), -1);
    super.remove(id);
  }

  #count(token: DelegationToken | undefined, sign: 1 | -1): void {
    if (token === undefined) return;
    const weight = this.weightOf(token.owner) + sign * tokenWeight(token);
    if (weight === 0) this.#weights.delete(token.owner);
    else this.#weights.set(token.owner, weight);
  }
}

/** What a name takes in memory besides its letters. */
const NAME_BYTES = 32;
const BYTES_PER_WEIGHT = 1_000;

/** For how many ordinary tokens this one counts, by the memory that its names take. */
export function tokenWeight({ owner, requester, renewers }: DelegationToken): number {
  const bytes = [owner, requester, ...renewers].reduce((sum, name) => sum + NAME_BYTES + name.length, 0);
  return Math.ceil(bytes / BYTES_PER_WEIGHT);
}

/** An expired token can no longer be used to log in, nor be renewed. */
export function hasExpired({ expiryTimestampMs, maxTimestampMs }: DelegationToken, nowMs: number): boolean {
  return Math.min(expiryTimestampMs, maxTimestampMs) < nowMs;
}
