import { rmSync } from 'node:fs';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { CONTROLLER_METRICS } from '../../../src/server/metrics/controller-metrics.ts';
import { MBeanFeed, type MBeanUpdate } from '../../../src/server/metrics/mbean-feed.ts';
import { STRIMZI_METRICS } from '../../../src/server/metrics/strimzi-metrics.ts';
import { type RunningController, startController } from '../../../src/server/runtime/start-controller.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { formattedNode, SILENT } from '../runtime/formatted-node.ts';
import { isInstalled, metricTypes, promtool } from './tools.ts';

const hasPromtool = isInstalled('promtool');

let dir = '';
let url = '';
let hasExporter = false;
const updates: MBeanUpdate[] = [];
let running: RunningController | null = null;

beforeAll(async () => {
  const [port = 0, httpPort = 0] = await freePorts(2);
  const node = formattedNode([port], { httpPort });
  dir = node.dir;
  url = `http://127.0.0.1:${httpPort}/metrics`;
  const mbeans = new MBeanFeed({
    isBroker: true,
    servesStrimziNames: () => hasExporter,
    canSend: () => true,
    send: (update) => updates.push(update),
  });
  running = await startController({ config: node.config, logger: SILENT, mbeans });
  const { service } = running;
  await until(() => service.status().active, 'the controller to lead');
});

afterAll(async () => {
  await running?.stop('a test');
  rmSync(dir, { recursive: true, force: true, maxRetries: 5 });
});

async function scrape(query = ''): Promise<string> {
  const response = await fetch(url + query);
  expect(response.headers.get('content-type')).toBe('text/plain; version=0.0.4; charset=utf-8');
  return response.text();
}

test('exports every documented metric with its type', async () => {
  const types = Object.entries(CONTROLLER_METRICS).map(([name, { type }]) => [name, type]);
  expect([...metricTypes(await scrape())]).toEqual(types);
});

test('exports a gauge for every role, of which exactly one is 1', async () => {
  const text = await scrape();
  const roles = [...text.matchAll(/^quorate_role\{role="(\w+)"\} ([01])$/gm)].map(([, role, value]) => [role, value]);
  expect(Object.fromEntries(roles)).toEqual({
    unattached: '0',
    prospective: '0',
    candidate: '0',
    follower: '0',
    leader: '1',
    resigned: '0',
  });
  expect(text).toMatch(/^quorate_active_controller 1$/m);
  expect(text).toMatch(/^quorate_leader_id 1$/m);
  expect(text).toMatch(/^quorate_log_flush_seconds_count [1-9]/m);
});

test('measures the queue time and commit latency of a command', async () => {
  const counts = async (): Promise<number[]> => {
    const text = await scrape();
    return ['commit_latency', 'command_queue'].map((what) =>
      Number(new RegExp(`^quorate_${what}_seconds_count (\\d+)$`, 'm').exec(text)?.[1]),
    );
  };
  const before = await counts();
  await new Promise((done) => running?.service.submit({ kind: 'CheckHealth' }, done));
  expect(await counts()).toEqual(before.map((count) => count + 1));
});

test("compat=strimzi adds Kafka's metric names, and other values are rejected", async () => {
  const text = await scrape('?compat=strimzi');
  const names = [...Object.keys(CONTROLLER_METRICS), ...Object.keys(STRIMZI_METRICS)];
  expect([...metricTypes(text).keys()]).toEqual(names);
  expect(text).toMatch(/^kafka_server_raftmetrics_current_state\{current_state="leader"\} 1$/m);
  expect(text).toMatch(/^kafka_server_raftmetrics_current_vote 1$/m);
  expect(text).toMatch(/^kafka_controller_kafkacontroller_activecontrollercount 1$/m);
  const refused = await fetch(`${url}?compat=jmx`);
  expect([refused.status, await refused.json()]).toEqual([
    400,
    { code: 'INVALID_ARGUMENT', message: "compat is 'jmx'; allowed: none, strimzi" },
  ]);
});

test("leaves Kafka's names to Strimzi's exporter, which gets them through JMX", async () => {
  hasExporter = true;
  onTestFinished(() => {
    hasExporter = false;
  });
  expect(await scrape('?compat=strimzi')).not.toMatch(/^kafka_/m);
  await until(
    () => JSON.stringify(updates).includes('ActiveControllerCount","Integer","1"'),
    'an update of the MBeans',
  );
});

test.skipIf(!hasPromtool)("the metrics pass promtool's check", async () => {
  expect(promtool(['check', 'metrics'], await scrape())).toBe('');
});
