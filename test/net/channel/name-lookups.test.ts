import { expect, test } from 'vitest';
import { NameLookups } from '../../../src/net/channel/name-lookups.ts';

/** A fake resolver whose results the test provides. */
class Names {
  readonly asked: string[] = [];
  readonly #waiting: { readonly resolve: (found: readonly string[]) => void; readonly reject: (why: Error) => void }[] =
    [];

  readonly ask = (name: string): Promise<readonly string[]> => {
    this.asked.push(name);
    return new Promise((resolve, reject) => this.#waiting.push({ resolve, reject }));
  };

  respond(...found: readonly string[]): void {
    this.#waiting.shift()?.resolve(found);
  }

  fail(code: string): void {
    this.#waiting.shift()?.reject(Object.assign(new Error(`getaddrinfo ${code}`), { code }));
  }
}

const LONG_TIMEOUT = { timeoutMs: 3_600_000 };

test('resolves a name once for many concurrent callers', async () => {
  const names = new Names();
  const lookups = new NameLookups(names.ask, LONG_TIMEOUT);
  const all = Array.from({ length: 5 }, () => lookups.addressesOf('one'));
  const other = lookups.addressesOf('other');
  names.respond('10.0.0.1', 'fd00::1');
  expect(await Promise.all(all)).toEqual(Array(5).fill(['10.0.0.1', 'fd00::1']));
  names.respond('10.0.0.2');
  expect(await other).toEqual(['10.0.0.2']);
  expect(names.asked).toEqual(['one', 'other']);
});

test('resolves a name again after the previous lookup has finished', async () => {
  const names = new Names();
  const lookups = new NameLookups(names.ask, LONG_TIMEOUT);
  const first = lookups.addressesOf('one');
  names.respond('10.0.0.1');
  await first;
  const second = lookups.addressesOf('one');
  names.respond('10.0.0.2');
  expect(await second).toEqual(['10.0.0.2']);
});

test('returns the last known addresses while a lookup hangs, without starting another', async () => {
  const names = new Names();
  const lookups = new NameLookups(names.ask, { timeoutMs: 1 });
  const first = lookups.addressesOf('one');
  names.respond('10.0.0.1');
  await first;
  for (let i = 0; i < 3; i++) expect(await lookups.addressesOf('one')).toEqual(['10.0.0.1']);
  expect(names.asked).toEqual(['one', 'one']);
});

test('falls back to the last addresses if DNS fails, but reports a name that no longer exists', async () => {
  const names = new Names();
  const lookups = new NameLookups(names.ask, LONG_TIMEOUT);
  const unknown = lookups.addressesOf('one');
  names.fail('EAI_AGAIN');
  await expect(unknown).rejects.toThrow('the lookup of one has not returned');
  const first = lookups.addressesOf('one');
  names.respond('10.0.0.1');
  await first;
  const during = lookups.addressesOf('one');
  names.fail('EAI_AGAIN');
  expect(await during).toEqual(['10.0.0.1']);
  const gone = lookups.addressesOf('one');
  names.fail('ENOTFOUND');
  await expect(gone).rejects.toMatchObject({
    code: 'UNREACHABLE',
    message: expect.stringContaining('the host name one'),
  });
});

test.each(['10.0.0.1', '::1', 'fe80::1%eth0'])('does not look up the literal address %s', async (address) => {
  const names = new Names();
  expect(await new NameLookups(names.ask).addressesOf(address)).toEqual([address]);
  expect(names.asked).toEqual([]);
});

test('rejects lookups beyond the limit without affecting the others', async () => {
  const names = new Names();
  const lookups = new NameLookups(names.ask, { ...LONG_TIMEOUT, maxNames: 2 });
  const taken = [lookups.addressesOf('one'), lookups.addressesOf('two')];
  await expect(lookups.addressesOf('three')).rejects.toMatchObject({ code: 'OVERLOADED' });
  names.respond('10.0.0.1');
  names.respond('10.0.0.2');
  expect(await Promise.all(taken)).toEqual([['10.0.0.1'], ['10.0.0.2']]);
  const third = lookups.addressesOf('three');
  names.respond('10.0.0.3');
  expect(await third).toEqual(['10.0.0.3']);
});
