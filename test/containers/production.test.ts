/** Follows docs/production.md and docs/runbooks.md with three combined nodes, and runs `doctor --cluster` on them. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { NODE_IDS } from '../machines/addresses.ts';
import {
  addFirstClient,
  application,
  expectSound,
  FILE,
  findings,
  quorate,
  SECRET,
  untilScraped,
} from './live-cluster.ts';
import { edited, ManualCluster, type Node, OWN_MACHINE, stepsOf } from './manual-cluster.ts';

const NODES: readonly Node[] = NODE_IDS.map((id) => ({ id, role: 'both', zone: null }));

const append = (file: string, ...lines: readonly string[]): string => `printf '%s\\n' '${lines.join("' '")}' >>${file}`;

test('the manual leads to three sound nodes, and doctor finds mistakes in them', { timeout: 900_000 }, async () => {
  const steps = edited(stepsOf('From fresh machines'), (line) => (line.startsWith('for id in 4 5 6') ? null : line));
  const cluster = await ManualCluster.bootWithOwnMachine();
  await cluster.follow(steps, NODES);
  await useAsClient(cluster);
  await expectSound(cluster, NODE_IDS);
  await upgradeWithOneCommand(cluster);
  await followRunbooks(cluster);
  await untilScraped(cluster);
  await plantSecrets(cluster);
  await expectMistakesFound(cluster);
  await expectNoSecrets(cluster);
});

async function useAsClient(cluster: ManualCluster): Promise<void> {
  await addFirstClient(cluster);
  const producer = `${application('ConsoleProducer')} --sync --bootstrap-server kafka-1:9092 --topic orders`;
  await cluster.shell('clients', `echo ${SECRET}-message | ${producer}`);
  await cluster.shell(2, `grep -q ${SECRET}-message /var/lib/quorate/data/orders-*/*.log`);
}

/** Each node gets another installation, a new setting and a new variable. The unit's sandbox and TLS stay in force. */
async function upgradeWithOneCommand(cluster: ManualCluster): Promise<void> {
  const changes = [
    'old=$(readlink /opt/quorate); cp -a $old /opt/next; ln -sfn /opt/next /opt/quorate; ln -s $old /root/old',
    append(FILE, 'num.io.threads=5'),
    append('/etc/quorate/environment', 'KAFKA_HEAP_OPTS=-Xmx777m'),
  ];
  for (const id of NODE_IDS) await cluster.shell(id, changes.join('\n'));
  expect(await cluster.shell(1, quorate('cluster restart --yes'))).toContain('is complete: 3 of 3 nodes done.');
  const property = (name: string): string => `$(systemctl show --value --property=${name} quorate)`;
  for (const id of NODE_IDS) {
    const program = `$(runuser -u quorate -- readlink /proc/${property('MainPID')}/exe)`;
    expect(await cluster.shell(id, `echo ${property('ActiveState')} ${property('NRestarts')} ${program}`)).toMatch(
      /^active 0 \/opt\/next\//,
    );
    await cluster.shell(id, 'grep -qs -e "-Xmx77[7]m" /proc/[0-9]*/cmdline');
    // The later steps show that nothing needs the old installation.
    await cluster.shell(id, 'rm -r $(readlink old)');
  }
  expect(await cluster.shell(1, quorate('cluster health --wait 60'))).not.toContain('outdated');
}

async function followRunbooks(cluster: ManualCluster): Promise<void> {
  const commands = new Set(
    readFileSync('docs/runbooks.md', 'utf8').match(/(?<=`)(quorate|systemctl|journalctl) [^`]+/g),
  );
  expect(commands.size).toBeGreaterThan(20);
  for (const command of commands) {
    const script = command.replace(/^quorate (.*)/, (_, args) => quorate(args));
    const { code, stdout, stderr } = await cluster.tryShell(1, script);
    // A search of the journal that finds nothing ends with 1.
    expect.soft(code, `${command}: ${stdout}${stderr}`).toBe(stdout.includes('-- No entries --') ? 1 : 0);
  }
}

/** In the file, in a variable that Java prints, and in the metadata. */
async function plantSecrets(cluster: ManualCluster): Promise<void> {
  const lines = [
    'listener.name.clients.sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN',
    `listener.name.clients.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_old="${SECRET}-plain";`,
    `delegation.token.secret.key=${SECRET}-tokens`,
    `reporter.basic.auth.user.info=me:${SECRET}-plug-in`,
    `sasl.oauthbearer.jwks.endpoint.url=https://me:${SECRET}-url@kafka-1/keys`,
  ];
  await cluster.shell(3, append(FILE, ...lines));
  await cluster.shell(3, append('/etc/quorate/environment', `JAVA_TOOL_OPTIONS=-Dreporter.password=${SECRET}-java`));
  await cluster.shell(1, quorate(`configs alter --broker 1 --add-config reporter.password=${SECRET}-dynamic`));
}

async function expectMistakesFound(cluster: ManualCluster): Promise<void> {
  const unit = (line: string): string => append('/etc/systemd/system/quorate.service.d/test.conf', '[Service]', line);
  const mistakes = [
    [quorate('topics create --topic single --replication-factor 1'), 'replicas topic single: with 1 replica'],
    [quorate('topics create --topic tight --config min.insync.replicas=3'), 'min-isr topic tight: '],
    [quorate('topics create --topic lossy --config unclean.leader.election.enable=true'), 'elections topic lossy: '],
    [quorate('quorum remove-controller --controller-id 3 --yes'), 'voters a quorum of 2 voters'],
    [append(FILE, 'broker.rack=a'), 'racks what would survive'],
    [append(FILE, 'allow.everyone.if.no.acl.found=true'), 'acls node 3: '],
    [append(FILE, 'offsets.topic.replication.factor=1'), 'replicas node 3: offsets.topic.replication.factor is 1'],
    [
      append(FILE, 'listener.security.protocol.map=CLIENTS:PLAINTEXT,CONTROLLER:SSL,REPLICAS:SSL'),
      'logins node 3: listener CLIENTS',
    ],
    [`sed -i /backup.dir/d ${FILE}`, 'backups node 3: no backups'],
    [unit('LimitNOFILE=4096'), 'open-files node 3: 4096'],
    [`sed -i /http.listener/d ${FILE}`, 'metrics node 3: '],
    [append(FILE, 'log.retention.hours=1'), 'files log.retention.hours is 168 (nodes 1, 2), 1 (node 3)'],
    [`rm /opt/quorate/bin/socket-agent.jar; ${unit('SystemCallFilter=~pidfd_getfd')}`, 'sockets node 3: '],
  ] as const;
  await cluster.shell(3, mistakes.map(([script]) => script).join('\n'));
  await cluster.shell(3, 'systemctl daemon-reload; systemctl restart quorate');
  const found = (await findings(cluster)).join('\n');
  for (const [, finding] of mistakes) expect.soft(found).toContain(finding);
}

async function expectNoSecrets(cluster: ManualCluster): Promise<void> {
  expect(await cluster.tryShell(1, quorate('doctor --cluster --archive secured.tar.gz'))).toMatchObject({ code: 10 });
  const lines = (await cluster.shell(1, 'tar -xzOf secured.tar.gz')).split('\n');
  const keys = (await cluster.shell(OWN_MACHINE, 'cat certs/*.key')).split('\n').filter(({ length }) => length > 20);
  expect(lines.filter((line) => [SECRET, ...keys].some((secret) => line.includes(secret)))).toEqual([]);
  expect(lines.filter((line) => line.includes('-Dreporter.password=(hidden)'))).toHaveLength(1);
  expect(await cluster.shell(3, `journalctl -u quorate -g ${SECRET}`)).toContain(`${SECRET}-java`);
}
