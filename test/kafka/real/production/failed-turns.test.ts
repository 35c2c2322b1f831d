/** Mistakes that show only after a node has restarted. Each job begins with the node that the last one left broken. */
import { expect, onTestFinished, test } from 'vitest';
import { ProductionNodes } from './production-nodes.ts';

const WRONG_PASSWORD = `inter.broker.listener.name=CLIENTS
sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512
listener.name.clients.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule \\
  required username="app" password="mistyped-1";
`;

test('stops at the first node with the cause, keeps it demoted, and goes on after the correction', async () => {
  const nodes = await ProductionNodes.install();
  onTestFinished(() => nodes.destroy());
  await nodes.startAll();
  const load = await nodes.startLoad();
  const restart = async (flags: string, change: (text: string) => string): Promise<string> => {
    nodes.restoreFiles();
    nodes.edit('server.properties', change);
    const { stdout, stderr } = await nodes.quorate(`cluster restart --yes ${flags}`);
    console.log(stdout + stderr);
    return stdout;
  };
  const stoppedBy = (cause: string): RegExp =>
    new RegExp(`stopped with 0 of 3 nodes done: .*${cause}.*\nBroker \\d stays demoted`);
  const wrongPort = (text: string): string =>
    text.replace(/(advertised.listeners=CLIENTS:[^:]+:)\d+/, `$1${nodes.port(9099)}`);

  expect(await restart('', wrongPort)).toContain('No node was restarted');
  expect(await restart('--accept-change advertised.listeners', wrongPort)).toMatch(stoppedBy(`:${nodes.port(9099)}`));
  expect(await restart('--accept-change super.users', (text) => text + WRONG_PASSWORD)).toMatch(
    stoppedBy('invalid credentials'),
  );
  expect(await restart('', (text) => `${text}metric.reporters=com.example.Missing\n`)).toMatch(
    stoppedBy('com.example.Missing'),
  );
  expect(nodes.ids.filter((id) => nodes.log(id).includes('node-restarting'))).toHaveLength(1);

  expect(await restart('', (text) => text)).toContain('is complete: 3 of 3');
  await nodes.untilHealthy();
  expect(await load.execute('audit')).toMatchObject({ lost: 0, failed: 0, failedNewClients: 0 });
}, 900_000);
