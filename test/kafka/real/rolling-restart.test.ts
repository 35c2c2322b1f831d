/**
 * Demotes, restarts and promotes three combined nodes with the loop in the manual, while Kafka's own producer writes
 * with acks=all.
 */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { freePorts, quorate } from '../../e2e/cluster.ts';
import { QUORATE, run } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';
import { CombinedNodes } from './combined-nodes.ts';
import { LOAD_PARTITIONS, LoadProcess } from './load/load-process.ts';

const LOOP = /^```sh\n(for id in [^`]+)```$/m.exec(readFileSync('docs/restart.md', 'utf8'))?.[1] ?? 'false';

describe.skipIf(kafkaProblem() !== null)('a rolling restart', () => {
  const dir = scratchForAllTests();
  let nodes: CombinedNodes;
  let load: LoadProcess;
  let httpPorts: readonly number[];
  const onCluster = (line: string): string[] => [...line.split(' '), '-c', nodes.file(1)];
  const probe = (id: number, query = ''): Promise<Response> =>
    fetch(`http://127.0.0.1:${httpPorts[id - 1]}/api/ok-to-stop${query}`);

  beforeAll(async () => {
    httpPorts = await freePorts(3);
    nodes = await CombinedNodes.create((id) => [
      'min.insync.replicas=2',
      `quorate.http.listener=127.0.0.1:${httpPorts[id - 1]}`,
    ]);
    await nodes.formatByKafka('vPeOCWypqUOSepEvx0cbog');
    for (const id of nodes.ids) await nodes.adopt(id);
    for (const id of nodes.ids) nodes.startByQuorate(id);
    load = await LoadProcess.java(nodes.brokers.join(), []);
    await until(
      async () => (await run(onCluster('cluster health'))).stdout.includes('3 registered, 0 fenced'),
      'three brokers',
      200_000,
    );
    await load.execute('create', 'java', LOAD_PARTITIONS);
    await load.execute('start');
    await load.execute('settle');
  }, 400_000);

  afterAll(async () => {
    load?.stop();
    await nodes?.destroy();
  });

  test('names a topic of two replicas that would refuse writes', async () => {
    await quorate(...onCluster('topics create --topic pairs --partitions 3 --replication-factor 2'));
    const { code, stdout } = await run(onCluster('cluster ok-to-stop --id 1'));
    expect(stdout).toContain('No writes:   topic pairs (min.insync.replicas=2)');
    expect(stdout).not.toMatch(/topic java|not known/);
    expect(code).toBe(10);
    for (const id of nodes.ids) {
      const response = await probe(id);
      expect([response.status, await response.json()]).toMatchObject([
        503,
        { nodeIds: [id], remarks: [], topics: [{ name: 'pairs' }] },
      ]);
    }
    await quorate(...onCluster('topics delete --topic pairs --yes'));
    const statuses = await Promise.all(
      ['', '?id=1,2', '?id=9', '?id=x'].map(async (query) => (await probe(2, query)).status),
    );
    expect(statuses).toEqual([200, 503, 400, 400]);
  });

  test('fails no send and loses no message', { timeout: 900_000 }, async () => {
    const restarted: number[] = [];
    const leadsBeforeStop: number[] = [];
    const leadsOf = async (id: number): Promise<number> =>
      JSON.parse((await run(onCluster(`brokers describe ${id} -o json`))).stdout).leaderCount;
    const services = createServer(async (request, response) => {
      const id = Number(request.url?.at(-1));
      leadsBeforeStop.push(await leadsOf(id));
      await nodes.stop(id, 'SIGTERM');
      nodes.startByQuorate(id);
      restarted.push(id);
      response.end();
    });
    onTestFinished(() => void services.close());
    await once(services.listen(0, '127.0.0.1'), 'listening');
    // This `ssh` asks the test to restart the node. It returns before the node is ready.
    const { port } = services.address() as AddressInfo;
    writeFileSync(join(dir, 'ssh'), `#!/bin/sh\nexec node -e "fetch('http://127.0.0.1:${port}/$1')"\n`, {
      mode: 0o755,
    });
    symlinkSync(QUORATE, join(dir, 'quorate'));
    symlinkSync(nodes.file(1), join(dir, 'server.properties'));

    const env = { ...process.env, PATH: `${dir}:${process.env.PATH}` };
    const { stdout } = await promisify(execFile)('sh', ['-c', LOOP], { cwd: dir, env });

    expect(restarted).toEqual([1, 2, 3]);
    expect(leadsBeforeStop).toEqual([0, 0, 0]);
    for (const id of nodes.ids) {
      // `cluster health` says so after the restart.
      expect(stdout).toContain(`broker ${id} was demoted by an operator`);
      expect(stdout).toContain(`Broker ${id} is promoted. All leaders have moved back.`);
      expect(await leadsOf(id)).toBeGreaterThan(0);
    }
    await load.execute('settle');
    const { acknowledged, lost, failed } = await load.execute('verify');
    expect(acknowledged).toBeGreaterThan(1_000);
    expect({ lost, failed }, load.errors).toEqual({ lost: 0, failed: 0 });
  });
});
