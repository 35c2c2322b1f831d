import { expect, test } from 'vitest';
import type { Admin } from '../../../src/client/admin.ts';
import { electForecast } from '../../../src/client/partitions/elections.ts';
import type { ElectLeadersCommand } from '../../../src/schema/commands/commands.ts';

test('elects the leaders of the log of transactions after all others', async () => {
  const execute = async ({ partitions }: ElectLeadersCommand) => ({ kind: 'ElectLeaders', partitions });
  const forecast = (topic: string, leader: number | null) => ({
    topic,
    partition: 0,
    leader,
    mayLoseRecords: true,
    words: '',
  });
  const forecasts = [forecast('__transaction_state', 1), forecast('unknown', null), forecast('known', 2)];
  const { partitions } = await electForecast({ execute } as unknown as Admin, forecasts);
  expect(partitions.map(({ topic }) => topic)).toEqual(['known', 'unknown', '__transaction_state']);
});
