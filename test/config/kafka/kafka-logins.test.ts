/** Users and passwords from the JAAS file that KAFKA_OPTS names. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readInterBrokerLogin } from '../../../src/config/kafka/kafka-broker-login.ts';
import { readKafkaClient } from '../../../src/config/kafka/kafka-client.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';

const dir = scratchForEachTest();
const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const SCRAM = 'org.apache.kafka.common.security.scram.ScramLoginModule required';
const OPTION = '-Djava.security.auth.login.config=';
const SERVER = `KafkaServer { ${PLAIN} username="node" password="hunter2" user_node="hunter2" user_alice="§1"; };`;
const NODE = [
  'process.roles=broker,controller',
  'node.id=1',
  'controller.quorum.voters=1@127.0.0.1:9093',
  'listeners=INNER://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093',
  'controller.listener.names=CONTROLLER',
  'inter.broker.listener.name=INNER',
  'log.dirs=/var/lib/kafka',
  'listener.security.protocol.map=INNER:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms=PLAIN',
  'sasl.mechanism.controller.protocol=PLAIN',
  'sasl.mechanism.inter.broker.protocol=PLAIN',
];

function jaasFile(text: string): string {
  writeFileSync(join(dir, 'jaas.conf'), text);
  return join(dir, 'jaas.conf');
}

function loadSasl(options: string, ...lines: readonly string[]) {
  const around = { hostname: 'h', environment: { KAFKA_OPTS: options } };
  return parseConfig('/etc/server.properties', [...NODE, ...lines].join('\n'), around).config.security.listeners.QUORATE
    .sasl;
}

test('takes the users and the login of the controllers from the section KafkaServer', () => {
  expect(loadSasl(`-Xss1m ${OPTION}${jaasFile(SERVER)} -Dother`)).toEqual({
    mechanisms: ['PLAIN'],
    controller: { mechanism: 'PLAIN', name: 'node', password: 'hunter2' },
    users: [
      { name: 'node', password: 'hunter2' },
      { name: 'alice', password: '§1' },
    ],
  });
});

test('leaves out a user with an empty password, who cannot log in at Kafka either', () => {
  const modules = `${PLAIN} username="node" password="a" user_bob="" user_alice="b"; ${PLAIN} user_bob="c";`;
  expect(loadSasl(OPTION + jaasFile(`KafkaServer { ${modules} };`))?.users).toEqual([{ name: 'alice', password: 'b' }]);
});

test.each(['=', 'file:', 'file://'])('accepts %s before the path of the file', (prefix) => {
  expect(loadSasl(`${OPTION}/overridden ${OPTION}${prefix}${jaasFile(SERVER)}`)?.controller?.name).toBe('node');
});

test("prefers the listener's own section to KafkaServer, and the key to both", () => {
  const option = OPTION + jaasFile(`${SERVER} controller.KafkaServer { ${PLAIN} user_bob="b"; };`);
  expect(loadSasl(option)?.users).toEqual([{ name: 'bob', password: 'b' }]);
  const key = `listener.name.controller.plain.sasl.jaas.config=${PLAIN} user_carol="c";`;
  expect(loadSasl(option, key)?.users).toEqual([{ name: 'carol', password: 'c' }]);
});

test('logs in as the first user of a section with several modules, and takes users only from those for PLAIN', () => {
  const modules = [`${SCRAM} username="a" password="1" user_x="x";`, `${PLAIN} username="b" password="2" user_a="1";`];
  expect(loadSasl(OPTION + jaasFile(`KafkaServer { ${modules.join('\n')} };`))).toMatchObject({
    controller: { mechanism: 'PLAIN', name: 'a', password: '1' },
    users: [{ name: 'a', password: '1' }],
  });
});

test('replaces system properties in values, and rejects one that is not set', () => {
  const option = OPTION + jaasFile(`KafkaServer { ${PLAIN} user_a="\${secret}!"; };`);
  expect(loadSasl(`${option} -Dsecret=a=b`)?.users).toEqual([{ name: 'a', password: 'a=b!' }]);
  expect(() => loadSasl(option)).toThrow('uses a system property in user_a that is not set with -D in KAFKA_OPTS');
});

test('says what is wrong with the file, without showing a password', () => {
  expect(() => loadSasl('')).toThrow(`or a JAAS file, with ${OPTION}FILE in KAFKA_OPTS`);
  expect(() => loadSasl(`${OPTION}${dir}/none`)).toThrow(`the JAAS file ${dir}/none cannot be read: ENOENT`);
  expect(() => loadSasl(OPTION + jaasFile('Client {};'))).toThrow(
    'has no section controller.KafkaServer or KafkaServer',
  );
  const broken = OPTION + jaasFile(`KafkaServer {\n${PLAIN} password="hun"ter2";\n};`);
  expect(() => loadSasl(broken)).toThrow(
    'has an error in line 2: an entry of KafkaServer cannot be read after password=…',
  );
  expect(() => loadSasl(broken)).not.toThrow(/ter2/);
});

test('the login at the brokers comes from the file too', () => {
  const KAFKA_OPTS = OPTION + jaasFile(`${SERVER} inner.KafkaServer { ${PLAIN} username="broker" password="b"; };`);
  const login = readInterBrokerLogin('/etc/server.properties', NODE.join('\n'), {
    hostname: 'h',
    environment: { KAFKA_OPTS },
  });
  expect(login?.sasl).toEqual({ mechanism: 'PLAIN', name: 'broker', password: 'b' });
});

test('a command with --command-config logs in as the section KafkaClient says', () => {
  const KAFKA_OPTS = OPTION + jaasFile(`${SERVER} KafkaClient { ${SCRAM} username="admin" password="a"; };`);
  writeFileSync(join(dir, 'client.properties'), 'security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-512\n');
  const { sasl } = readKafkaClient(join(dir, 'client.properties'), { KAFKA_OPTS });
  expect(sasl).toEqual({ mechanism: 'SCRAM-SHA-512', name: 'admin', password: 'a' });
});
