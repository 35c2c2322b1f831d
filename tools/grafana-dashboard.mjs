// Writes deploy/grafana/quorate.json, the dashboard for Grafana: node tools/grafana-dashboard.mjs
// With --check, it only checks whether the file is current.
import { readFileSync, writeFileSync } from 'node:fs';

const FILE = new URL('../deploy/grafana/quorate.json', import.meta.url);
const WIDTH = 24;
const DATASOURCE = { type: 'prometheus', uid: '$datasource' };
/** Selects the cluster, and the chosen controllers, in every query. */
// Outside of Kubernetes there is no namespace, which an empty value matches.
const CLUSTER = 'namespace="$namespace", job="$job"';
const CHOSEN = `${CLUSTER}, instance=~"$instance"`;

/**
 * @typedef {object} Panel
 * @property {string} title
 * @property {string} description One sentence: what it shows, and when to worry.
 * @property {'stat' | 'timeseries'} type
 * @property {number} width
 * @property {string} unit
 * @property {readonly (readonly [expr: string, legend: string])[]} queries
 * @property {readonly (readonly [from: number, color: string])[]} [steps]
 *   The colour from each value on. The first one also applies to lower values.
 */

/** @type {readonly { readonly title: string, readonly height: number, readonly panels: readonly Panel[] }[]} */
const ROWS = [
  {
    title: 'Now',
    height: 4,
    panels: [
      stat(
        'Active controllers',
        'Must be 1. Without one, the metadata cannot change.',
        `sum(quorate_active_controller{${CLUSTER}})`,
        [
          [0, 'red'],
          [1, 'green'],
          [2, 'red'],
        ],
      ),
      stat('Leader', 'Its node id.', `max(quorate_leader_id{${CLUSTER}})`, [[0, 'blue']]),
      stat('Epoch', 'Rises with every election.', `max(quorate_epoch{${CLUSTER}})`, [[0, 'blue']]),
      stat('Controllers that answer', 'Prometheus reaches them.', `sum(up{${CLUSTER}})`, [[0, 'blue']]),
      stat(
        'Fenced brokers',
        'Clients are not sent to them.',
        `max(quorate_brokers{${CLUSTER}, state="fenced"})`,
        bad('orange'),
      ),
      stat('Offline partitions', 'They have no leader.', `max(quorate_partitions_offline{${CLUSTER}})`, bad('red')),
      stat(
        'Under min ISR',
        'They reject writes with acks=all.',
        `max(quorate_partitions_under_min_isr{${CLUSTER}})`,
        bad('red'),
      ),
      stat(
        'Under-replicated',
        'Some of their replicas are not in sync.',
        `max(quorate_partitions_under_replicated{${CLUSTER}})`,
        bad('orange'),
      ),
    ],
  },
  {
    title: 'Quorum',
    height: 8,
    panels: [
      lines('Role', 'Who leads, by controller.', 'none', [[`quorate_role{${CHOSEN}, role="leader"}`, '{{instance}}']]),
      lines('Committed records', 'Per second.', 'ops', [
        [`max(rate(quorate_high_watermark{${CLUSTER}}[$__rate_interval]))`, 'records'],
      ]),
      lines('Records behind', 'Committed records that a controller has not applied yet.', 'short', [
        [
          `max by (namespace, job) (quorate_high_watermark{${CLUSTER}}) - on (namespace, job) group_right () quorate_applied_offset{${CHOSEN}}`,
          '{{instance}}',
        ],
      ]),
      lines('Leader changes and elections', 'Per hour.', 'short', [
        [`max(increase(quorate_leader_changes_total{${CLUSTER}}[1h]))`, 'leader changes'],
        [`sum(increase(quorate_elections_total{${CLUSTER}}[1h]))`, 'elections'],
      ]),
    ],
  },
  {
    title: 'Speed',
    height: 8,
    panels: [
      quantiles('Command to committed answer', 'At the active controller.', 'quorate_commit_latency_seconds'),
      quantiles(
        'Flush of the log',
        'A slow disk of one controller slows nobody down unless it leads.',
        'quorate_log_flush_seconds',
      ),
      quantiles('Commands that wait for their turn', 'At the active controller.', 'quorate_command_queue_seconds'),
      quantiles('Event loop delay', 'Nothing else ran for so long.', 'quorate_event_loop_delay_seconds'),
    ],
  },
  {
    title: 'Cluster',
    height: 8,
    panels: [
      lines('Brokers', 'By state.', 'short', [[`max by (state) (quorate_brokers{${CLUSTER}})`, '{{state}}']]),
      lines('Partitions that are not as they should be', 'As their brokers report it.', 'short', [
        [`max(quorate_partitions_offline{${CLUSTER}})`, 'offline'],
        [`max(quorate_partitions_under_min_isr{${CLUSTER}})`, 'under min ISR'],
        [`max(quorate_partitions_under_replicated{${CLUSTER}})`, 'under-replicated'],
        [`max(quorate_partitions_not_preferred{${CLUSTER}})`, 'not led by the preferred replica'],
      ]),
      lines('Topics and partitions', 'In the whole cluster.', 'short', [
        [`max(quorate_topics{${CLUSTER}})`, 'topics'],
        [`max(quorate_partitions{${CLUSTER}})`, 'partitions'],
      ]),
      lines('Refused for a bound', 'Requests per second that were rejected, by limit.', 'ops', [
        [`sum by (bound) (rate(quorate_bound_refused_total{${CHOSEN}}[$__rate_interval])) > 0`, '{{bound}}'],
      ]),
    ],
  },
  {
    title: 'Sick brokers',
    height: 8,
    panels: [
      lines('Sick brokers', 'By symptom and stage. quorate cluster health says what to fix.', 'short', [
        [`sum by (symptom, stage) (quorate_brokers_sick{${CLUSTER}}) > 0`, '{{symptom}}, {{stage}}'],
      ]),
      lines('Sidelinings', 'How often a sick broker was sidelined within the last hour.', 'short', [
        [`sum(increase(quorate_broker_sidelinings_total{${CLUSTER}}[1h]))`, 'sidelinings'],
      ]),
    ].map((panel) => ({ ...panel, width: 12 })),
  },
  {
    title: 'Disks of brokers',
    height: 8,
    panels: [
      disks('Free space', 'The ten that have the least.', 'bytes', `quorate_broker_disk_free_bytes{${CLUSTER}}`),
      disks(
        'Free part',
        'The ten fullest. Below the reserve, a disk is nearly full.',
        'percentunit',
        `quorate_broker_disk_free_bytes{${CLUSTER}} / quorate_broker_disk_size_bytes{${CLUSTER}}`,
      ),
      disks(
        'Time until full',
        'The ten soonest. Only disks whose free space falls steadily have one.',
        's',
        `quorate_broker_disk_until_full_seconds{${CLUSTER}}`,
      ),
      lines('Disks that need attention', '`quorate cluster health` names them.', 'short', [
        [`sum(quorate_broker_disk_nearly_full{${CLUSTER}})`, 'nearly full'],
        [`sum(quorate_broker_disk_unknown{${CLUSTER}})`, 'brokers that do not report'],
      ]),
    ],
  },
  {
    title: 'Machines',
    height: 8,
    panels: [
      lines('Busy', 'The part of the time in which the event loop had something to do.', 'percentunit', [
        [`rate(quorate_event_loop_busy_seconds_total{${CHOSEN}}[$__rate_interval])`, '{{instance}}'],
      ]),
      lines('Memory', 'Resident.', 'bytes', [[`process_resident_memory_bytes{${CHOSEN}}`, '{{instance}}']]),
      lines('Free disk space', 'Of the whole disk.', 'percentunit', [
        [`quorate_disk_free_bytes{${CHOSEN}} / quorate_disk_size_bytes{${CHOSEN}}`, '{{instance}}'],
      ]),
      lines('Age of the newest snapshot', 'It is taken again as the log grows.', 's', [
        [`quorate_snapshot_age_seconds{${CHOSEN}}`, '{{instance}}'],
      ]),
    ],
  },
];

/** @typedef {NonNullable<Panel['steps']>} Steps */

/** @param {string} title @param {string} description @param {string} expr @param {Steps} steps @returns {Panel} */
function stat(title, description, expr, steps) {
  return { title, description, type: 'stat', width: 3, unit: 'short', queries: [[expr, title]], steps };
}

/**
 * @param {string} title @param {string} description @param {string} unit @param {Panel['queries']} queries
 * @returns {Panel}
 */
function lines(title, description, unit, queries) {
  return { title, description, type: 'timeseries', width: 6, unit, queries };
}

/**
 * The ten lowest values among the disks of brokers.
 * @param {string} title @param {string} description @param {string} unit @param {string} expr
 */
function disks(title, description, unit, expr) {
  return lines(title, description, unit, [[`bottomk(10, min by (broker, path) (${expr}))`, '{{broker}} {{path}}']]);
}

/**
 * The 99th percentile of a histogram, by controller.
 * @param {string} title @param {string} description @param {string} metric
 */
function quantiles(title, description, metric) {
  const rate = `rate(${metric}_bucket{${CHOSEN}}[$__rate_interval])`;
  return lines(title, `99th percentile. ${description}`, 's', [
    [`histogram_quantile(0.99, sum by (le, instance) (${rate}))`, '{{instance}}'],
  ]);
}

/** Steps for a number that should be 0: only that is green. @param {string} color @returns {Steps} */
function bad(color) {
  return [
    [0, 'green'],
    [1, color],
  ];
}

/** @param {Panel} panel @param {number} id @param {{ h: number, w: number, x: number, y: number }} gridPos */
function panelJson(panel, id, gridPos) {
  const { title, description, type, unit, queries, steps } = panel;
  const thresholds = {
    mode: 'absolute',
    steps: (steps ?? [[0, 'green']]).map(([from, color], index) => ({ color, value: index === 0 ? null : from })),
  };
  return {
    id,
    title,
    description,
    type,
    gridPos,
    datasource: DATASOURCE,
    fieldConfig: { defaults: { unit, thresholds, ...(type === 'timeseries' && { min: 0 }) }, overrides: [] },
    options:
      type === 'stat'
        ? { reduceOptions: { calcs: ['lastNotNull'] }, colorMode: 'value', graphMode: 'none' }
        : { legend: { displayMode: 'list', placement: 'bottom' }, tooltip: { mode: 'multi' } },
    targets: queries.map(([expr, legendFormat], index) => ({
      refId: String.fromCharCode(65 + index),
      datasource: DATASOURCE,
      expr,
      legendFormat,
    })),
  };
}

function panelsJson() {
  /** @type {object[]} */
  const panels = [];
  let y = 0;
  for (const { title, height, panels: inRow } of ROWS) {
    const place = { h: 1, w: WIDTH, x: 0, y: y++ };
    panels.push({ id: panels.length + 1, title, type: 'row', collapsed: false, gridPos: place, panels: [] });
    let x = 0;
    for (const panel of inRow) {
      panels.push(panelJson(panel, panels.length + 1, { h: height, w: panel.width, x, y }));
      x += panel.width;
    }
    y += height;
  }
  return panels;
}

/** @param {string} name @param {string} label @param {string} query @param {boolean} isMulti */
function variable(name, label, query, isMulti) {
  return {
    name,
    label,
    type: 'query',
    datasource: DATASOURCE,
    query: { query, refId: name },
    refresh: 2,
    sort: 1,
    ...(isMulti && { multi: true, includeAll: true, current: { text: 'All', value: '$__all' } }),
  };
}

const dashboard = {
  uid: 'quorate',
  title: 'Quorate',
  tags: ['quorate'],
  schemaVersion: 39,
  editable: true,
  refresh: '30s',
  time: { from: 'now-1h', to: 'now' },
  templating: {
    list: [
      { name: 'datasource', label: 'Data source', type: 'datasource', query: 'prometheus' },
      variable('namespace', 'Namespace', 'label_values(quorate_epoch, namespace)', false),
      variable('job', 'Cluster', 'label_values(quorate_epoch{namespace="$namespace"}, job)', false),
      variable('instance', 'Controllers', `label_values(quorate_epoch{${CLUSTER}}, instance)`, true),
    ],
  },
  panels: panelsJson(),
};

const text = `${JSON.stringify(dashboard, null, 2)}\n`;
if (!process.argv.includes('--check')) writeFileSync(FILE, text);
else if (readFileSync(FILE, 'utf8') !== text) {
  console.error('deploy/grafana/quorate.json is not current: run node tools/grafana-dashboard.mjs');
  process.exit(1);
}
