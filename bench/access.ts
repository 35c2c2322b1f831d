/**
 * Compares the commands of an ordinary user with release 0.5.0, in a cluster with 10,000 ACLs. Both releases run at
 * the same time and get their load in alternating rounds, so that a change of the machine's speed affects both alike.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isFailure } from '../src/base/error.ts';
import { AdminClient } from '../src/client/admin-client.ts';
import type { Acl } from '../src/metadata/security/security-records.ts';
import { Cluster } from '../test/e2e/cluster.ts';
import { buildRelease, RELEASE_0_5_0 } from '../test/e2e/last-release.ts';
import { QUORATE } from '../test/e2e/program.ts';
import { BENCH_YAML, createTopic, firstResponse, inFlight, registerPaperBrokers } from './fixture.ts';
import { positiveInteger } from './options.ts';
import { ms, quantile } from './table.ts';

type Note = (what: string, value: string, goal?: string) => void;

const ROUNDS = 8;
const WARM_UP_ROUNDS = 2;
/** One request with all of them can stall a new leader for longer than its fetch timeout on a small machine. */
const ACLS_PER_REQUEST = 250;
const USER = 'service-7';
const PREFIX = 'orders.';
const PASSWORD = 'only-for-benchmarks';
const YAML = `${BENCH_YAML}security:
  authorizer: acls
  superUsers: ["User:admin"]
  roles: { controller: ["User:controller"] }
  listeners:
    QUORATE:
      sasl:
        mechanisms: [PLAIN]
        controller: { name: controller, password: ${PASSWORD} }
        users: [{ name: admin, password: ${PASSWORD} }, { name: ${USER}, password: ${PASSWORD} }]
`;

interface Measure {
  readonly what: string;
  readonly goal: string;
  readonly format: (value: number) => string;
  /** `round` is different in each call for one cluster. */
  readonly run: (user: AdminClient, round: number) => Promise<number>;
}

const RATE = { goal: '≥ 0.95', format: (rate: number): string => `${Math.round(rate).toLocaleString('en')}/s` };
const LATENCY = { goal: '≤ 1.05', format: ms };
const MEASURES: readonly Measure[] = [
  {
    ...{ what: 'create topic, 64 in flight: rate', ...RATE },
    run: (user, round) => rateOf((n) => createTopic(user, `${PREFIX}many-${round}-${n}`, 10)),
  },
  {
    ...{ what: 'create topic, 1 client: p50', ...LATENCY },
    run: (user, round) => latencyOf((n) => createTopic(user, `${PREFIX}one-${round}-${n}`, 10)),
  },
  {
    ...{ what: 'describe topic, 64 in flight: rate', ...RATE },
    run: (user, round) => rateOf((n) => describeTopic(user, `${PREFIX}many-${round}-${n}`)),
  },
  {
    ...{ what: 'describe topic, 1 client: p50', ...LATENCY },
    run: (user, round) => latencyOf((n) => describeTopic(user, `${PREFIX}one-${round}-${n}`)),
  },
];

interface Pair {
  readonly measure: Measure;
  readonly current: number;
  readonly released: number;
}

export async function access(note: Note): Promise<void> {
  const variable = 'QUORATE_BENCH_STARTS';
  // Processes of one release differ by some percent for their whole life, so both clusters are started several times.
  const starts = positiveInteger(variable, process.env[variable] ?? '3');
  const dir = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  const pairs: Pair[] = [];
  try {
    const program = await buildRelease(dir, RELEASE_0_5_0);
    for (let start = 0; start < starts; start++)
      pairs.push(...(await withUser(QUORATE, (current) => withUser(program, (old) => alternate(current, old)))));
  } finally {
    rmSync(dir, { recursive: true });
  }
  for (const measure of MEASURES) {
    const own = pairs.filter((pair) => pair.measure === measure);
    const ratios = own.map(({ current, released }) => current / released);
    const ratio = (q: number): string => quantile(ratios, q).toFixed(3);
    const median = (side: 'current' | 'released'): string => {
      const values = own.map((pair) => pair[side]);
      return measure.format(quantile(values, 0.5));
    };
    note(
      `10,000 ACLs, ${measure.what}, divided by that of 0.5.0`,
      `${ratio(0.5)} (quartiles ${ratio(0.25)} and ${ratio(0.75)}; ${median('current')} against ${median('released')})`,
      measure.goal,
    );
  }
}

async function alternate(current: AdminClient, released: AdminClient): Promise<readonly Pair[]> {
  const pairs: Pair[] = [];
  for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
    for (const measure of MEASURES) {
      const isCurrentFirst = round % 2 === 0;
      const first = await measure.run(isCurrentFirst ? current : released, round);
      const second = await measure.run(isCurrentFirst ? released : current, round);
      if (round < 0) continue;
      pairs.push({ measure, current: isCurrentFirst ? first : second, released: isCurrentFirst ? second : first });
    }
  }
  return pairs;
}

/** Starts a cluster of this program, and logs in as a user whom only an ACL allows to work. */
async function withUser<T>(program: string, work: (user: AdminClient) => Promise<T>): Promise<T> {
  const cluster = await Cluster.create({ controllers: 3, yaml: YAML, program });
  const logIn = (name: string): AdminClient =>
    AdminClient.connect({
      ...{ bootstrap: cluster.bootstrap, timeoutMs: 60_000, unreachableAfterMs: 60_000 },
      sasl: { mechanism: 'PLAIN', name, password: PASSWORD },
    });
  cluster.startAll();
  const [admin, user] = [logIn('admin'), logIn(USER)];
  try {
    await firstResponse(admin);
    await registerPaperBrokers(cluster, admin, 6);
    await createAcls(admin);
    return await work(user);
  } catch (error) {
    console.error(cluster.logTails());
    throw error;
  } finally {
    await Promise.all([admin.close(), user.close()]);
    await cluster.destroy();
  }
}

async function createAcls(admin: AdminClient): Promise<void> {
  const own: Acl = {
    ...{ resourceType: 'TOPIC', resourceName: PREFIX, patternType: 'PREFIXED' },
    ...{ principal: `User:${USER}`, host: '*', operation: 'ALL', permissionType: 'ALLOW' },
  };
  const all = [...manyAcls(), own];
  for (let at = 0; at < all.length; at += ACLS_PER_REQUEST) {
    const acls = all.slice(at, at + ACLS_PER_REQUEST);
    const { results } = await admin.execute({ kind: 'CreateAcls', acls, validateOnly: false });
    for (const { failure } of results) if (failure !== null) throw new Error(failure.message);
  }
}

async function describeTopic(user: AdminClient, name: string): Promise<void> {
  const [topic] = (await user.execute({ kind: 'DescribeTopics', topics: [{ name }] })).topics;
  if (topic === undefined || isFailure(topic)) throw new Error(`${name}: ${topic?.message ?? 'no response'}`);
}

/** Commands per second. */
async function rateOf(send: (n: number) => Promise<void>): Promise<number> {
  const count = 1_500;
  const startedMs = performance.now();
  await inFlight(count, 64, send);
  return (1000 * count) / (performance.now() - startedMs);
}

/** The median, in milliseconds. */
async function latencyOf(send: (n: number) => Promise<void>): Promise<number> {
  const times: number[] = [];
  for (let n = 0; n < 150; n++) {
    const startedMs = performance.now();
    await send(n);
    times.push(performance.now() - startedMs);
  }
  return quantile(times, 0.5);
}

/** 10,000 different ACLs for 500 users. */
function manyAcls(): readonly Acl[] {
  return Array.from({ length: 10_000 }, (_, n) => ({
    resourceType: 'TOPIC',
    // A tenth of the ACLs have prefixes, with four lengths.
    resourceName: n % 10 === 0 ? `team-${n}` : `team-${n % 100}.topic-${n}`,
    patternType: n % 10 === 0 ? 'PREFIXED' : 'LITERAL',
    principal: `User:service-${n % 500}`,
    host: n % 4 === 0 ? '10.0.0.1' : '*',
    operation: n % 2 === 0 ? 'READ' : 'WRITE',
    permissionType: n % 50 === 0 ? 'DENY' : 'ALLOW',
  }));
}
