/** Quotas and SCRAM credentials are rejected and written as by Kafka's controllers. */

import { beforeEach, describe, expect, test } from 'vitest';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import type { QuotaEntity, ScramCredential } from '../../../src/metadata/security/security-records.ts';
import type { AlterClientQuotasCommand, Command, Reply } from '../../../src/schema/commands/commands.ts';
import { activeWorld, type Done, type World } from '../world.ts';

let world: World;
beforeEach(() => {
  world = activeWorld();
});

function run(command: Command): { readonly batches: Done['batches']; readonly reply: Reply | null } {
  const { batches, reply } = world.run(command);
  return { batches, reply: reply as Reply | null };
}

function altered(entries: AlterClientQuotasCommand['entries'], validateOnly = false) {
  const { batches, reply } = run({ kind: 'AlterClientQuotas', entries, validateOnly });
  if (reply?.kind !== 'AlterClientQuotas') throw new Error('no reply');
  return {
    records: batches.flat() as MetadataRecord[],
    problems: reply.results.map(({ failure }) => failure?.message ?? null),
  };
}

const one = (entity: QuotaEntity, key: string, value: number | null) => [{ entity, changes: [{ key, value }] }];
const user = (name: string | null): QuotaEntity => [{ type: 'user', name }];
const ip = (name: string | null): QuotaEntity => [{ type: 'ip', name }];

describe('quotas', () => {
  test.each([
    [user('a'), 'producer_byte_rate', 1000],
    [user(null), 'request_percentage', 0.5],
    [ip('1.2.3.4'), 'connection_creation_rate', 5],
    [ip('::1'), 'connection_creation_rate', 5],
    [ip('host-1.example.com'), 'connection_creation_rate', 5],
    // Kafka's value for "no limit".
    [user('a'), 'producer_byte_rate', Number('9223372036854775807')],
    [user('a'), 'consumer_byte_rate', Number('9223372036854775807')],
  ])('for entity %j, writes %s=%s only once and can remove it', (entity, key, value) => {
    const entries = one(entity, key, value);
    expect(altered(entries, true)).toEqual({ records: [], problems: [null] });
    expect(altered(entries)).toEqual({ records: [{ kind: 'ClientQuota', entity, key, value }], problems: [null] });
    expect(altered(entries).records).toEqual([]);
    expect(altered(one(entity, key, null)).records).toEqual([{ kind: 'ClientQuota', entity, key, value: null }]);
    expect(world.state.clientQuotas.size).toBe(0);
  });

  test.each([
    [user('a'), 'producer_byte_rate', 1000.5, /whole number/],
    [user('a'), 'producer_byte_rate', 0, /above 0/],
    [user('a'), 'producer_byte_rate', 1e300, /whole number of at most/],
    [user('a'), 'request_percentage', Number.NaN, /above 0/],
    [user('a'), 'request_percentage', Number.POSITIVE_INFINITY, /above 0/],
    [user('a'), 'connection_creation_rate', 5, /is not a quota of this entity type/],
    [user(''), 'producer_byte_rate', 5, /is empty/],
    [ip('1.2.3.4'), 'producer_byte_rate', 5, /is not a quota of this entity type/],
    [ip('1.2.3.4'), 'connection_creation_rate', 3e9, /at most 2147483647/],
    [ip('a host'), 'connection_creation_rate', 5, /neither an address/],
    [ip('1.2.3'), 'connection_creation_rate', 5, /neither an address/],
    [ip('1.2.3.400'), 'connection_creation_rate', 5, /neither an address/],
    [[...ip('1.2.3.4'), ...user('a')], 'connection_creation_rate', 5, /applies to all clients/],
    [[...user('a'), ...user('b')], 'producer_byte_rate', 5, /each type may occur only once/],
    [[], 'producer_byte_rate', 5, /the quota entity is empty/],
  ] as const)('for entity %j, rejects %s=%s', (entity, key, value, problem) => {
    const { records, problems } = altered([...one(entity, key, value), ...one(user('other'), 'producer_byte_rate', 7)]);
    expect(problems).toEqual([expect.stringMatching(problem), null]);
    expect(records).toHaveLength(1);
  });

  test('rejects a quota for an unresolvable host, but can delete a stored one', () => {
    const entity = ip('gone.example.com');
    const unknownHosts = ['gone.example.com'];
    const change = (value: number | null) =>
      run({
        kind: 'AlterClientQuotas',
        entries: one(entity, 'connection_creation_rate', value),
        validateOnly: false,
        unknownHosts,
      });
    expect(change(5).reply).toMatchObject({
      results: [{ failure: { message: expect.stringMatching(/no address was found/) } }],
    });
    world.write([{ kind: 'ClientQuota', entity, key: 'connection_creation_rate', value: 5 }]);
    expect(change(null).reply).toMatchObject({ results: [{ failure: null }] });
    expect(world.state.clientQuotas.size).toBe(0);
  });

  test.each([
    [user('a'), 'connection_creation_rate'],
    [user('a'), 'never_heard_of'],
    [ip('1.2.3.4'), 'producer_byte_rate'],
  ])('for entity %j, deleting the absent quota %s writes nothing', (entity, key) => {
    expect(altered(one(entity, key, null))).toEqual({ records: [], problems: [null] });
  });

  test('describes the quotas that match a filter, both strictly and loosely', () => {
    const both: QuotaEntity = [...user('a'), { type: 'client-id', name: 'c' }];
    for (const entity of [user('a'), user(null), both]) altered(one(entity, 'producer_byte_rate', 5));
    const found = (name: { readonly is: string } | 'default' | 'any', strict: boolean) => {
      const filter = { parts: [{ type: 'user' as const, name }], strict };
      const { reply } = run({ kind: 'DescribeClientQuotas', filter });
      return reply?.kind === 'DescribeClientQuotas' ? reply.entries.map(({ entity }) => entity) : null;
    };
    expect(found({ is: 'a' }, true)).toEqual([user('a')]);
    expect(found({ is: 'a' }, false)).toEqual([both, user('a')]);
    expect(found('default', false)).toEqual([user(null)]);
    expect(found('any', false)).toHaveLength(3);
  });
});

describe('SCRAM credentials', () => {
  const credential = (name: string, more: Partial<ScramCredential> = {}): ScramCredential => {
    const key = new Uint8Array(32);
    return {
      name,
      mechanism: 'SCRAM-SHA-256',
      salt: Uint8Array.of(1),
      storedKey: key,
      serverKey: key,
      iterations: 4096,
      ...more,
    };
  };

  function changed(upsertions: readonly ScramCredential[], deletions: readonly string[] = []) {
    const gone = deletions.map((name) => ({ name, mechanism: 'SCRAM-SHA-256' }) as const);
    const { reply } = run({ kind: 'AlterUserScramCredentials', upsertions, deletions: gone });
    if (reply?.kind !== 'AlterUserScramCredentials') throw new Error('no reply');
    return Object.fromEntries(reply.results.map(({ user: name, failure }) => [name, failure?.code ?? null]));
  }

  test('creates, updates and deletes credentials, and an error for one user does not affect the others', () => {
    const keys = new Uint8Array(64);
    const longer = { mechanism: 'SCRAM-SHA-512', storedKey: keys, serverKey: keys } as const;
    expect(changed([credential('a'), credential('a', longer), credential('b', { iterations: 1 })])).toEqual({
      a: null,
      b: 'UNACCEPTABLE_CREDENTIAL',
    });
    const { reply } = run({ kind: 'DescribeUserScramCredentials', users: ['a', 'b'] });
    expect(reply).toEqual({
      kind: 'DescribeUserScramCredentials',
      users: [
        {
          user: 'a',
          result: {
            credentials: [
              { mechanism: 'SCRAM-SHA-256', iterations: 4096 },
              { mechanism: 'SCRAM-SHA-512', iterations: 4096 },
            ],
          },
        },
        { user: 'b', result: { code: 'RESOURCE_NOT_FOUND', message: expect.stringContaining("'b'") } },
      ],
    });
    expect(changed([], ['a', 'b'])).toEqual({ a: null, b: 'RESOURCE_NOT_FOUND' });
    expect(world.state.scramCredentials.size).toBe(1);
  });

  test.each([
    ['that is given twice', [credential('a'), credential('a')], 'DUPLICATE_RESOURCE'],
    ['with an empty user name', [credential('')], 'UNACCEPTABLE_CREDENTIAL'],
    ['with too many iterations', [credential('a', { iterations: 16_385 })], 'UNACCEPTABLE_CREDENTIAL'],
    ['with an empty salt', [credential('a', { salt: new Uint8Array(0) })], 'UNACCEPTABLE_CREDENTIAL'],
    [
      'whose keys do not fit its mechanism',
      [credential('a', { mechanism: 'SCRAM-SHA-512' })],
      'UNACCEPTABLE_CREDENTIAL',
    ],
  ])('rejects a credential %s', (_name, upsertions, code) => {
    expect(Object.values(changed(upsertions))).toEqual([code]);
    expect(world.state.scramCredentials.size).toBe(0);
  });
});
