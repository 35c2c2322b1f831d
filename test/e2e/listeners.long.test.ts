/** What health says about controllers that were restarted by hand with a mistake. */
import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, test } from 'vitest';
import { Authority } from '../../src/net/tls/authority.ts';
import { issued } from '../net/tls/test-certificates.ts';
import { Cluster, freePorts, quorate, STEADY_LEADER } from './cluster.ts';
import { run } from './program.ts';
import { certificateFile, securityYaml } from './secure-cluster.ts';
import { until } from './until.ts';

let cluster: Cluster;

beforeAll(async () => {
  cluster = await Cluster.create({ controllers: 3, yaml: `${securityYaml(3)}timers:\n${STEADY_LEADER}` });
  await quorate('certs', 'init', '-c', cluster.config);
  cluster.startAll();
  await untilHealthSays(/Healthy: +yes.*Listeners: +3 working/s);
});
afterAll(() => cluster?.destroy());

function untilHealthSays(expected: RegExp): Promise<void> {
  return until(async () => {
    const { stdout, stderr } = await run(['cluster', 'health', '-c', cluster.config]);
    if (!expected.test(stdout)) throw new Error(stdout + stderr);
    return true;
  }, `${expected}`);
}

async function restartThird(): Promise<void> {
  await cluster.kill(3, 'SIGTERM');
  cluster.start(3);
}

test("names a wrong port in a controller's advertised address", async () => {
  const [unused] = await freePorts(1);
  const good = readFileSync(cluster.config, 'utf8');
  writeFileSync(cluster.config, good.replace('  - id: 3\n', `$&    advertised: {QUORATE: "127.0.0.1:${unused}"}\n`));
  await restartThird();
  await untilHealthSays(new RegExp(`Problem: +listener QUORATE of controller 3 does not work at 127.0.0.1:${unused}`));
  writeFileSync(cluster.config, good);
  await restartThird();
  await untilHealthSays(/Healthy: +yes.*Listeners: +3 working/s);
});

test('names the principal of a voter whose certificate lacks the rights of a node', async () => {
  await cluster.kill(3, 'SIGTERM');
  const own = (kind: string): string => readFileSync(certificateFile(cluster, `ca.${kind}`), 'utf8');
  const authority = Authority.open(
    { certificate: own('crt'), key: own('key') },
    { certificate: 'ca.crt', key: 'ca.key' },
    Date.now(),
  );
  const { certificate, key } = await issued(authority, 'other-name');
  writeFileSync(certificateFile(cluster, 'controller-3.crt'), certificate);
  writeFileSync(certificateFile(cluster, 'controller-3.key'), key);
  // The running controllers keep the roles with which they have started.
  writeFileSync(cluster.config, readFileSync(cluster.config, 'utf8').replace('User:controller-3', 'User:other-name'));
  cluster.start(3);
  await untilHealthSays(/voter 3 has not fetched .* it cannot work with .*User:other-name/);
});
