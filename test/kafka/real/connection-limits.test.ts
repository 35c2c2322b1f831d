/** Real brokers must be known as programs of a node by their first request, with and without a login. */
import { appendFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { HAS_ADDRESSES, OTHER, OWN, send, socketFrom } from '../../server/admission/clients.ts';
import { CombinedNodes } from './combined-nodes.ts';
import { readMessages, writeMessages } from './messages.ts';

const MODULE = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const LOGIN = [
  'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT',
  'sasl.enabled.mechanisms=PLAIN',
  'sasl.mechanism.controller.protocol=PLAIN',
  `listener.name.controller.plain.sasl.jaas.config=${MODULE} username="node" password="pw" user_node="pw";`,
];
const ONLY_OWN = ['max.connections.per.ip=0', `max.connections.per.ip.overrides=${OWN}:1000`];

describe.runIf(kafkaProblem() === null && HAS_ADDRESSES)('a node with a list of allowed addresses', () => {
  test.each([
    ['without', []],
    ['with', LOGIN],
  ])('keeps it after its adoption, and serves its broker %s a login at a limit of no connections', async (_, login) => {
    const nodes = await CombinedNodes.create(() => [...login, ...ONLY_OWN, 'offsets.topic.replication.factor=1'], 1);
    onTestFinished(() => nodes.destroy());
    const port = Number(nodes.controller(1).split(':')[1]);
    await nodes.formatByKafka('vPeOCWypqUOSepEvx0cbog');
    nodes.startByKafka(1);
    await until(() => nodes.log(1).includes('Kafka Server started'), 'Kafka');
    expect([await send(socketFrom(OWN, port)), await send(socketFrom(OTHER, port))]).toEqual(['served', 'closed']);
    await nodes.stop(1, 'SIGKILL');

    appendFileSync(nodes.file(1), 'listener.name.controller.max.connections=0\n');
    await nodes.adopt(1);
    nodes.startByQuorate(1);
    await until(() => nodes.log(1).includes('kafka-broker-ready'), 'the broker');
    await quorate('topics', 'create', '--topic', 'orders', '-c', nodes.file(1));
    await writeMessages(nodes.brokers, 'orders', ['one']);
    // For the first group, the broker has the controller create a topic, on a further connection.
    await until(async () => (await readMessages(nodes.brokers, ['orders'])).has('one'), 'the message');
    expect(nodes.log(1)).not.toContain('connection-limited');
    expect(await send(socketFrom(OTHER, port))).toBe('closed');
  });
});
