/**
 * Demotes, restarts and promotes three combined nodes with the loop in the manual, while Kafka's own producer writes
 * with acks=all. Upgrades a cluster of the last release under the same load.
 */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { freePorts, quorate } from '../../e2e/cluster.ts';
import { installLastRelease, installQuorate } from '../../e2e/installed-copy.ts';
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

describe.skipIf(kafkaProblem() !== null)(
  'a cluster of the last release with separate controllers, PLAIN and ACLs',
  () => {
    const dir = scratchForAllTests();
    const [CONTROLLERS, BROKERS] = [
      [1, 2, 3],
      [4, 5, 6],
    ];
    const login = (user: string): string =>
      `org.apache.kafka.common.security.plain.PlainLoginModule required username="${user}" password="of-${user}"`;
    const jaas = (listener: string, user: string): string =>
      `listener.name.${listener}.plain.sasl.jaas.config=${login(user)} user_voter="of-voter" user_broker="of-broker";`;
    const AMONG_BROKERS = [
      'inter.broker.listener.name=INNER',
      'sasl.mechanism.inter.broker.protocol=PLAIN',
      jaas('inner', 'broker'),
    ];

    test('upgrades without a failed send, and its controllers still ask the brokers', {
      timeout: 900_000,
    }, async () => {
      const ports = await freePorts(6);
      const address = (id: number): string => `127.0.0.1:${ports[id - 1]}`;
      const nodes = await CombinedNodes.create((id) => {
        const isBroker = BROKERS.includes(id);
        const listener = `${isBroker ? 'INNER' : 'CONTROLLER'}://${address(id)}`;
        return [
          ...[`process.roles=${isBroker ? 'broker' : 'controller'}`, `listeners=${listener}`],
          ...[`advertised.listeners=${listener}`, `controller.quorum.bootstrap.servers=${CONTROLLERS.map(address)}`],
          `controller.quorum.voters=${CONTROLLERS.map((each) => `${each}@${address(each)}`)}`,
          'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,INNER:SASL_PLAINTEXT',
          ...['sasl.enabled.mechanisms=PLAIN', 'sasl.mechanism.controller.protocol=PLAIN'],
          jaas('controller', isBroker ? 'broker' : 'voter'),
          ...(isBroker ? [...AMONG_BROKERS, 'min.insync.replicas=2'] : []),
          'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
          'super.users=User:voter;User:broker',
        ];
      }, 6);
      onTestFinished(() => nodes.destroy());
      const command = (line: string): string[] => [...line.split(' '), '-c', nodes.file(1)];
      /** Whether the active controller has had a response from each broker. */
      const knowsDisks = async (): Promise<boolean> => {
        const results = BROKERS.map(async (id) => (await run(command(`brokers describe ${id} -o json`))).stdout);
        return (await Promise.all(results)).every((text) => text.includes('"freeBytes"'));
      };
      const copyOf = (id: number): string =>
        readFileSync(join(nodes.dir, `node-${id}`, 'kraft-combined-logs', 'broker.properties'), 'utf8');
      const program = await installLastRelease(dir);
      for (const id of nodes.ids)
        nodes.startByQuorate(id, program, '--format-if-empty', '-t', 'vPeOCWypqUOSepEvx0cbog');
      await until(knowsDisks, 'three brokers', 300_000);
      const clientFile = join(dir, 'client.properties');
      const client = [
        'security.protocol=SASL_PLAINTEXT',
        'sasl.mechanism=PLAIN',
        `sasl.jaas.config=${login('broker')};`,
      ];
      writeFileSync(clientFile, client.join('\n'));
      const load = await LoadProcess.java(BROKERS.map(address).join(), [], 'java', { wrapper: [], clientFile });
      onTestFinished(() => load.stop());
      await load.execute('create', 'java', LOAD_PARTITIONS);
      await load.execute('start');
      await load.execute('settle');
      expect(copyOf(4)).toContain('of-broker');

      installQuorate(dir, '9.1.0');
      // Such a broker's own user would not be enough. Only the first controller gets the changelog's lines.
      await quorate(...command('acls add --broker --allow-principal User:broker-7'));
      appendFileSync(nodes.file(1), AMONG_BROKERS.join('\n'));
      const refused = await run(command('cluster restart --dry-run --id 1 2'));
      expect(refused.code, refused.stdout + refused.stderr).toBe(10);
      expect(refused.stdout).toMatch(/node 2[^\n]*inter\.broker\.listener\.name/);
      expect(refused.stdout).not.toMatch(/node 1[^\n]*inter\.broker\.listener\.name: the controller/);
      await quorate(...command('acls remove --broker --allow-principal User:broker-7 --force'));
      const restarted = await promisify(execFile)(QUORATE, command('cluster restart --yes'));
      expect(restarted.stdout, restarted.stderr).toContain('is complete: 6 of 6 nodes done.');

      for (const id of BROKERS) expect(copyOf(id)).not.toContain('of-broker');
      for (const id of [2, 1]) {
        const { code, stderr } = await run(command(`quorum transfer-leader --to ${id}`));
        expect(code === 0 || stderr.includes('is already the leader'), stderr).toBe(true);
        await until(knowsDisks, `controller ${id} to ask the brokers`, 60_000);
      }
      await load.execute('settle');
      const { acknowledged, lost, failed } = await load.execute('verify');
      expect(acknowledged).toBeGreaterThan(1_000);
      expect({ lost, failed }, load.errors).toEqual({ lost: 0, failed: 0 });
    });
  },
);
