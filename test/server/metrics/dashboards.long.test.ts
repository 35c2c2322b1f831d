/** The files for Prometheus and Grafana: they use metrics that exist, and each alert fires when it should. */

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { CONTROLLER_METRICS } from '../../../src/server/metrics/controller-metrics.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';
import { FIRING, type Firing } from './firing-alerts.ts';
import { isInstalled, promtool } from './tools.ts';

interface Alert {
  readonly alert: string;
  readonly expr: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: { readonly summary: string; readonly description: string };
}

const ALERTS = resolve('deploy/prometheus/alerts.yml');
const DASHBOARD = 'deploy/grafana/quorate.json';
const hasPromtool = isInstalled('promtool');
const rules = parse(readFileSync(ALERTS, 'utf8')) as { readonly groups: readonly { readonly rules: Alert[] }[] };
const alerts: readonly Alert[] = rules.groups.flatMap((group) => group.rules);
const queries: readonly string[] = findQueries(JSON.parse(readFileSync(DASHBOARD, 'utf8')));

/** Every `expr` of a dashboard, and the queries of its variables. */
function findQueries(json: unknown): string[] {
  if (typeof json !== 'object' || json === null) return [];
  return Object.entries(json).flatMap(([key, value]) =>
    key === 'expr' || (key === 'query' && typeof value === 'string' && value !== 'prometheus')
      ? [String(value)]
      : findQueries(value),
  );
}

/** The metrics of a controller that an expression names. */
function namesIn(expr: string): string[] {
  return [...expr.matchAll(/\b(?:quorate|process)_\w+/g)].map(([name]) => name.replace(/_(bucket|sum|count)$/, ''));
}

const dir = scratchForAllTests();

test.each([
  ['alerts', alerts.map(({ expr }) => expr)],
  ['dashboard', queries],
])('all queries of the %s use metrics that exist', (_, expressions) => {
  const names = expressions.flatMap(namesIn);
  expect(names.length).toBeGreaterThan(20);
  expect(names.filter((name) => !(name in CONTROLLER_METRICS))).toEqual([]);
});

test('the dashboard file matches the output of its generator', () => {
  execFileSync(process.execPath, ['tools/grafana-dashboard.mjs', '--check']);
});

test('every alert links to a runbook of its own', () => {
  const headings = readFileSync('docs/runbooks.md', 'utf8').match(/(?<=^## ).*/gm) ?? [];
  expect(alerts).toMatchObject(
    headings.map((alert) => ({ alert, annotations: { runbook: `docs/runbooks.md#${alert.toLowerCase()}` } })),
  );
});

test('every alert has a test case in which it fires', () => {
  expect(Object.keys(FIRING)).toEqual(alerts.map(({ alert }) => alert));
});

test.skipIf(!hasPromtool)('prometheus.yml and its alert rules are valid', () => {
  expect(promtool(['check', 'config', 'deploy/prometheus/prometheus.yml'])).toBe('');
});

test.skipIf(!hasPromtool)("the dashboard's queries are valid", () => {
  const record = queries
    .filter((query) => !query.startsWith('label_values'))
    .map((expr, index) => ({ record: `query:${index}`, expr: expr.replaceAll('$__rate_interval', '1m') }));
  const file = join(dir, 'queries.yml');
  writeFileSync(file, stringify({ groups: [{ name: 'dashboard', rules: record }] }));
  expect(promtool(['check', 'rules', file])).toBe('');
});

test.skipIf(!hasPromtool)('every alert fires and describes the problem', () => {
  const tests = alerts.map(({ alert, labels, annotations }) => {
    const { series, at, labels: expected, summary }: Firing = FIRING[alert] as Firing;
    return {
      interval: '1m',
      input_series: Object.entries(series).map(([name, values]) => ({ series: name, values })),
      alert_rule_test: [
        {
          eval_time: at,
          alertname: alert,
          exp_alerts: [{ exp_labels: { ...labels, ...expected }, exp_annotations: { ...annotations, summary } }],
        },
      ],
    };
  });
  const file = join(dir, 'tests.yml');
  writeFileSync(file, stringify({ rule_files: [ALERTS], evaluation_interval: '1m', tests }));
  expect(promtool(['test', 'rules', file])).toBe('');
});
