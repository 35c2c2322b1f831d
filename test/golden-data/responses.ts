/** Runs a controller on a copy of a golden directory, and lists the fields in the JSON of routes and commands. */
import { cpSync, rmSync } from 'node:fs';
import { Cluster } from '../e2e/cluster.ts';
import { PAPER_YAML } from '../e2e/paper-broker.ts';
import { until } from '../e2e/until.ts';
import type { NameLists } from './name-lists.ts';

const ROUTES = `/health /api/acls /api/audit /api/brokers /api/brokers/1004 /api/elections /api/explain/brokers/1004
  /api/explain/partitions/plain/0 /api/features /api/healing /api/jobs /api/moves /api/ok-to-stop?id=1004 /api/overview
  /api/quorum /api/replicas/1004 /api/settings/brokers/1004 /api/settings/topics/plain /api/snapshot
  /api/stop-check/1004 /api/topics /api/topics/plain /api/users`.split(/\s+/);

const COMMANDS = [
  'acls list',
  'brokers explain 1004',
  'brokers list',
  'cluster health',
  'cluster ok-to-stop --id 1004',
  'configs describe --topic with-configs',
  'features describe',
  'jobs describe 2',
  'jobs list',
  'partitions reassign list',
  'quorum describe',
  'quotas describe',
  'topics describe',
  'topics list',
  'users list',
];

/** The caller destroys the cluster. */
export async function startOnCopy(directory: string): Promise<Cluster> {
  const cluster = await Cluster.create({ controllers: 1, standalone: true, http: true, yaml: PAPER_YAML });
  rmSync(cluster.controllerDir(1), { recursive: true });
  cpSync(directory, cluster.controllerDir(1), { recursive: true });
  cluster.startAll();
  return cluster;
}

export async function responseFields(cluster: Cluster): Promise<NameLists> {
  await cluster.activeController(cluster.admin());
  await until(async () => (await fetch(`${cluster.url(1)}/readyz`)).ok, 'the controller to be ready');
  const fields = new Map<string, readonly string[]>();
  for (const path of ROUTES) fields.set(`GET ${path}`, fieldsOf(await (await fetch(cluster.url(1) + path)).json()));
  for (const command of COMMANDS) {
    // Commands that answer "no" print their result too.
    const output = await cluster.quorate(...command.split(' '), '--json', '-c', cluster.config).catch((thrown) => {
      if (thrown.stdout === '') throw thrown;
      return thrown.stdout;
    });
    fields.set(`quorate ${command}`, fieldsOf(JSON.parse(output)));
  }
  return fields;
}

/** The path of each value, such as `.topics[].name`. The path of a null or an empty list ends in `?`. */
function fieldsOf(value: unknown, path = ''): string[] {
  if (value === null || (Array.isArray(value) && value.length === 0)) return [`${path}?`];
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(item, `${path}[]`));
  if (typeof value !== 'object') return [path];
  return Object.entries(value).flatMap(([key, item]) => fieldsOf(item, `${path}.${encodeURI(key)}`));
}

/** Whether a response has a recorded field. Which values are null and which lists are empty depends on the timing. */
export function hasField(fields: readonly string[], recorded: string): boolean {
  const isWithin = (inner: string, outer: string): boolean =>
    outer.endsWith('?') && /^($|[.[?])/.test(inner.slice(outer.length - 1)) && inner.startsWith(outer.slice(0, -1));
  return fields.some((field) => field === recorded || isWithin(field, recorded) || isWithin(recorded, field));
}
