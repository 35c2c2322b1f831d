/** Compares the mutation quota with a naive token bucket that is never forgotten. */
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { MutationQuotas } from '../../../src/controller/topics/mutation-quotas.ts';
import { ClientQuotaTable } from '../../../src/metadata/entity-tables.ts';

const KEY = 'controller_mutation_rate';
const BURST_SECONDS = 11;

/** A direct implementation of the rule. */
class NaiveBucket {
  #tokens: number;
  #atMs = 0;
  readonly #rate: number;

  constructor(rate: number) {
    this.#rate = rate;
    this.#tokens = rate * BURST_SECONDS;
  }

  /** Whether the request is granted, and how long the client must wait. */
  take(partitions: number, isStrict: boolean, nowMs: number): readonly [given: boolean, waitMs: number] {
    const max = this.#rate * BURST_SECONDS;
    for (; this.#atMs < nowMs; this.#atMs++) this.#tokens = Math.min(max, this.#tokens + this.#rate / 1000);
    if (isStrict && this.#waitMs >= 0.5) return [false, this.#waitMs];
    this.#tokens -= partitions;
    return [true, isStrict ? 0 : this.#waitMs];
  }

  get #waitMs(): number {
    return Math.max(0, (-this.#tokens / this.#rate) * 1000);
  }
}

test('caps the throttle time of a tiny rate so that it fits into the response', () => {
  const table = new ClientQuotaTable();
  table.change([{ type: 'user', name: 'alice' }], KEY, 1e-6);
  const client = { user: 'alice', clientId: 'app', isStrict: false };
  const allowance = new MutationQuotas(BURST_SECONDS).allowanceOf(table, client, 0);
  expect(allowance.take(50)).toBeNull();
  expect(allowance.charge().throttleMs).toBe(2 ** 31 - 1);
});

test('searches for the quota of a client only while some entity has a mutation rate', () => {
  const table = new ClientQuotaTable();
  const [alice, bob] = [[{ type: 'user', name: 'alice' }], [{ type: 'user', name: 'bob' }]] as const;
  const valuesOf = vi.spyOn(table, 'valuesOf');
  const searches = (): boolean => {
    valuesOf.mockClear();
    new MutationQuotas(BURST_SECONDS).allowanceOf(table, { user: 'bob', clientId: 'app', isStrict: true }, 0);
    return valuesOf.mock.calls.length > 0;
  };
  table.change(alice, 'producer_byte_rate', 1024);
  expect(searches()).toBe(false);
  table.change(alice, KEY, 1);
  table.change(bob, KEY, 1);
  table.change(bob, KEY, 2);
  table.change(alice, KEY, null);
  expect(searches()).toBe(true);
  table.replace(bob, new Map());
  expect(searches()).toBe(false);
});

test('throttles each client as if it had its own token bucket', async () => {
  const request = fc.record({
    afterMs: fc.integer({ min: 0, max: 20_000 }),
    partitions: fc.integer({ min: 1, max: 60 }),
    isStrict: fc.boolean(),
  });
  const given = fc.record({ rate: fc.constantFrom(0.5, 1, 5), requests: fc.array(request, { maxLength: 20 }) });
  await fc.assert(
    fc.property(given, ({ rate, requests }) => {
      const table = new ClientQuotaTable();
      table.change([{ type: 'user', name: 'alice' }], KEY, rate);
      const quotas = new MutationQuotas(BURST_SECONDS);
      const naive = new NaiveBucket(rate);
      let nowMs = 0;
      for (const { afterMs, partitions, isStrict } of requests) {
        nowMs += afterMs;
        const allowance = quotas.allowanceOf(table, { user: 'alice', clientId: 'app', isStrict }, nowMs);
        const refused = allowance.take(partitions);
        const [isGiven, waitMs] = naive.take(partitions, isStrict, nowMs);
        expect(refused?.code).toBe(isGiven ? undefined : 'THROTTLING_QUOTA_EXCEEDED');
        expect(Math.abs((allowance.charge().throttleMs ?? 0) - waitMs)).toBeLessThanOrEqual(1);
      }
    }),
  );
});

test('forgets the clients whose quota has refilled, and keeps the others', () => {
  const table = new ClientQuotaTable();
  table.change([{ type: 'user', name: null }], KEY, 1);
  const quotas = new MutationQuotas(BURST_SECONDS);
  const take = (user: string, nowMs: number) => {
    const allowance = quotas.allowanceOf(table, { user, clientId: '', isStrict: true }, nowMs);
    const refusal = allowance.take(100);
    allowance.charge();
    return refusal;
  };
  expect(take('greedy', 0)).toBeNull();
  for (let at = 0; at < 5000; at++) take(`user ${at}`, 1000);
  expect(take('greedy', 1000)?.code).toBe('THROTTLING_QUOTA_EXCEEDED');
  for (let at = 0; at < 20_000; at++) take(`later ${at}`, 1_000_000);
  expect(quotas.size).toBeLessThanOrEqual(21_000);
});

test('charges nothing for a command that is rolled back before its reply', () => {
  const table = new ClientQuotaTable();
  table.change([{ type: 'user', name: null }], KEY, 1);
  const quotas = new MutationQuotas(BURST_SECONDS);
  const decide = () => quotas.allowanceOf(table, { user: 'alice', clientId: '', isStrict: true }, 0).take(100);
  expect([decide(), decide()]).toEqual([null, null]);
});
