/** The set-ups in which the cases connect to a controller. */
import { freePorts } from '../../e2e/cluster.ts';
import { securityYaml } from '../../e2e/secure-cluster.ts';
import { compilePlugins } from '../../kafka/real/authorization/plugin-jars.ts';
import type { Listeners } from '../clients/client-case.ts';
import { HIDDEN } from '../generate/values.ts';
import type { Place, Setup } from '../subject.ts';
import {
  ACL_LINE,
  ADMIN_LOGIN,
  adoptedNode,
  formattedNode,
  saslLines,
  saslSslLines,
  sslLines,
  writeCertificates,
  writeYaml,
} from './files.ts';
import { NodeProcess } from './node-process.ts';
import { ServedNode, type ServedParts } from './served-node.ts';

export const SPOKEN = ['Kafka', 'gRPC', 'frames', 'HTTP'] as const;
/** TLS is drawn twice as often, because it has the most kinds of cases. */
const WITH_TLS = { protocols: ['TLS', 'TLS', ...SPOKEN], mechanisms: [] } as const;
const WITH_SASL = { protocols: ['SASL', ...SPOKEN], mechanisms: ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] } as const;

type Prepared = Pick<ServedParts, 'security' | 'stopMock'> & { readonly args: readonly string[] };

/** A set-up whose node `prepare` writes the files for. */
export function servedSetup(
  help: string,
  protection: Omit<Listeners, 'port' | 'httpPort'>,
  prepare: (place: Place, port: number, httpPort: number) => Promise<Prepared>,
): Setup {
  return {
    help,
    protocols: protection.protocols,
    batch: 50,
    async start(place) {
      const [port = 0, httpPort = 0] = await freePorts(2);
      const { args, ...parts } = await prepare(place, port, httpPort);
      const listeners = { ...protection, port, httpPort };
      return ServedNode.start({ ...parts, node: new NodeProcess(place, args), listeners });
    },
  };
}

export const SSL = servedSetup(
  'a server.properties with required certificates and ACLs',
  { ...WITH_TLS, access: 'acls' },
  async (place, port, httpPort) => {
    const security = writeCertificates(place.dir);
    const lines = [...sslLines(place.dir), ACL_LINE, 'super.users=User:CN=controller-1;User:CN=admin'];
    return { security, args: await adoptedNode(place, [port], httpPort, lines) };
  },
);

export const SASL = servedSetup(
  'a server.properties with PLAIN, SCRAM, tokens, limited sessions and ACLs',
  { ...WITH_SASL, access: 'acls' },
  async (place, port, httpPort) => {
    const lines = [
      ...saslLines(WITH_SASL.mechanisms),
      ACL_LINE,
      'super.users=User:node;User:admin',
      'connections.max.reauth.ms=5000',
      `delegation.token.secret.key=${HIDDEN}-tokens`,
    ];
    return { security: { sasl: ADMIN_LOGIN }, args: await adoptedNode(place, [port], httpPort, lines) };
  },
);

export const SASL_SSL = servedSetup(
  'a server.properties with PLAIN and SCRAM within TLS, and ACLs',
  { ...WITH_SASL, protocols: ['TLS', ...WITH_SASL.protocols], access: 'acls' },
  async (place, port, httpPort) => ({
    security: { ...writeCertificates(place.dir), sasl: ADMIN_LOGIN },
    args: await adoptedNode(place, [port], httpPort, saslSslLines(place.dir, WITH_SASL.mechanisms)),
  }),
);

export const ROLES = servedSetup(
  'a cluster.yaml with certificates and roles',
  { ...WITH_TLS, access: 'roles' },
  async (place, port, httpPort) => ({
    security: writeCertificates(place.dir),
    args: await formattedNode(place, writeYaml(place.dir, [port], httpPort, securityYaml(1))),
  }),
);

export const JAVA = servedSetup(
  'a server.properties with an authorizer and a principal builder in Java (needs Java and Maven)',
  { ...WITH_SASL, access: 'acls' },
  async (place, port, httpPort) => {
    // The node inherits it.
    process.env.CLASSPATH = await compilePlugins(place.dir);
    const lines = [
      ...saslLines(WITH_SASL.mechanisms),
      'principal.builder.class=TestPlugins$Builder',
      'authorizer.class.name=TestPlugins$Acls',
      'super.users=Staff:node;Staff:admin',
    ];
    return { security: { sasl: ADMIN_LOGIN }, args: await adoptedNode(place, [port], httpPort, lines) };
  },
);
