/** The files that deploy/systemd/install.sh writes for each role, and what they and the manual's ACLs allow. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isFailure } from '../../src/base/error.ts';
import { ZERO_UUID } from '../../src/base/uuid.ts';
import { readProperties } from '../../src/config/kafka/properties-text.ts';
import { parseConfig } from '../../src/config/load-config.ts';
import { authorizeCommand } from '../../src/controller/access/authorize-command.ts';
import { authorizePeer } from '../../src/controller/access/authorize-peer.ts';
import { authorizeRequest, DESCRIBE_QUORUM, FOLLOW } from '../../src/controller/access/authorize-request.ts';
import type { AccessState, Client } from '../../src/controller/access/client.ts';
import { MetadataState } from '../../src/metadata/metadata-state.ts';
import { AclIndex } from '../../src/metadata/security/acl-index.ts';
import type { Acl } from '../../src/metadata/security/security-records.ts';
import type { Command } from '../../src/schema/commands/commands.ts';
import { Principals } from '../../src/server/access/principals.ts';
import { runOn } from '../cli/fake-admin.ts';
import { madeUpCluster } from '../cli/made-up-cluster.ts';
import { manualCommand } from '../kafka/real/production/manual-files.ts';
import { issue, keyFor } from '../net/tls/any-certificate.ts';

function install(args: string): { status: number | null; stdout: string; stderr: string } {
  return spawnSync('sh', ['deploy/systemd/install.sh', '--print', ...args.split(' ')], { encoding: 'utf8' });
}

function valuesFor(args: string): Record<string, string> {
  return Object.fromEntries(readProperties(install(args).stdout).map(({ key, value }) => [key, value]));
}

test('without options, it writes the template of a combined node', () => {
  const template = readFileSync('deploy/systemd/server.properties', 'utf8');
  const filled = template.replace('@ID@', '2').replace(/@HOST(\d?)@/g, (_, id) => `k${id || 2}`);
  expect(install('2 k1 k2 k3').stdout).toBe(filled);
});

test('a controller alone listens only for the quorum, and five are all super users', () => {
  const values = valuesFor('--role controller --rack b 5 k1 k2 k3 k4 k5');
  expect(values).toMatchObject({
    'process.roles': 'controller',
    'node.id': '5',
    listeners: 'CONTROLLER://:9093',
    'controller.quorum.voters': '1@k1:9093,2@k2:9093,3@k3:9093,4@k4:9093,5@k5:9093',
    'super.users': expect.stringContaining('User:CN=controller-5;User:CN=admin'),
    'broker.rack': 'b',
  });
  expect(values).not.toHaveProperty(['advertised.listeners']);
});

test('a broker alone advertises its own host, and has the same users as the controllers', () => {
  const [broker, controller] = ['--role broker --host k9 101 k1 k2 k3', '--role controller 1 k1 k2 k3'].map(valuesFor);
  expect(broker).toMatchObject({
    'process.roles': 'broker',
    listeners: 'CLIENTS://:9092,REPLICAS://:9094',
    'advertised.listeners': 'CLIENTS://k9:9092,REPLICAS://k9:9094',
    'super.users': controller?.['super.users'],
  });
  expect(broker).not.toHaveProperty(['quorate.backup.dir']);
});

test.each([
  ['1 k1 k2', 'three or five voters'],
  ['1 k1 k2 k3 k4', 'three or five voters'],
  ['1 k1 k2 k3 --role broker', "'--role' is no host name"],
  ['ID k1 k2 k3', "'ID' is no id"],
  ['4 k1 k2 k3', 'give --role broker'],
  ['1 k1 k2 k1', 'k1 is named twice'],
  ['1 k1:9093 k2 k3', 'without a port'],
  ['--role ROLE 1 k1 k2 k3', "'ROLE' is no role"],
  ['--role controller --host k2 1 k1 k2 k3', 'voter 1 is k1, but this machine is k2'],
  ['--role broker --host k4 3 k1 k2 k3', 'belong to the voters'],
  ['--role broker --host k2 4 k1 k2 k3', 'k2 is a voter'],
  ['--role broker 4 k1 k2 k3', 'with --host'],
  ['--rack a/b 1 k1 k2 k3', "the rack 'a/b'"],
  ['--rack', '--rack needs a value'],
])('refuses %s', (args, message) => {
  expect(install(args)).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(message) });
});

/** The ACLs that a line of the manual adds, with `id` for its variable. */
async function aclsOf(line: string, id: number): Promise<readonly Acl[]> {
  const [args = ''] = /acls add .*(?= -c )/.exec(line) ?? [];
  const { out } = await runOn(madeUpCluster(), `${args.replace('$id', `${id}`).replaceAll("'", '')} --dry-run --json`);
  return JSON.parse(out).acls;
}

/** What a controller of docs/production.md allows the certificate with this name. */
function allowed(commonName: string, acls: readonly Acl[]): readonly string[] {
  const file = install('--role controller 1 k1 k2 k3').stdout;
  const { security } = parseConfig('server.properties', file, { environment: {}, hostname: 'k1' }).config;
  const client: Client = {
    principal: new Principals(security).of(issue({ name: [[['CN', commonName]]], key: keyFor('P-256', 'node') })),
    host: '10.0.0.4',
    rules: { kind: 'acls', allowsIfNoAcl: security.allowEveryoneIfNoAclFound },
    isOnOpenListener: false,
    isCurrent: () => true,
    onRefusal: () => {},
  };
  const index = new AclIndex();
  for (const acl of acls) index.add({ ...acl, id: ZERO_UUID });
  const state: AccessState = { acls: { index, changeCount: 0 }, topics: new MetadataState().topics, lag: null };
  const mayRun = (command: Command): boolean => {
    let isRefused = false;
    const part = authorizeCommand({ ...client, onRefusal: () => (isRefused = true) }, state, command);
    return !isFailure(part) && !isRefused;
  };
  const creation = (name: string): Command => ({
    kind: 'CreateTopics',
    topics: [{ name, partitions: 1, replicationFactor: 3, assignments: null, configs: [] }],
    validateOnly: false,
  });
  const resources = [{ resourceType: 'BROKER', resourceName: '4', names: null }] as const;
  const verdicts = {
    follow: authorizeRequest(client, state, FOLLOW) === null,
    'describe the quorum': authorizeRequest(client, state, DESCRIBE_QUORUM) === null,
    'describe configs': mayRun({ kind: 'DescribeConfigs', resources }),
    'create the topic of groups': mayRun(creation('__consumer_offsets')),
    'create any topic': mayRun(creation('orders')),
    'add an ACL': mayRun({ kind: 'CreateAcls', acls, validateOnly: false }),
    vote: authorizePeer(client, state, { name: 'Epoch', sender: 'voter at its address' }) === null,
  };
  return Object.entries(verdicts).flatMap(([what, isAllowed]) => (isAllowed ? what : []));
}

const OF_BROKER = ['follow', 'describe the quorum', 'describe configs', 'create the topic of groups'];

test('a broker of the manual may do its work, but only controllers may vote or add an ACL', async () => {
  const acls = await aclsOf(manualCommand('acls add --broker'), 4);
  expect(allowed('broker-4', acls)).toEqual(OF_BROKER);
  expect(allowed('controller-2', acls)).toEqual([...OF_BROKER, 'create any topic', 'add an ACL', 'vote']);
  expect(['broker', 'broker-99', 'controller-4'].flatMap((name) => allowed(name, acls))).toEqual([]);
});

test('the ACL of the manual shuts out one broker, and no other', async () => {
  const [denial = ''] =
    /acls add --deny-principal User:CN=broker-7.*/.exec(readFileSync('docs/security.md', 'utf8')) ?? [];
  const grant = manualCommand('acls add --broker');
  const acls = [...(await aclsOf(grant, 4)), ...(await aclsOf(grant, 7)), ...(await aclsOf(denial, 7))];
  expect([allowed('broker-7', acls), allowed('broker-4', acls)]).toEqual([[], OF_BROKER]);
});
