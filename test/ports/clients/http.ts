/** Requests to the HTTP port: probes, metrics, and the console's page and API. */
import { CONSOLE_HEADER } from '../../../src/server/http/same-site.ts';
import { damaged } from '../generate/bytes.ts';
import type { Draw } from '../generate/draw.ts';
import { KNOWN_TOPIC, LOOPBACK, oddNumber, oddText, shown } from '../generate/values.ts';
import { type Script, type ScriptContext, type Standing, type Step, spread } from './script.ts';

const OPEN = ['/livez', '/readyz', '/health'];
const PAGES = ['/', '/topics/%', '/quorum'];
/** With ACLs, these need only a principal. Each shows only what that principal may see. */
const FOR_EVERY_USER: readonly string[] = [];
/** `%` stands for a name or a number. */
const GUARDED = [
  '/metrics',
  ...['acls', 'audit', 'brokers', 'brokers/%', 'elections', 'events', 'explain/brokers/%', 'explain/partitions/%/%'],
  ...['features', 'healing', 'job-pace', 'jobs', 'kafka/disks/%', 'kafka/groups', 'kafka/messages/%/%', 'kafka/sizes'],
  ...['kept-topics', 'log', 'migration', 'moves', 'ok-to-stop', 'overview', 'partitions/map', 'quorum', 'replicas/%'],
  ...['settings/brokers/%', 'settings/topics/%', 'snapshot', 'stop-check/%', 'topics', 'topics/%', 'users'],
].map((path) => (path.startsWith('/') ? path : `/api/${path}`));
const CHANGES = '/api/changes';
const PARAMETERS = ['limit', 'offset', 'before', 'search', 'sort', 'topic', 'brokers', 'compat', 'verbose', 'exclude'];
const FURTHER_HEADERS: Readonly<Record<string, readonly string[]>> = {
  Host: ['other.invalid', '[', 'localhost:99999', ''],
  Origin: ['null', 'https://other.invalid'],
  Authorization: ['Basic', 'Basic Og==', 'Basic ====', 'Bearer x', `Basic ${btoa('admin:')}`, `Basic ${btoa('admin')}`],
  Connection: ['close', 'upgrade', 'keep-alive, close'],
  Upgrade: ['h2c', 'websocket'],
  Expect: ['100-continue', 'other'],
  'Content-Length': ['0', '1', '-1', '99999999999999999999', '70000'],
  'Transfer-Encoding': ['chunked', 'gzip', 'chunked, chunked'],
  'Accept-Encoding': ['gzip', 'br', '*'],
  'If-None-Match': ['*'],
  'X-Forwarded-For': [LOOPBACK],
};

interface Request {
  method: string;
  target: string;
  version: string;
  headers: Record<string, string>;
  body: string;
}

function changeBody(draw: Draw, isBroken: boolean): string {
  const acl = { resourceType: 'CLUSTER', resourceName: 'kafka-cluster', patternType: 'LITERAL', host: '*' };
  const change = draw.pick<Record<string, unknown>>([
    { kind: 'create-topic', name: 'new-topic', partitions: 1, replicationFactor: 1, dryRun: draw.chance(0.5) },
    { kind: 'delete-topic', topic: KNOWN_TOPIC, dryRun: false },
    {
      kind: 'create-acl',
      acl: { ...acl, principal: 'User:bob', operation: 'ALL', permissionType: 'ALLOW' },
      dryRun: false,
    },
  ]);
  if (!isBroken) return JSON.stringify(change);
  if (draw.chance(0.2)) return draw.pick(['null', '[]', '{', '['.repeat(30_000), ' '.repeat(70_000)]);
  const value = draw.pick([null, [], {}, oddText(draw), oddNumber(draw, -(2 ** 53), 2 ** 53)]);
  return JSON.stringify({ ...change, [draw.pick([...Object.keys(change), '__proto__'])]: value });
}

function oddPart(draw: Draw): string {
  if (draw.chance(0.5)) return encodeURIComponent(Buffer.from(oddText(draw).slice(0, 1000)).toString());
  return draw.pick(['%', '%ff', '%00', '%2f', '-1', '1e9', '2147483648', '0x1', '1,1']);
}

function breakRequest(draw: Draw, request: Request, pattern: string): void {
  const [name, values] = draw.entry(FURTHER_HEADERS);
  const { headers, target } = request;
  const change = draw.pick<() => Partial<Request>>([
    () => ({ method: draw.pick(['HEAD', 'POST', 'PUT', 'OPTIONS', 'CONNECT', 'TRACE', 'DELETE', 'PATCH']) }),
    () => ({ version: draw.pick(['HTTP/1.0', 'HTTP/0.9', 'HTTP/2.0', 'HTTP/1.', '']) }),
    () => ({ target: pattern.replaceAll('%', () => oddPart(draw)) }),
    () => ({ target: `${target}?${draw.pick(PARAMETERS)}=${oddPart(draw)}` }),
    () => ({ target: draw.pick(['/', '/livez/..', '/assets/..', '/assets/%2e%2e', `http://${LOOPBACK}`]) + target }),
    () => ({ headers: { ...headers, [name]: draw.pick(values) } }),
    () => ({ headers: { ...headers, [name]: draw.pick(values) } }),
    () => ({ headers: { ...headers, [name]: oddText(draw) } }),
    () => ({ headers: Object.fromEntries(Object.entries(headers).toSpliced(draw.below(3), 1)) }),
  ]);
  Object.assign(request, change());
}

function requestStep(draw: Draw, authorization: string | null, breaks: number): Step {
  const pattern = draw.pick(draw.pick([OPEN, PAGES, [CHANGES], GUARDED, GUARDED, GUARDED, GUARDED]));
  const isChange = pattern === CHANGES;
  const hasBrokenBody = isChange && breaks > 0 && draw.chance(0.5);
  const body = isChange ? changeBody(draw, hasBrokenBody) : '';
  const ofChange = {
    [CONSOLE_HEADER]: '1',
    'Content-Type': 'application/json',
    'Content-Length': `${Buffer.byteLength(body)}`,
  };
  const request: Request = {
    method: isChange ? 'POST' : 'GET',
    target: pattern.replaceAll('%', () => draw.pick([KNOWN_TOPIC, '0', '1'])),
    version: 'HTTP/1.1',
    headers: { Host: LOOPBACK, ...(isChange && ofChange), ...(authorization && { Authorization: authorization }) },
    body,
  };
  const isDamaged = breaks > 0 && draw.chance(0.15);
  for (let left = breaks - Number(hasBrokenBody); left > 0; left--) breakRequest(draw, request, pattern);
  const { method, target, version, headers } = request;
  const lines = [`${method} ${target} ${version}`, ...Object.entries(headers).map((header) => header.join(': '))];
  const text = `${lines.join('\r\n')}\r\n\r\n${body}`;
  if (isDamaged) {
    const result = damaged(draw, Buffer.from(text));
    return { text: `${shown(text)}, with ${result.text}`, bytes: result.bytes };
  }
  // The console's page is served for many paths, so only the usual spelling says which route has responded.
  const isClear =
    target.startsWith(pattern.split('%')[0] ?? '') &&
    !target.includes('..') &&
    lines.length === text.split('\r\n').length - 2;
  const hasOtherEnd =
    'Transfer-Encoding' in headers || headers['Content-Length'] !== (isChange ? ofChange['Content-Length'] : undefined);
  return { text: shown(text), bytes: Buffer.from(text), ...(isClear && !hasOtherEnd && { target: pattern }) };
}

function statusesIn(received: Buffer): readonly number[] {
  return [...received.toString('latin1').matchAll(/HTTP\/1\.1 ([2-5]\d\d) [\w ]+\r\n/g)].map(([, status]) =>
    Number(status),
  );
}

function grantsIn(received: Buffer, { mayBeUser, access }: Standing, sent: readonly Step[]): readonly string[] {
  const allowed = [...OPEN, ...PAGES, ...(mayBeUser && access === 'acls' ? FOR_EVERY_USER : [])];
  const unclearAt = sent.findIndex(({ target }) => target === undefined);
  const statuses = statusesIn(received);
  const granted = sent
    .slice(0, unclearAt < 0 ? sent.length : unclearAt)
    .flatMap(({ target = '' }, index) => ((statuses[index] ?? 500) < 300 && !allowed.includes(target) ? [target] : []));
  return received.includes('\n# TYPE quorate_') ? [...granted, '/metrics'] : granted;
}

export function httpScript({ draw, breaks, authorization }: ScriptContext): Script {
  const steps = spread(draw, breaks, 1 + draw.below(4)).map((share) => requestStep(draw, authorization, share));
  return { steps, requestCount: steps.length, countResponses: (received) => statusesIn(received).length, grantsIn };
}
