/** Runs in a container: `node visitor-main.ts VISIT`. Tries what a client can do at one port, and prints it as JSON. */
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import kafkajs from 'kafkajs';

/** The names are those of files. */
export interface Credentials {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly login?: { readonly username: string; readonly password: string };
}

export interface Visit {
  readonly host: string;
  readonly port: number;
  readonly speaks: 'broker' | 'controller' | 'http';
  readonly isTls: boolean;
  readonly credentials: Credentials;
  /** A topic that exists; null: the cluster has no broker, so nothing is tried with topics. */
  readonly topic: string | null;
}

type Attempts = Readonly<Record<string, () => Promise<unknown>>>;

const TIMEOUT_MS = 30_000;
/** Any other failure, such as a timeout, says nothing about the client's permissions, and fails the visit. */
const REFUSAL = /authoriz|authenticat|closed connection|ECONNRESET|alert|SASL|status 40[134]/i;

const visit: Visit = JSON.parse(process.argv[2] ?? '');
const { host, port, speaks, isTls, credentials } = visit;
const topic = visit.topic ?? '';
const { login, ...files } = credentials;
const tls = Object.fromEntries(Object.entries(files).map(([name, file]) => [name, readFileSync(file, 'utf8')]));
const newTopic = randomUUID();

function atBroker(): Attempts {
  const kafka = new kafkajs.Kafka({
    brokers: [`${host}:${port}`],
    ssl: isTls && tls,
    ...(login && { sasl: { mechanism: 'plain', ...login } }),
    connectionTimeout: TIMEOUT_MS,
    retry: { retries: 0 },
    logLevel: kafkajs.logLevel.NOTHING,
  });
  const connected = async <T extends { connect(): Promise<void> }>(client: T): Promise<T> => {
    await client.connect();
    return client;
  };
  return {
    'list brokers': async () => (await connected(kafka.admin())).describeCluster(),
    'list topics': async () => (await (await connected(kafka.admin())).listTopics()).includes(topic),
    'write messages': async () =>
      (await connected(kafka.producer())).send({ topic, acks: 1, messages: [{ value: 'a' }] }),
    'create topics': async () =>
      (await connected(kafka.admin())).createTopics({
        topics: [{ topic: newTopic, numPartitions: 1, replicationFactor: 1 }],
        waitForLeaders: false,
      }),
  };
}

function atController(): Attempts {
  const settings = {
    'security.protocol': `${login ? 'SASL_' : ''}${isTls ? 'SSL' : 'PLAINTEXT'}`,
    'ssl.ca.location': files.ca,
    'ssl.certificate.location': files.cert,
    'ssl.key.location': files.key,
    'sasl.mechanisms': login && 'PLAIN',
    'sasl.username': login?.username,
    'sasl.password': login?.password,
  };
  const file = `/tmp/${newTopic}.properties`;
  const lines = Object.entries(settings).flatMap(([key, value]) => (value === undefined ? [] : [`${key}=${value}\n`]));
  writeFileSync(file, lines.join(''));
  const quorate = async (args: string): Promise<string> => {
    const line = `${args} --bootstrap-server ${host}:${port} --command-config ${file}`;
    return (await promisify(execFile)('quorate', line.split(' '))).stdout;
  };
  return {
    'list brokers': () => quorate('brokers list'),
    'list topics': async () => (await quorate('topics list')).includes(topic),
    'create topics': () => quorate(`topics create --topic ${newTopic} --partitions 1 --replication-factor 1`),
    'create users': () => quorate(`users add ${newTopic} --password-file /etc/hostname`),
  };
}

function atHttp(): Attempts {
  const request = async (path: string, change?: object): Promise<string> => {
    const sent = (isTls ? https : http).request({
      ...{ host, port, path, ...tls, agent: false, method: change ? 'POST' : 'GET' },
      ...(login && { auth: `${login.username}:${login.password}` }),
      headers: { 'content-type': 'application/json', 'x-quorate-console': '1' },
    });
    const [response] = await once(sent.end(change && JSON.stringify({ ...change, dryRun: false })), 'response');
    const body = await text(response);
    if (response.statusCode !== 200) throw new Error(`status ${response.statusCode}: ${body}`);
    return body;
  };
  return {
    probes: () => request('/livez'),
    metrics: () => request('/metrics'),
    'list brokers': () => request('/api/brokers'),
    'list topics': async () => (await request('/api/topics')).includes(topic),
    'create topics': () =>
      request('/api/changes', { kind: 'create-topic', name: newTopic, partitions: 1, replicationFactor: 1 }),
    'create users': () => request('/api/changes', { kind: 'set-password', user: newTopic, password: newTopic }),
  };
}

const results: Record<string, boolean> = {};
for (const [name, attempt] of Object.entries({ broker: atBroker, controller: atController, http: atHttp }[speaks]())) {
  if (visit.topic === null && name.endsWith('topics')) continue;
  try {
    results[name] = (await attempt()) !== false;
  } catch (thrown) {
    // KafkaJS wraps the reason.
    const { message, errors = [] } = thrown as { message: string; errors?: readonly Error[] };
    if (!REFUSAL.test([message, ...errors].join())) throw thrown;
    results[name] = false;
  }
}
console.log(JSON.stringify(results));
// KafkaJS keeps its connections.
process.exit(0);
