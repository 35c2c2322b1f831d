/** The alerts about brokers and partitions, on the cluster of docs/production.md. */
import { renameSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { pause, until } from '../../../e2e/until.ts';
import { runCommand } from '../../../machines/command.ts';
import type { RealPrometheus } from '../../../server/metrics/real-prometheus.ts';
import { ProductionNodes } from '../production/production-nodes.ts';
import { CAN_WATCH, restartByHand, startPrometheus } from './watched-nodes.ts';

describe.skipIf(!CAN_WATCH || process.getuid?.() !== 0)('alerts fire and end', () => {
  let nodes: ProductionNodes;
  let prometheus: RealPrometheus;
  /** Of node 2. */
  let disk = '';

  beforeAll(async () => {
    nodes = await ProductionNodes.install();
    const data = nodes.path(2, '/var/lib/quorate/data');
    renameSync(data, `${data}.formatted`);
    runCommand(['mount', '--mkdir', '-t', 'tmpfs', '-o', 'size=300m', 'tmpfs', data]);
    disk = data;
    runCommand(['cp', '-aT', `${data}.formatted`, data]);
    await nodes.startAll();
    prometheus = await startPrometheus(nodes);
    await prometheus.untilQuiet('BrokerDiskNearlyFull', 'BrokersFenced', 'BrokerDiskUnknown');
  }, 240_000);

  afterAll(async () => {
    await prometheus?.stop();
    if (disk !== '') runCommand(['umount', '--lazy', disk]);
    await nodes?.destroy();
  });

  async function quorate(args: string): Promise<string> {
    const { code, stdout, stderr } = await nodes.quorate(args);
    expect(code, stdout + stderr).toBe(0);
    return stdout;
  }

  async function freezeUntilFired(ids: readonly number[], ...alerts: readonly string[]): Promise<void> {
    const pids = ids.map((id) => Number(/"kafka-broker-started","pid":(\d+)/.exec(nodes.log(id))?.[1]));
    for (const pid of pids) process.kill(pid, 'SIGSTOP');
    try {
      await prometheus.untilFired(...alerts);
    } finally {
      for (const pid of pids) process.kill(pid, 'SIGCONT');
    }
    await nodes.untilHealthy();
    await until(
      () => pause(500).then(async () => (await prometheus.value('sum(quorate_brokers_sick)')) === 0),
      'its return',
    );
  }

  test('for brokers that freeze in turn', async () => {
    for (const id of [1, 2]) await freezeUntilFired([id], 'BrokerSidelined');
    await freezeUntilFired([3], 'FrequentSidelinings');
    await prometheus.untilQuiet('BrokerSidelined');
  });

  test('for a nearly full disk', async () => {
    runCommand(['fallocate', '--length', '272MiB', `${disk}/filler`]);
    await prometheus.untilFired('BrokerDiskNearlyFull');
    runCommand(['mount', '-o', 'remount,size=1g', disk]);
    await prometheus.untilQuiet('BrokerDiskNearlyFull');
  });

  test('for more frozen brokers than the controller may sideline', async () => {
    await freezeUntilFired([2, 3], 'SickBrokerNotSidelined');
    await prometheus.untilQuiet('SickBrokerNotSidelined');
  });

  test('for stopped brokers, and for an unclean election', async () => {
    await quorate('topics create --topic pair --replica-assignment 3:2 --config min.insync.replicas=1');
    await quorate('topics create --topic tight --config min.insync.replicas=3');
    await nodes.stop(3, 'SIGTERM');
    await prometheus.untilFired('BrokersFenced', 'UnderReplicatedPartitions', 'UnderMinIsrPartitions');
    await nodes.stop(2, 'SIGKILL');
    await restartByHand(nodes, [3]);
    await prometheus.untilFired('OfflinePartitions');
    expect(await quorate('topics describe --unavailable-partitions')).toContain('pair');
    await quorate('partitions elect --type unclean --topic pair --partition 0 --yes');
    await prometheus.untilFired('UncleanElections');
    await restartByHand(nodes, [2]);
    await prometheus.untilQuiet(
      'BrokersFenced',
      'UnderReplicatedPartitions',
      'UnderMinIsrPartitions',
      'OfflinePartitions',
    );
  });

  test('for a broker that denies the controller its free space', async () => {
    await nodes.quorate('quorum transfer-leader --to 1');
    nodes.edit('server.properties', (text) => text.replace('User:CN=controller-1;', ''), [3]);
    await restartByHand(nodes, [3]);
    await prometheus.untilFired('BrokerDiskUnknown');
    await quorate('acls add --allow-principal User:CN=controller-1 --operation All --cluster');
    await prometheus.untilQuiet('BrokerDiskUnknown', 'UncleanElections', 'FrequentSidelinings');
  });
});
