import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { plainNumber } from '../../src/cli/suggestions.ts';
import { FakeAdmin } from './fake-admin.ts';
import { run } from './run-in-process.ts';

test.each([
  ['status', 'use quorate cluster health'],
  ['controllers list', 'use quorate quorum describe --replication'],
  ['groups list', "; only brokers know consumer groups: use Kafka's kafka-consumer-groups"],
  ['topics create orders', 'use --topic orders'],
  ['topics list --bootstrap c:1', 'use --bootstrap-server'],
  ['topics create --topik orders', 'write --topic instead of --topik'],
  ['topics create --topic t --config retention.ms=7d', 'write retention.ms=604800000'],
  ['configs alter --topic t --add-config segment.bytes=1GB', 'write segment.bytes=1073741824'],
])('answers quorate %s with the hint "%s"', async (line, said) => {
  const { exitCode, err } = await run(line.split(' '));
  expect(err).toContain(said);
  expect(exitCode).toBe(2);
});

test('accepts a value without a unit unchanged for any setting', async () => {
  const setting = fc.constantFrom('retention.ms', 'segment.bytes', 'cleanup.policy');
  await fc.assert(fc.property(setting, fc.integer(), (name, value) => plainNumber(name, `${value}`) === null));
  expect(plainNumber('cleanup.policy', '7d')).toBeNull();
});

test.each([
  { name: 'a command that waits for a leader says so', flags: [], saysSo: true },
  { name: 'a slow local read does not claim to wait for a leader', flags: ['--consistency', 'local'], saysSo: false },
])('$name', async ({ flags, saysSo }) => {
  const admin = new FakeAdmin();
  const { describeCluster } = admin;
  admin.describeCluster = async (options) => ({ ...(await describeCluster.call(admin, options)), leader: null });
  admin.describeQuorum = async () => {
    await new Promise((resolve) => setImmediate(resolve));
    throw new Error('no leader');
  };
  const { err } = await run(['quorum', 'describe', '--bootstrap-server', 'c:1', ...flags], {
    isSlow: true,
    openAdmin: async () => admin,
  });
  expect(err.includes('waiting for a leader; controller 1 knows none')).toBe(saysSo);
});
