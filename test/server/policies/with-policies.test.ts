import { expect, test, vi } from 'vitest';
import { failure } from '../../../src/base/error.ts';
import type { ControllerService } from '../../../src/engine/driver/ports.ts';
import { PluginError } from '../../../src/jvm/plugin-error.ts';
import type { Command, Reply } from '../../../src/schema/commands/commands.ts';
import { type AskPolicy, MAX_WAITING_COMMANDS, withPolicies } from '../../../src/server/policies/with-policies.ts';
import { startBroker, topic } from '../../controller/requests.ts';
import { activeWorld } from '../../controller/world.ts';

const create = (...names: readonly string[]): Command => ({
  kind: 'CreateTopics',
  topics: names.map((name) => topic(name)),
  validateOnly: false,
});
const resource = { resourceType: 'TOPIC', resourceName: 'old' } as const;
const append = (value: string): Command => ({
  kind: 'IncrementalAlterConfigs',
  resources: [
    { ...resource, configs: [{ name: 'leader.replication.throttled.replicas', operation: 'APPEND', value }] },
  ],
  validateOnly: false,
});

function checkedBy(policy: AskPolicy) {
  const world = activeWorld();
  for (const id of [1, 2, 3]) startBroker(world, id);
  world.run(create('old'));
  const submit: ControllerService['submit'] = (command, done) => {
    const reply = world.run(command).reply as Reply;
    queueMicrotask(() => done({ kind: 'reply', reply }));
  };
  const ask = vi.fn(policy);
  const service = withPolicies({ submit }, { submit }, ask);
  /** The error codes in the reply. */
  const send = async (command: Command): Promise<readonly string[]> =>
    JSON.stringify(await new Promise((done) => service.submit(command, done))).match(/(?<="code":")\w+/g) ?? [];
  return { world, ask, send, has: (name: string) => world.state.topics.byName(name) !== undefined };
}

test('refuses topics one by one, and asks only about those that could be created', async () => {
  const { send, has, ask } = checkedBy(async (asked) =>
    asked.kind === 'topic' && asked.name === 'b' ? failure('POLICY_VIOLATION', 'no') : null,
  );
  expect(await send(create('old', 'a', 'b'))).toEqual(['TOPIC_ALREADY_EXISTS', 'POLICY_VIOLATION']);
  expect([has('a'), has('b'), ask.mock.calls.length]).toEqual([true, false, 2]);
});

test('makes no change that has become another one since the policy allowed it', async () => {
  const { world, send } = checkedBy(async () => {
    world.run(append('0:1'));
    return null;
  });
  expect(await send(append('0:2'))).toEqual(['REQUEST_TIMED_OUT']);
});

test('asks about each command after the one before it', async () => {
  const { send, ask } = checkedBy(async () => null);
  expect(await Promise.all([send(append('0:1')), send(append('0:2'))])).toEqual([[], []]);
  expect(ask.mock.calls.map(([{ configs }]) => configs[0]?.value)).toEqual(['0:1', '0:1,0:2']);
});

test('does not show the configs that AlterConfigs leaves out', async () => {
  const { send, ask } = checkedBy(async () => null);
  const configs = [{ name: 'retention.ms', value: '5000' }];
  await send(append('0:1'));
  await send({ kind: 'AlterConfigs', resources: [{ ...resource, configs }], validateOnly: false });
  expect(ask).toHaveBeenLastCalledWith({ kind: 'configs', ...resource, configs });
});

test('waits only once for a policy that is unavailable, and allows nothing', async () => {
  const { send, ask } = checkedBy(() => Promise.reject(new PluginError('gone')));
  expect(await send(create('a', 'b'))).toEqual(['UNKNOWN_SERVER_ERROR', 'UNKNOWN_SERVER_ERROR']);
  expect(ask).toHaveBeenCalledOnce();
});

test('limits the commands that wait for a hung policy, and holds no others', async () => {
  const { send, has } = checkedBy(() => new Promise(() => {}));
  for (let n = 0; n < MAX_WAITING_COMMANDS; n++) void send(create(`t${n}`));
  expect(await send(create('a'))).toEqual(['REQUEST_TIMED_OUT']);
  await send({ kind: 'DeleteTopics', topics: [{ name: 'old' }] });
  expect(has('old')).toBe(false);
});
