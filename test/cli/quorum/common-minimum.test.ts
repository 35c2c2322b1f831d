/** `quorate features upgrade` turns on eligible leader replicas without changing the brokers' min.insync.replicas. */
import { describe, expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import { ELR_FEATURE } from '../../../src/metadata/features.ts';
import { changeSettings, heartbeat } from '../../controller/requests.ts';
import { KafkaWorld } from '../kafka-world.ts';

const NAME = 'min.insync.replicas';
const UPGRADE = `features upgrade --feature metadata.version=23 --feature ${ELR_FEATURE}=1`;

/** Brokers 1, 2 and 3 have these values in their files. The controllers have the default, which is 1. */
function clusterWith(...values: readonly number[]): KafkaWorld {
  const cluster = new KafkaWorld();
  cluster.settingsOf = (brokerId) => ({ [NAME]: String(values[brokerId - 1]) });
  return cluster;
}

function stored({ world: { state } }: KafkaWorld): { readonly level: number; readonly minimum: string | null } {
  return { level: state.features.levelOf(ELR_FEATURE), minimum: state.configs.valueOf('BROKER', '', NAME) };
}

/** The upgrade also says that metadata.version cannot be lowered again. */
function withoutLoss(err: string): string {
  return err.replace(/^metadata\.version: 21 \(3.9-IV0\) to 23 \(4.0-IV1\)\..*\n/m, '');
}

const UNCHANGED = { level: 0, minimum: null };

describe.each([
  { mode: 'an upgrade', line: UPGRADE, verb: 'is now', isDryRun: false },
  { mode: 'a dry run', line: `${UPGRADE} --dry-run`, verb: 'would be', isDryRun: true },
])('$mode', ({ line, verb, isDryRun }) => {
  const upgradedWith = (minimum: string): object => (isDryRun ? UNCHANGED : { level: 1, minimum });

  test("keeps the value from the brokers' files", async () => {
    const cluster = clusterWith(2, 2, 2);
    const { out, err } = await cluster.run(line);
    expect(stored(cluster)).toEqual(upgradedWith('2'));
    expect(out).toContain(`${NAME} ${verb} 2 for all brokers`);
    expect(withoutLoss(err)).toBe('');
  });

  test('fails and changes nothing if the brokers have different values', async () => {
    const cluster = clusterWith(2, 3, 2);
    const { exitCode, err } = await cluster.run(line);
    expect(exitCode).toBe(1);
    expect(err).toContain('2 on brokers 1, 3; 3 on broker 2');
    expect(err).toContain('--min-insync-replicas');
    expect(stored(cluster)).toEqual(UNCHANGED);
  });

  test('takes the value of --min-insync-replicas without asking the brokers', async () => {
    const cluster = clusterWith(2, 3, 2);
    await cluster.run(`${line} --min-insync-replicas 3`);
    expect(stored(cluster)).toEqual(upgradedWith('3'));
    expect(cluster.logins).toEqual([]);
  });

  test('fails, changes nothing and asks for the value if no broker can be asked', async () => {
    const cluster = clusterWith(2, 2, 2);
    cluster.failure = new QuorateError('UNREACHABLE', 'connection refused');
    const { exitCode, err } = await cluster.run(line);
    expect(exitCode).toBe(1);
    expect(err).toMatch(/brokers 1, 2, 3: connection refused.*--min-insync-replicas/);
    expect(stored(cluster)).toEqual(UNCHANGED);
  });

  test('warns about a fenced broker and keeps the value of the others', async () => {
    const cluster = clusterWith(2, 2, 3);
    cluster.world.run(heartbeat(cluster.world, 3, { wantFence: true }));
    const { err } = await cluster.run(line);
    expect(withoutLoss(err)).toMatch(/^warning: .*broker 3.*replaced by 2: the broker is fenced\n$/);
    expect(stored(cluster)).toEqual(upgradedWith('2'));
  });
});

test('keeps a cluster-wide value that the brokers have not applied yet', async () => {
  const cluster = clusterWith(1, 2, 1);
  changeSettings(cluster.world, { resourceType: 'BROKER', resourceName: '' }, { [NAME]: '3' });
  await cluster.run(UPGRADE);
  expect(stored(cluster)).toEqual({ level: 1, minimum: '3' });
});

test('needs no response from the brokers if there is a cluster-wide value', async () => {
  const cluster = clusterWith(1, 2, 1);
  changeSettings(cluster.world, { resourceType: 'BROKER', resourceName: '' }, { [NAME]: '3' });
  cluster.failure = new QuorateError('UNREACHABLE', 'connection refused');
  await cluster.run(UPGRADE);
  expect(stored(cluster)).toEqual({ level: 1, minimum: '3' });
});

test('fails if one broker overrides the cluster-wide value', async () => {
  const cluster = clusterWith(1, 1, 1);
  changeSettings(cluster.world, { resourceType: 'BROKER', resourceName: '' }, { [NAME]: '2' });
  changeSettings(cluster.world, { resourceType: 'BROKER', resourceName: '3' }, { [NAME]: '3' });
  expect((await cluster.run(UPGRADE)).err).toContain('2 on brokers 1, 2; 3 on broker 3');
  expect(stored(cluster)).toEqual({ level: 0, minimum: '2' });
});

test('sets no value if the controllers reject the levels', async () => {
  const cluster = clusterWith(2, 2, 2);
  const { exitCode } = await cluster.run(`features upgrade --feature metadata.version=33 --feature ${ELR_FEATURE}=1`);
  expect(exitCode).toBe(1);
  expect(stored(cluster)).toEqual(UNCHANGED);
});
