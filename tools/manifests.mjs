// Renders the files in deploy/kubernetes from the chart, which needs Helm. `--check` needs none: it compares the digest
// in each file with that of the chart and of the file's own text.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { parseAllDocuments, visit } from 'yaml';

const CHART = 'deploy/helm/quorate';
const ALERTS = 'deploy/prometheus/alerts.yml';
const CHART_ALERTS = `${CHART}/files/alerts.yml`;
const COMMAND = 'npm run generate -- manifests';
const PODS = ['services', 'rights', 'network-policy', 'stateful-sets'];
const ADMITTED = `
Nothing authenticates them, so the network policy admits only pods of this namespace with the label quorate-client=true.`;

/** @param {string} name @param {string} file */
const howToApply = (name, file) => `
The cluster id is in a Secret that you create once, so that no upgrade can change it:

  kubectl create secret generic ${name} --from-literal=cluster-id="$(quorate storage random-uuid)"
  kubectl apply -f deploy/kubernetes/${file}
`;

const FILES = [
  {
    name: 'nodes.yaml',
    about: `Three nodes that are broker and controller in one. Clients use quorate-node.NAMESPACE.svc:9092.${ADMITTED}${howToApply('quorate-node', 'nodes.yaml')}`,
    values: 'clusterIdSecret=quorate-node',
    templates: PODS,
  },
  {
    name: 'quorate.yaml',
    about: `Three controllers without brokers. Brokers and clients use quorate.NAMESPACE.svc:9093.${ADMITTED}${howToApply('quorate', 'quorate.yaml')}`,
    values: 'clusterIdSecret=quorate,nodes.replicas=0,controllers.replicas=3',
    templates: PODS,
  },
  {
    name: 'service-monitor.yaml',
    about: 'For clusters with the Prometheus operator.',
    values: 'clusterIdSecret=quorate,monitoring.serviceMonitor=true',
    templates: ['service-monitor'],
  },
];

/** @param {string} path */
const read = (path) => readFileSync(path, 'utf8');

/**
 * Image tags are left out, because a release changes them without Helm.
 *
 * @param {typeof FILES[number]} file @param {string} body
 */
function digestLine(file, body) {
  const templates = readdirSync(`${CHART}/templates`).filter(
    (name) => name.endsWith('.tpl') || file.templates.includes(name.replace('.yaml', '')),
  );
  const sources = ['values.yaml', ...templates.sort().map((name) => `templates/${name}`)];
  const parts = [file, sources.map((name) => read(`${CHART}/${name}`)), body.replace(/(image: \S+):\S+/g, '$1')];
  const digest = createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 16);
  return `# Written by \`${COMMAND}\` from ${CHART}. Digest: ${digest}\n`;
}

/** @param {typeof FILES[number]} file */
function render({ about, values, templates }) {
  const only = templates.flatMap((name) => ['--show-only', `templates/${name}.yaml`]);
  const args = ['template', 'quorate', CHART, '--set', `${values},clusterObjects=false`, ...only];
  const text = execFileSync('helm', args, { encoding: 'utf8' }).replace(/^# Source: .*\n/gm, '');
  const documents = parseAllDocuments(text).map((document) => {
    // The templates write maps as JSON, and quote all that users give.
    visit(document, {
      Scalar(_, scalar) {
        if (scalar.type === 'QUOTE_DOUBLE') scalar.type = 'PLAIN';
      },
    });
    return document.toString({ lineWidth: 0, directives: false, singleQuote: true });
  });
  return `${about.trimEnd().replace(/^/gm, '# ').replace(/ +$/gm, '')}\n${documents.join('---\n')}`;
}

if (process.argv.includes('--check')) {
  const stale = FILES.flatMap((file) => {
    const path = `deploy/kubernetes/${file.name}`;
    const text = read(path);
    return text.startsWith(digestLine(file, text.slice(text.indexOf('\n') + 1))) ? [] : [path];
  });
  for (const path of stale) console.error(`${path} is not current: run ${COMMAND}`);
  const areAlertsStale = read(ALERTS) !== read(CHART_ALERTS);
  if (areAlertsStale) console.error(`${CHART_ALERTS} is not current: copy ${ALERTS} there`);
  if (stale.length > 0 || areAlertsStale) process.exitCode = 1;
} else {
  copyFileSync(ALERTS, CHART_ALERTS);
  for (const file of FILES) {
    const body = render(file);
    writeFileSync(`deploy/kubernetes/${file.name}`, digestLine(file, body) + body);
  }
}
