import { expect, test, vi } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import type { ControllerService } from '../../../src/engine/driver/ports.ts';
import type { AlteredResource, Command, Reply } from '../../../src/schema/commands/commands.ts';
import {
  MAX_WAITING_TRIALS,
  type TrialPorts,
  withConfigTrials,
} from '../../../src/server/brokers/with-config-trials.ts';
import { createTopics, heartbeat, startKafkaBroker, topic, worldOf } from '../../controller/requests.ts';
import type { World } from '../../controller/world.ts';

const THREADS = 'num.io.threads';
const DOWN = new QuorateError('BROKER_NOT_AVAILABLE', 'ECONNREFUSED');

/** `value` null: deletes the config. */
function change(resourceName: string, name: string, value: string | null) {
  const configs = [{ name, operation: value === null ? 'DELETE' : 'SET', value }] as const;
  const resources = [{ resourceType: 'BROKER', resourceName, configs }] as const;
  return { kind: 'IncrementalAlterConfigs', resources, validateOnly: false } as const;
}

function twoBrokers(): World {
  const world = worldOf('kafka');
  startKafkaBroker(world, 2);
  return world;
}

function triedBy(brokers: TrialPorts['tryChange'], world = twoBrokers()) {
  const submit: ControllerService['submit'] = (command, done) => {
    const reply = world.run(command).reply as Reply;
    queueMicrotask(() => done({ kind: 'reply', reply }));
  };
  const tryChange = vi.fn(brokers);
  const service = withConfigTrials({ submit }, { unlogged: { submit }, state: () => world.state, tryChange });
  return {
    world,
    asked: () => tryChange.mock.calls.map(([{ brokerId }]) => brokerId),
    stored: (name = THREADS, resourceName = '') => world.state.configs.valueOf('BROKER', resourceName, name),
    send: (command: Command) =>
      new Promise<AlteredResource | undefined>((done) =>
        service.submit(command, (result) =>
          done((result as { reply: { resources: readonly AlteredResource[] } }).reply.resources[0]),
        ),
      ),
  };
}

test('stores nothing that one of the brokers rejects, and quotes that broker', async () => {
  const { send, stored } = triedBy(async ({ brokerId }) => (brokerId === 2 ? 'more than double' : null));
  const replacement = { ...change('', THREADS, '32'), kind: 'AlterConfigs' } as const;
  for (const command of [
    change('', THREADS, '32'),
    { ...change('', THREADS, '32'), validateOnly: true },
    replacement,
  ]) {
    const message = expect.stringContaining('broker 2 cannot apply the change: more than double');
    expect((await send(command))?.failure).toEqual({ code: 'INVALID_CONFIG', message });
  }
  expect(stored()).toBeNull();
});

test('asks all brokers about a default, and only one about its own config', async () => {
  const { send, stored, asked } = triedBy(async () => null);
  expect(await send(change('', THREADS, '16'))).toEqual({ resourceType: 'BROKER', resourceName: '', failure: null });
  await send(change('2', THREADS, '12'));
  expect([asked(), stored(), stored(THREADS, '2')]).toEqual([[1, 2, 2], '16', '12']);
});

test('names a broker that could not try a change that another has accepted', async () => {
  const { world, send, stored, asked } = triedBy(async () => null);
  world.run({ ...heartbeat(world, 2), wantFence: true });
  expect((await send(change('', THREADS, '16')))?.warning).toMatch(/^broker 2 could not be asked .*it is fenced/);
  expect([asked(), stored()]).toEqual([[1], '16']);
});

test('stores a valid change with a warning while all brokers are down', async () => {
  const { send, stored } = triedBy(() => Promise.reject(DOWN));
  const warning = expect.stringMatching(/brokers 1, 2 could not be asked .*ECONNREFUSED.*cluster health/);
  expect(await send(change('', THREADS, '16'))).toMatchObject({ failure: null, warning });
  expect(stored()).toBe('16');
  await send(change('', THREADS, null));
  expect(stored()).toBeNull();
});

test('stores a change with a warning if the controller has no login for the brokers', async () => {
  const { send, stored } = triedBy(() => Promise.reject(new QuorateError('INVALID_ARGUMENT', 'no login')));
  expect((await send(change('', THREADS, '16')))?.warning).toContain('give the controllers credentials');
  expect(stored()).toBe('16');
});

test("asks nobody about native brokers, about Quorate's own configs, or about what the controller refuses", async () => {
  const native = triedBy(() => Promise.reject(DOWN), worldOf('native'));
  await native.send(change('', THREADS, '16'));
  expect([native.asked(), native.stored()]).toEqual([[], '16']);
  const { send, stored, asked } = triedBy(() => Promise.reject(DOWN));
  await send(change('', 'quorate.healing.paused', 'true'));
  expect((await send(change('', THREADS, 'many')))?.failure?.message).toContain('must be a whole number');
  expect([asked(), stored('quorate.healing.paused')]).toEqual([[], 'true']);
});

test("keeps the controller's own reason for a refusal", async () => {
  const { world, send, asked } = triedBy(async () => null);
  createTopics(world, [topic('orders', { partitions: 1, replicationFactor: 1 })]);
  await send({ ...change('', 'log.retention.ms', '86400000'), skipBrokerCheck: true });
  await send(change('', 'quorate.protected.topics', 'orders'));
  expect([(await send(change('', 'log.retention.ms', '1000')))?.failure?.code, asked()]).toEqual([
    'POLICY_VIOLATION',
    [],
  ]);
});

test('hides the new and the stored secrets that a broker quotes', async () => {
  const { send } = triedBy(async () => 'neither hunter2 nor opensesame works');
  await send({ ...change('', 'my.password', 'opensesame'), skipBrokerCheck: true });
  expect((await send(change('1', 'my.token', 'hunter2')))?.failure?.message).toContain('neither (hidden) nor (hidden)');
});

test('tries each change after the one before it is stored, and lets only so many wait', async () => {
  const seen: (string | null)[] = [];
  const { send, stored } = triedBy(async () => {
    seen.push(stored(THREADS, '1'));
    return null;
  });
  const commands = Array.from({ length: MAX_WAITING_TRIALS + 1 }, (_, at) => change('1', THREADS, `${at + 1}`));
  const results = await Promise.all(commands.map(send));
  expect(seen.slice(0, 3)).toEqual([null, '1', '2']);
  expect(results.flatMap((result) => result?.failure?.code ?? [])).toEqual(['REQUEST_TIMED_OUT']);
});
