/** The set-ups whose cases keep the rules, and are large, slow to check, or repeated. */
import { freePorts } from '../../e2e/cluster.ts';
import type { Listeners } from '../clients/client-case.ts';
import { CostlyNode, type CostlyParts, WITH_STALL_PROBE } from '../costly/costly-node.ts';
import { LOGIN_CASES, usualJavaLogins } from '../costly/login-cases.ts';
import { REQUEST_CASES } from '../costly/request-cases.ts';
import { TLS_CASES, usualKeyUpdate } from '../costly/tls-cases.ts';
import { writeRealm } from '../generate/kerberos.ts';
import { writeIssuer } from '../generate/oauth.ts';
import type { Setup } from '../subject.ts';
import { ACL_LINE, ADMIN_LOGIN, adoptedNode, saslSslLines, sslLines, writeCertificates } from './files.ts';
import { NodeProcess } from './node-process.ts';
import { ServedNode, type ServedParts } from './served-node.ts';

interface Prepared extends Pick<CostlyParts, 'cases' | 'bystanders'>, Pick<ServedParts, 'security'> {
  readonly lines: readonly string[];
  readonly mechanisms: Listeners['mechanisms'];
}

function costlySetup(setup: Pick<Setup, 'help' | 'share'>, prepare: (dir: string) => Prepared): Setup {
  return {
    ...setup,
    // The node owes no costly case a response. The bystanders show that the suite speaks its protocols.
    protocols: [],
    // A stall is blamed on the case that ran.
    batch: 1,
    async start(place) {
      const [port = 0, httpPort = 0] = await freePorts(2);
      const { lines, mechanisms, security, ...parts } = prepare(place.dir);
      const node = new NodeProcess(place, await adoptedNode(place, [port], httpPort, lines), WITH_STALL_PROBE);
      const listeners = { port, httpPort, protocols: [], mechanisms, access: 'acls' } as const;
      const served = await ServedNode.start({ node, listeners, security });
      return CostlyNode.start({ ...parts, served, node, listeners });
    },
  };
}

export const COSTLY_SSL: Setup = costlySetup(
  { help: 'costly handshakes, records and requests, with certificates and ACLs', share: 0.05 },
  (dir) => ({
    security: writeCertificates(dir),
    lines: [...sslLines(dir), ACL_LINE, 'super.users=User:CN=controller-1;User:CN=admin'],
    mechanisms: [],
    cases: { ...TLS_CASES, ...REQUEST_CASES },
    bystanders: [usualKeyUpdate()],
  }),
);

export const COSTLY_SASL: Setup = costlySetup(
  {
    help: 'costly logins by Kerberos, OAuth and passwords, and requests, with SASL_SSL (needs Java and Maven)',
    share: 0.03,
  },
  (dir) => {
    const [realm, issuer] = [writeRealm(dir), writeIssuer(dir)];
    const mechanisms = ['PLAIN', 'SCRAM-SHA-512'] as const;
    // The node inherits it.
    process.env.KAFKA_OPTS = `${realm.javaOption} ${issuer.javaOption}`;
    return {
      security: { ...writeCertificates(dir), sasl: ADMIN_LOGIN },
      lines: [
        ...saslSslLines(dir, mechanisms),
        `listener.name.controller.sasl.enabled.mechanisms=${mechanisms.join()},GSSAPI,OAUTHBEARER`,
        `listener.name.controller.gssapi.sasl.jaas.config=${realm.loginModule}`,
        'sasl.kerberos.service.name=kafka',
        ...issuer.lines,
      ],
      mechanisms,
      cases: { ...LOGIN_CASES, ...REQUEST_CASES },
      bystanders: usualJavaLogins(),
    };
  },
);
