/** A real Prometheus scrapes three controllers with the example configuration. */
import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { Cluster, freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { isInstalled } from './tools.ts';

interface PrometheusConfig {
  global: object;
  rule_files: string[];
  readonly scrape_configs: readonly { static_configs: readonly { targets: readonly string[] }[] }[];
}

interface TestResponse {
  readonly data: {
    readonly result: readonly { readonly metric: Readonly<Record<string, string>>; readonly value: [number, string] }[];
  };
}

let cluster: Cluster | null = null;
let prometheus: ChildProcess | null = null;
let port = 0;

beforeAll(async () => {
  if (!isInstalled('prometheus')) return;
  cluster = await Cluster.create({ controllers: 3, http: true, yaml: 'metrics: {compat: strimzi}\n' });
  const { dir, ids } = cluster;
  cluster.startAll();
  const config = parse(readFileSync('deploy/prometheus/prometheus.yml', 'utf8')) as PrometheusConfig;
  config.global = { scrape_interval: '1s', evaluation_interval: '1s' };
  config.rule_files = config.rule_files.map((file) => resolve('deploy/prometheus', file));
  for (const scrape of config.scrape_configs)
    scrape.static_configs = [{ targets: ids.map((id) => new URL(cluster?.url(id) ?? '').host) }];
  writeFileSync(join(dir, 'prometheus.yml'), stringify(config));
  [port = 0] = await freePorts(1);
  prometheus = spawn(
    'prometheus',
    [
      `--config.file=${join(dir, 'prometheus.yml')}`,
      `--storage.tsdb.path=${join(dir, 'tsdb')}`,
      `--web.listen-address=127.0.0.1:${port}`,
    ],
    { stdio: 'ignore' },
  );
});

afterAll(async () => {
  if (prometheus !== null && prometheus.exitCode === null) {
    const gone = new Promise((ended) => prometheus?.once('exit', ended));
    prometheus.kill();
    await gone;
  }
  await cluster?.destroy();
});

async function ask(query: string): Promise<TestResponse['data']['result']> {
  const response = await fetch(`http://127.0.0.1:${port}/api/v1/query?query=${encodeURIComponent(query)}`);
  return ((await response.json()) as TestResponse).data.result;
}

async function value(query: string): Promise<number> {
  return Number((await ask(query))[0]?.value[1]);
}

test('Prometheus sees three controllers up, one active, and no quorum alert firing', async ({ skip }) => {
  if (cluster === null) skip();
  await until(async () => (await value('sum(up{job="quorate"})')) === 3, 'all controllers to be scraped');
  await until(async () => (await value('sum(quorate_active_controller)')) === 1, 'an active controller');
  await until(async () => (await value('count(quorate_log_flush_seconds_count > 0)')) === 3, 'flushes of all');
  await until(async () => (await value('count(quorate_leader_id > 0)')) === 3, 'all to know a leader');
  expect(await value('max(quorate_leader_id) - min(quorate_leader_id)')).toBe(0);
  // The metrics that Strimzi's dashboards and alerts use.
  expect(await value('sum(kafka_controller_kafkacontroller_activecontrollercount)')).toBe(1);
  expect(await value('count(kafka_server_raftmetrics_current_state{current_state="follower"})')).toBe(2);
  expect(await ask('ALERTS{alertstate="firing", alertname!~"QuorateDisk.*"}')).toEqual([]);
});
