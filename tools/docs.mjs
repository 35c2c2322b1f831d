// `npm run generate`: generates tables in docs/ from the compiled code. Each is between two marks in its page:
// <!-- npm run generate: NAME --> and <!-- end -->. tools/tidy.mjs fails if one is not current.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ERROR_NUMBERS } from '../dist/base/error.js';
import { LOG_EVENTS } from '../dist/base/log-events.js';
import { REFUSED_PROPERTIES, REFUSED_SECURITY_PROPERTIES } from '../dist/base/settings/kafka/java-table.js';
import { REFUSED } from '../dist/base/settings/kafka/settings-table.js';
import { exitCodeOf } from '../dist/cli/exit-codes.js';
import { HEALTH_PROBLEMS } from '../dist/client/health/health-problems.js';
import { SETTINGS } from '../dist/config/settings.js';
import { METHOD_ROLES } from '../dist/net/channel/service-definitions.js';
import { ROLE_CHANGE_CAUSES } from '../dist/raft/role-change-reason.js';
import { CONTROLLER_METRICS } from '../dist/server/metrics/controller-metrics.js';
import { SHADOW_METRICS } from '../dist/server/metrics/shadow-metrics.js';
import { STRIMZI_METRICS } from '../dist/server/metrics/strimzi-metrics.js';
import { LIMIT_DESCRIPTIONS } from '../dist/server/runtime/limit-descriptions.js';
import { commandReference } from './command-reference.mjs';
import { membersOf } from './declared-members.mjs';

const COMMANDS = await commandReference(table);

/** @type {Readonly<Record<string, () => string>>} */
const TABLES = {
  commands: () => COMMANDS,
  defaults: () => settingsTable('defaults'),
  timers: () => settingsTable('timers'),
  limits: () => settingsTable('limits'),
  policies: () => settingsTable('policies'),
  healing: () => settingsTable('healing'),
  sickBrokers: () => settingsTable('sickBrokers'),
  backup: () => settingsTable('backup'),
  'ranges of groups': () => settingsTable('groups'),
  log: () => settingsTable('log'),
  errors: errorsTable,
  events: () => meanings(['event', 'when'], LOG_EVENTS),
  bounds: () => meanings(['name', 'what it counts'], LIMIT_DESCRIPTIONS),
  roles: () =>
    table(
      ['role', 'methods'],
      [...new Set(METHOD_ROLES.values())].map((role) => {
        const paths = [...METHOD_ROLES].flatMap(([path, needed]) => (needed === role ? [path] : []));
        return [code(role), [...new Set(paths.map((path) => path.replace(/^.*\//, '')))].join(', ')];
      }),
    ),
  'health problems': () =>
    table(
      ['problem', 'meaning'],
      Object.entries(HEALTH_PROBLEMS).map(([name, { what, see }]) => [
        see ? `[${code(name)}](${see})` : code(name),
        what,
      ]),
    ),
  'refused settings': () =>
    table(
      ['setting', 'what Kafka does with it', 'whom a controller would let in'],
      [
        ...refusedRows(REFUSED, ''),
        ...refusedRows(REFUSED_PROPERTIES, '-D'),
        ...refusedRows(REFUSED_SECURITY_PROPERTIES, ''),
      ],
    ),
  causes: () => meanings(['cause', 'meaning'], ROLE_CHANGE_CAUSES),
  metrics: () => metricsTable(CONTROLLER_METRICS),
  'metrics of a shadow': () => metricsTable(SHADOW_METRICS),
  'metrics of Kafka': kafkaMetricsTable,
  AdminClient: () => memberNames('client/admin-client.d.ts', 'AdminClient'),
  'AdminClient options': () =>
    membersTable(
      'option',
      ['client/core/admin-options.d.ts', 'AdminCoreOptions'],
      ['client/client-tls.d.ts', 'SecurityOptions'],
      ['client/admin-client.d.ts', 'AdminClientOptions'],
    ),
  BrokerClient: () => memberNames('client/broker-client.d.ts', 'BrokerClient'),
  Controller: () => memberNames('embedded/controller.d.ts', 'Controller'),
  'Controller options': () => membersTable('option', ['embedded/controller.d.ts', 'ControllerStart']),
  LocalCluster: () => membersTable('member', ['embedded/local-cluster.d.ts', 'LocalCluster']),
  'LocalCluster options': () => membersTable('option', ['embedded/local-cluster.d.ts', 'LocalClusterOptions']),
  'BrokerClient handlers': () => membersTable('handler', ['client/broker-client.d.ts', 'BrokerHandlers']),
  'BrokerClient options': () =>
    membersTable(
      'option',
      ['client/core/broker-options.d.ts', 'BrokerOptions'],
      ['client/broker-client.d.ts', 'BrokerClientOptions'],
      ['client/client-tls.d.ts', 'SecurityOptions'],
    ),
};

/** All pages, with their text and what it should be. */
function pages() {
  return readdirSync('docs')
    .filter((name) => name.endsWith('.md'))
    .map((name) => {
      const path = join('docs', name);
      const text = readFileSync(path, 'utf8');
      const current = text.replace(
        /(<!-- npm run generate: (.+?) -->\n)[\s\S]*?(<!-- end -->)/g,
        (_whole, begin, what, end) => {
          const make = TABLES[what];
          if (make === undefined) throw new Error(`${path}: there is no table '${what}'`);
          return `${begin}\n${make()}\n\n${end}`;
        },
      );
      return { path, text, current };
    });
}

/** Pages with a table that is not current. */
export function stalePages() {
  return pages().flatMap(({ path, text, current }) => (text === current ? [] : [path]));
}

/** @param {readonly string[]} head @param {Readonly<Record<string, string>>} texts by name */
function meanings(head, texts) {
  const rows = Object.entries(texts).map(([name, text]) => [code(name), text]);
  return table(head, rows);
}

/** @param {import('../dist/config/settings.js').SectionName} section */
function settingsTable(section) {
  return table(
    ['setting', 'default', 'allowed', 'what it does', "Kafka's name"],
    Object.entries(SETTINGS[section]).map(([name, setting]) => {
      const { what, kafka } = setting;
      const key = code(`quorate.${section}.${name}`);
      if (setting.unit === 'switch') return [key, `${setting.default}`, 'true, false', what, code(kafka?.key)];
      const show = setting.unit === 'bytes' ? size : String;
      const allowed = `${show(setting.min)} to ${show(setting.max)}`;
      return [key, show(setting.default), allowed, what, code(kafka?.key)];
    }),
  );
}

/** @param {import('../dist/server/metrics/exposition.js').MetricTable} metrics */
function metricsTable(metrics) {
  return table(
    ['metric', 'type', 'meaning'],
    Object.entries(metrics).map(([name, { type, help }]) => [code(name), type, help]),
  );
}

/** @param {typeof REFUSED} rows @param {string} prefix */
function refusedRows(rows, prefix) {
  return rows.map(({ keys, task, letsIn }) => [
    keys.map((key) => code(prefix + key)).join(', '),
    `It ${task}.`,
    letsIn,
  ]);
}

/** Only the names, by their MBean's domain and type. Kafka documents what they mean. */
function kafkaMetricsTable() {
  const names = Object.keys(STRIMZI_METRICS);
  const prefixes = new Set(names.map((name) => `${name.split('_', 3).join('_')}_`));
  const rows = [...prefixes].map((prefix) => {
    const endings = names.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));
    return [code(prefix), endings.map(code).join(', ')];
  });
  return table(['prefix', 'metrics'], rows);
}

function errorsTable() {
  const comments = new Map(membersOf('src/base/error.ts', 'ERROR_NUMBERS').map(({ name, comment }) => [name, comment]));
  const rows = Object.entries(ERROR_NUMBERS).map(([name, number]) => {
    const [cause = '', todo = ''] = (comments.get(name) ?? '').split(' To do: ');
    if (cause === '') throw new Error(`src/base/error.ts: nothing says what ${name} means`);
    const exit = name === 'NONE' ? 0 : exitCodeOf(/** @type {import('../dist/base/error.js').ErrorCode} */ (name));
    return [code(name), `${number}`, `${exit}`, cause, todo.replace(/^./, (first) => first.toUpperCase())];
  });
  return table(['code', 'number', 'exit code', 'meaning', 'what to do'], rows);
}

/** @param {string} file @param {string} type */
function memberNames(file, type) {
  const members = membersOf(join('dist', file), type);
  return members.map(({ name }) => code(name)).join(', ');
}

/**
 * The members of several types. For the same member, the last comment counts. @param {string} kind @param {readonly
 * [string, string][]} types
 */
function membersTable(kind, ...types) {
  /** @type {Map<string, string>} */
  const rows = new Map();
  for (const [file, type] of types) {
    for (const { name, parameters, comment } of membersOf(join('dist', file), type)) {
      const shown = parameters === null ? name : `${name}(${parameters.join(', ')})`;
      if (comment !== '' || !rows.has(shown)) rows.set(shown, comment);
    }
  }
  const silent = [...rows].filter(([, comment]) => comment === '').map(([name]) => name);
  if (silent.length > 0) throw new Error(`nothing says what these are: ${silent.join(', ')}`);
  return table(
    [kind, 'meaning'],
    [...rows].map(([name, comment]) => [code(name), comment]),
  );
}

/** @param {readonly string[]} head @param {readonly (readonly string[])[]} rows */
function table(head, rows) {
  const line = (/** @type {readonly string[]} */ cells) => `| ${cells.map(cell).join(' | ')} |`;
  return [line(head), `|${'---|'.repeat(head.length)}`, ...rows.map(line)].join('\n');
}

/** @param {string} text */
function cell(text) {
  return text.replaceAll('|', '\\|').replace(/\bdocs\/([\w-]+\.md)/g, '[$1]($1)');
}

/** @param {string | null | undefined} text */
function code(text) {
  return text === null || text === undefined || text === '' ? '' : `\`${text}\``;
}

/** @param {number} bytes */
function size(bytes) {
  for (const [unit, factor] of Object.entries({ GiB: 2 ** 30, MiB: 2 ** 20, KiB: 2 ** 10 })) {
    if (bytes >= factor && bytes % factor === 0) return `${bytes / factor} ${unit}`;
  }
  return `${bytes}`;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  for (const { path, text, current } of pages()) if (text !== current) writeFileSync(path, current);
}
