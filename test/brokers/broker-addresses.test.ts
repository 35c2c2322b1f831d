import { expect, test } from 'vitest';
import { brokerAddressesOf, withoutLinkLocal } from '../../src/brokers/broker-addresses.ts';

const resolvingTo = (...addresses: string[]) => ({ addressesOf: async () => addresses });

test('leaves out the link-local addresses of a name', async () => {
  const names = resolvingTo('169.254.0.7', '192.0.2.1', '::ffff:169.254.0.7', 'FE80::1', '2001:db8::1');
  expect(await brokerAddressesOf('broker', names)).toEqual(['192.0.2.1', '2001:db8::1']);
});

test('says why a link-local host has no address', async () => {
  const found = withoutLinkLocal(resolvingTo()).addressesOf('169.254.0.7');
  await expect(found).rejects.toThrow('169.254.0.7 is a link-local address');
  expect(await brokerAddressesOf('169.254.0.7', resolvingTo())).toEqual([]);
});
