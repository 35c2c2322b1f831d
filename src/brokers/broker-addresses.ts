/** The IP addresses at which a node may contact a broker by itself. */
import { isIP } from 'node:net';
import { type NameLookups, nameLookups } from '../net/channel/name-lookups.ts';

/** Services of the machine's own link, such as a cloud's metadata, are not brokers. */
const LINK_LOCAL = /^((::ffff:)?169\.254\.|fe[89ab])/i;

/** A name that is not known here has no addresses: brokers advertise names for their clients. */
export async function brokerAddressesOf(
  host: string,
  names: Pick<NameLookups, 'addressesOf'> = nameLookups,
): Promise<readonly string[]> {
  const addresses = isIP(host) === 0 ? await names.addressesOf(host).catch(() => []) : [host];
  return addresses.filter((address) => !LINK_LOCAL.test(address));
}
