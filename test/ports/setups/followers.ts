/** The set-ups in which the cases connect to a node that follows Kafka's quorum, whose leader is a mock. */
import { USER } from '../clients/sasl.ts';
import { LOOPBACK } from '../generate/values.ts';
import { SPOKEN, servedSetup } from './controllers.ts';
import { ACL_LINE, ADMIN_LOGIN, adoptedNode, saslLines, writeYaml } from './files.ts';
import { soundMock } from './peers.ts';

export const STAND_IN = servedSetup(
  'a stand-in with PLAIN and ACLs',
  { protocols: ['SASL', ...SPOKEN], mechanisms: ['PLAIN'], access: 'acls' },
  async (place, port, httpPort) => {
    const mock = await soundMock(false);
    const lines = [...saslLines(['PLAIN']), ACL_LINE, 'super.users=User:node;User:admin'];
    const args = await adoptedNode(place, [port, mock.port], httpPort, lines);
    return { args, security: { sasl: ADMIN_LOGIN }, stopMock: () => mock.stop() };
  },
);

export const SHADOW = servedSetup(
  'a shadow with PLAIN and the roles of a cluster.yaml',
  { protocols: ['SASL', ...SPOKEN], mechanisms: ['PLAIN'], access: 'roles' },
  async ({ dir }, port, httpPort) => {
    const mock = await soundMock(false);
    const [admin, user] = [ADMIN_LOGIN, USER].map(({ name, password }) => `{ name: ${name}, password: ${password} }`);
    const security = `security:
  listeners: { QUORATE: { sasl: { mechanisms: [PLAIN], users: [${admin}, ${user}] } } }
  client: { sasl: ${admin} }
  roles: { admin: ["User:admin"] }
`;
    const own = ['--listen', `${LOOPBACK}:${port}`, '--http', `${LOOPBACK}:${httpPort}`];
    const args = ['shadow', '--bootstrap-controller', mock.address, '-c', writeYaml(dir, [port], httpPort, security)];
    return { args: [...args, ...own], security: { sasl: ADMIN_LOGIN }, stopMock: () => mock.stop() };
  },
);
