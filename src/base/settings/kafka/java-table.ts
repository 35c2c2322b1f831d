/**
 * The rows of the table of Kafka's settings for the properties of its Java. A key that ends in `*` stands for all that
 * begin so, and a longer key comes first. So a property about TLS is refused unless it is known to let nobody in.
 */
import { type IgnoredRow, type RefusedRow, words } from './setting-rows.ts';

const REVOCATION = {
  letsIn: 'clients with a revoked certificate',
  instead: 'take away the permissions of those principals, or replace their certificate authority',
  protocol: /SSL/,
};

const ALGORITHMS = {
  task: 'restricts TLS',
  letsIn: 'the clients and certificates that Java rejects by it',
  instead: 'use ssl.enabled.protocols and ssl.cipher.suites',
  protocol: /SSL/,
};

/** The system properties, as `-Dname=value` sets them. */
export const REFUSED_PROPERTIES: readonly RefusedRow[] = [
  {
    ...REVOCATION,
    keys: ['com.sun.net.ssl.checkRevocation'],
    task: 'turns on the check of revocation lists',
    harmless: /^(?!true$)/i,
  },
  { ...ALGORITHMS, keys: ['jdk.tls.*', 'jdk.certpath.*'] },
  {
    keys: ['java.security.manager'],
    task: 'can limit the addresses from which Java accepts connections',
    letsIn: 'clients from all addresses',
    instead: 'use max.connections.per.ip.overrides',
    harmless: /^(dis)?allow$/,
  },
];

export const IGNORED_PROPERTIES: readonly IgnoredRow[] = [
  { why: 'They are about the connections that the node opens itself.', keys: ['jdk.tls.client.*'] },
  {
    why: 'A controller never renegotiates, and offers no cipher suite with DHE.',
    keys: words('jdk.tls.rejectClientInitiatedRenegotiation jdk.tls.ephemeralDHKeySize'),
  },
  {
    why: 'They tune sessions and their end, or only let more clients in.',
    keys: words(`
      jdk.tls.acknowledgeCloseNotify jdk.tls.alpnCharset jdk.tls.server.enableSessionTicketExtension
      jdk.tls.server.enableStatusRequestExtension jdk.tls.server.newSessionTicket jdk.tls.stapling.*
      jdk.tls.useExtendedMasterSecret`),
  },
  {
    why: 'Java reads these only from its security properties.',
    keys: words(`
      jdk.certpath.disabledAlgorithms jdk.tls.disabledAlgorithms jdk.tls.keyLimits jdk.tls.legacyAlgorithms`),
  },
];

/** The system property that names a file with security properties. */
export const SECURITY_FILE_PROPERTY = 'java.security.properties';

/** The security properties in that file. Most such files only say how long Java remembers the address of a host. */
export const REFUSED_SECURITY_PROPERTIES: readonly RefusedRow[] = [
  {
    ...ALGORITHMS,
    keys: words(`
      jdk.certpath.disabledAlgorithms jdk.disabled.namedCurves jdk.security.caDistrustPolicies
      jdk.tls.disabledAlgorithms security.provider.* ssl.TrustManagerFactory.algorithm`),
    // An empty list forbids nothing.
    harmless: /^(PKIX)?$/,
  },
  {
    keys: ['jdk.sasl.disabledMechanisms'],
    task: 'turns mechanisms of SASL off',
    letsIn: 'clients that use those mechanisms',
    instead: 'use sasl.enabled.mechanisms',
    harmless: /^$/,
    protocol: /SASL/,
  },
];
