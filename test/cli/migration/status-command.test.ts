import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Uuid } from '../../../src/base/uuid.ts';
import { verdictLines } from '../../../src/cli/migration/shadow-command.ts';
import { migrationStatusLines } from '../../../src/cli/migration/status-text.ts';
import { awaitedProblem, problemOf } from '../../../src/migration/status/status-result.ts';
import { migrationVerdict } from '../../../src/migration/verdict.ts';
import { partitionChange, partitionRecord, registerRecord } from '../../fixtures/records.ts';
import { MadeUpMigration } from '../../migration/status/made-up-migration.ts';
import { run } from '../run-in-process.ts';

describe('adopt --status', () => {
  it('says at each step of a migration where it stands and what to do', async () => {
    const steps =
      'KKK:1 K-K:1 KSK:1 KSS:1 KBS:1 KQS:1 KK:1 KS:1 -SK --K ?KK KSS -SS -BB -QS -QK QQK:1 QQ-:1 QQS:1 QQQ:1 -?-';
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
    ['--status --rolling', 'cannot be used with'],
    ['--status --dry-run', 'cannot be used with'],
    ['--id 1', 'need --status'],
    ['--rolling --accept-no-spare all', 'need --status'],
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

describe('a migration with topics that never have a replica to spare', () => {
  /** Broker 7 has no controller, so the migration does not restart it. */
  function withoutSpares(programs = 'KKK'): MadeUpMigration {
    const features = [{ name: 'kraft.version', minVersion: 0, maxVersion: 1 }];
    const migration = new MadeUpMigration(programs, 1, true).apply(
      registerRecord({ brokerId: 7, fenced: true, features }),
    );
    for (const [name, replicas] of Object.entries({ single: [2], pair: [1, 2], elsewhere: [7] })) {
      const topicId = `${name.padEnd(21, 'A')}A` as Uuid;
      migration.apply({ kind: 'Topic', name, topicId }, partitionRecord({ topicId, replicas }));
    }
    return migration;
  }

  function shadowLines(migration: MadeUpMigration): string {
    const findings = { haveVotersChanged: false, failure: null, lateVoterIds: [], configs: null };
    return verdictLines(
      migrationVerdict({ ...findings, log: migration.quorum.committed(), voterIds: migration.ids }),
    ).join('\n');
  }

  it('does not wait for them, and allows the stop with the option that it names', async () => {
    const migration = withoutSpares();
    const query = { id: 2, wait: true } as const;
    const refused = await migration.inspect();
    expect([problemOf(refused, query), awaitedProblem(refused, query)]).toEqual([
      expect.stringContaining('--accept-no-spare pair,single'),
      undefined,
    ]);
    const allowed = await migration.inspect(['pair', 'single']);
    expect(problemOf(allowed, query)).toBeUndefined();
    expect(migrationStatusLines(allowed, 2)).toContain('Stop node 2: yes (accepted outage: pair, single)');
  });

  it('waits for a node that has just restarted with such a topic', async () => {
    const migration = withoutSpares('KSK');
    migration.deadBrokers.add(2);
    expect(awaitedProblem(await migration.inspect('all'), { id: 1, wait: true })).toContain('would be offline');
    expect(awaitedProblem(await migration.inspect(), { id: 3, wait: true })).toContain('would be offline');
  });

  it('lists them beforehand, and says what a shadow cannot know', () => {
    const migration = withoutSpares();
    expect(shadowLines(migration)).toMatch(
      /^Can move: +yes\nNo spare: .*restarts: single\. [\s\S]*no replica to spare: pair$/,
    );
    migration.apply({
      kind: 'Config',
      resourceType: 'BROKER',
      resourceName: '',
      name: 'min.insync.replicas',
      value: '2',
    });
    expect(shadowLines(migration)).toContain('restarts: pair, single.');
    expect(shadowLines(migration)).not.toContain("brokers' files");
  });

  it('says of two voters that they can migrate only with a stop, and does not wait', async () => {
    const migration = new MadeUpMigration('KK', 1);
    expect(shadowLines(migration)).toContain('yes, but only with a stop');
    expect(awaitedProblem(await migration.inspect(), { id: 2, wait: true })).toBeUndefined();
  });
});
