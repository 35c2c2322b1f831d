/** Settings by which Kafka's controller keeps clients out, and Quorate's would not. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { NodeConfig } from '../../../src/config/config.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig, unobeyedSettingsOf } from '../../../src/config/node-config.ts';
import { shadowConfig } from '../../../src/migration/shadow/shadow-config.ts';
import { checkRestrictions, requireOptionsObeyed } from '../../../src/node/checks/check-restrictions.ts';
import { PURPOSES } from '../../../src/node/checks/purposes.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';

const REVOCATION = '-Dcom.sun.net.ssl.checkRevocation=true';
const FILE = `process.roles=controller
node.id=1
controller.quorum.voters=1@host:9093
controller.listener.names=CONTROLLER
listeners=CONTROLLER://:9093
listener.security.protocol.map=CONTROLLER:SSL,CLIENTS:SSL
log.dirs=/nowhere
ssl.keystore.location=/node.p12
ssl.truststore.location=/trust.p12
`;
const COMBINED = 'process.roles=broker,controller\nlisteners=CONTROLLER://:9093,CLIENTS://:9092\n';

function nodeWith(lines: string, environment: Readonly<Record<string, string>> = {}): NodeConfig {
  return nodeConfig(parseConfig('server.properties', FILE + lines, { hostname: 'host', environment }).config, null);
}

describe.each([
  ['com.sun.net.ssl.checkRevocation', '', { KAFKA_OPTS: `-Xss1m ${REVOCATION}` }],
  ['com.sun.net.ssl.checkRevocation', '', { JAVA_TOOL_OPTIONS: '"-Dcom.sun.net.ssl.checkRevocation=TRUE"' }],
  ['com.sun.net.ssl.checkRevocation', COMBINED, { EXTRA_ARGS: REVOCATION }],
  ['jdk.tls.namedGroups', '', { KAFKA_OPTS: '-Djdk.tls.namedGroups=secp384r1' }],
  ['jdk.tls.ofALaterJava', '', { KAFKA_OPTS: '-Djdk.tls.ofALaterJava=1' }],
  ['java.security.manager', '', { KAFKA_OPTS: '-Djava.security.manager' }],
  ['security.providers', 'security.providers=com.example.Fips\n', {}],
  ['security.providers', `${COMBINED}security.providers=com.example.Fips\n`, {}],
  ['listener.name.controller.security.providers', 'listener.name.controller.security.providers=a.B\n', {}],
])('%s, with the lines %j and the variables %j,', (name, lines, environment) => {
  const node = nodeWith(lines, environment);

  test.each(['validate', 'doctor', 'adopt'] as const)('is refused by %s, with the loss and the way out', (purpose) => {
    const message = expect.stringMatching(`${name}.* lets in .*quorate.ignored.keys=${name}$`);
    expect(checkRestrictions(node, PURPOSES[purpose])).toEqual([{ check: 'settings', status: 'problem', message }]);
  });

  test('is refused by a shadow', () => {
    const address = { host: 'localhost', port: 1 };
    expect(() => shadowConfig(node, { listen: address, http: address, clusterId: null })).toThrow(name);
  });

  test.each(['start', 'restart'] as const)('does not prevent a %s', (purpose) => {
    expect(checkRestrictions(node, PURPOSES[purpose])).toEqual([]);
  });

  test('is accepted in the way that the message names', () => {
    expect(unobeyedSettingsOf(nodeWith(`${lines}quorate.ignored.keys=${name}`, environment))).toEqual([]);
  });
});

test.each([
  ['', { KAFKA_OPTS: '-Dcom.sun.net.ssl.checkRevocation=false -Dcom.sun.security.enableCRLDP=true' }],
  ['', { KAFKA_OPTS: REVOCATION, _JAVA_OPTIONS: '-Dcom.sun.net.ssl.checkRevocation=false' }],
  ['', { KAFKA_OPTS: '-Djdk.tls.ephemeralDHKeySize=2048 -Djdk.tls.rejectClientInitiatedRenegotiation=true' }],
  ['', { KAFKA_OPTS: '-Djdk.tls.client.protocols=TLSv1.2 -Djava.security.manager=allow' }],
  ['', { KAFKA_OPTS: '-Djava.security.properties=/there/is/no/such/file' }],
  ['listener.security.protocol.map=CONTROLLER:PLAINTEXT', { KAFKA_OPTS: REVOCATION }],
  [`${COMBINED}listener.name.clients.security.providers=a.B`, {}],
])('nothing is refused for the lines %j and the variables %j', (lines, environment) => {
  expect(unobeyedSettingsOf(nodeWith(lines, environment))).toEqual([]);
});

describe('a file with security properties', () => {
  const file = join(scratchForEachTest(), 'security.properties');
  const linesFor = (location: string): readonly string[] =>
    unobeyedSettingsOf(nodeWith('', { KAFKA_OPTS: `-Djava.security.properties=${location}` }));

  test('is accepted if it only says how long Java remembers addresses', () => {
    writeFileSync(file, 'networkaddress.cache.ttl=30\njdk.tls.disabledAlgorithms=\n');
    expect(linesFor(file)).toEqual([]);
  });

  test.each([file, `=${file}`, pathToFileURL(file).href])('is refused if it forbids algorithms', (location) => {
    writeFileSync(file, 'jdk.certpath.disabledAlgorithms=MD5, \\\n  RSA keySize < 2048\n');
    expect(linesFor(location)).toEqual([expect.stringContaining('jdk.certpath.disabledAlgorithms')]);
  });

  const strict = join(dirname(file), 'strict');
  const REFUSED = [expect.stringContaining('strict: the security property jdk.tls.disabledAlgorithms')];
  const UNREAD = [expect.stringMatching(/include is .* cannot be read from here.*quorate.ignored.keys=include$/)];

  test.each([
    [`include ${strict}`, REFUSED],
    ['include middle', REFUSED],
    [`include=$\{profile}$\{unset}`, REFUSED],
    ['include strict\ninclude harmless', REFUSED],
    ['jdk.tls.disabledAlgorithms=\ninclude strict', REFUSED],
    ['include strict\njdk.tls.disabledAlgorithms=', []],
    [`include $\{java.home}/conf/security/java.security`, []],
    ['include missing', UNREAD],
    ['include security.properties', UNREAD],
  ])('is checked with the files that it includes by %j', (text, lines) => {
    writeFileSync(strict, 'jdk.tls.disabledAlgorithms=TLSv1.2');
    writeFileSync(join(dirname(file), 'middle'), 'include ./strict');
    writeFileSync(join(dirname(file), 'harmless'), 'networkaddress.cache.ttl=30');
    writeFileSync(file, text);
    expect(linesFor(`${file} -Dprofile=strict`)).toEqual(lines);
  });

  test('is found if a file of options names it', () => {
    writeFileSync(strict, 'jdk.tls.disabledAlgorithms=TLSv1.2');
    writeFileSync(file, `# ${REVOCATION}\n-Xss1m "-Djava.security.properties=${strict}" # ${REVOCATION}`);
    expect(unobeyedSettingsOf(nodeWith('', { KAFKA_OPTS: `@${file}` }))).toEqual(REFUSED);
  });
});

describe.skipIf(process.platform !== 'linux')('the options of a running Kafka', () => {
  async function startProcess(args: readonly string[], variables: Readonly<Record<string, string>>): Promise<number> {
    const child = spawn('sh', ['-c', 'echo running; read line', ...args], { env: { ...process.env, ...variables } });
    onTestFinished(() => void child.kill());
    await once(child.stdout, 'data');
    return child.pid ?? 0;
  }

  test.each([
    [[REVOCATION], {}],
    [[], { JAVA_TOOL_OPTIONS: REVOCATION }],
  ])('are refused although this shell lacks them: %j, %j', async (args, variables) => {
    const pid = await startProcess(args, variables);
    await expect(requireOptionsObeyed(nodeWith(''), pid)).rejects.toThrow(/checkRevocation.*revoked certificate/);
  });

  test('are accepted if the file accepts the loss', async () => {
    const node = nodeWith('quorate.ignored.keys=com.sun.net.ssl.checkRevocation');
    await expect(requireOptionsObeyed(node, await startProcess([REVOCATION], {}))).resolves.toBeUndefined();
  });
});
