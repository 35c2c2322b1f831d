/** Brokers create some topics only when a client needs them. By then there may be too few brokers. */
import { expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import { KafkaWorld } from '../kafka-world.ts';
import { createTopic } from '../world-admin.ts';

const NO_GROUPS =
  'with 2 brokers, no consumer group can read: __consumer_offsets does not exist yet, and needs 3 replicas; ' +
  "add a broker, or set offsets.topic.replication.factor=2 in the brokers' files and restart them";

function withFactors(offsets: number, transactions = 1): KafkaWorld {
  const kafka = new KafkaWorld();
  kafka.settingsOf = () => ({
    'offsets.topic.replication.factor': `${offsets}`,
    'transaction.state.log.replication.factor': `${transactions}`,
  });
  return kafka;
}

async function remarksWithout3(kafka: KafkaWorld): Promise<readonly string[]> {
  kafka.world.run({ kind: 'UnregisterBroker', brokerId: 3 });
  const { remarks } = JSON.parse((await kafka.run('cluster health -o json')).out) as { remarks: string[] };
  return remarks.filter((remark) => remark.includes('does not exist yet'));
}

test.each(['cluster remove-node 3', 'brokers decommission 3'])('%s warns that no group could read', async (line) => {
  expect((await withFactors(3).run(`${line} --dry-run`)).out).toContain(`note: ${NO_GROUPS}\n`);
  expect(await withFactors(2).run(`${line} --dry-run`)).toMatchObject({
    exitCode: 0,
    out: expect.not.stringContaining('does not exist yet'),
  });
});

test('cluster health remarks on each topic that cannot be created', async () => {
  expect(await remarksWithout3(withFactors(3, 3))).toEqual([NO_GROUPS, expect.stringContaining('no transaction')]);
});

test('cluster health does not count a decommissioned broker, and asks no broker before', async () => {
  const kafka = withFactors(3);
  await kafka.run('cluster health');
  expect(kafka.logins).toEqual([]);
  await kafka.run('brokers decommission 3 --no-follow');
  expect((await kafka.run('cluster health')).out).toContain(NO_GROUPS);
});

test('cluster health has no such remark if the factor fits, the topic exists, or no broker reports it', async () => {
  const [fitting, existing, silent] = [withFactors(2), withFactors(3), withFactors(3)];
  createTopic(existing.world, '__consumer_offsets', [[1, 2]]);
  silent.failure = new QuorateError('BROKER_NOT_AVAILABLE', 'no broker answers');
  for (const kafka of [fitting, existing, silent]) expect(await remarksWithout3(kafka)).toEqual([]);
});
