import { expect, test } from 'vitest';
import type { ControllerService } from '../../../src/engine/driver/ports.ts';
import type { AlterClientQuotasCommand } from '../../../src/schema/commands/commands.ts';
import { withQuotaHosts } from '../../../src/server/runtime/quota-hosts.ts';

const known = ['a.example.com'];
const looked: string[] = [];
async function resolve(host: string): Promise<void> {
  looked.push(host);
  if (!known.includes(host)) throw new Error('ENOTFOUND');
}

/** The command as it reaches the controller. */
async function arrived(names: readonly (string | null)[], value: number | null): Promise<AlterClientQuotasCommand> {
  looked.length = 0;
  const entries = names.map((name) => ({
    entity: [{ type: 'ip', name } as const],
    changes: [{ key: 'connection_creation_rate', value }],
  }));
  return new Promise((done) => {
    const service = { submit: done } as unknown as ControllerService;
    withQuotaHosts(service, resolve).submit(
      { kind: 'AlterClientQuotas', entries, validateOnly: false },
      () => undefined,
    );
  });
}

test('resolves each host of new quotas once and names the unknown ones', async () => {
  const command = await arrived(['a.example.com', 'b.example.com', 'b.example.com', '1.2.3.4', '::1', null], 5);
  expect(looked).toEqual(['a.example.com', 'b.example.com']);
  expect(command.unknownHosts).toEqual(['b.example.com']);
  expect(command.entries).toHaveLength(6);
});

test.each([
  ['a deleted quota', ['b.example.com'], null],
  ['an IP address', ['1.2.3.4'], 5],
  ['an invalid host name', ['a host'], 5],
])('does no lookup for %s', async (_, names, value) => {
  await arrived(names, value);
  expect(looked).toEqual([]);
});
