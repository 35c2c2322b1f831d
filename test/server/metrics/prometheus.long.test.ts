/** A real Prometheus scrapes three controllers with the example configuration. */
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Cluster } from '../../e2e/cluster.ts';
import { run } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { RealPrometheus } from './real-prometheus.ts';
import { isInstalled } from './tools.ts';

describe.skipIf(!isInstalled('prometheus'))('Prometheus', () => {
  let cluster: Cluster;
  let prometheus: RealPrometheus;
  const value = (query: string): Promise<number> => prometheus.value(query);

  beforeAll(async () => {
    cluster = await Cluster.create({ controllers: 3, http: true, yaml: 'metrics: {compat: strimzi}\n' });
    cluster.startAll();
    prometheus = await RealPrometheus.scraping(
      cluster.dir,
      cluster.ids.map((id) => cluster.url(id)),
    );
  });

  afterAll(async () => {
    await prometheus?.stop();
    await cluster?.destroy();
  });

  test('sees three controllers up, one active, and no quorum alert firing', async () => {
    await until(async () => (await value('sum(up{job="quorate"})')) === 3, 'all controllers to be scraped');
    await until(async () => (await value('sum(quorate_active_controller)')) === 1, 'an active controller');
    await until(async () => (await value('count(quorate_log_flush_seconds_count > 0)')) === 3, 'flushes of all');
    await until(async () => (await value('count(quorate_leader_id > 0)')) === 3, 'all to know a leader');
    expect(await value('max(quorate_leader_id) - min(quorate_leader_id)')).toBe(0);
    // The metrics that Strimzi's dashboards and alerts use.
    expect(await value('sum(kafka_controller_kafkacontroller_activecontrollercount)')).toBe(1);
    expect(await value('count(kafka_server_raftmetrics_current_state{current_state="follower"})')).toBe(2);
    // The host's disk may be full or slow.
    await until(async () => (await prometheus.firing()).every((name) => /^Disk|Slow$/.test(name)), 'no alert');
  });

  test('alerts on a voter on a new disk until the command that health prints has put it back', async () => {
    const admin = cluster.admin();
    await until(async () => (await admin.describeQuorum()).voters.every(({ directoryId }) => directoryId), 'all ids');
    await cluster.kill(3);
    rmSync(cluster.controllerDir(3), { recursive: true });
    await cluster.format(3, ['--no-initial-controllers']);
    cluster.start(3);
    await until(async () => (await value('count(quorate_voter == 0)')) === 1, 'the new process to be scraped');
    await prometheus.untilFired('VoterSilent');
    const { stdout } = await run(['cluster', 'health', '-c', cluster.config]);
    const [cure = stdout] = /quorum replace-controller \S+ 3/.exec(stdout) ?? [];
    await cluster.quorate(...cure.split(' '), '-c', cluster.config);
    await prometheus.untilQuiet('VoterSilent');
  });
});
