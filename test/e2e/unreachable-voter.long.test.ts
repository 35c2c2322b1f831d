/** What health says about a standby controller that rejects the password of another one, while the quorum works. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { Cluster, STEADY_LEADER } from './cluster.ts';
import { run } from './program.ts';
import { until } from './until.ts';

const NODE = { name: 'node', password: 'of nodes' };
const SECOND = { name: 'second', password: 'of the second' };
const ADMIN = { name: 'admin', password: 'of admins' };

function securityLine(controller: typeof NODE, users: readonly (typeof NODE)[]): string {
  const sasl = { mechanisms: ['PLAIN'], controller, users: [...users, ADMIN] };
  const superUsers = ['User:node', 'User:second', 'User:admin'];
  const security = { listeners: { QUORATE: { protocol: 'plaintext', sasl } }, client: { sasl: ADMIN }, superUsers };
  return `security: ${JSON.stringify(security)}\n`;
}

test('names the node whose login a standby controller rejects, until that controller is down', async () => {
  const yaml = `timers:\n${STEADY_LEADER}${securityLine(NODE, [SECOND])}`;
  const cluster = await Cluster.create({ controllers: 3, yaml });
  onTestFinished(() => cluster.destroy());
  const untilHealthSays = async (expected: RegExp): Promise<string> => {
    let output = '';
    await until(async () => {
      const { stdout, stderr } = await run(['cluster', 'health', '-c', cluster.config]);
      output = stdout;
      if (!expected.test(stdout)) throw new Error(stdout + stderr);
      return true;
    }, `${expected}`);
    return output;
  };
  const restartWith = async (id: number, line: string): Promise<void> => {
    await cluster.kill(id, 'SIGTERM');
    await untilHealthSays(/Can lose: +0 more/);
    writeFileSync(cluster.config, readFileSync(cluster.config, 'utf8').replace(/^security: .*\n/m, line));
    cluster.start(id);
    await untilHealthSays(/Can lose: +1 more/);
  };
  const leaderLine = (output: string): string => /Leader: .*/.exec(output)?.[0] ?? 'no leader';
  cluster.startAll();
  const leader = leaderLine(await untilHealthSays(/Healthy: +yes/));
  const [node = 0, voter = 0] = cluster.ids.filter((id) => !leader.includes(`controller ${id},`));

  await restartWith(node, securityLine(SECOND, [NODE]));
  await restartWith(voter, securityLine(NODE, [{ ...SECOND, password: 'an old one' }]));
  const hidden = await untilHealthSays(/cannot open a new connection/);
  const what = `node ${node} cannot open a new connection to voter ${voter} at ${cluster.bootstrap[voter - 1]}`;
  expect(hidden.match(/Problem: .*/g)).toEqual([expect.stringContaining(`${what}: the credentials are rejected`)]);
  expect(leaderLine(hidden)).toBe(leader);

  await cluster.kill(voter);
  expect(await untilHealthSays(new RegExp(`voter ${voter} has not fetched`))).not.toContain('cannot open a new');
}, 240_000);
