import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  type ConnectionLimits,
  canonicalAddress,
  connectionLimits,
  hasAnyLimit,
  NO_LIMIT,
  NO_LIMITS,
  withAddresses,
} from '../../../src/server/admission/connection-limits.ts';

type Values = Record<string, string>;
interface Given {
  readonly file?: Values;
  readonly cluster?: Values;
  readonly node?: Values;
  readonly ignored?: readonly string[];
  readonly rates?: readonly (readonly [string | null, number])[];
}

const PER_IP = 'max.connections.per.ip';
const OVERRIDES = 'max.connections.per.ip.overrides';

function limitsOf(given: Given, before = NO_LIMITS): ConnectionLimits {
  const { file = {}, cluster = {}, node = {}, ignored = [], rates = [] } = given;
  const stored = [node, cluster].map((values) => new Map(Object.entries(values)));
  const quotas = rates.map(([name, rate]) => ({
    entity: [{ type: 'ip' as const, name }],
    values: new Map([['connection_creation_rate', rate]]),
  }));
  return connectionLimits({ file: { values: file, ignored }, stored, quotas, listeners: ['A', 'B'] }, before);
}

test("takes the node's own config before the default of the cluster, and that before the file", async () => {
  const value = fc.option(fc.integer({ min: 1, max: 100 }));
  await fc.assert(
    fc.property(value, value, value, (ofNode, ofCluster, inFile) => {
      const keys = [PER_IP, 'max.connections', 'listener.name.a.max.connection.creation.rate'];
      const all = (limit: number | null): Values =>
        Object.fromEntries(limit === null ? [] : keys.map((key) => [key, String(limit)]));
      const limits = limitsOf({ node: all(ofNode), cluster: all(ofCluster), file: all(inFile) });
      const wanted = ofNode ?? ofCluster ?? inFile ?? NO_LIMIT;
      expect(limits.perAddress.byDefault).toBe(wanted);
      expect(limits.total).toEqual({ connections: wanted, rate: NO_LIMIT });
      expect(limits.byListener.get('A')).toEqual({ connections: NO_LIMIT, rate: wanted });
      expect(limits.byListener.get('B')).toEqual(NO_LIMITS.total);
      expect(hasAnyLimit(limits)).toBe(wanted < NO_LIMIT);
    }),
  );
});

test('replaces the whole list of overrides by a stored one', () => {
  const { perAddress } = limitsOf({
    file: { [PER_IP]: '0', [OVERRIDES]: 'a:1' },
    cluster: { [OVERRIDES]: 'b:2, ::1 : 3' },
  });
  expect(perAddress).toEqual({ byDefault: 0, byHost: new Map(Object.entries({ b: 2, '::1': 3 })) });
});

test('keeps the list of addresses if a change would allow nobody', () => {
  const before = limitsOf({ cluster: { [PER_IP]: '0', [OVERRIDES]: 'a:1' } });
  expect(limitsOf({ cluster: { [PER_IP]: '0' } }, before).perAddress).toEqual(before.perAddress);
  expect(hasAnyLimit(limitsOf({ cluster: { [PER_IP]: '0' } }))).toBe(false);
});

test('accepts a shared limit of 0 only from the file, and skips a value that is no number', () => {
  expect(limitsOf({ file: { 'max.connections': '0' } }).total.connections).toBe(0);
  const given = { node: { 'max.connections': 'x' }, cluster: { 'max.connections': '0' } };
  expect(limitsOf({ ...given, file: { 'max.connections': '7' } }).total.connections).toBe(7);
});

test('uses no stored value of a key that the file ignores', () => {
  const stored: Given = { cluster: { [PER_IP]: '1' }, rates: [[null, 1]] };
  expect(hasAnyLimit(limitsOf({ ...stored, ignored: [PER_IP] }))).toBe(true);
  expect(hasAnyLimit(limitsOf({ ...stored, ignored: [PER_IP, 'connection_creation_rate'] }))).toBe(false);
});

test('gives the limit of a name to its first IPv4 address only, and to nobody if it has none', () => {
  const limits = limitsOf({
    file: { [OVERRIDES]: 'both:1,six:2,none:3' },
    rates: [
      ['both', 4],
      [null, 5],
    ],
  });
  const known: Record<string, string[]> = { both: ['1::1', '10.0.0.1', '10.0.0.2'], six: ['1::2'] };
  const { perAddress, ratePerAddress } = withAddresses(limits, (host) => known[host] ?? []);
  expect(Object.fromEntries(perAddress.byHost)).toEqual({ '10.0.0.1': 1, '1::2': 2 });
  expect(ratePerAddress).toEqual({ byDefault: 5, byHost: new Map([['10.0.0.1', 4]]) });
});

test.each([
  ['::ffff:10.0.0.1', '10.0.0.1'],
  ['::FFFF:a00:1', '10.0.0.1'],
  ['0:0:0:0:0:ffff:10.0.0.1', '10.0.0.1'],
  ['2001:DB8::01', '2001:db8:0:0:0:0:0:1'],
  ['fe80::1%eth0', 'fe80:0:0:0:0:0:0:1'],
])('takes %s for the address %s', (written, address) => {
  expect(canonicalAddress(written)).toBe(address);
});
