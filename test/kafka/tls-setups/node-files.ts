/** Writes the files of one node. Java writes its own kinds of stores. */
import assert from 'node:assert/strict';
import type { X509Certificate } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { isIPv6 } from 'node:net';
import { join } from 'node:path';
import type { KeyEntry, NodeSetup } from './draw.ts';
import type { KafkaEnds, Result } from './kafka-ends.ts';

const PASSWORD = 'secret';

export interface NodeFiles {
  readonly host: string;
  readonly properties: string;
  /** The value of the property javax.net.ssl.trustStore. */
  readonly defaultTrustStore: string;
}

export async function writeNodeFiles(dir: string, node: NodeSetup, kafka: KafkaEnds): Promise<NodeFiles> {
  mkdirSync(dir, { recursive: true });
  const { host } = node;
  const address = `${isIPv6(host) ? `[${host}]` : host}:9093`;
  const lines = [
    'process.roles=controller',
    'node.id=1',
    `controller.quorum.voters=1@${address},2@peer.invalid:9093`,
    'controller.listener.names=CONTROLLER',
    'listeners=CONTROLLER://:9093',
    `advertised.listeners=CONTROLLER://${address}`,
    'listener.security.protocol.map=CONTROLLER:SSL',
    `log.dirs=${dir}/data`,
    ...node.settings,
    ...(await keyStoreLines(dir, node, kafka)),
    ...(await trustStoreLines(dir, node, kafka)),
  ];
  const properties = write(dir, 'server.properties', `${lines.join('\n')}\n`);
  return { host, properties, defaultTrustStore: join(dir, 'trusted') };
}

/** Java keeps a chain that is out of order only in JKS, and PEM has only one key. JKS then takes their place. */
async function keyStoreLines(
  dir: string,
  { keys, keyStoreType }: NodeSetup,
  kafka: KafkaEnds,
): Promise<readonly string[]> {
  const file = join(dir, 'keys');
  const entries = keys.flatMap((entry, index) => wordsOf(dir, `key-${index}`, entry));
  const store = (type: string): Promise<Result> => kafka.ask('store', type, file, PASSWORD, ...entries);
  const inStore = [`ssl.keystore.location=${file}`, `ssl.keystore.password=${PASSWORD}`];
  const [only, second] = keys;
  if (keyStoreType !== 'JKS' && (await store('PKCS12')).isOk) {
    if (keyStoreType === 'PKCS12' || only === undefined || second !== undefined)
      return ['ssl.keystore.type=PKCS12', ...inStore];
    const [key, chain] = [String(only.key.export({ type: 'pkcs8', format: 'pem' })), only.chain.join('')];
    if (keyStoreType === 'PEM')
      return ['ssl.keystore.type=PEM', `ssl.keystore.location=${write(dir, 'keys', key + chain)}`];
    return [
      'ssl.keystore.type=PEM',
      `ssl.keystore.key=${inLine(key)}`,
      `ssl.keystore.certificate.chain=${inLine(chain)}`,
    ];
  }
  const { isOk, text } = await store('JKS');
  assert(isOk, text);
  return inStore;
}

function wordsOf(dir: string, name: string, { alias, key, chain }: KeyEntry): readonly string[] {
  const keyFile = write(dir, `${name}.der`, key.export({ type: 'pkcs8', format: 'der' }));
  return [alias, write(dir, `${name}.crt`, chain.join('')), key.asymmetricKeyType ?? '', keyFile];
}

async function trustStoreLines(dir: string, node: NodeSetup, kafka: KafkaEnds): Promise<readonly string[]> {
  const { trusted, trustStoreType: type } = node;
  if (type === 'text') return ['ssl.truststore.type=PEM', `ssl.truststore.certificates=${inLine(trusted.join(''))}`];
  if (type === 'one line')
    return ['ssl.truststore.type=PEM', `ssl.truststore.certificates=${trusted.join('').replaceAll('\n', ' ')}`];
  if (type === 'PEM')
    return ['ssl.truststore.type=PEM', `ssl.truststore.location=${write(dir, 'trusted', trusted.join(''))}`];
  const entryOf = (one: X509Certificate, index: number): readonly string[] => [
    `entry-${index}`,
    write(dir, `trusted-${index}.crt`, String(one)),
    '-',
    '-',
  ];
  const file = join(dir, 'trusted');
  const { isOk, text } = await kafka.ask(
    'store',
    type === 'java' ? 'JKS' : type,
    file,
    PASSWORD,
    ...trusted.flatMap(entryOf),
  );
  assert(isOk, text);
  if (type === 'java') return [];
  return [`ssl.truststore.type=${type}`, `ssl.truststore.location=${file}`, `ssl.truststore.password=${PASSWORD}`];
}

function inLine(pem: string): string {
  return pem.replaceAll('\n', '\\n');
}

function write(dir: string, name: string, content: string | Buffer): string {
  writeFileSync(join(dir, name), content);
  return join(dir, name);
}
