/** Which login a command uses for the brokers when the node is configured by variables, as in a container. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { BrokerLogin } from '../../src/brokers/broker-login.ts';
import { type BrokerClientAccess, type BrokerQueryOptions, requestConfigs } from '../../src/client/broker-requests.ts';
import { brokerDescription } from '../fixtures/descriptions.ts';
import { scratchForAllTests } from '../fixtures/scratch.ts';

const [home, empty] = [process.cwd(), scratchForAllTests()];
const VARIABLES = {
  KAFKA_PROCESS_ROLES: 'broker,controller',
  KAFKA_INTER_BROKER_LISTENER_NAME: 'CLIENT',
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'CLIENT:SASL_PLAINTEXT',
  KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: 'PLAIN',
  KAFKA_LISTENER_NAME_CLIENT_PLAIN_SASL_JAAS_CONFIG:
    'org.apache.kafka.common.security.plain.PlainLoginModule required username="node" password="secret";',
};

beforeEach(() => {
  process.chdir(empty);
  for (const [name, value] of Object.entries(VARIABLES)) vi.stubEnv(name, value);
});
afterEach(() => {
  process.chdir(home);
  vi.unstubAllEnvs();
});

async function usersSent(options: BrokerQueryOptions): Promise<readonly string[]> {
  const names: string[] = [];
  const ask = async ({ users }: BrokerLogin): Promise<never> =>
    names.push(...users.map((user) => ('name' in user ? user.name : user.file))) as never;
  const io: BrokerClientAccess = { openBrokers: async () => ({ ask }) };
  const listeners = [{ name: 'CLIENT', host: 'b', port: 9092, securityProtocol: 'SASL_PLAINTEXT' }] as const;
  await requestConfigs(io, options, [brokerDescription({ listeners })], { resources: [], names: [] });
  return names;
}

test("uses the brokers' login in the variables", async () => {
  expect(await usersSent({})).toEqual(['node']);
});

test("does not send the node's password to a cluster that the user has named", async () => {
  expect(await usersSent({ bootstrapServer: ['other:9093'] })).toEqual([]);
  vi.stubEnv('QUORATE_BOOTSTRAP_SERVER', 'other:9093');
  expect(await usersSent({})).toEqual([]);
});
