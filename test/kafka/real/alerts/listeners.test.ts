/** Health, doctor and the alerts for listeners that fail, on the cluster of docs/production.md. */
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { Authority } from '../../../../src/net/tls/authority.ts';
import type { ListenerVerdict } from '../../../../src/schema/commands/listener-checks.ts';
import { pause, until } from '../../../e2e/until.ts';
import type { RealPrometheus } from '../../../server/metrics/real-prometheus.ts';
import { ProductionNodes } from '../production/production-nodes.ts';
import { CAN_WATCH, restartByHand, startPrometheus } from './watched-nodes.ts';

const MINUTE_MS = 60_000;

describe.skipIf(!CAN_WATCH)('listeners', () => {
  let nodes: ProductionNodes;
  let prometheus: RealPrometheus;

  beforeAll(async () => {
    nodes = await ProductionNodes.install();
    // The nodes cannot connect to the port that OUTSIDE advertises.
    nodes.edit('server.properties', (text, id) =>
      text
        .replace(/^listeners=.*/m, `$&,OUTSIDE://${nodes.host(id)}:${nodes.port(9095)}`)
        .replace(/^advertised.listeners=.*/m, `$&,OUTSIDE://${nodes.host(id)}:${nodes.port(9096)}`)
        .replace(/^listener.security.protocol.map=.*/m, '$&,OUTSIDE:SSL'),
    );
    await nodes.startAll();
    prometheus = await startPrometheus(nodes);
  }, 240_000);

  afterAll(async () => {
    await prometheus?.stop();
    await nodes?.destroy();
  });

  /** Within a minute of `sinceMs`. */
  async function untilProblem(pattern: string, sinceMs = Date.now()): Promise<void> {
    const isReported = async (): Promise<boolean> => {
      await pause(1_000);
      const { code, stdout, stderr } = await nodes.quorate('cluster health');
      if (code !== 10 || !new RegExp(`Problem: +listener ${pattern}`).test(stdout)) throw new Error(stdout + stderr);
      console.log(`After ${Date.now() - sinceMs} ms:\n${stdout}`);
      return true;
    };
    await until(isReported, pattern, sinceMs + MINUTE_MS - Date.now());
  }

  function advertiseClients(port: number): void {
    nodes.edit(
      'server.properties',
      (text) => text.replace(/(?<=^advertised.listeners=CLIENTS:[^:]+:)\d+/m, `${nodes.port(port)}`),
      [2],
    );
  }

  test("a cluster behind a firewall is healthy, and the checks leave nothing in the brokers' logs", async () => {
    const { stdout } = await nodes.quorate('cluster health --json');
    const { healthy, listeners }: { healthy: boolean; listeners: ListenerVerdict[] } = JSON.parse(stdout);
    expect(healthy).toBe(true);
    expect(listeners.filter(({ nodeId }) => nodeId === 2).sort((a, b) => a.name.localeCompare(b.name))).toMatchObject([
      { name: 'CLIENTS', state: 'WORKING', certificate: { subject: 'CN=controller-2' } },
      { name: 'CONTROLLER', state: 'WORKING' },
      { name: 'OUTSIDE', state: 'UNCHECKED' },
      { name: 'REPLICAS', state: 'WORKING', isIdentified: true },
    ]);
    await prometheus.untilQuiet('ListenerFailing', 'BrokerCertificateExpires', 'CertificateExpires');
    const lines = nodes.ids.flatMap((id) => nodes.log(id).split('\n'));
    expect(lines.filter((line) => /Failed authentication|Unexpected error from|handshake-failed/.test(line))).toEqual(
      [],
    );
  });

  test('a proxy that leads to another broker is a problem until the listener is excluded', async () => {
    const proxy = createServer((client) =>
      pipeline(client, connect(nodes.port(9095), nodes.host(1)), client, () => client.destroy()),
    );
    onTestFinished(() => void proxy.close());
    await once(proxy.listen(nodes.port(9096), nodes.host(2)), 'listening');
    await untilProblem('OUTSIDE of broker 2 .*another broker responds');
    await nodes.quorate('configs alter --broker-defaults --add-config quorate.unchecked.listeners=OUTSIDE');
    await nodes.untilHealthy();
  });

  test('an expired certificate is a problem within a minute, and its renewal ends the alerts', async () => {
    const read = (name: string): string => readFileSync(nodes.path(1, `/root/certs/${name}`), 'utf8');
    const names = { certificate: 'ca.crt', key: 'ca.key' };
    const authority = Authority.open({ certificate: read('ca.crt'), key: read('ca.key') }, names, Date.now());
    const hosts =
      new X509Certificate(read('controller-3.crt')).subjectAltName?.match(/(?<=(DNS|Address):)[^,]+/g) ?? [];
    const validTo = new Date(Date.now() + 15_000);
    const { key, certificate } = await authority.issue({
      commonName: 'controller-3',
      hosts,
      validFrom: new Date(),
      validTo,
    });
    writeFileSync(nodes.path(3, '/etc/quorate/node.pem'), key + certificate);
    // New connections to the leader must go on working.
    await nodes.quorate('quorum transfer-leader --to 1');
    await prometheus.untilFired('CertificateExpires', 'BrokerCertificateExpires');
    await untilProblem('CLIENTS of broker 3 .*certificate expired', validTo.getTime());
    expect((await nodes.quorate('doctor --cluster')).stdout).toMatch(/CLIENTS of broker 3 .*certificate expired/);
    expect(await nodes.quorate('certs renew controller-3 --dir /root/certs')).toMatchObject({ code: 0 });
    writeFileSync(nodes.path(3, '/etc/quorate/node.pem'), read('controller-3.key') + read('controller-3.crt'));
    await nodes.untilHealthy();
    await prometheus.untilQuiet('CertificateExpires', 'BrokerCertificateExpires', 'ListenerFailing');
  });

  test('a wrong port is a problem within a minute, although all nodes were restarted by hand', async () => {
    advertiseClients(9099);
    await restartByHand(nodes, nodes.ids, 'SIGKILL');
    await untilProblem('CLIENTS of broker 2 .*ECONNREFUSED');
    await prometheus.untilFired('ListenerFailing');
    advertiseClients(9092);
    await restartByHand(nodes, [2]);
    await nodes.untilHealthy();
    await prometheus.untilQuiet('ListenerFailing');
  });
});
