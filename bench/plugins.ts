/** Measures what a verdict from the cache of the OPA authorizer adds to a request, and the memory of its JVM. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { decodeResponse, encodeRequest } from '../src/net/kafka/wire/frames.ts';
import { encodePrincipal } from '../src/net/kafka/wire/principal.ts';
import { until } from '../test/e2e/until.ts';
import { opaProblem, startOpa } from '../test/kafka/real/authorization/opa-server.ts';
import { compilePlugins, fetchPlugin } from '../test/kafka/real/authorization/plugin-jars.ts';
import { asKafkaClient, BUILDER_LINE, LOGIN_LINES, pluginJvmOf } from '../test/kafka/real/authorization/staff.ts';
import { MigratingCluster } from '../test/kafka/real/migrating-cluster.ts';
import { residentBytes } from './fixture.ts';
import { mib, ms, quantile } from './table.ts';

const WARM_UP = 2_000;
const REQUESTS = 5_000;
/** It needs one verdict, and no write. */
const API = 'ListPartitionReassignments';

type Times = Readonly<Record<'direct' | 'forwarded', readonly number[]>>;

export async function plugins(note: (what: string, value: string, goal?: string) => void): Promise<void> {
  const problem = opaProblem();
  if (problem !== null) return note('Java plug-ins', `not measured: ${problem}`);
  const usual = encodePrincipal({ type: 'User', name: 'operator', tokenAuthenticated: false });
  const without = await withController([], '', (cluster) => measure(cluster, usual));
  const opa = await startOpa();
  const dir = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  try {
    const classPath = await compilePlugins(dir, await fetchPlugin('opa-authorizer-1.5.1'));
    await withController([...opa.lines, BUILDER_LINE], classPath, async (cluster) => {
      const times = await measure(cluster, Buffer.from('operator/none'));
      const added = (way: keyof Times, q: number): string => ms(quantile(times[way], q) - quantile(without[way], q));
      note('request without plug-ins: p50', ms(quantile(without.direct, 0.5)));
      note('added by a cached verdict of OPA: p50', added('direct', 0.5), '≤ 1 ms');
      note('added by a cached verdict of OPA: p99', added('direct', 0.99));
      note('added to a forwarded request (two verdicts, one principal): p50', added('forwarded', 0.5));
      note("resident memory of the plug-ins' JVM", mib(residentBytes(pluginJvmOf(cluster, 1))), '≤ 128 MiB');
    });
  } finally {
    opa.stop();
    rmSync(dir, { recursive: true });
  }
}

async function withController<T>(
  more: readonly string[],
  classPath: string,
  work: (cluster: MigratingCluster) => Promise<T>,
): Promise<T> {
  const lines = [...LOGIN_LINES, ...more];
  const cluster = await MigratingCluster.format({ quorum: 'static', voters: 1, separateBrokers: 0, lines });
  try {
    cluster.launchQuorate(1, { CLASSPATH: classPath });
    await until(() => cluster.log(1).includes('"active-controller"'), 'the controller');
    return await work(cluster);
  } finally {
    await cluster.destroy();
  }
}

function measure(cluster: MigratingCluster, requestPrincipal: Uint8Array): Promise<Times> {
  const requestData = encodeRequest(API, 0, 1, 'bench', {});
  const envelope = { requestData, requestPrincipal, clientHostAddress: Uint8Array.of(127, 0, 0, 1) };
  return asKafkaClient('node', cluster.controllers, async (connection) => ({
    direct: await timesOf(() => connection.request(API, {})),
    forwarded: await timesOf(async () => {
      const { responseData } = await connection.request('Envelope', envelope);
      return decodeResponse(API, 0, responseData ?? new Uint8Array()).body;
    }),
  }));
}

async function timesOf(send: () => Promise<{ readonly errorCode: number }>): Promise<readonly number[]> {
  const times: number[] = [];
  while (times.length < WARM_UP + REQUESTS) {
    const startMs = performance.now();
    const { errorCode } = await send();
    times.push(performance.now() - startMs);
    if (errorCode !== 0) throw new Error(`a request has failed with the error ${errorCode}`);
  }
  return times.slice(WARM_UP);
}
