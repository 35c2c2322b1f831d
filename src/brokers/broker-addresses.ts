/** The IP addresses at which a node contacts a broker when nobody has asked it to. */
import { isIP } from 'node:net';
import { QuorateError } from '../base/error.ts';
import { type Names, nameLookups } from '../net/channel/name-lookups.ts';

/** Services of the machine's own link, such as a cloud's metadata, are not brokers. */
const LINK_LOCAL = /^((::ffff:)?169\.254\.|fe[89ab])/i;

/** Like `names`, but rejects with UNREACHABLE if a host has only link-local addresses. */
export function withoutLinkLocal(names: Names = nameLookups): Names {
  return {
    async addressesOf(host) {
      const all = isIP(host) === 0 ? await names.addressesOf(host) : [host];
      const usable = all.filter((address) => !LINK_LOCAL.test(address));
      if (usable.length > 0) return usable;
      throw new QuorateError('UNREACHABLE', `${host} is a link-local address: advertise another one for the broker`);
    },
  };
}

/** A name that is not known here has no addresses: brokers advertise names for their clients. */
export function brokerAddressesOf(host: string, names: Names = nameLookups): Promise<readonly string[]> {
  return withoutLinkLocal(names)
    .addressesOf(host)
    .catch(() => []);
}
