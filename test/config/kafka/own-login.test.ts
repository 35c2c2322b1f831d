/** Where the `username` and `password` of a JAAS entry are a login that a controller accepts. */
import { expect, test } from 'vitest';
import type { SaslMechanism } from '../../../src/base/sasl.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { authenticate } from '../../../src/net/sasl/client-exchange.ts';
import { KnownUsers } from '../../../src/net/sasl/known-users.ts';
import { newCredential } from '../../../src/net/sasl/scram-keys.ts';

const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const SCRAM = 'org.apache.kafka.common.security.scram.ScramLoginModule required';
const OWN = 'username="node" password="in-the-file"';
const stored = await newCredential({ name: 'node', mechanism: 'SCRAM-SHA-256' }, 'in-the-metadata');

function parse(names: readonly string[], ofNodes: SaslMechanism, plainOptions = OWN) {
  const lines = [
    'process.roles=controller',
    'node.id=1',
    'log.dirs=/var/lib/kafka',
    'controller.quorum.bootstrap.servers=127.0.0.1:9093',
    `controller.listener.names=${names.join()}`,
    `listeners=${names.map((name, index) => `${name}://127.0.0.1:${9093 + index}`).join()}`,
    `listener.security.protocol.map=${names.map((name) => `${name}:SASL_PLAINTEXT`).join()}`,
    'sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256',
    `sasl.mechanism.controller.protocol=${ofNodes}`,
    ...names.flatMap((name, index) => [
      `listener.name.${name.toLowerCase()}.plain.sasl.jaas.config=${PLAIN} ${index === 0 ? OWN : plainOptions};`,
      `listener.name.${name.toLowerCase()}.scram-sha-256.sasl.jaas.config=${SCRAM} ${OWN};`,
    ]),
  ];
  return parseConfig('/etc/server.properties', lines.join('\n'), { hostname: 'h', environment: {} });
}

async function tryLogin(
  { config }: ReturnType<typeof parse>,
  listener: string,
  mechanism: SaslMechanism,
  password: string,
): Promise<string> {
  const sasl = config.security.listeners[listener]?.sasl;
  if (!sasl) throw new Error(`${listener} has no logins`);
  const users = new KnownUsers(sasl.users, sasl.controller, () => ({ scramCredentials: { of: () => stored } }));
  const exchange = users.exchange(mechanism);
  const login = authenticate({ mechanism, name: 'node', password }, async (message) => {
    const step = exchange.next(message);
    if (step.kind === 'refused') throw new Error(step.why);
    return step.bytes;
  });
  return login.then(
    () => 'accepted',
    (error: Error) => error.message,
  );
}

test.each(['PLAIN', 'SCRAM-SHA-256'] as const)('accepts it by %s where the nodes log in that way', async (ofNodes) => {
  expect(await tryLogin(parse(['NODES', 'TOOLS'], ofNodes), 'QUORATE', ofNodes, 'in-the-file')).toBe('accepted');
});

test.each(['NODES', 'QUORATE'])('accepts it at %s if brokers and controllers use different listeners', async (name) => {
  expect(await tryLogin(parse(['NODES', 'QUORATE'], 'PLAIN'), name, 'PLAIN', 'in-the-file')).toBe('accepted');
});

test.each([
  ['QUORATE', 'PLAIN'],
  ['TOOLS', 'PLAIN'],
  ['TOOLS', 'SCRAM-SHA-256'],
] as const)('takes the SCRAM password from the metadata at %s if the nodes use %s', async (listener, ofNodes) => {
  const file = parse(['NODES', 'TOOLS'], ofNodes);
  expect(await tryLogin(file, listener, 'SCRAM-SHA-256', 'in-the-file')).toBe('the password is wrong');
  expect(await tryLogin(file, listener, 'SCRAM-SHA-256', 'in-the-metadata')).toBe('accepted');
});

test.each([
  ['QUORATE', 'SCRAM-SHA-256'],
  ['TOOLS', 'PLAIN'],
] as const)('rejects it by PLAIN at %s if the nodes use %s', async (listener, ofNodes) => {
  const result = await tryLogin(parse(['NODES', 'TOOLS'], ofNodes), listener, 'PLAIN', 'in-the-file');
  expect(result).toBe('there is no such user for PLAIN');
});

test('accepts only the password of user_NAME at a further listener, as Kafka does', async () => {
  const file = parse(['NODES', 'TOOLS'], 'PLAIN', `${OWN} user_node="listed"`);
  expect(await tryLogin(file, 'TOOLS', 'PLAIN', 'listed')).toBe('accepted');
  expect(await tryLogin(file, 'TOOLS', 'PLAIN', 'in-the-file')).toBe('the password is wrong');
});
