/** A Kafka broker's knowledge of its clients: quotas and password data. */

import type { ScramCredential, ScramMechanism } from '../../../src/metadata/security/security-records.ts';
import type { KafkaRecord, RecordName } from '../../../src/net/kafka/wire/records.ts';
import type { StateDescription } from '../../metadata/describe-state.ts';
import { die } from './broker-death.ts';

type Fields<N extends RecordName> = Extract<KafkaRecord, { readonly name: N }>['fields'];

const MECHANISMS: Readonly<Record<number, ScramMechanism>> = { 1: 'SCRAM-SHA-256', 2: 'SCRAM-SHA-512' };

export class KafkaUsers {
  /** By entity, then by quota. */
  readonly #quotas = new Map<string, Map<string, number>>();
  readonly #passwords = new Map<string, ScramCredential>();

  limit({ entity, key, value, remove }: Fields<'ClientQuotaRecord'>): void {
    const name = JSON.stringify(entity.map(({ entityType, entityName }) => [entityType, entityName]));
    const values = this.#quotas.get(name) ?? new Map<string, number>();
    if (remove) values.delete(key);
    else values.set(key, value);
    if (values.size === 0) this.#quotas.delete(name);
    else this.#quotas.set(name, values);
  }

  give({ name, mechanism: number, salt, storedKey, serverKey, iterations }: Fields<'UserScramCredentialRecord'>): void {
    const mechanism = MECHANISMS[number] ?? die(`no mechanism has the number ${number}`);
    const credential = { name, mechanism, salt, storedKey, serverKey, iterations };
    this.#passwords.set(`${mechanism} ${name}`, credential);
  }

  take({ name, mechanism }: Fields<'RemoveUserScramCredentialRecord'>): void {
    if (!this.#passwords.delete(`${MECHANISMS[mechanism]} ${name}`)) die(`${name} has no password for ${mechanism}`);
  }

  /** Leaves out entities without values. */
  describe(): Pick<StateDescription, 'quotas' | 'scram'> {
    const quotas = [...this.#quotas].map(([entity, values]) => [entity, Object.fromEntries(sorted(values))] as const);
    return {
      ...(quotas.length === 0 ? {} : { quotas: Object.fromEntries(sorted(quotas)) }),
      ...(this.#passwords.size === 0 ? {} : { scram: Object.fromEntries(sorted(this.#passwords)) }),
    };
  }
}

function sorted<V>(entries: Iterable<readonly [string, V]>): (readonly [string, V])[] {
  return [...entries].sort(([a], [b]) => (a < b ? -1 : 1));
}
