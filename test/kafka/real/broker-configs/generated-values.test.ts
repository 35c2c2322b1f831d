/** Compares `quorate configs alter` with the request that kafka-configs sends to a broker. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { AdminClient } from '../../../../src/client/admin-client.ts';
import { propertyLine } from '../../../../src/config/kafka/properties-text.ts';
import { KAFKA_VERSION, kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { CONFIG_RESOURCE_TYPES } from '../../../../src/metadata/records.ts';
import { ChannelTls } from '../../../../src/net/channel/channel-tls.ts';
import { OutgoingConnection } from '../../../../src/net/kafka/outgoing-connection.ts';
import { run } from '../../../cli/run-in-process.ts';
import { SingleNode } from './single-node.ts';

const resourceType = CONFIG_RESOURCE_TYPES.BROKER;
const VALUES = ['', '-2', '-1', '0', '1', '0.5', '2147483647', '9223372036854775807', 'true', 'com.example.Missing'];
/** A broker cannot change these while it runs. */
const STATIC_CONFIGS = ['auto.create.topics.enable', 'log.dirs', 'num.partitions'];

/** The edges of each type, and of the steps in which a number may change. */
function valuesFor(present: string | null): readonly string[] {
  if (present === null || !/^\d+$/.test(present)) return [...new Set([...VALUES, present ?? ''])];
  const number = BigInt(present);
  return [...new Set([...VALUES, ...[number / 2n - 1n, number / 2n, number * 2n, number * 2n + 1n].map(String)])];
}

test.skipIf(kafkaProblem() !== null).each([KAFKA_VERSION, '3.9.2'])(
  'accepts no value of a dynamic config that a broker of Kafka %s refuses',
  { timeout: 600_000 },
  async (version) => {
    const node = await SingleNode.create(version);
    const broker = await OutgoingConnection.open(
      new ChannelTls(null),
      node.brokerAddress,
      'test',
      new AbortController().signal,
    );
    onTestFinished(() => broker.close());
    const { results } = await broker.request('DescribeConfigs', {
      resources: [{ resourceType, resourceName: '1', configurationKeys: null }],
    });
    const configs = (results[0]?.configs ?? []).filter(
      ({ name, readOnly }) => !readOnly || STATIC_CONFIGS.includes(name),
    );
    const cases = configs.flatMap(({ name, value: present }) =>
      valuesFor(present).flatMap((value) => [
        { resourceName: '', name, value },
        { resourceName: '1', name: /^(ssl|sasl)\./.test(name) ? `listener.name.plaintext.${name}` : name, value },
      ]),
    );
    const file = join(node.dir, 'change.properties');
    const wronglyAccepted: string[] = [];
    const counts = { configs: configs.length, cases: cases.length, refused: 0, refusedOnlyByBroker: 0 };
    for (const { resourceName, name, value } of cases) {
      const resources = [{ resourceType, resourceName, configs: [{ name, configOperation: 0, value }] }];
      const { responses } = await broker.request('IncrementalAlterConfigs', { resources, validateOnly: true });
      if (responses[0]?.errorCode === 0) continue;
      counts.refused++;
      writeFileSync(file, propertyLine(name, value));
      const whose = resourceName === '' ? '--broker-defaults' : `--broker ${resourceName}`;
      const { exitCode, err } = await run(
        ['configs', 'alter', ...whose.split(' '), '--add-config-file', file, '-c', node.file],
        {
          openAdmin: async ({ bootstrap }) => AdminClient.connect({ bootstrap }),
        },
      );
      if (exitCode === 0) wronglyAccepted.push(`${whose} ${name}=${value}: ${responses[0]?.errorMessage}`);
      if (err.includes('broker 1 cannot apply the change')) counts.refusedOnlyByBroker++;
    }
    console.info(`Kafka ${version}: ${JSON.stringify(counts)}`);
    expect(wronglyAccepted).toEqual([]);
    expect(counts.configs).toBeGreaterThan(70);
    expect(counts.refusedOnlyByBroker).toBeGreaterThan(50);
  },
);
