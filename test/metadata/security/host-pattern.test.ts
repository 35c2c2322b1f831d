import { expect, test } from 'vitest';
import { canonicalHost } from '../../../src/metadata/security/host-pattern.ts';

// The form of Java's InetAddress.getHostAddress, which Kafka's StandardAuthorizer compares.
test.each([
  ['::1', '0:0:0:0:0:0:0:1'],
  ['2001:DB8:0:0::00ff', '2001:db8:0:0:0:0:0:ff'],
  ['::ffff:10.0.0.1', '10.0.0.1'],
  ['::1.2.3.4', '0:0:0:0:0:0:102:304'],
  ['1:2:3:4:5:6:7:8', '1:2:3:4:5:6:7:8'],
  ['10.0.0.1', '10.0.0.1'],
  ['*', '*'],
  ['2001:db8::/32', '2001:db8::/32'],
  ['fe80::1%eth0', 'fe80::1%eth0'],
  ['a:name', 'a:name'],
])('normalizes the ACL host %s to %s', (host, kept) => {
  expect(canonicalHost(host)).toBe(kept);
});
