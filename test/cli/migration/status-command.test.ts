import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { migrationStatusLines } from '../../../src/cli/migration/status-text.ts';
import { problemOf } from '../../../src/migration/status/status-result.ts';
import { partitionChange } from '../../fixtures/records.ts';
import { MadeUpMigration } from '../../migration/status/made-up-migration.ts';
import { run } from '../run-in-process.ts';

describe('adopt --status', () => {
  it('says at each step of a migration where it stands and what to do', async () => {
    const steps =
      'KKK:1 K-K:1 KSK:1 KSS:1 KBS:1 KQS:1 KK:1 -SK --K ?KK KSS -SS -BB -QS -QK QQK:1 QQ-:1 QQS:1 QQQ:1 -?-';
    const texts = steps.split(' ').map(async (step) => {
      const [programs = '', leader] = step.split(':');
      const migration = new MadeUpMigration(programs, leader === undefined ? null : Number(leader), step === 'KKK:1');
      return `# ${step}\n${migrationStatusLines(await migration.inspect(), null).join('\n')}\n`;
    });
    const text = (await Promise.all(texts)).join('\n');
    const file = new URL('golden/status.txt', import.meta.url);
    if (process.env.REWRITE === '1') writeFileSync(file, text);
    expect(text).toBe(readFileSync(file, 'utf8'));
  });

  it.each([
    ['--status --back', 'cannot be used with'],
    ['--status --rolling', 'cannot be used with'],
    ['--status --dry-run', 'cannot be used with'],
    ['--id 1', 'need --status'],
    ['--rolling --wait 5', 'need --status'],
    ['--status --id one', '--id'],
    ['--status', 'cannot read the configuration'],
  ])('rejects %s before it connects', async (options, message) => {
    const { exitCode, err } = await run(['adopt', 'missing.properties', ...options.split(' ')]);
    expect([exitCode, err]).toEqual([2, expect.stringContaining(message)]);
  });

  it('checks the named node, the next one, or with --wait alone the whole cluster', async () => {
    const migration = new MadeUpMigration('KSK', 1, true).apply(partitionChange({ isr: [1, 2] }));
    const status = await migration.inspect();
    expect(
      [{}, { id: 3, wait: true }, { id: 1 }, { wait: true }].map((asked) => problemOf(status, asked as never)),
    ).toEqual([
      undefined,
      undefined,
      '1 partition would refuse writes with acks=all (orders)',
      'replicas of 1 partition are not in sync',
    ]);
    expect(() => problemOf(status, { id: 9 })).toThrow('no voter has the id 9; the voters are 1, 2, 3');
  });

  it('says no while a node was adopted too early, except to the stop of that node', async () => {
    const status = await new MadeUpMigration('KQS', 1).inspect();
    expect([{}, { id: 2 }].map((asked) => problemOf(status, asked))).toEqual([
      'node 2 was adopted too early',
      undefined,
    ]);
  });

  it('says no without a leader, and after the take-over until all nodes have joined', async () => {
    const migrations = [new MadeUpMigration('-SS', null), new MadeUpMigration('QQK', 1), new MadeUpMigration('QQQ', 1)];
    const found = await Promise.all(
      migrations.map(async (migration) => problemOf(await migration.inspect(), { wait: true })),
    );
    expect(found).toEqual(['no leader has described the quorum', 'node 3 has not joined yet', undefined]);
  });
});
